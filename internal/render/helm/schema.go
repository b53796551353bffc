package helm

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/go-openapi/jsonpointer"
	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/santhosh-tekuri/jsonschema/v6/kind"
	"golang.org/x/text/language"
	"golang.org/x/text/message"
	chart "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// validateValues checks the values of a chart and of its enabled subcharts. isHidden reports whether
// the real value at a path is unknown, so that a violation there is ignored.
func (c *Chart) validateValues(ch *chart.Chart, values map[string]any, b *sandbox.Budget, isHidden func(path []string) bool) *manifest.Error {
	if file := c.files[rawFile(ch, schemaFile)]; file != nil {
		if err := file.validateAgainstSchema(values, b, isHidden); err != nil {
			return err
		}
	}
	for _, sub := range ch.Dependencies() {
		if scoped, ok := values[sub.Name()].(map[string]any); ok {
			hiddenInSub := func(path []string) bool { return isHidden(append([]string{sub.Name()}, path...)) }
			if err := c.validateValues(sub, scoped, b, hiddenInSub); err != nil {
				return err
			}
		}
	}
	return nil
}

// validateAgainstSchema checks values against a file that is a chart's values.schema.json.
func (file *sourceFile) validateAgainstSchema(values map[string]any, b *sandbox.Budget, isHidden func(path []string) bool) *manifest.Error {
	b.SetFile(file.path)
	err := file.schema.validate(values, b)
	if err == nil {
		return nil
	}
	invalid, isAboutValues := errors.AsType[*jsonschema.ValidationError](err)
	if !isAboutValues {
		return NewFault(file.path, "invalid schema: "+err.Error())
	}

	found := violations(invalid, isHidden)
	if len(found) == 0 {
		return nil
	}
	slices.Sort(found)
	fault := NewFault(file.path, "the values do not match the schema: "+strings.Join(slices.Compact(found), "; "))
	fault.Err = ErrMissingValues
	return fault
}

const (
	schemaFile = "values.schema.json"
	schemaURL  = "file:///" + schemaFile
	// stepFormat is a format that accepts everything and counts as a step of the render.
	stepFormat = "step"
)

// valuesSchema replaces Helm's validation, which downloads remote references and
// compiles the schema again for every release. The validator is the one Helm uses.
type valuesSchema struct {
	data []byte

	mu       sync.Mutex
	compiled *jsonschema.Schema
	budget   *sandbox.Budget // of the render that holds mu
}

func newValuesSchema(data []byte) *valuesSchema { return &valuesSchema{data: data} }

func (s *valuesSchema) validate(values map[string]any, b *sandbox.Budget) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.compiled == nil {
		if err := s.compile(); err != nil {
			return err
		}
	}
	s.budget = b
	return s.compiled.Validate(values)
}

func (s *valuesSchema) compile() error {
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(s.data))
	if err != nil {
		return err
	}
	var references schemaReferences
	references.scan(doc, "")
	if references.mayRejectValidValues {
		doc, references.local = true, nil // the schema `true` accepts everything
	}
	compiler := jsonschema.NewCompiler()
	compiler.UseLoader(jsonschema.SchemeURLLoader{})
	if err := compiler.AddResource(schemaURL, doc); err != nil {
		return err
	}
	s.compiled, err = compiler.Compile(schemaURL)
	if _, remote := errors.AsType[*jsonschema.LoadURLError](err); remote {
		// Only a custom meta-schema is left to load. Without it nothing can be checked.
		s.compiled = &jsonschema.Schema{Bool: new(true)}
		return nil
	}
	s.chargeForReferences(compiler, references.local)
	return err
}

