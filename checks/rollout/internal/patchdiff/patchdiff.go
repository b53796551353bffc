// Package patchdiff names the settings that differ between two versions of Talos's configuration patches. It
// returns no value, because any of them may be secret.
package patchdiff

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Diff compares two decoded values of a field such as strategicPatches or configPatches. Removed settings come
// first, then changed ones, and then new ones. A path ends at a text, such as the content of a file.
//
// Diff returns nil if no setting differs, as when only a comment is edited. It also does so if an edited patch
// does not parse, since a list of the other edits would seem complete.
func Diff(old, changed any) []wording.Edit {
	before, after := parse(old), parse(changed)
	if !reflect.DeepEqual(before.unreadable, after.unreadable) {
		return nil
	}

	root := settingPath{credentials: &mask.Secrets{}}
	root.credentials.Add(slices.Concat(before.credentials(), after.credentials())...)

	var edits []wording.Edit
	for _, at := range lists.Distinct(slices.AppendSeq(slices.Collect(maps.Keys(before.values)), maps.Keys(after.values))) {
		edits = append(edits, diffTarget(root, at, before.values[at], after.values[at])...)
	}

	edits = lists.Map(lists.GroupBy(edits, func(e wording.Edit) string { return e.Path }), mergeEdits)
	slices.SortFunc(edits, func(a, b wording.Edit) int { return cmp.Or(rank(a)-rank(b), cmp.Compare(a.Path, b.Path)) })
	return edits
}

func diffTarget(root settingPath, at target, old, changed []any) []wording.Edit {
	path := root
	for _, key := range at.keys() {
		path = path.child(key)
	}
	if at.operation == "" {
		return diffValues(path, old, changed)
	}
	// Adding an operation that removes a setting must not read as if it set that setting.
	path.text, path.isComplete = path.text+" (op: "+at.operation+")", true
	return diffValues(path, old, changed)
}

// diffValues compares what the old and the new patches put at a path. Each has one value for every patch that
// has the path, so moving a setting from one patch to another is no edit.
func diffValues(path settingPath, old, changed []any) []wording.Edit {
	if reflect.DeepEqual(old, changed) {
		return nil
	}

	if keys := keysOfMaps(slices.Concat(old, changed)); len(keys) > 0 {
		edits := lists.FlatMap(keys, func(key string) []wording.Edit {
			return diffValues(path.child(key), valuesAt(old, key), valuesAt(changed, key))
		})
		if len(edits) == 0 || !path.isComplete {
			return edits
		}
	}

	if oldItems, newItems := listItems(old), listItems(changed); !path.isComplete && len(oldItems) > 0 && len(oldItems) == len(newItems) {
		var edits []wording.Edit
		for i := range oldItems {
			edits = append(edits, diffValues(path.item(i), oldItems[i:i+1], newItems[i:i+1])...)
		}
		return edits
	}

	if path.text == "" { // It is an empty patch.
		return nil
	}
	return []wording.Edit{{Path: path.text, From: hiddenIfAny(old), To: hiddenIfAny(changed)}}
}

// keysOfMaps returns the keys of all values, or nil if one of them is no map.
func keysOfMaps(values []any) []string {
	var keys []string
	for _, value := range values {
		fields, isMap := value.(map[string]any)
		if !isMap {
			return nil
		}
		keys = slices.AppendSeq(keys, maps.Keys(fields))
	}
	return lists.SortedUnique(keys)
}

func valuesAt(parents []any, key string) []any {
	var values []any
	for _, parent := range parents {
		fields, _ := parent.(map[string]any)
		if value, found := fields[key]; found {
			values = append(values, value)
		}
	}
	return values
}

// listItems returns the items of a list that only one patch sets. If several do, an index would be ambiguous.
func listItems(values []any) []any {
	if len(values) != 1 {
		return nil
	}
	items, _ := values[0].([]any)
	return items
}

func hiddenIfAny(values []any) string {
	if len(values) == 0 {
		return ""
	}
	return wording.HiddenValue
}

// mergeEdits joins edits whose paths read the same, as when one hidden key replaces another.
func mergeEdits(same []wording.Edit) wording.Edit {
	merged := same[0]
	for _, e := range same[1:] {
		merged.From, merged.To = cmp.Or(merged.From, e.From), cmp.Or(merged.To, e.To)
	}
	return merged
}

func rank(e wording.Edit) int {
	switch {
	case e.To == "":
		return 0
	case e.From != "":
		return 1
	}
	return 2
}

// settingPath is a path as a report may show it.
type settingPath struct {
	text string
	// isComplete is true if no further key is shown, as below "tokens", where each key may be a token.
	isComplete bool
	// credentials are those in the patches, of which a key may be a copy.
	credentials *mask.Secrets
}

func (p settingPath) child(key string) settingPath {
	switch {
	case p.isComplete:
	case !mask.IsPrintableKey(key), p.credentials.Contains(key):
		p.text = tree.Join(p.text, mask.Redacted)
	default:
		p.text, p.isComplete = tree.Join(p.text, key), mask.IsCredentialPath(key)
	}
	return p
}

func (p settingPath) item(index int) settingPath {
	p.text += "[" + strconv.Itoa(index) + "]"
	return p
}
