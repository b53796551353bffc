package crd

import (
	_ "embed" // for the tables
	"fmt"
	"regexp"
	"strings"
	"sync"

	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apimachinery/pkg/util/json"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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

// HyperShiftRevision is the commit of HyperShift v0.1.89, whose API the supplement describes.
const HyperShiftRevision = "0ab229c338"

// IsBuiltIn reports whether the schema comes from the tables, for lack of a CRD.
func (s *Schema) IsBuiltIn() bool { return s.fullSchema == nil }

// Constraint is what the built-in table knows about a field.
type Constraint struct {
	Type    string `json:"type,omitempty"`
	Default any    `json:"default,omitempty"`
	// Immutable fields cannot change while they are set.
	Immutable bool `json:"immutable,omitempty"`
	// Permanent fields cannot be removed, except together with their parent.
	Permanent bool `json:"permanent,omitempty"`
	// Required lists the fields that a mapping must have.
	Required []string `json:"required,omitempty"`
	// ZeroFilled lists those of them that are valid with the zero value that a mutating webhook adds.
	ZeroFilled []string `json:"zeroFilled,omitempty"`
	// NotEmpty forbids "", [] and {}.
	NotEmpty  bool     `json:"notEmpty,omitempty"`
	Enum      []string `json:"enum,omitempty"`
	Pattern   string   `json:"pattern,omitempty"`
	MaxLength int      `json:"maxLength,omitempty"`
	MaxItems  int      `json:"maxItems,omitempty"`
	Minimum   *int     `json:"minimum,omitempty"`
	Maximum   *int     `json:"maximum,omitempty"`
	// Unique lists cannot have two items with the same values in the fields Keys, or two equal items if
	// there are no keys.
	Unique bool     `json:"unique,omitempty"`
	Keys   []string `json:"keys,omitempty"`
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

// sharedTables caches the results of sharedTable, by API version and kind.
var sharedTables sync.Map

// sharedTable is parseTables for callers that only read the result.
func sharedTable(apiVersion, kind string) *tableField {
	key := [2]string{apiVersion, kind}
	root, ok := sharedTables.Load(key)
	if !ok {
		root, _ = sharedTables.LoadOrStore(key, parseTables(apiVersion, kind))
	}
	return root.(*tableField)
}

// isInTable reports whether the object is of one of Cluster API's or HyperShift's own kinds.
func isInTable(o *model.Object) bool { return len(sharedTable(o.APIVersion, o.Kind).children) > 0 }

// find returns the constraints at a path of an object, such as spec.files[2].contentFrom.
func (f *tableField) find(path string) Constraint {
	for step := range strings.SplitSeq(listIndex.ReplaceAllString(path, "."+eachItem), ".") {
		if f = f.children[step]; f == nil {
			return Constraint{}
		}
	}
	return f.Constraint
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
