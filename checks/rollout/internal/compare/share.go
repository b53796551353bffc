package compare

import (
	"bytes"
	"encoding/json"
	"maps"
	"reflect"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// Large fleets are many times the same: pools of one class, and Clusters that
// differ in nothing but their names. Each kind of them is made once, if
// depends.go finds that safe.

// pairUp finds the entries that change alike: those that do not change themselves
// and equal an earlier one but for the name.
func (t *topology) pairUp() {
	on := t.depends()
	if t.old == nil || on.names || !shortcut.Allowed() {
		return
	}
	twins, first := map[madeKey]madeKey{}, map[string]madeKey{}
	old, edited := entries(t.old), t.old != t.new && !t.repeated()
	literals := t.literals(on)
	for _, lane := range lanes {
		for _, e := range t.new.Get("spec", "topology", "workers", lane.list).Items() {
			key := madeKey{lane.kind.Kind, e.Get("name").Text()}
			is := t.signature(key, e, on)
			if is == "" || literals.hold(key.pool) {
				continue
			}
			if edited && t.signature(key, old[key], on) != is {
				continue
			}
			if twin, seen := first[is]; seen {
				twins[key] = twin
			} else {
				first[is] = key
			}
		}
	}
	t.before.twins, t.after.twins = twins, twins
}

// signature is an entry without what tells it from its twins.
func (t *topology) signature(key madeKey, entry model.Value, on depends) string {
	data, err := poolspec.Plain(entry)
	fields, ok := data.(engine.Object)
	if err != nil || !ok {
		return ""
	}
	delete(fields, "name")
	sizeCounts := on.replicas || t.after.blueprint.hasExtensions()
	if !sizeCounts && entry.Get("replicas").Count() != nil { // what is no number cannot be read
		delete(fields, "replicas")
	}
	text, _ := json.Marshal([]any{key.kind, fields, t.before.version(key), t.after.version(key), t.released[key], t.waits[key]})
	return string(text)
}

// reduced is a Cluster without the entries whose twin is made.
func (v *view) reduced(cluster engine.Object) engine.Object {
	if len(v.twins) == 0 {
		return cluster
	}
	cluster = maps.Clone(cluster)
	spec := maps.Clone(cluster["spec"].(engine.Object))
	topology := maps.Clone(spec["topology"].(engine.Object))
	workers := maps.Clone(topology["workers"].(engine.Object))
	cluster["spec"], spec["topology"], topology["workers"] = spec, topology, workers
	for _, lane := range lanes {
		list, _ := workers[lane.list].([]any)
		kept := []any{}
		for _, e := range list {
			entry, _ := e.(engine.Object)
			name, _ := entry["name"].(string)
			if _, twin := v.twins[madeKey{lane.kind.Kind, name}]; !twin {
				kept = append(kept, e)
			}
		}
		workers[lane.list] = kept
	}
	return cluster
}

// fingerprint is equal for new Clusters that are the same, and for those to which a
// change of their class does the same, be they in the input or not; empty for one that
// changes itself.
func (t *topology) fingerprint() []byte {
	if !shortcut.Allowed() {
		return nil
	}
	if t.base == nil {
		return t.creation()
	}
	on := t.depends()
	if t.new != t.old && !t.repeated() || on.names || !label.MatchString(t.new.Name) {
		return nil
	}
	if t.literals(on).hold(t.new.Name) {
		return nil
	}
	topology, err := poolspec.Plain(t.new.Get("spec", "topology"))
	fields, ok := topology.(engine.Object)
	if err != nil || !ok {
		return nil
	}
	delete(fields, "workers")
	parts := []any{classOf(t.new).namespace, classOf(t.new).name, t.new == t.old, fields}
	if on.namespace {
		parts = append(parts, t.new.Namespace)
	}
	if plane := t.plane(); plane != nil {
		parts = append(parts, plane.Get("spec", "version").Text())
	}
	told := []model.Value{t.new.Get("metadata", "labels"), t.new.Get("metadata", "annotations")}
	for key, field := range t.new.Get("spec").Fields() {
		if own := []string{"topology", "controlPlaneRef", "infrastructureRef", "controlPlaneEndpoint"}; !field.IsMap() || !slices.Contains(own, key) {
			parts, told = append(parts, key), append(told, field)
		}
	}
	for _, v := range told {
		part, err := poolspec.Plain(v)
		if err != nil {
			return nil
		}
		parts = append(parts, part)
	}
	for _, lane := range lanes {
		for _, e := range t.new.Get("spec", "topology", "workers", lane.list).Items() {
			key := madeKey{lane.kind.Kind, e.Get("name").Text()}
			parts = append(parts, key.String(), t.signature(key, e, on))
		}
	}
	text, _ := json.Marshal(parts)
	return text
}

// repeated reports whether the input has the Cluster as the base has it, and admission
// can have nothing against it.
func (t *topology) repeated() bool {
	return t.old != nil && (t.Refused == nil || !t.Refused(t.new)) && identical(t.old, t.new)
}

// identical is a quick test for two copies of one manifest. It may miss some.
func identical(a, b *model.Object) bool {
	if a.Reference() != b.Reference() {
		return false
	}
	if a.Value == b.Value { // the revisions share what did not change
		return true
	}
	is, ok := a.Mark(nil)
	was, known := b.Mark(nil)
	return ok && known && bytes.Equal(is, was)
}

// follow takes the verdicts of a Cluster that is the same but for its name.
func (t *topology) follow(leader *topology) {
	t.list()
	for i, p := range t.pools {
		like := leader.pools[i]
		p.copyVerdict(like)
		if p.Pool == "" && like.Machines != nil && *like.Machines == 0 {
			p.Machines = like.Machines // a hosted control plane
		}
		for _, n := range like.missing {
			if n.Object != nil && *n.Object == *leader.new.Ref() {
				n.Object = t.new.Ref()
			}
			p.missing = append(p.missing, n)
		}
	}
}

func (p *pool) copyVerdict(from *pool) {
	p.Kind, p.Rolls, p.How, p.Because, p.refused = from.Kind, from.Rolls, from.How, from.Because, from.refused
	p.image, p.ByImage, p.Due, p.TemplateChanges = from.image, from.ByImage, from.Due, from.TemplateChanges
	p.Hosted, p.reordered, p.machines = from.Hosted, from.reordered, from.machines
}

// speaksForTwins reports whether the verdict about a pool rests only on its generated
// objects, which its twins share. Notes about missing evidence name the pool.
func (t *topology) speaksForTwins(p *pool) bool {
	return p != nil && len(p.missing) == 0 && !t.released[p.key] && t.before.complete() && t.after.complete()
}

// sameSources reports whether two sides give the generator the same input.
func (v *view) sameSources(other *view) bool {
	a, b := v.blueprint, other.blueprint
	if a != b && (a == nil || b == nil || a.err != nil || b.err != nil || !a.compare(b).whole) {
		return false
	}
	return maps.Equal(v.versions, other.versions) && (identical(v.cluster, other.cluster) || reflect.DeepEqual(v.data(v.cluster), other.data(other.cluster)))
}

// sameVariables reports whether the Cluster gets the same defaults on two sides.
func (v *view) sameVariables(other *view) bool {
	a, b := v.blueprint, other.blueprint
	if a == nil || b == nil || a.err != nil || b.err != nil {
		return false
	}
	return a.compare(b).variables && identical(v.cluster, other.cluster)
}

// sameness says what two classes have in common.
type sameness struct{ whole, variables bool }

// compare compares two classes once, however many Clusters use them.
func (b *blueprint) compare(other *blueprint) sameness {
	found, known := b.comparisons.Load(other)
	if !known {
		found = sameness{whole: b.Equal(other.Blueprint), variables: b.SameVariables(other.Blueprint)}
		b.comparisons.Store(other, found)
	}
	return found.(sameness)
}

// shareVersions saves memory: with equal fingerprints, hold has found the same for both.
func (t *topology) shareVersions(leader *topology) {
	t.runs, t.released, t.waits = leader.runs, leader.released, leader.waits
	t.before.versions, t.after.versions = leader.before.versions, leader.after.versions
}
