package propagation

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/diff"
)

// objectPair is a live object with what the topology controller would apply to it.
type objectPair struct {
	live    *model.Object
	desired engine.Object
}

// topologyManagedFields returns the entry of the topology controller in managedFields.
func topologyManagedFields(o *model.Object) model.Value {
	for _, entry := range o.Get("metadata", "managedFields").Items() {
		if entry.Get("manager").Text() == "capi-topology" && entry.Get("operation").Text() == "Apply" {
			return entry
		}
	}
	return model.Value{}
}

// comparable reports whether both sides and the record of the last apply have one API version.
func (p objectPair) comparable() bool {
	if p.live == nil || p.desired["apiVersion"] != p.live.APIVersion {
		return false
	}
	return topologyManagedFields(p.live).Get("apiVersion").Text() == p.live.APIVersion
}

// firstDifference returns the first field of the spec that a server-side apply would change: one with
// another desired value, or one that the controller owns and no longer sets.
func (p objectPair) firstDifference(rename *strings.Replacer) string {
	desired, err := model.NodeFromPlain(p.desired["spec"])
	if err != nil {
		return "spec"
	}

	rules := applyRules{owned: topologyManagedFields(p.live).Get("fieldsV1"), atomic: atomicRules{rename}}
	spec := diff.Pair{Path: diff.PathOf("spec"), Old: p.live.Get("spec"), New: model.NewValue(desired)}
	first, _ := diff.First(spec, rules)
	return strings.Join(first.Path.Keys(), ".")
}

// ignoredFields are labels and annotations, which replace no machines, and the references to
// templates, which are compared by their content.
var ignoredFields = []string{"metadata", "selector", "configRef", "infrastructureRef"}

// applyRules compare a live value (Old) with what a field manager would apply (New). In a map whose
// fields are listed in owned, defaults and the fields of other managers are ignored. Anything else is
// replaced atomically.
type applyRules struct {
	owned  model.Value
	atomic atomicRules
}

// Split implements diff.Rules. It descends into maps, and leaves lists and scalars to Same.
func (r applyRules) Split(p diff.Pair) ([]diff.Part, bool) {
	if !p.Old.IsMap() && !p.New.IsMap() {
		return nil, false
	}
	owned := r.owned
	for _, step := range p.Path {
		owned = owned.Get("f:" + step.Name)
	}
	keys := slices.DeleteFunc(keysWrittenByApply(p, owned), func(key string) bool { return slices.Contains(ignoredFields, key) })
	return p.Fields(lists.SortedUnique(keys)), true
}

// keysWrittenByApply returns the keys of a map that an apply sets or removes. owned is the map's node in
// managedFields, in which {"f:version": {}} means that the last apply set version, and {} the whole map.
func keysWrittenByApply(p diff.Pair, owned model.Value) []string {
	keys := model.Keys(p.New)
	ownedKeys := model.Keys(owned)
	if owned.Present() && len(ownedKeys) == 0 && len(keys) > 0 { // A manager that owns a map, but none of its keys, owns the whole map.
		return model.Keys(p.New, p.Old)
	}
	for _, key := range ownedKeys {
		if name, isField := strings.CutPrefix(key, "f:"); isField {
			keys = append(keys, name)
		}
	}
	return keys
}

func (r applyRules) Same(p diff.Pair) bool { return diff.Equal(p.Old, p.New, r.atomic) }

// atomicRules compare two values completely. An empty value equals an absent one, since typed clients omit it.
type atomicRules struct {
	// rename replaces the names of live objects by those of the desired ones, which have other random suffixes.
	rename *strings.Replacer
}

func (atomicRules) Split(p diff.Pair) ([]diff.Part, bool) {
	switch {
	case p.Old.IsMap(), !p.Old.Exists() && p.New.IsMap():
		return p.AllFields(), true
	case p.Old.IsList(), !p.Old.Exists() && p.New.IsList():
		return p.ItemsByIndex()
	}
	return nil, false
}

func (r atomicRules) Same(p diff.Pair) bool {
	if p.Old.IsList() || p.New.IsList() { // Split could not pair the items
		return false
	}
	have := scalarText(p.Old)
	want := scalarText(p.New)
	return have == want || r.rename.Replace(have) == want
}

// scalarText returns a scalar in one spelling, or "" if it is absent.
func scalarText(v model.Value) string {
	plain, err := poolspec.Decode(v)
	if err != nil || plain == nil {
		return ""
	}
	return fmt.Sprint(plain)
}
