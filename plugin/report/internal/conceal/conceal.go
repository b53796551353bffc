// Package conceal hides secrets in a report.
package conceal

import (
	"reflect"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
)

// identityFields identify a finding or an object. Fingerprints are made of them.
var identityFields = []string{"About", "APIVersion", "File", "Kind", "Name", "Namespace", "Rule", "Subject"}

// inputTypes are what a document points at, and does not print.
var inputTypes = []reflect.Type{reflect.TypeFor[checks.Object](), reflect.TypeFor[checks.Snapshot](), reflect.TypeFor[checks.Value]()}

// Conceal hides secret values in every text of a document, before a format escapes or wraps
// them. It goes by reflection, so that a new field or document cannot be forgotten.
// Secrets is called only if the document shows values: finding them reads the whole input.
func Conceal(doc document.Document, secrets func() *mask.Secrets) {
	texts := &textFields{seen: map[visited]bool{}, printed: map[reflect.Type][]printedField{}}
	texts.walk(reflect.ValueOf(doc))
	if d, ok := doc.(*explain.Explain); ok {
		texts.walk(reflect.ValueOf(explain.Assessments(d)))
		texts.walk(reflect.ValueOf(explain.RowLines(d)))
	}
	masked := map[string]string{} // a fleet repeats its messages
	for _, text := range texts.all {
		message, done := masked[*text]
		if !done {
			message = mask.Message(*text)
			masked[*text] = message
		}
		*text = message
	}

	_, isCheck := doc.(*check.Check)
	hasMessages := isCheck && len(doc.Findings()) > 0
	if !hasMessages && len(texts.changes) == 0 {
		return
	}
	s := secrets()
	if s.Empty() {
		return
	}
	for _, change := range texts.changes {
		if !s.Hides(*change[0]) && !s.Hides(*change[1]) {
			continue
		}
		for _, side := range change {
			if *side != "" {
				*side = engine.Hidden
			}
		}
	}
	for _, text := range texts.all {
		*text = s.Redact(*text)
	}
}

// textFields collects the exported strings of a document.
type textFields struct {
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
		if slices.Contains(identityFields, field.Name) || field.Name == "Field" && of == reflect.TypeFor[checks.Finding]() {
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

func (t *textFields) walk(v reflect.Value) {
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

func (t *textFields) walkStruct(v reflect.Value) {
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
