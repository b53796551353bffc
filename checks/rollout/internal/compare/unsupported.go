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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// The input may be written for an older or newer Cluster API than the one that is compiled in, whose
// code would refuse or ignore it. This file finds such input: retired API versions, inline templates
// and unknown fields. The verdict (whether a pool's machines are replaced) is then unknown, with a note on why.

// hasRetiredAPIVersion reports whether an object has an API version that Cluster API no longer converts.
func hasRetiredAPIVersion(o *model.Object) bool {
	isClusterAPIKind := o.Group() == wellknown.ClusterAPIGroup || strings.HasPrefix(o.Kind, "Kubeadm")
	alpha := o.Version() == "v1alpha3" || o.Version() == "v1alpha4"
	return isClusterAPIKind && alpha
}

// targetsOlderClusterAPI reports whether both the old and the new object use a retired API version. If
// only the new one does, that is a mistake, which admission refuses.
func targetsOlderClusterAPI(old, changed *model.Object) bool {
	if !hasRetiredAPIVersion(changed) {
		return false
	}
	return old == nil || hasRetiredAPIVersion(old)
}

// onlyReplicasDiffer reports whether the specs are otherwise equal. Scaling replaces no machine in any
// API version.
func onlyReplicasDiffer(old, changed *model.Object) bool {
	list, err := findEdits(old.Get("spec"), changed.Get("spec"))
	return err == nil && !slices.ContainsFunc(list, func(e edit) bool { return e.value().Path() != "spec.replicas" })
}

func retiredVersionNote(o *model.Object) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "cluster-api-version", Because: o.Kind + " " + o.Name + " uses " + o.APIVersion + ", which Cluster API " + ClusterAPI + " does not serve",
		How: "migrate the manifest to v1beta1 or v1beta2",
	}
}

// hasInlineTemplates reports whether a ClusterClass embeds a template, as v1.15 allows.
func hasInlineTemplates(class *model.Object) bool {
	spec := class.Get("spec")
	slots := []model.Value{spec.Get("infrastructure"), spec.Get("controlPlane"), spec.Get("controlPlane", "machineInfrastructure")}
	for _, workerKind := range workerKinds {
		for _, worker := range spec.Get("workers", workerKind.listField).Items() {
			slots = append(slots, worker.Get("bootstrap"), worker.Get("infrastructure"), worker.Get("template", "bootstrap"), worker.Get("template", "infrastructure"))
		}
	}
	return slices.ContainsFunc(slots, func(slot model.Value) bool { return slot.Get("template").IsMap() })
}

// unsupportedNote returns a note if the objects of a topology cannot be generated.
func (t *topology) unsupportedNote() (model.NotEvaluated, bool) {
	if targetsOlderClusterAPI(t.oldCluster, t.new) {
		return retiredVersionNote(t.new), true
	}
	if note, incomparable := model.WhyIncomparable(t.old, t.new); incomparable {
		return note, true // patches can depend on the unresolved version
	}

	for _, b := range []*blueprint{t.after.blueprint, t.before.blueprint} {
		if b != nil && b.hasInlineTemplates {
			return model.NotEvaluated{
				ID: "cluster-api-version", Because: "ClusterClass " + b.class.Namespace + "/" + b.class.Name + " has inline templates, which Cluster API " + ClusterAPI + " cannot evaluate",
				How: "use templateRef, or try the change on a test cluster",
			}, true
		}
	}
	return model.NotEvaluated{}, false
}

// decideWithoutGenerating gives verdicts without generating objects. A pool does not roll if its inputs are
// unchanged, and is unknown otherwise.
func (t *topology) decideWithoutGenerating(note model.NotEvaluated) {
	// Skip admission if the class changes, because the webhook would then compare template references.
	changesClass := t.old != nil && classOf(t.old) != classOf(t.new)
	if t.isClusterInInput() && !changesClass {
		t.refusals, t.applyOrder = t.admitCluster(t.new, t.oldCluster)
	}
	t.addPools()
	for _, p := range t.pools {
		switch {
		case t.isRefused():
			p.setOutcome(refused(nil))
		case t.old == nil, p.isWorkerEntry() && !workerEntries(t.old)[p.key].Present():
			p.setOutcome(unchanged())
		case t.isUntouched(p):
			p.setOutcome(unchanged())
		default:
			p.setOutcome(unknown(note))
		}
	}
	t.addRemovedPools()
}