// chargeForReferences limits the work of validation, which references can multiply exponentially. A format
// is the validator's only callback, so each subschema with a reference gets one that charges the budget.
func (s *valuesSchema) chargeForReferences(compiler *jsonschema.Compiler, pointers []string) {
	const bytesPerReference = 512
	step := &jsonschema.Format{Name: stepFormat, Validate: func(any) error {
		s.budget.Step()
		s.budget.Allocate(bytesPerReference)
		return nil
	}}
	for _, pointer := range pointers {
		if sub, err := compiler.Compile(schemaURL + "#" + pointer); err == nil { // it returns the cached subschema
			sub.Format = step
		}
	}
}

// fragmentToken escapes a key for a JSON pointer that is the fragment of a URL, as in a $ref.
func fragmentToken(key string) string {
	return strings.ReplaceAll(jsonpointer.Escape(key), "%", "%25")
}

// schemaReferences describes the uses of $ref in a schema. A remote one cannot be loaded, so its
// subschema is made to accept everything.
type schemaReferences struct {
	// local are the JSON pointers of the subschemas that refer to another part of the file.
	local []string
	// mayRejectValidValues is true if accepting everything can make the schema stricter, as under "not".
	mayRejectValidValues bool
}

// scan records the references below node, which is at pointer, and removes the remote ones.
func (refs *schemaReferences) scan(node any, pointer string) {
	switch node := node.(type) {
	case []any:
		for i, child := range node {
			refs.scan(child, fmt.Sprintf("%s/%d", pointer, i))
		}
	case map[string]any:
		for key, child := range node {
			target, isString := child.(string)
			isReference := isString && (key == "$ref" || key == "$dynamicRef" || key == "$recursiveRef")
			switch {
			case !isReference:
				refs.scan(child, pointer+"/"+fragmentToken(key))
			case strings.HasPrefix(target, "#"):
				refs.local = append(refs.local, pointer)
			default:
				acceptEverything(node)
				refs.mayRejectValidValues = refs.mayRejectValidValues || mayBeNegated(pointer)
			}
		}
	}
}

// acceptEverything also removes the keywords beside the reference, which it overrides up to draft 7.
func acceptEverything(subschema map[string]any) {
	maps.DeleteFunc(subschema, func(keyword string, _ any) bool {
		return !slices.Contains([]string{"$schema", "$defs", "definitions"}, keyword)
	})
}

// mayBeNegated reports whether matching a subschema may make values invalid. A definition may be used anywhere.
func mayBeNegated(pointer string) bool {
	return slices.ContainsFunc(strings.Split(pointer, "/"), func(keyword string) bool {
		return slices.Contains([]string{"oneOf", "not", "if", "$defs", "definitions"}, keyword)
	})
}

// onlyGroupsCauses reports whether each cause of an error is a violation by itself, unlike those of anyOf.
func onlyGroupsCauses(err *jsonschema.ValidationError) bool {
	switch err.ErrorKind.(type) {
	case *kind.Schema, *kind.Group, *kind.AllOf, *kind.Reference:
		return true
	}
	return false
}

// violations describes the failed keywords without quoting any value.
func violations(err *jsonschema.ValidationError, isHidden func(path []string) bool) []string {
	if !onlyGroupsCauses(err) && isHidden(err.InstanceLocation) {
		return nil
	}
	var found []string
	for _, cause := range err.Causes {
		found = append(found, violations(cause, isHidden)...)
	}
	if len(err.Causes) > 0 {
		return found
	}
	var text string
	switch k := err.ErrorKind.(type) {
	case *kind.AdditionalProperties:
		text = "unknown keys " + strings.Join(slices.Sorted(slices.Values(k.Properties)), ", ")
	case *kind.Required, *kind.Type, *kind.Enum, *kind.Const, *kind.MinItems, *kind.MaxItems:
		text = k.LocalizedString(message.NewPrinter(language.English))
	case *kind.Not, *kind.FalseSchema:
		text = "not allowed"
	case *kind.Pattern:
		text = "does not match " + k.Want
	default:
		text = "violates " + cmp.Or(strings.Join(k.KeywordPath(), "."), "the schema")
	}
	return []string{cmp.Or(strings.Join(err.InstanceLocation, "."), "top level") + ": " + text}
}
