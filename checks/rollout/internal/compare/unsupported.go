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

// The input may be written for an older or a newer Cluster API than the one that is
// linked in. Its code would refuse or ignore such input, so a change to it is unknown.

// retired reports whether an object has an API version that Cluster API no longer converts.
func retired(o *model.Object) bool {
	own := o.Group() == ClusterGroup || strings.HasPrefix(o.Kind, "Kubeadm")
	alpha := o.Version() == "v1alpha3" || o.Version() == "v1alpha4"
	return own && alpha
}

// legacy reports whether a change is meant for an older Cluster API. Going back from a
// served API version to a retired one is a mistake instead.
func legacy(old, changed *model.Object) bool {
	if !retired(changed) {
		return false
	}
	return old == nil || retired(old)
}

// onlyScaled reports whether the specs differ in nothing but replicas. Like an object's own
// metadata, that replaces no machine in any API version.
func onlyScaled(old, changed *model.Object) bool {
	list, err := edits(old.Get("spec"), changed.Get("spec"))
	return err == nil && !slices.ContainsFunc(list, func(e edit) bool { return e.value().Path() != "spec.replicas" })
}

func unconvertible(o *model.Object) model.NotEvaluated {
	return model.NotEvaluated{
		ID: "cluster-api-version", Because: o.Kind + " " + o.Name + " uses " + o.APIVersion + ", which Cluster API " + ClusterAPI + " does not serve",
		How: "migrate it to v1beta1 or v1beta2",
	}
}

// hasInlineTemplates reports whether a ClusterClass embeds a template, as v1.15 allows.
func hasInlineTemplates(class *model.Object) bool {
	spec := class.Get("spec")
	slots := []model.Value{spec.Get("infrastructure"), spec.Get("controlPlane"), spec.Get("controlPlane", "machineInfrastructure")}
	for _, lane := range lanes {
		for _, worker := range spec.Get("workers", lane.list).Items() {
			slots = append(slots, worker.Get("bootstrap"), worker.Get("infrastructure"), worker.Get("template", "bootstrap"), worker.Get("template", "infrastructure"))
		}
	}
	return slices.ContainsFunc(slots, func(slot model.Value) bool { return slot.Get("template").IsMap() })
}

// unsupported says why the objects of a topology cannot be generated.
func (t *topology) unsupported() (model.NotEvaluated, bool) {
	if legacy(t.base, t.new) {
		return unconvertible(t.new), true
	}
	if n, blank := model.Incomparable(t.old, t.new); blank {
		return n, true // patches can depend on the unresolved version
	}

	for _, b := range []*blueprint{t.after.blueprint, t.before.blueprint} {
		if b != nil && b.inline {
			return model.NotEvaluated{
				ID: "cluster-api-version", Because: "ClusterClass " + b.class.Namespace + "/" + b.class.Name + " has inline templates, which Cluster API " + ClusterAPI + " cannot evaluate",
				How: "use templateRef, or try the change on a test cluster",
			}, true
		}
	}
	return model.NotEvaluated{}, false
}

// compareInputs decides without generated objects: a pool stays only if nothing that it
// is generated from changes.
func (t *topology) compareInputs(n model.NotEvaluated) {
	// Changing the class makes the webhook compare template references.
	changesClass := t.old != nil && classOf(t.old) != classOf(t.new)
	if t.new != t.old && !changesClass {
		t.refusals, t.order = t.admitCluster(t.new, t.base)
	}
	t.list()
	for _, p := range t.pools {
		switch {
		case t.stopped():
			p.Rolls = Refused
		case t.old == nil, p.Pool != "" && !entries(t.old)[p.key].Present():
			p.Rolls = No
		case t.untouched(p):
			p.Rolls = No
		default:
			p.lack(n)
		}
	}
	t.remove()
}

// untouched reports whether the change neither edits what a pool is generated from, nor lets an
// earlier edit through.
func (t *topology) untouched(p *pool) bool {
	if !t.sameInputs(p) || t.relabelled() {
		return false
	}
	return !t.released[p.key] && t.resumed(p) == ""
}

// unknownValues are the fields that the linked Cluster API does not have, by kind and path.
type unknownValues map[[2]string]any