// isUntouched reports whether the change neither edits a pool's inputs, nor releases earlier edits by
// ending a pause or deferral.
func (t *topology) isUntouched(p *pool) bool {
	if !t.samePoolInputs(p) || t.editsMetadata() {
		return false
	}
	return !t.deferralEnded[p.key] && t.resumeReason(p).IsZero()
}

// unknownFieldValues holds the values of fields that the compiled-in Cluster API does not have.
type unknownFieldValues map[unknownFieldKey]any

type unknownFieldKey struct{ kind, path string }

// add collects the unknown fields in an object's spec. It skips those of a health check, which reach no
// machine.
func (u unknownFieldValues) add(o *model.Object, types FieldNames) unknownFieldValues {
	for _, v := range types.Unknown(o) {
		if o.Group() == wellknown.ClusterAPIGroup && strings.Contains(v.Path(), ".healthCheck.") {
			continue
		}
		if strings.HasPrefix(v.Path(), "spec.") && v.Exists() {
			u[unknownFieldKey{o.Kind, v.Path()}], _ = poolspec.Decode(v) // an unreadable object is reported elsewhere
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
		if !reflect.DeepEqual(old[key], u[key]) {
			return model.NotEvaluated{
				ID: "cluster-api-version", Because: key.path + " of the " + key.kind + " changes, and Cluster API " + ClusterAPI + " does not have that field: a newer Cluster API may have the field, and replace machines when it changes",
				How: "correct the field name, or check the release notes of the Cluster API version that you run",
			}, true
		}
	}
	return model.NotEvaluated{}, false
}

// unknownFieldNote returns a note if an unknown field of a standalone pool changes.
func (m *assessment) unknownFieldNote(p *pool) (model.NotEvaluated, bool) {
	return unknownFieldValues{}.add(p.new, m.fieldNames).changeNote(unknownFieldValues{}.add(p.old, m.fieldNames))
}

// unknownFieldNote returns a note if an unknown field changes in the inputs of a generated pool.
func (t *topology) unknownFieldNote(p *pool, before, after engine.Made) (model.NotEvaluated, bool) {
	if t.unknownFields == nil {
		types := FieldNames{}
		t.unknownFields = map[*model.Object]unknownFieldValues{}
		if t.isClusterInInput() && !t.isClusterUnchanged() {
			t.unknownFields[t.old] = unknownFieldValues{}.add(t.old, types)
			t.unknownFields[t.new] = unknownFieldValues{}.add(t.new, types)
		}
	}

	old := t.unknownFieldsOfPool(&t.before, p.key, before)
	changed := t.unknownFieldsOfPool(&t.after, p.key, after)
	// Patches can write unknown fields, too.
	if oldConfig, newConfig := kubeadmConfigOf(before), kubeadmConfigOf(after); !reflect.DeepEqual(oldConfig["spec"], newConfig["spec"]) {
		old.addGenerated(oldConfig)
		changed.addGenerated(newConfig)
	}
	return changed.changeNote(old)
}

// unknownFieldsOfPool collects the unknown fields that can reach one pool in the old or the new state:
// those of its own entry, of the Cluster outside all entries, of the class, and of the pool's templates.
func (t *topology) unknownFieldsOfPool(side *topologySide, key poolKey, generated engine.Made) unknownFieldValues {
	out := unknownFieldValues{}
	for field, value := range t.unknownFields[side.cluster] {
		entryPath := cmp.Or(workerEntries(side.cluster)[key].Path(), "spec.topology.controlPlane")
		if rest, ok := strings.CutPrefix(field.path, entryPath+"."); ok {
			out[unknownFieldKey{"topology entry", rest}] = value // without the list index, which may change
		} else if !inSomeEntry(field.path) {
			out[field] = value
		}
	}

	if b := side.blueprint; b != nil {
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
		if fields := (unknownFieldValues{}).add(o, types); len(fields) > 0 {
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

func (u unknownFieldValues) addGenerated(content engine.Object) {
	if o, err := withContent(&model.Object{}, content); err == nil {
		u.add(o, FieldNames{})
	}
}
