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
)

const (
	// topologyTime is how long the topology controller gets for an edit whose result
	// cannot be computed.
	topologyTime = time.Minute
	// backlogTime is how long after an edit a pool may differ from what its class gives.
	// A difference that outlasts it comes from the running release or from a webhook.
	backlogTime = 10 * time.Minute
)

// class is a ClusterClass with its templates.
type class struct {
	// object is nil if it cannot be read.
	object *model.Object
	// edited is the latest time at which one of them can have been edited.
	edited time.Time
	// version changes with every edit.
	version   string
	blueprint *engine.Blueprint
	// opaque says why the result of the class cannot be computed, "" if it can.
	opaque string
}

func (c *class) unseen() Delay { return unseen(c.object) }

func (t *trace) readClasses(ctx context.Context, members []member) (map[model.Reference]*class, error) {
	refs := lists.Distinct(lists.Map(members, func(m member) model.Reference { return model.ClassOf(m.cluster) }))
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

// templatesIn lists the references of a class, and notes the API versions that they ask for.
func (t *trace) templatesIn(v model.Value, namespace string) []model.Reference {
	var out []model.Reference
	for key, field := range v.Fields() {
		switch key {
		case "patches", "variables":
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

func (t *trace) newClass(name model.Reference, templates []model.Reference) *class {
	c := &class{object: t.fetched[name]}
	for _, ref := range append([]model.Reference{name}, templates...) {
		edited := t.unreadSince(ref)
		if o := t.fetched[ref]; o != nil {
			edited = t.editedAt(o)
		} else if c.opaque == "" {
			c.opaque = fmt.Sprintf("%s %s cannot be read", ref.Kind, ref.Name)
			t.Notes = append(t.Notes, fmt.Sprintf("%s, so an edit of it gets %s to reach the pools: if it exists, grant the role in gitops/rbac/wait.yaml", c.opaque, topologyTime))
		}
		if edited.After(c.edited) {
			c.edited = edited
		}
		c.version += t.firstSeen[ref].version + " "
	}
	return c
}

// unreadSince is when an object was first asked for. One that cannot be read may have been
// edited just before.
func (t *trace) unreadSince(ref model.Reference) time.Time {
	if _, known := t.firstSeen[ref]; !known {
		t.firstSeen[ref] = sighting{at: t.Now}
	}
	return t.firstSeen[ref].at
}

// generate computes what the topology controller makes of a Cluster, or says why it cannot.
// Call it below engine.With.
func (t *trace) generate(c *class, cluster *model.Object, versions map[string]string) (_ *engine.Desired, opaque string) {
	const beyond = "its ClusterClass cannot be evaluated here"
	if c.opaque == "" && c.blueprint == nil {
		var err error
		c.blueprint, err = engine.NewBlueprint(content(c.object), func(kind schema.GroupKind, name string) engine.Object {
			return content(t.fetched[model.Reference{GroupKind: model.GroupKind(kind), Namespace: c.object.Namespace, Name: name}])
		})
		switch {
		case err != nil || len(c.blueprint.Missing) > 0:
			c.opaque = beyond
		case c.blueprint.External:
			c.opaque = "its ClusterClass has external patches"
		}
	}
	if c.opaque != "" {
		return nil, c.opaque
	}
	// Errors can quote variables. The controller reports its own in TopologyReconciled.
	desired, _, err := c.blueprint.Desired(content(cluster), versions)
	if err != nil || desired == nil {
		return nil, beyond
	}
	return desired, ""
}

// content is nil for an object that is absent or unreadable.
func content(o *model.Object) engine.Object {
	if o == nil {
		return nil
	}
	data, _ := poolspec.Plain(o.Value)
	fields, _ := data.(engine.Object)
	return fields
}