// add collects the unknown fields in the spec of an object. Those of a health check go into
// a MachineHealthCheck, and into no machine.
func (u unknownValues) add(o *model.Object, types FieldNames) unknownValues {
	for _, v := range types.Unknown(o) {
		if o.Group() == ClusterGroup && strings.Contains(v.Path(), ".healthCheck.") {
			continue
		}
		if strings.HasPrefix(v.Path(), "spec.") && v.Exists() {
			u[[2]string{o.Kind, v.Path()}], _ = poolspec.Plain(v) // an unreadable object is reported elsewhere
		}
	}
	return u
}

// changedFrom finds the first field that differs.
func (u unknownValues) changedFrom(old unknownValues) (model.NotEvaluated, bool) {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(u)), maps.Keys(old))
	slices.SortFunc(keys, func(a, b [2]string) int { return slices.Compare(a[:], b[:]) })
	for _, key := range keys {
		if !reflect.DeepEqual(old[key], u[key]) {
			return model.NotEvaluated{
				ID: "cluster-api-version", Because: key[1] + " of the " + key[0] + " changes, and Cluster API " + ClusterAPI + " does not have that field: a newer release may replace machines for it",
				How: "correct the field name, or check the notes of the release that you run",
			}, true
		}
	}
	return model.NotEvaluated{}, false
}

// unknownEdit finds a changed unknown field in a plain object.
func (m *assessment) unknownEdit(p *pool) (model.NotEvaluated, bool) {
	return unknownValues{}.add(p.new, m.types).changedFrom(unknownValues{}.add(p.old, m.types))
}

// unknownEdit finds a changed unknown field in what a pool of a topology is generated from.
func (t *topology) unknownEdit(p *pool, before, after engine.Made) (model.NotEvaluated, bool) {
	if t.unknown == nil {
		types := FieldNames{}
		t.unknown = map[*model.Object]unknownValues{}
		if t.old != t.new && !t.repeated() {
			t.unknown[t.old] = unknownValues{}.add(t.old, types)
			t.unknown[t.new] = unknownValues{}.add(t.new, types)
		}
	}

	old := t.unknownInputs(&t.before, p.key, before)
	changed := t.unknownInputs(&t.after, p.key, after)
	// Patches can write unknown fields, too.
	if was, is := kubeadmConfigOf(before), kubeadmConfigOf(after); !reflect.DeepEqual(was["spec"], is["spec"]) {
		old.addGenerated(was)
		changed.addGenerated(is)
	}
	return changed.changedFrom(old)
}

// unknownInputs collects the unknown fields that can reach one pool on one side.
func (t *topology) unknownInputs(side *view, key madeKey, made engine.Made) unknownValues {
	out := unknownValues{}
	for field, value := range t.unknown[side.cluster] {
		own := cmp.Or(entries(side.cluster)[key].Path(), "spec.topology.controlPlane")
		if rest, ok := strings.CutPrefix(field[1], own+"."); ok {
			out[[2]string{"topology entry", rest}] = value
		} else if !inSomeEntry(field[1]) {
			out[field] = value
		}
	}

	if b := side.blueprint; b != nil {
		for o, fields := range b.unknown() {
			if o == b.class || generatedFrom(made, o) {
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

// unknownFields lists those of the class and of each of its templates that has any.
func (b *blueprint) unknownFields() map[*model.Object]unknownValues {
	out := map[*model.Object]unknownValues{}
	types := FieldNames{}
	for _, o := range b.uses {
		if fields := (unknownValues{}).add(o, types); len(fields) > 0 {
			out[o] = fields
		}
	}
	return out
}

// kubeadmConfigOf returns the generated object that holds the bootstrap configuration. A
// control plane comes without its other fields, which contain random names.
func kubeadmConfigOf(made engine.Made) engine.Object {
	if template, ok := made.Templates[strings.Join(bootstrapPath, ".")]; ok {
		return template
	}
	plane := maps.Clone(made.Object)
	plane["spec"] = engine.Object{"kubeadmConfigSpec": specOf(plane)["kubeadmConfigSpec"]}
	return plane
}

func (u unknownValues) addGenerated(content engine.Object) {
	if o, err := rewritten(&model.Object{}, content); err == nil {
		u.add(o, FieldNames{})
	}
}
