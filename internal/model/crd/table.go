package crd

import (
	_ "embed" // for the tables
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apimachinery/pkg/util/json"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
)

// These tables stand in for CRDs that the input lacks. Each has a paragraph for each version of a kind,
// and in it a line for each field, with its path and a Constraint as JSON:
//
//	hypershift.openshift.io/v1beta1 NodePool
//	  spec.autoScaling.max {"type":"integer","permanent":true,"minimum":1}
//	  spec.config[].name {"type":"string","default":""}
//
// The supplement overrides the generated table.
var (
	//go:embed table.txt
	generatedTable string
	//go:embed supplement.txt
	supplementTable string
)

// HyperShiftRevision is the commit of HyperShift whose API the supplement describes.
const HyperShiftRevision = "3ee9615567"

// IsBuiltIn reports whether the schema comes from the tables, for lack of a CRD.
func (s *Schema) IsBuiltIn() bool { return s.fullSchema == nil }

// Constraint is what the built-in table knows about a field.
type Constraint struct {
	Type    string `json:"type,omitempty"`
	Default any    `json:"default,omitempty"`
	// Immutable fields cannot change while they are set.
	Immutable bool `json:"immutable,omitempty"`
	// Permanent fields cannot be removed, except together with their parent.
	Permanent bool     `json:"permanent,omitempty"`
	Enum      []string `json:"enum,omitempty"`
	Pattern   string   `json:"pattern,omitempty"`
	MaxLength int      `json:"maxLength,omitempty"`
	Minimum   *int     `json:"minimum,omitempty"`
	Maximum   *int     `json:"maximum,omitempty"`
	// Rules are the validation rules that the fields above cannot express.
	Rules []Rule `json:"rules,omitempty"`
}

// These path segments mean every item of a list and every key of a map.
const (
	eachItem = "[]"
	eachKey  = "*"
)

// tableField is a node in the tree of a kind's constraints.
type tableField struct {
	Constraint
	children map[string]*tableField
	pattern  *regexp.Regexp
	// matched caches the results of the pattern, because many objects repeat the same values.
	matched map[string]bool
}

// builtinSchema returns the schema that the tables give for a kind.
func builtinSchema(apiVersion, kind string) *Schema {
	root := parseTables(apiVersion, kind)
	return &Schema{defaults: onlyDefaults(root.structural()), validate: root.checkObject}
}

var builtinTables = sync.OnceValue(func() []map[string]string {
	return []map[string]string{rowsByKind("table.txt", generatedTable), rowsByKind("supplement.txt", supplementTable)}
})

// rowsByKind splits a table at its headings, such as "hypershift.openshift.io/v1beta1 NodePool".
func rowsByKind(file, text string) map[string]string {
	sections := map[string]string{}
	for section := range strings.SplitSeq(embedded.Text(text), "\n\n") {
		if heading, rows, _ := strings.Cut(section, "\n"); rows != "" && !strings.HasPrefix(heading, "#") {
			sections[heading] = rows
		}
	}
	return embedded.MustHaveEntries(file, sections)
}

// parseTables returns the root of the constraints of a kind.
func parseTables(apiVersion, kind string) *tableField {
	root := &tableField{}
	for _, table := range builtinTables() {
		for row := range strings.Lines(table[apiVersion+" "+kind]) {
			path, constraint, _ := strings.Cut(strings.TrimSpace(row), " ")
			if path == "#" {
				continue
			}
			if err := json.Unmarshal([]byte(constraint), &root.findOrAdd(path).Constraint); err != nil {
				panic(fmt.Sprintf("built-in table, %s %s: %v", kind, path, err))
			}
		}
	}
	return root
}

func (f *tableField) findOrAdd(path string) *tableField {
	for step := range strings.SplitSeq(strings.ReplaceAll(path, eachItem, "."+eachItem), ".") {
		if f.children == nil {
			f.children = map[string]*tableField{}
		}
		if f.children[step] == nil {
			f.children[step] = &tableField{}
		}
		f = f.children[step]
	}
	return f
}

