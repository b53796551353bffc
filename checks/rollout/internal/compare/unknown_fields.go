package compare

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// The compiled-in Cluster API drops the fields that it does not know, so an edit of such a field looks
// like no change. The user may run a newer release, which has the field and replaces machines for it.
// This file finds such edits, so that the pool's verdict is "unknown" instead of "no".

// unknownFieldValues holds the values of fields that the compiled-in Cluster API does not have.
type unknownFieldValues map[unknownFieldKey]unknownFieldValue

type unknownFieldValue struct {
	content any
	// misplaced is true if the field belongs to the kind's other API version, as spec.strategy does in a
	// v1beta2 MachineDeployment. No release reads it there, so its removal changes nothing.
	misplaced bool
}

type unknownFieldKey struct{ kind, path string }

// unknownFieldsOf collects the unknown fields in an object's spec. types caches
// the fields of Cluster API's Go types, and may be empty.
func unknownFieldsOf(o *model.Object, types FieldNames) unknownFieldValues {
	u := unknownFieldValues{}
	for _, v := range types.Unknown(o) {
		if strings.HasPrefix(v.Path(), "spec.") && v.Exists() {
			content, _ := poolspec.Decode(v) // an unreadable object is reported elsewhere
			isManifest := o.Rendered()       // An API server stores only the fields that its release has.
			u[unknownFieldKey{o.Kind, v.Path()}] = unknownFieldValue{content: content, misplaced: isManifest && types.existsInSomeVersion(o, v.Path())}
		}
	}
	return u
}

// changeNote returns a note for the first field that differs from old.
func (u unknownFieldValues) changeNote(old unknownFieldValues) (model.NotEvaluated, bool) {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(u)), maps.Keys(old))
	slices.SortFunc(keys, func(a, b unknownFieldKey) int {
		return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.path, b.path))
	})
	for _, key := range keys {
		how := "check the release notes of the Cluster API version that you run"
		if _, remains := u[key]; remains {
			how = "correct the field name, or " + how
		} else if old[key].misplaced {
			continue
		}
		if !reflect.DeepEqual(old[key].content, u[key].content) {
			return model.NotEvaluated{
				ID: "cluster-api-version", Because: key.path + " of the " + key.kind + " changes, and Cluster API " + ClusterAPI + " does not have that field: a newer Cluster API may have the field, and replace machines when it changes",
				How: how,
			}, true
		}
	}
	return model.NotEvaluated{}, false
}

// unknownFieldNote returns a note if an unknown field of a standalone pool changes.
func (m *assessment) unknownFieldNote(p *pool) (model.NotEvaluated, bool) {
	return unknownFieldsOf(p.new, m.fieldNames).changeNote(unknownFieldsOf(p.old, m.fieldNames))
}

// unknownFieldNote returns a note if an unknown field changes in the inputs of a generated pool. before and
// after are the objects that the topology controller generates for it.
func (t *topology) unknownFieldNote(p *pool, before, after engine.Made) (model.NotEvaluated, bool) {
	if t.unknownFields == nil { // the pools of a Cluster share this result
		t.unknownFields = t.unknownFieldsOfEditedCluster()
	}

	old := t.unknownFieldsOfPool(&t.before, p.key, before)
	changed := t.unknownFieldsOfPool(&t.after, p.key, after)
	// Patches can write unknown fields, too.
	oldConfig, newConfig, err := differingKubeadmConfigs(before, after)
	if err != nil {
		return unconvertedNote(p, err), true
	}
	if newConfig != nil {
		maps.Copy(old, unknownFieldsOf(oldConfig, FieldNames{}))
		maps.Copy(changed, unknownFieldsOf(newConfig, FieldNames{}))
	}
	return changed.changeNote(old)
}

// unknownFieldsOfEditedCluster has an entry for the old and the new Cluster, or none if it is not edited.
func (t *topology) unknownFieldsOfEditedCluster() map[*model.Object]unknownFieldValues {
	byCluster := map[*model.Object]unknownFieldValues{}
	if t.isClusterInInput() && !t.isClusterUnchanged() {
		types := FieldNames{}
		byCluster[t.old] = unknownFieldsOf(t.old, types)
		byCluster[t.new] = unknownFieldsOf(t.new, types)
	}
	return byCluster
}

// unknownFieldsOfPool collects the unknown fields that can reach one pool in the old or the new state:
// those of its own entry, of the Cluster outside all entries, of the class, and of the pool's templates.
func (t *topology) unknownFieldsOfPool(state *topologyState, key poolKey, generated engine.Made) unknownFieldValues {
	out := unknownFieldValues{}
	for field, value := range t.unknownFields[state.cluster] {
		workerEntry := workerEntries(state.cluster)[key] // absent if the pool is the control plane
		entryPath := cmp.Or(workerEntry.Path(), "spec.topology.controlPlane")
		if rest, ok := strings.CutPrefix(field.path, entryPath+"."); ok {
			out[unknownFieldKey{"topology entry", rest}] = value // without the list index, which may change
		} else if !inSomeEntry(field.path) {
			out[field] = value
		}
	}

	if b := state.blueprint; b != nil {
		for o, fields := range b.unknownFields() {
			if o == b.class || generatedFrom(generated, o) {
				maps.Copy(out, fields)
			}
		}
	}
	return out
}

// inSomeEntry reports whether a path of a Cluster lies in the entry of its control plane or of a worker pool.
func inSomeEntry(path string) bool {
	ofWorkers := strings.Contains(path, "Deployments[") || strings.Contains(path, "Pools[")
	return ofWorkers || strings.HasPrefix(path, "spec.topology.controlPlane.")
}

// findUnknownFields returns the unknown fields of the class and its templates, by object.
func (b *blueprint) findUnknownFields() map[*model.Object]unknownFieldValues {
	out := map[*model.Object]unknownFieldValues{}
	types := FieldNames{}
	for _, o := range b.classAndTemplates {
		if fields := unknownFieldsOf(o, types); len(fields) > 0 {
			out[o] = fields
		}
	}
	return out
}

// kubeadmConfigOf returns the generated object that holds the bootstrap configuration. A
// control plane comes without its other fields, which contain random names.
func kubeadmConfigOf(generated engine.Made) engine.Object {
	if template, ok := generated.Templates[strings.Join(bootstrapPath, ".")]; ok {
		return template
	}
	controlPlane := maps.Clone(generated.Object)
	controlPlane["spec"] = engine.Object{"kubeadmConfigSpec": specOf(controlPlane)["kubeadmConfigSpec"]}
	return controlPlane
}
