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

// missingClassNote returns a "not evaluated" note if a topology cannot be fully generated in the base
// (the old state) or the input (the new one), because the ClusterClass or a template is missing, or the
// class has external patches. A side's blueprint is its class with the templates, nil if it is missing.
func (t *topology) missingClassNote() (model.NotEvaluated, bool) {
	note := model.NotEvaluated{Object: t.new.Ref()}
	for _, side := range []*topologySide{&t.before, &t.after} {
		class := classOf(side.cluster)
		where := "not in the base"
		if side == &t.after {
			where = "in neither the input nor the base"
		}

		switch {
		case side.blueprint == nil:
			note.ID = "cluster-class"
			note.Because = fmt.Sprintf("ClusterClass %s/%s is %s, so the effect of %s is unknown", class.namespace, class.name, where, t.editedFields())
			note.How = "add the ClusterClass with its templates to --base, or use --base live"
			if !t.hasClassOnOneSideOnly() {
				note.How = supplyClassAdvice(class)
			}
		case side.blueprint.Blueprint != nil && len(side.blueprint.Missing) > 0:
			note.ID = "template-missing"
			note.Because = fmt.Sprintf("templates of ClusterClass %s/%s are %s: %s", class.namespace, class.name, where, strings.Join(side.blueprint.Missing, ", "))
			note.How = "add the templates to --base, or use --base live"
			if gone := lists.Filter(side.blueprint.Missing, t.isTemplateRemoved); len(gone) > 0 {
				note.Because = fmt.Sprintf("the input no longer has %s, which ClusterClass %s/%s refers to: once a template is deleted, Cluster API stops reconciling the topology", strings.Join(gone, ", "), class.namespace, class.name)
				note.How = "keep the template, or point the ClusterClass at its replacement"
			}
		case side.blueprint.Blueprint != nil && side.blueprint.External:
			note.ID = "external-patches"
			note.Because = fmt.Sprintf("ClusterClass %s/%s has external patches, and runtime extensions cannot be called offline", class.namespace, class.name)
			note.How = "try the change on a test cluster that runs the runtime extension"
		default:
			continue
		}
		return note, true
	}
	return note, false
}

// isTemplateRemoved reports whether the change deletes a template, given as "KIND NAME".
func (m *assessment) isTemplateRemoved(template string) bool {
	return slices.ContainsFunc(m.Gone, func(o *model.Object) bool { return o.Kind+" "+o.Name == template })
}

// canRuleOutRollout is called for a pool whose generated objects show no rollout, although the class or
// a template is missing. It reports whether that result can be trusted: if both classes lack the same
// templates and the patches ran, or if nothing that the pool is generated from changes.
func (t *topology) canRuleOutRollout(p *pool) bool {
	oldClass := t.before.blueprint
	newClass := t.after.blueprint
	if oldClass.hasExtensions() || newClass.hasExtensions() {
		return t.keepsMachinesWithExtensions(p)
	}

	onBothSides := oldClass != nil && newClass != nil
	patchesRan := onBothSides && !t.after.unpatched
	if patchesRan && slices.Equal(oldClass.Missing, newClass.Missing) {
		return true
	}
	return t.samePoolInputs(p) || t.keepsMachinesWithoutClass(p)
}

// samePoolInputs reports whether everything that a pool is generated from is unchanged.
func (t *topology) samePoolInputs(p *pool) bool {
	if !t.sameClass() {
		return false
	}

	old := t.before.data(t.old)
	changed := t.after.data(t.new)
	mayReadLabels := !t.before.blueprint.isReadable() || t.before.blueprint.External
	if mayReadLabels && t.editsMetadata() {
		return false
	}

	replicasMatter := t.before.blueprint == nil || t.builtinUsage().readsReplicas
	sameTopology := reflect.DeepEqual(poolInputs(old, p.key, replicasMatter), poolInputs(changed, p.key, replicasMatter))
	return sameTopology && reflect.DeepEqual(t.before.versionOverrides, t.after.versionOverrides)
}

