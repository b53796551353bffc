package ownership

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Field is a stored field that the manifest omits and the applier never set.
type Field struct {
	model.Value
	// InAtomicList is true inside a list that an apply replaces. Such a field survives only if it is a default.
	InAtomicList bool
}

// Unowned lists the fields of a stored object that the desired manifest omits, and that the tool which
// applies it never set. They are defaults or the work of controllers, so omitting them is no edit.
func (f Fields) Unowned(stored, desired model.Value) []Field {
	if f.mayBeIncomplete {
		return nil
	}
	return lists.FilterMap(f.omissions(stored, desired), func(o omission) (Field, bool) {
		return Field{Value: o.Value, InAtomicList: o.owners.inReplacedList}, !o.owners.Owned() && o.owners.manualEditor() == ""
	})
}

// Removed lists the fields that the desired manifest omits, and that the applier is known to have set. It also
// has those that a person has set and an apply may remove.
func (f Fields) Removed(stored, desired model.Value) []model.Value {
	return lists.FilterMap(f.omissions(stored, desired), func(o omission) (model.Value, bool) {
		return o.Value, o.owners.CertainlyOwned() || o.owners.manualEditor() != ""
	})
}

// omission is a stored field that the manifest omits, or a list of which it omits an item that a person has added.
type omission struct {
	model.Value
	owners Fields
}

func (f Fields) omissions(stored, desired model.Value) []omission {
	if f.isUnknown() && len(f.manual) == 0 {
		return nil
	}
	var out []omission
	for key, v := range stored.Fields() {
		switch desiredField := desired.Find(key); {
		case f.StaysEmpty(key, desiredField):
			defaults := None()
			defaults.inReplacedList = f.inReplacedList
			out = append(out, defaults.omissions(v, desiredField)...)
		case desiredField.IsMap() || desiredField.IsList():
			out = append(out, f.Get(key).omissions(v, desiredField)...)
		case !desiredField.Present():
			out = append(out, f.omissionsOfField(key, v)...)
		}
	}

	if f.holds[anyItem] != nil && len(f.manual) > 0 && f.mayEdit(stored, desired) {
		f.holds = nil
	}
	storedItems, desiredItems := stored.Items(), desired.Items()
	switch {
	case len(storedItems) == len(desiredItems): // Only then is it reliable to compare items by index.
		for i := range storedItems {
			out = append(out, f.item(i, storedItems[i], desiredItems[i]).omissions(storedItems[i], desiredItems[i])...)
		}
	case len(storedItems) > len(desiredItems) && f.manualEditor() != "" && f.lacksManualItem(desired):
		out = append(out, omission{stored, f})
	}
	return out
}

// StaysEmpty reports whether a field is a placeholder, such as "agentConfig: {}", in the applied manifest and
// in the desired one. Whatever the stored object has in it is then a default.
//
// Server-side apply gives the same record to an atomic map with content. Those are references and selectors.
func (f Fields) StaysEmpty(key string, desired model.Value) bool {
	if !desired.IsMap() || !desired.Blank() || atomicMapName.MatchString(key) || slices.ContainsFunc(f.ownershipRecords, ownsWholeMap) {
		return false
	}
	field := f.Get(key)
	hasContent := func(record model.Value) bool { return !record.Blank() }
	hasRecords := field.showsApplier && !field.mayBeRenamed && !field.isUnknown()
	return hasRecords && field.manualEditor() == "" && !slices.ContainsFunc(field.ownershipRecords, hasContent)
}

// atomicMapName matches the usual suffixes, and the references of RKE2, Talos and Metal3 that have none of them.
var atomicMapName = regexp.MustCompile(`(?i:ref|reference|selector|secret|configmap)$|` +
	`^(resolvConf|infrastructureTemplate|userData|metaData|networkData|dataTemplate)$`)

// item returns the ownership of a list item. An apply replaces the list, unless the API server merges it by key.
func (f Fields) item(i int, stored, desired model.Value) Fields {
	ofItem := Fields{showsApplier: f.showsApplier, mayBeRenamed: f.mayBeRenamed, appliedByHelm3: f.appliedByHelm3}
	ofItem.manual = f.manualRecordsBelow(func(member string) bool { return keyNamesItem(member, stored) })
	keyed := false
	for _, record := range f.ownershipRecords {
		if inManagedFields, found := keyedItemRecord(record, stored, desired); found {
			keyed = true
			ofItem.ownershipRecords = append(ofItem.ownershipRecords, inManagedFields)
		} else if inLastApplied := record.Follow(fmt.Sprintf("[%d]", i)); inLastApplied.Present() {
			ofItem.ownershipRecords = append(ofItem.ownershipRecords, inLastApplied)
		}
	}
	ofItem.inReplacedList = f.inReplacedList || !keyed
	if !ofItem.inReplacedList {
		ofItem.holds = f.holds[anyItem]
	}
	return ofItem
}

// keyedItemRecord finds the member of a set of managedFields that names both versions of a list item.
func keyedItemRecord(record, stored, desired model.Value) (_ model.Value, found bool) {
	for key, set := range record.Fields() {
		if keyNamesItem(key, stored) && keyNamesItem(key, desired) {
			return set, true
		}
	}
	return model.Value{}, false
}

// keyNamesItem reports whether a fieldsV1 key such as k:{"name":"a"} names the entry.
func keyNamesItem(key string, entry model.Value) bool {
	var fields map[string]any
	if text, ok := strings.CutPrefix(key, "k:"); !ok || json.Unmarshal([]byte(text), &fields) != nil {
		return false
	}
	for name, value := range fields {
		if entry.Find(name).Text() != fmt.Sprint(value) {
			return false
		}
	}
	return true
}
