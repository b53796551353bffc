package propagation

import (
	"context"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

const (
	// topologyGracePeriod is how long the topology controller gets for an edit whose result cannot be computed.
	topologyGracePeriod = time.Minute
	// reconcileTimeout is how long after an edit a pool may differ from what its class generates. A
	// difference that lasts longer comes from the running release or from a webhook.
	reconcileTimeout = 10 * time.Minute
)

// class is a live ClusterClass with its templates. The topology controller does not record which version of
// them it has applied. So after an edit, wait computes what the controller will write, to compare the pools with.
type class struct {
	// object is nil if the ClusterClass cannot be read.
	object *model.Object
	// editedAt is the latest time at which the class or a template can have been edited.
	editedAt time.Time
	// version changes with every edit of the class or a template.
	version string
	// blueprint is the input of Cluster API's topology generator. It is loaded when first needed.
	blueprint *engine.Blueprint
	// whyNotComputable is set if that generator cannot be run here.
	whyNotComputable string
}

// readClasses fetches the ClusterClasses of the pools' Clusters, and their templates.
func (t *poll) readClasses(ctx context.Context, topologyPools []topologyPool) (map[model.Reference]*class, error) {
	refs := lists.Distinct(lists.Map(topologyPools, func(m topologyPool) model.Reference { return model.ClassOf(m.cluster) }))
	if err := t.fetch(ctx, refs); err != nil {
		return nil, err
	}
	templates := map[model.Reference][]model.Reference{}
	var all []model.Reference
	for _, ref := range refs {
		if o := t.fetched[ref]; o != nil {
			templates[ref] = t.templatesIn(o.Get("spec"), o.Namespace)
			all = append(all, templates[ref]...)
		}
	}
	if err := t.fetch(ctx, all); err != nil {
		return nil, err
	}
	classes := map[model.Reference]*class{}
	for _, ref := range refs {
		classes[ref] = t.newClass(ref, templates[ref])
	}
	return classes, nil
}

// templatesIn lists the template references in a class's spec, and records their API versions for the fetch.
func (t *poll) templatesIn(v model.Value, namespace string) []model.Reference {
	var out []model.Reference
	for key, field := range v.Fields() {
		switch key {
		case "patches", "variables": // a "ref" in these names no template
		case "templateRef", "ref":
			ref := referenceIn(namespace, field)
			_, t.versions[ref.GroupKind], _ = strings.Cut(field.Get("apiVersion").Text(), "/")
			out = append(out, ref)
		default:
			out = append(out, t.templatesIn(field, namespace)...)
		}
	}
	for _, item := range v.Items() {
		out = append(out, t.templatesIn(item, namespace)...)
	}
	return out
}

// newClass dates the last edit of a class and its templates. If one cannot be read, it adds a note to the result.
func (t *poll) newClass(name model.Reference, templates []model.Reference) *class {
	c := &class{object: t.fetched[name]}
	for _, ref := range append([]model.Reference{name}, templates...) {
		editedAt := t.unreadSince(ref)
		if o := t.fetched[ref]; o != nil {
			editedAt = t.editedAt(o)
		} else if c.whyNotComputable == "" {
			c.whyNotComputable = fmt.Sprintf("%s %s cannot be read", ref.Kind, ref.Name)
			t.result.Notes = append(t.result.Notes, fmt.Sprintf("%s, so wait allows %s for an edit of that object to reach the pools; if the object exists, grant the role in gitops/rbac/wait.yaml", c.whyNotComputable, topologyGracePeriod))
		}
		c.editedAt = timestamps.Latest(c.editedAt, editedAt)
		c.version += t.tracer.firstSeen[ref].version + " "
	}
	return c
}

// unreadSince returns when an unreadable object was first requested. It may have been edited just before.
func (t *poll) unreadSince(ref model.Reference) time.Time {
	if _, known := t.tracer.firstSeen[ref]; !known {
		t.tracer.firstSeen[ref] = firstRead{at: t.input.Now}
	}
	return t.tracer.firstSeen[ref].at
}

const cannotEvaluate = "its ClusterClass cannot be evaluated here"

// loadBlueprint combines a ClusterClass with its fetched templates, or says why the result would be unusable.
func (t *poll) loadBlueprint(clusterClass *model.Object) (_ *engine.Blueprint, whyNot string) {
	blueprint, err := engine.NewBlueprint(poolspec.DecodeObject(clusterClass), func(kind schema.GroupKind, name string) engine.Object {
		return poolspec.DecodeObject(t.fetched[model.Reference{GroupKind: model.GroupKind(kind), Namespace: clusterClass.Namespace, Name: name}])
	})
	switch {
	case err != nil || len(blueprint.Missing) > 0:
		return nil, cannotEvaluate
	case blueprint.External:
		return nil, "its ClusterClass has external patches"
	}
	return blueprint, ""
}

// generate computes the objects that the topology controller generates for a Cluster, or says why it cannot.
// The pools in workerVersions keep that Kubernetes version. Call it inside engine.With, which sets Cluster
// API's global feature gates.
func (t *poll) generate(c *class, cluster *model.Object, workerVersions map[string]string) (_ *engine.Desired, whyNot string) {
	if c.whyNotComputable == "" && c.blueprint == nil {
		c.blueprint, c.whyNotComputable = t.loadBlueprint(c.object)
	}
	if c.whyNotComputable != "" {
		return nil, c.whyNotComputable
	}
	// The error is dropped, as it can quote variables. The controller reports its own in TopologyReconciled.
	desired, _, err := c.blueprint.Desired(poolspec.DecodeObject(cluster), workerVersions)
	if err != nil || desired == nil {
		return nil, cannotEvaluate
	}
	return desired, ""
}
