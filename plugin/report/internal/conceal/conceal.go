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
)

// identityFields identify a finding or an object. Fingerprints are made of them.
var identityFields = []string{"About", "APIVersion", "File", "Kind", "Name", "Namespace", "Rule", "Subject"}

// keyFields are those of some types by which a report groups and decides.
var keyFields = map[reflect.Type][]string{
	reflect.TypeFor[model.Finding]():      {"Field"},
	reflect.TypeFor[model.NotEvaluated](): {"ID"},
	reflect.TypeFor[rollout.Rollout]():    {"Cluster", "Folder", "Group", "How", "Pool"},
	reflect.TypeFor[predict.Change]():     {"Change", "How"},
}

// inputTypes are what a document points at, and does not print.
var inputTypes = []reflect.Type{reflect.TypeFor[model.Object](), reflect.TypeFor[model.Snapshot](), reflect.TypeFor[model.Value]()}

// Find collects the texts behind pointers. It goes by reflection, so that a new field or
// document cannot be forgotten.
func Find(roots ...any) *Texts {
	t := &Texts{seen: map[visited]bool{}, printed: map[reflect.Type][]printedField{}}
	for _, root := range roots {
		t.walk(reflect.ValueOf(root))
	}
	return t
}

// Replace passes each text through hide.
func (t *Texts) Replace(hide func(string) string) {
	hidden := map[string]string{} // a fleet repeats its messages
	changed := map[*string]string{}

	// All are read before any is written, since equal Clusters share their texts.
	for _, text := range t.all {
		replacement, done := hidden[*text]
		if !done {
			replacement = hide(*text)
			hidden[*text] = replacement
		}
		if replacement != *text {
			changed[text] = replacement
		}
	}

	for text, replacement := range changed {
		*text = replacement
	}
}

// ShowValues reports whether any text is a side of a change.
func (t *Texts) ShowValues() bool { return len(t.changes) > 0 }

// Redact hides secret values, and both sides of a change that has one.
func (t *Texts) Redact(s *mask.Secrets) {
	if s.Empty() {
		return
	}
	for _, change := range t.changes {
		if !s.Hides(*change[0]) && !s.Hides(*change[1]) {
			continue
		}
		for _, side := range change {
			if *side != "" {
				*side = engine.Hidden
			}
		}
	}
	t.Replace(s.Redact)
}

// Texts are the exported strings of a document.
type Texts struct {
	all []*string
	// changes are the fields From and To of one struct, if they show a value.
	changes [][2]*string
	seen    map[visited]bool
	// printed caches printedFields.
	printed map[reflect.Type][]printedField
}

type printedField struct {
	index int
	name  string
}

// printedFields lists the fields of a struct in which a secret may be shown.
func printedFields(of reflect.Type) []printedField {
	if slices.Contains(inputTypes, of) {
		return nil
	}
	var out []printedField
	for i := range of.NumField() {
		field := of.Field(i)
		if !field.IsExported() && !field.Anonymous {
			continue
		}
		if slices.Contains(identityFields, field.Name) || slices.Contains(keyFields[of], field.Name) {
			continue
		}
		if mayHoldText(field.Type) {
			out = append(out, printedField{i, field.Name})
		}
	}
	return out
}

// mayHoldText saves walking the numbers, enumerations and positions of a large fleet.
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
	of      reflect.Type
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
		if text := editable(v); text != nil {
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
			from = editable(v.Field(field.index))
		case "To":
			to = editable(v.Field(field.index))
		}
		t.walk(v.Field(field.index))
	}
	if from != nil && to != nil && (showsValue(*from) || showsValue(*to)) {
		t.changes = append(t.changes, [2]*string{from, to})
	}
}

func showsValue(text string) bool { return text != "" && text != engine.Hidden }

// editable is nil for anything but a plain string. Named types are enumerations.
func editable(v reflect.Value) *string {
	if !v.CanSet() {
		return nil
	}
	text, _ := v.Addr().Interface().(*string)
	return text
}
