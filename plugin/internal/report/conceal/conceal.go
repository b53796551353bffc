// Package conceal hides secrets in a report.
package conceal

import (
	"reflect"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
)

// Find collects pointers to all printable strings of a report, so that secrets in them can be overwritten in
// place. A controller's message or a changed field may quote a password. Searching the finished output would
// miss it, because each format wraps or escapes text in its own way.
//
// It uses reflection, so that a new field or kind of report cannot be forgotten.
func Find(roots ...any) *Texts {
	t := &Texts{seen: map[visited]bool{}, printed: map[reflect.Type][]printedField{}}
	for _, root := range roots {
		t.walk(reflect.ValueOf(root))
	}
	return t
}

// Texts points at the exported strings of a report.
type Texts struct {
	all          []*string
	valueChanges []valueChange
	// showsPatchKeys is true if a cause names keys from inside a patch, which is itself the value of a field.
	showsPatchKeys bool
	// seen keeps the walk from following a pointer twice.
	seen map[visited]bool
	// printed caches printedFields.
	printed map[reflect.Type][]printedField
}

// valueChange points at the fields From and To of any struct that has both, and is printed as "cx23 -> cx33".
type valueChange struct{ from, to *string }

// Replace passes each text through hide.
func (t *Texts) Replace(hide func(string) string) {
	replacements := map[string]string{} // a cache, since many Clusters repeat the same messages
	changed := map[*string]string{}

	// All are read before any is written, so that a string which equal Clusters share is not masked twice.
	for _, text := range t.all {
		replacement, done := replacements[*text]
		if !done {
			replacement = hide(*text)
			replacements[*text] = replacement
		}
		if replacement != *text {
			changed[text] = replacement
		}
	}

	for text, replacement := range changed {
		*text = replacement
	}
}

// ShowsChangedValues reports whether the document shows the old or new value of a changed field, or a part of it.
func (t *Texts) ShowsChangedValues() bool { return len(t.valueChanges) > 0 || t.showsPatchKeys }

// Redact hides secret values. If the old or the new value of a field is secret, it hides both.
func (t *Texts) Redact(s *mask.Secrets) {
	if s.Empty() {
		return
	}
	for _, change := range t.valueChanges {
		if !s.Hides(*change.from) && !s.Hides(*change.to) {
			continue
		}
		for _, value := range []*string{change.from, change.to} {
			if *value != "" {
				*value = engine.Hidden
			}
		}
	}
	t.Replace(s.Redact)
}

// identityFields name the struct fields that identify a finding or an object. They are not masked,
// because fingerprints are computed from them.
var identityFields = []string{"About", "APIVersion", "File", "Kind", "Name", "Namespace", "Rule", "Subject"}

// keyFields are further fields that are not masked, because a report groups and decides by them.
var keyFields = map[reflect.Type][]string{
	reflect.TypeFor[model.Finding]():      {"Field", "Folder", "ManagementCluster"},
	reflect.TypeFor[model.NotEvaluated](): {"ID"},
	reflect.TypeFor[rollout.Rollout]():    {"Cluster", "Folder", "Group", "How", "Pool"},
	reflect.TypeFor[poolplan.Row]():       {"Cluster", "Folder", "Pool"},
	reflect.TypeFor[predict.Change]():     {"Change", "Folder", "How"},
}

// inputTypes hold the parsed input, which a document refers to but does not print.
var inputTypes = []reflect.Type{reflect.TypeFor[model.Object](), reflect.TypeFor[model.Snapshot](), reflect.TypeFor[model.Value]()}

type printedField struct {
	index int
	name  string
}

// printedFields lists the fields of a struct in which a secret may be shown.
func printedFields(structType reflect.Type) []printedField {
	if slices.Contains(inputTypes, structType) {
		return nil
	}
	var out []printedField
	for i := range structType.NumField() {
		field := structType.Field(i)
		if !field.IsExported() && !field.Anonymous {
			continue
		}
		if slices.Contains(identityFields, field.Name) || slices.Contains(keyFields[structType], field.Name) {
			continue
		}
		if mayHoldText(field.Type) {
			out = append(out, printedField{i, field.Name})
		}
	}
	return out
}

// mayHoldText reports whether a type can contain a plain string. Skipping other types saves time in
// large reports.
func mayHoldText(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Struct:
		return len(printedFields(t)) > 0
	case reflect.Pointer, reflect.Slice:
		return t.Elem().Kind() == reflect.Struct || mayHoldText(t.Elem()) // a struct may refer to its own type
	}
	return t == reflect.TypeFor[string]()
}

type visited struct {
	address uintptr
	typ     reflect.Type
}

func (t *Texts) walk(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		if v.IsNil() {
			return
		}
		if key := (visited{v.Pointer(), v.Type()}); !t.seen[key] {
			t.seen[key] = true
			t.walk(v.Elem())
		}
	case reflect.Slice:
		for i := range v.Len() {
			t.walk(v.Index(i))
		}
	case reflect.Struct:
		t.walkStruct(v)
	case reflect.String:
		if v.Len() == 0 {
			return
		}
		if text := stringPointer(v); text != nil {
			t.all = append(t.all, text)
		}
	}
}

func (t *Texts) walkStruct(v reflect.Value) {
	fields, known := t.printed[v.Type()]
	if !known {
		fields = printedFields(v.Type())
		t.printed[v.Type()] = fields
	}

	var from, to *string
	for _, field := range fields {
		switch field.name {
		case "From":
			from = stringPointer(v.Field(field.index))
		case "To":
			to = stringPointer(v.Field(field.index))
		case "PatchEdits":
			t.showsPatchKeys = t.showsPatchKeys || v.Field(field.index).Len() > 0
		}
		t.walk(v.Field(field.index))
	}
	if from != nil && to != nil && (showsValue(*from) || showsValue(*to)) {
		t.valueChanges = append(t.valueChanges, valueChange{from: from, to: to})
	}
}

func showsValue(text string) bool { return text != "" && text != engine.Hidden }

// stringPointer returns the address of a settable plain string, or nil. Named string types are
// enumerations, and hold no secrets.
func stringPointer(v reflect.Value) *string {
	if !v.CanSet() {
		return nil
	}
	text, _ := v.Addr().Interface().(*string)
	return text
}
