package compare

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// gap is the evidence about templates that a topology lacks.
func (t *topology) gap() (model.NotEvaluated, bool) {
	n := model.NotEvaluated{Object: t.new.Ref()}
	for _, v := range []*view{&t.before, &t.after} {
		class := classOf(v.cluster)
		where := map[bool]string{true: "the input and the base", false: "the base"}[v == &t.after]
		switch {
		case v.blueprint == nil:
			n.ID = "cluster-class"
			n.Because = fmt.Sprintf("ClusterClass %s/%s is not in %s, so the effect of %s is unknown", class.namespace, class.name, where, t.editedFields())
			n.How = "add the ClusterClass with its templates to --base, or use --base live"
			if !t.oneSided() {
				n.How = supplyClass(class)
			}
		case v.blueprint.Blueprint != nil && len(v.blueprint.Missing) > 0:
			n.ID = "template-missing"
			n.Because = fmt.Sprintf("templates of ClusterClass %s/%s are not in %s: %s", class.namespace, class.name, where, strings.Join(v.blueprint.Missing, ", "))
			n.How = "add the templates to --base, or use --base live"
			if gone := lists.Filter(v.blueprint.Missing, t.goes); len(gone) > 0 {
				n.Because = fmt.Sprintf("the input no longer has %s, which ClusterClass %s/%s refers to: once it is deleted, the topology stops reconciling", strings.Join(gone, ", "), class.namespace, class.name)
				n.How = "keep the template, or point the ClusterClass at its replacement"
			}
		case v.blueprint.Blueprint != nil && v.blueprint.External:
			n.ID = "external-patches"
			n.Because = fmt.Sprintf("ClusterClass %s/%s has external patches, and runtime extensions cannot be called offline", class.namespace, class.name)
			n.How = "apply the change to a test cluster with the extension"
		default:
			continue
		}
		return n, true
	}
	return n, false
}

// goes reports whether the input takes a template away, which is named by kind and name.
func (m *assessment) goes(template string) bool {
	return slices.ContainsFunc(m.Gone, func(o *model.Object) bool { return o.Kind+" "+o.Name == template })
}

// proven reports whether equal templates prove that nothing is replaced: where the
// class is known and can be run, what it lacks on both sides is the same; else only
// where nothing changes at all.
func (t *topology) proven(p *pool) bool {
	b := t.before.blueprint
	a := t.after.blueprint
	if b.hasExtensions() || a.hasExtensions() {
		return t.keepsUnderExtensions(p)
	}

	onBothSides := b != nil && a != nil
	canRun := onBothSides && !t.after.unpatched
	if canRun && slices.Equal(b.Missing, a.Missing) {
		return true
	}
	return t.sameInputs(p) || t.keepsWithoutClass(p)
}

// sameInputs reports whether nothing changes that could reach a pool, whatever is
// made of it.
func (t *topology) sameInputs(p *pool) bool {
	if !t.sameClass() {
		return false
	}

	old := t.before.data(t.old)
	changed := t.after.data(t.new)
	mayReadLabels := !t.before.blueprint.readable() || t.before.blueprint.External
	if mayReadLabels && t.relabelled() {
		return false
	}

	counted := t.before.blueprint == nil || t.depends().replicas
	return reflect.DeepEqual(inputs(old, p.key, counted), inputs(changed, p.key, counted)) && reflect.DeepEqual(t.before.versions, t.after.versions)
}

// relabelled reports whether the Cluster gets labels or annotations that a patch may read.
func (t *topology) relabelled() bool {
	return len(t.editedKeys("labels"))+len(t.editedKeys("annotations")) > 0
}

// editedKeys lists the labels or annotations of the Cluster that change, except those of Kubernetes
// and of this tool, which steer controllers and people.
func (t *topology) editedKeys(section string) []string {
	var keys []string
	was := t.old.Get("metadata", section)
	is := t.new.Get("metadata", section)
	for key, v := range is.Fields() {
		if v.Text() != was.Get(key).Text() {
			keys = append(keys, key)
		}
	}

	for key := range was.Fields() {
		// What others wrote into the live object stays there.
		if !is.Get(key).Present() && !t.old.Get("metadata", "resourceVersion").Exists() {
			keys = append(keys, key)
		}
	}

	return slices.DeleteFunc(keys, func(key string) bool {
		domain, _, _ := strings.Cut(key, "/")
		ofKubernetes := strings.HasSuffix(domain, "k8s.io") || strings.HasSuffix(domain, "kubernetes.io")
		return ofKubernetes || domain == "rollout-pin.dev"
	})
}

// sameClasses is sameClass, asked once for each class.
func (m *assessment) sameClasses(t *topology) bool {
	name := classOf(t.new)
	same, known := m.unchanged[name]
	if !known {
		same = t.sameClass()
		m.unchanged[name] = same
	}
	return same
}

// sameClass reports whether the classes of both sides have the same content, also
// when neither is there. Their names are among the inputs.
func (t *topology) sameClass() bool {
	if t.oneSided() {
		return false
	}
	if t.before.blueprint == nil {
		return true
	}
	return t.sameContent(t.before.blueprint, t.after.blueprint)
}

// oneSided reports whether only one side has its class, so that what a class names
// differs in any case.
func (t *topology) oneSided() bool {
	return (t.before.blueprint == nil) != (t.after.blueprint == nil)
}

// inputs are what a pool is made from: the topology without the other pools, and
// without the number of machines where no patch counts them.
func inputs(cluster map[string]any, key madeKey, counted bool) any {
	spec, _ := cluster["spec"].(map[string]any)
	topology, _ := spec["topology"].(map[string]any)
	out := map[string]any{"network": spec["clusterNetwork"]}
	for field, v := range topology {
		switch {
		case field == "workers":
			out[field] = unpinned(uncounted(entryOf(v, key), counted), topology["version"])
		case field != "controlPlane" || key.pool == "":
			out[field] = uncounted(v, counted)
		}
	}
	return out
}

func uncounted(entry any, counted bool) any {
	fields, ok := entry.(map[string]any)
	if !ok || counted {
		return entry
	}
	fields = maps.Clone(fields)
	delete(fields, "replicas")
	return fields
}

// unpinned is an entry without a version that it would get from its topology, too.
func unpinned(entry, version any) any {
	fields, ok := entry.(map[string]any)
	if !ok || fields["version"] != version {
		return entry
	}
	fields = maps.Clone(fields)
	delete(fields, "version")
	return fields
}

func entryOf(workers any, key madeKey) any {
	lists, _ := workers.(map[string]any)
	for _, lane := range lanes {
		list, _ := lists[lane.list].([]any)
		for _, item := range list {
			if e, _ := item.(map[string]any); lane.kind.Kind == key.kind && e["name"] == key.pool {
				return e
			}
		}
	}
	return nil
}
