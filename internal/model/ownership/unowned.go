package ownership

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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
	if f.isUnknown() {
		return nil
	}
	var out []Field
	for key, v := range stored.Fields() {
		switch desiredField := desired.Find(key); {
		case f.StaysEmpty(key, desiredField):
			out = append(out, None().Unowned(v, desiredField)...)
		case desiredField.IsMap() || desiredField.IsList():
			out = append(out, f.Get(key).Unowned(v, desiredField)...)
		case !desiredField.Present() && !f.Get(key).Owned():
			out = append(out, Field{Value: v})
		}
	}

	// Items are compared by index, which is reliable only if the length does not change.
	storedItems, desiredItems := stored.Items(), desired.Items()
	if len(storedItems) != len(desiredItems) {
		return out
	}
	for i := range storedItems {
		entry, keyed := f.item(i, storedItems[i], desiredItems[i])
		for _, field := range entry.Unowned(storedItems[i], desiredItems[i]) {
			field.InAtomicList = field.InAtomicList || !keyed
			out = append(out, field)
		}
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
	return field.Certain() && !slices.ContainsFunc(field.ownershipRecords, hasContent)
}

var atomicMapName = regexp.MustCompile(`(?i)(ref|reference|selector|secret|configmap)$`)

// item returns the ownership of a list item. keyed is true if the API server merges the list by key,
// and false if an apply replaces the list.
func (f Fields) item(i int, stored, desired model.Value) (_ Fields, keyed bool) {
	ofItem := Fields{showsApplier: f.showsApplier, mayBeRenamed: f.mayBeRenamed}
	for _, record := range f.ownershipRecords {
		if inManagedFields, found := keyedItemRecord(record, stored, desired); found {
			keyed = true
			ofItem.ownershipRecords = append(ofItem.ownershipRecords, inManagedFields)
		} else if inLastApplied := record.Follow(fmt.Sprintf("[%d]", i)); inLastApplied.Present() {
			ofItem.ownershipRecords = append(ofItem.ownershipRecords, inLastApplied)
		}
	}
	return ofItem, keyed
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