// structural returns the defaults at and below the field as a structural schema.
func (f *tableField) structural() *structural.Structural {
	s := &structural.Structural{Properties: map[string]structural.Structural{}}
	s.Default.Object = f.Default
	for step, child := range f.children {
		switch step {
		case eachItem:
			s.Items = child.structural()
		case eachKey:
			s.AdditionalProperties = &structural.StructuralOrBool{Structural: child.structural()}
		default:
			s.Properties[step] = *child.structural()
		}
	}
	return s
}

// checkObject returns the violations of an update, or of a creation if old is nil. It includes the rules
// that involve several fields, which the tables cannot express.
func (f *tableField) checkObject(o, old *model.Object) []Violation {
	var before model.Value
	if old != nil {
		before = old.Value
	}
	violations := append(crossFieldViolations(o, before), referenceViolations(o)...)
	return f.check(violations, o.Value, before)
}

// check appends the violations of v and its children. old is the value before the change.
func (f *tableField) check(out []Violation, v, old model.Value) []Violation {
	if f == nil || !v.Exists() {
		return out
	}
	if problem := f.ownViolation(v, old); problem != "" {
		return append(out, Violation{v.Path(), problem})
	}
	if len(f.Rules) > 0 {
		plain, _ := poolspec.Decode(v) // Other rules report what JSON cannot hold.
		out = append(out, f.brokenRules(v.Path(), plain)...)
	}
	for key, field := range v.Fields() {
		child := f.children[key]
		if child == nil {
			child = f.children[eachKey]
		}
		out = child.check(out, field, old.Find(key))
	}
	for key, oldField := range old.Fields() {
		if child := f.children[key]; child != nil && child.Permanent && oldField.Exists() && !v.Find(key).Exists() {
			out = append(out, Violation{v.Get(key).Path(), "cannot be removed"})
		}
	}
	for _, item := range v.Items() {
		out = f.children[eachItem].check(out, item, model.Value{})
	}
	return out
}

// ownViolation returns the message for the first constraint that v itself violates, or "".
func (f *tableField) ownViolation(v, old model.Value) string {
	text := v.Text()
	n, integer := v.Int()
	switch {
	case f.Type != "" && typeOf(v) != f.Type:
		return wrongType(f.Type, v)
	case f.Immutable && hasValue(old) && !Equal(v, old):
		return "is immutable"
	case integer && f.Minimum != nil && n < *f.Minimum:
		return fmt.Sprintf("must be at least %d", *f.Minimum)
	case integer && f.Maximum != nil && n > *f.Maximum:
		return fmt.Sprintf("must be at most %d", *f.Maximum)
	case text == "" || v.Tag() != "!!str":
		// The remaining constraints are for strings. A webhook may fill in an empty one.
	case len(f.Enum) > 0 && !slices.Contains(f.Enum, text):
		return "must be one of " + strings.TrimPrefix(strings.Join(f.Enum, ", "), ", ") // The first value may be "".
	case f.MaxLength > 0 && utf8.RuneCountInString(text) > f.MaxLength:
		return fmt.Sprintf("must be at most %d characters long", f.MaxLength)
	case f.Pattern != "" && !f.matches(text):
		return "must match " + f.Pattern
	}
	return ""
}

// hasValue is false for an absent field, null and the empty string.
func hasValue(v model.Value) bool { return v.Exists() && (!v.IsScalar() || v.Text() != "") }

func (f *tableField) matches(text string) bool {
	if f.pattern == nil {
		f.pattern = regexp.MustCompile(f.Pattern)
		f.matched = map[string]bool{}
	}
	if !f.matched[text] {
		f.matched[text] = f.pattern.MatchString(text)
	}
	return f.matched[text]
}

// typeOf returns the OpenAPI type of a value after kubectl has converted it to JSON.
func typeOf(v model.Value) string {
	switch {
	case v.IsMap():
		return "object"
	case v.IsList():
		return "array"
	}
	switch plain, _ := poolspec.Decode(v); plain := plain.(type) {
	case string:
		return "string"
	case bool:
		return "boolean"
	case int64:
		return "integer"
	case float64:
		if plain == float64(int64(plain)) {
			return "integer"
		}
	}
	return "number"
}

func wrongType(want string, v model.Value) string {
	message := "must be of type " + want + ", not " + typeOf(v)
	if want == "string" && v.IsScalar() {
		message += "; quote the value"
	}
	return message
}
