package render

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const namespaceField = "metadata.namespace"

// UnknownNamespace returns the namespace of an object of a unit with a * for each part that git does not determine,
// and reports whether there is such a part. The variable may be in the object, or in the unit's definition:
//
//	metadata: {namespace: capi-${SITE}}            capi-*
//	spec: {targetNamespace: ${SITE}-pools}         *-pools
//	spec: {values: {cluster: {name: ${SITE}}}}     capi-*, if the chart renders the namespace capi-site
func UnknownNamespace(u *Unit, o *Object) (pattern string, isUnknown bool) {
	if pattern, isUnknown = ownUnknownNamespace(o); isUnknown || u.Definition == nil {
		return pattern, isUnknown
	}
	pattern = withUnknownPartsOf(u.Definition, o.Namespace)
	return pattern, strings.Contains(pattern, "*")
}

// ownUnknownNamespace is UnknownNamespace for the variables of the object itself.
func ownUnknownNamespace(o *Object) (pattern string, isUnknown bool) {
	for _, p := range o.Placeholders {
		if p.Field != namespaceField || !isUnknownInName(o, p) {
			continue
		}
		if isOfChart := p.Name == ""; isOfChart {
			return "*", true
		}
		return patternOfField(o, p), true
	}
	pattern = variablesAsGlobs(o.Namespace)
	return pattern, strings.Contains(pattern, "*")
}

// withUnknownPartsOf puts a * into a namespace for each text that stands in for an unknown variable of a definition.
func withUnknownPartsOf(definition *Object, namespace string) string {
	padded := "-" + variablesAsGlobs(namespace) + "-" // Only whole words of the namespace can come from a variable.
	for _, p := range definition.Placeholders {
		if p.Name != "" && p.Default != "" && isUnknownInName(definition, p) {
			padded = strings.ReplaceAll(padded, "-"+p.Default+"-", "-"+patternOfField(definition, p)+"-")
		}
	}
	return padded[1 : len(padded)-1]
}

// patternOfField returns the field of an unknown variable with a * in its place. Known variables keep their values, so
// ${STAGE}-${SITE} may become prod-*.
func patternOfField(o *Object, unknown model.Placeholder) string {
	inField := lists.Filter(o.Placeholders, func(p model.Placeholder) bool { return p.Field == unknown.Field })
	missing := lists.Filter(inField, LacksValue)
	hasGuessedValue := slices.ContainsFunc(inField, func(p model.Placeholder) bool { return !LacksValue(p) && isUnknownInName(o, p) })
	if hasGuessedValue || len(missing) == len(inField) {
		return variablesAsGlobs(unknown.Text)
	}
	pattern := variablesAsGlobs(unknown.Default)
	for _, p := range missing {
		pattern = strings.ReplaceAll(pattern, model.NameForVariable(p.Name), "*")
	}
	return pattern
}

// isUnknownInName reports whether a variable in a name lacks a value, is blank, or has a default that a source outside
// git may replace.
func isUnknownInName(o *Object, p model.Placeholder) bool {
	isUncertain := func(field Opaque) bool { return field.Field == p.Field && field.Variable == p.Name }
	return LacksValue(p) || leavesNameBlank(p) || p.Use == model.DefaultUsed && slices.ContainsFunc(o.Opaque, isUncertain)
}

// leavesNameBlank recognizes a variable from a blank form, which somebody fills in before applying it. No valid name is
// empty, or starts or ends with a dash.
func leavesNameBlank(p model.Placeholder) bool {
	return p.Default == "" || strings.HasPrefix(p.Default, "-") || strings.HasSuffix(p.Default, "-")
}

var anyVariable = regexp.MustCompile(`\$\{[^}]*\}+`)

func variablesAsGlobs(text string) string { return anyVariable.ReplaceAllLiteralString(text, "*") }