// editsMetadata reports whether the change edits labels or annotations of the Cluster that a patch may read.
func (t *topology) editsMetadata() bool {
	return len(t.editedKeys("labels"))+len(t.editedKeys("annotations")) > 0
}

// editedKeys lists the Cluster's changed labels or annotations. It skips the keys of Kubernetes and of
// this tool, which patches are assumed not to read.
func (t *topology) editedKeys(section string) []string {
	var keys []string
	oldValues := t.old.Get("metadata", section)
	newValues := t.new.Get("metadata", section)
	for key, value := range newValues.Fields() {
		if value.Text() != oldValues.Get(key).Text() {
			keys = append(keys, key)
		}
	}

	for key := range oldValues.Fields() {
		// A live object may have keys that others wrote, which applying the manifest does not remove.
		if !newValues.Get(key).Present() && model.ProvenanceOf(t.old) != model.Stored {
			keys = append(keys, key)
		}
	}

	return slices.DeleteFunc(keys, func(key string) bool {
		domain, _, _ := strings.Cut(key, "/")
		ofKubernetes := strings.HasSuffix(domain, "k8s.io") || strings.HasSuffix(domain, "kubernetes.io")
		return ofKubernetes || domain == "rollout-pin.dev"
	})
}

func (m *assessment) isClassUnchanged(t *topology) bool {
	name := classOf(t.new)
	same, known := m.classUnchangedCache[name]
	if !known {
		same = t.sameClass()
		m.classUnchangedCache[name] = same
	}
	return same
}

// sameClass reports whether the old and the new class have the same content, or are both missing. It
// ignores their names.
func (t *topology) sameClass() bool {
	if t.hasClassOnOneSideOnly() {
		return false
	}
	if t.before.blueprint == nil {
		return true
	}
	return t.sameContent(t.before.blueprint, t.after.blueprint)
}

func (t *topology) hasClassOnOneSideOnly() bool {
	return (t.before.blueprint == nil) != (t.after.blueprint == nil)
}

const includeReplicas = true // a value of poolInputs' replicasMatter

// poolInputs returns the parts of a Cluster that one pool is generated from: its network, and
// its topology without the other pools.
func poolInputs(cluster map[string]any, key poolKey, replicasMatter bool) any {
	spec, _ := cluster["spec"].(map[string]any)
	topology, _ := spec["topology"].(map[string]any)
	out := map[string]any{"network": spec["clusterNetwork"]}
	for field, value := range topology {
		switch {
		case field == "workers":
			out[field] = withoutRedundantPin(withoutIrrelevantReplicas(entryOf(value, key), replicasMatter), topology["version"])
		case field != "controlPlane" || key.isControlPlane():
			out[field] = withoutIrrelevantReplicas(value, replicasMatter)
		}
	}
	return out
}

func withoutIrrelevantReplicas(entry any, replicasMatter bool) any {
	fields, ok := entry.(map[string]any)
	if !ok || replicasMatter {
		return entry
	}
	fields = maps.Clone(fields)
	delete(fields, "replicas")
	return fields
}

// withoutRedundantPin drops a worker entry's own version (its pin) if it equals the topology's.
func withoutRedundantPin(entry, version any) any {
	fields, ok := entry.(map[string]any)
	if !ok || fields["version"] != version {
		return entry
	}
	fields = maps.Clone(fields)
	delete(fields, "version")
	return fields
}

// entryOf returns a pool's entry in the decoded spec.topology.workers, or nil.
func entryOf(workers any, key poolKey) any {
	lists, _ := workers.(map[string]any)
	for _, workerKind := range workerKinds {
		list, _ := lists[workerKind.listField].([]any)
		for _, item := range list {
			if e, _ := item.(map[string]any); workerKind.kind.Kind == key.kind && e["name"] == key.pool {
				return e
			}
		}
	}
	return nil
}
