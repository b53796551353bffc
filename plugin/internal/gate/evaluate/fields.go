package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/diff"
)

// changedFields compares two versions of an object, apart from its status and the metadata that a
// server adds. A live object has fields that no manifest set; those count as removed only if an earlier
// apply owns them.
func changedFields(old, changed *model.Object) []field {
	if old.Value == changed.Value {
		return nil
	}
	d := differ{oldIsStored: ownership.IsFromCluster(old), hasSchema: kinds.IsMachineAPIGroup(old.Group())}
	if d.oldIsStored && !ownership.IsFromCluster(changed) {
		owned := ownership.Of(old, nil)
		d.ownedByApply = &owned
		d.removedFromSpec = lists.Map(owned.Get("spec").Removed(old.Find("spec"), changed.Find("spec")), model.Value.Path)
	}

	var fields []field
	for p := range diff.Differences(diff.Pair{Old: old.Value, New: changed.Value}, d) {
		fields = append(fields, field{p.Path.Keys(), p.Old, p.New})
	}
	if d.ownedByApply != nil && old.APIVersion != changed.APIVersion {
		fields = append(fields, droppedRenamedFields(old, changed)...)
	}
	return fields
}

// differ implements diff.Rules for two versions of an object.
type differ struct {
	// ownedByApply has the fields that an apply owns. It is nil unless a stored object is compared with a manifest.
	ownedByApply *ownership.Fields
	// removedFromSpec has the paths of the stored spec's fields that the apply removes, also inside list items.
	removedFromSpec []string
	// oldIsStored is true if the old version comes from a server, where a controller may have dropped
	// its empty values.
	oldIsStored bool
	// hasSchema is true if the API server drops nulls. In free-form values, a null switches off a default.
	hasSchema bool
}

// Split returns the children to compare one by one, or false if Same must compare the values as a whole.
func (d differ) Split(p diff.Pair) ([]diff.Part, bool) {
	inMetadata := len(p.Path) > 0 && p.Path[0].Name == "metadata"
	switch {
	case len(p.Path) == 0:
		return p.Fields(sections(p)), true
	case inMetadata && len(p.Path) == 1:
		return p.Fields([]string{"labels", "annotations"}), true
	case inMetadata && len(p.Path) == 2: // key by key, even if one side has none
		return p.AllFields(), true
	case d.staysEmpty(p):
		return nil, true
	case p.Old.IsMap() && p.New.IsMap():
		return p.AllFields(), true
	case p.Old.IsList() && p.New.IsList():
		return pairItems(p), true
	}
	return nil, false
}

// sections are the top-level fields that count, with the metadata first.
func sections(object diff.Pair) []string {
	keys := []string{"metadata"}
	for _, key := range model.Keys(object.New, object.Old) {
		if !slices.Contains([]string{"apiVersion", "kind", "metadata", "status", "sops"}, key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// Same reports whether applying the new value leaves the stored one as it is.
func (d differ) Same(p diff.Pair) bool {
	switch {
	case !p.New.Exists() && !d.removes(p):
		return true // The manifest omits a field that it is not known to own, such as a default.
	case !p.Old.Exists() && !p.New.Exists(): // Each is absent or null.
		dropsNulls := d.hasSchema || d.oldIsStored
		return p.Old.Null() == p.New.Null() || dropsNulls
	case p.Old.IsScalar() && p.New.IsScalar():
		return d.sameScalar(p.Old, p.New)
	}

	// The values have different types. But a manifest may say `taints: []` where a controller has dropped it.
	newIsEmptyList := p.New.IsList() && len(p.New.Items()) == 0
	isAbsentFromServer := d.oldIsStored && !p.Old.Exists()
	return newIsEmptyList && isAbsentFromServer
}

// removes reports whether leaving a field out of the manifest removes it from the object.
func (d differ) removes(p diff.Pair) bool {
	if d.ownedByApply == nil || slices.Contains(d.removedFromSpec, p.Old.Path()) {
		return true
	}
	path := p.Path.Keys()
	isInListItem := slices.Contains(path, "*") // the path does not say which item
	return !isInListItem && d.ownedByApply.Get(path...).CertainlyOwned()
}

// staysEmpty reports whether the manifest has had an empty map all along, which the server has filled in.
func (d differ) staysEmpty(p diff.Pair) bool {
	if d.ownedByApply == nil || !p.New.IsMap() || !p.New.Blank() || !p.Old.IsMap() {
		return false
	}
	keys := p.Path.Keys()
	last := len(keys) - 1
	return d.ownedByApply.Get(keys[:last]...).StaysEmpty(keys[last], p.New)
}

// sameScalar compares two scalars. In free-form values false and "false" differ, because a template
// treats the string as true.
func (d differ) sameScalar(old, changed model.Value) bool {
	if poolspec.Text(old) != poolspec.Text(changed) {
		return false
	}
	return d.hasSchema || isNumberOrBool(old) == isNumberOrBool(changed)
}

func isNumberOrBool(v model.Value) bool {
	_, isBool := poolspec.Bool(v)
	return isBool || slices.Contains([]string{"!!int", "!!float"}, v.Tag())
}

// pairItems pairs the items of equally long lists by position, and those of other lists by name.
func pairItems(p diff.Pair) []diff.Part {
	if parts, sameLength := p.ItemsByIndex(); sameLength {
		return parts
	}
	return pairItemsInOrderByName(p)
}

// pairItemsInOrderByName walks both lists once. An unmatched item counts as different whatever its
// content. That includes one that has moved, since order may matter:
//
//	[a, b] to [a, c, b]   a and b are paired, and c is added
//	[a, b] to [b, a, c]   only a is paired
func pairItemsInOrderByName(p diff.Pair) []diff.Part {
	var parts []diff.Part
	anyItem := diff.Step{Kind: diff.ByIndex}
	unmatched := func(old, changed model.Value) {
		parts = append(parts, diff.Part{Step: anyItem, Old: old, New: changed, Unmatched: true})
	}

	unpairedNew := p.New.Items()
	newNames := map[string]bool{}
	for _, item := range unpairedNew {
		newNames[itemName(item)] = true
	}
	for _, item := range p.Old.Items() {
		if !newNames[itemName(item)] || itemName(item) == "" {
			unmatched(item, model.Value{}) // removed
			continue
		}
		for len(unpairedNew) > 0 && itemName(unpairedNew[0]) != itemName(item) {
			unmatched(model.Value{}, unpairedNew[0]) // inserted before item
			unpairedNew = unpairedNew[1:]
		}
		if len(unpairedNew) == 0 {
			unmatched(item, item) // moved
			continue
		}
		parts = append(parts, diff.Part{Step: anyItem, Old: item, New: unpairedNew[0]})
		unpairedNew = unpairedNew[1:]
	}
	for _, item := range unpairedNew {
		unmatched(model.Value{}, item) // appended
	}
	return parts
}

func itemName(item model.Value) string {
	return cmp.Or(item.Find("name").Text(), item.Find("class").Text())
}
