package model

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// Placeholder is a variable such as ${NAME} in a manifest, which a tool such as Flux or clusterctl
// substitutes.
type Placeholder struct {
	// Name is the variable's name. It is empty for a value that a chart computes from an input that
	// cannot be read, such as an encrypted value.
	Name string
	Use  Use
	// Text is the field's whole value as written, and Default is that value with the defaults
	// substituted.
	Text, Default string
	// Field is the path of the value.
	Field string
	Position
	// Secret is true when the value came from a Secret.
	Secret bool
}

// Use says how a variable was substituted.
type Use int

// The ways to substitute a variable.
const (
	// ValueGiven means that the value came from outside the manifest, as with --set.
	ValueGiven Use = iota
	// DefaultUsed means that the default in ${NAME:=default} was used.
	DefaultUsed
	// ValueAssumed means that the value came from a Flux Kustomization in the input, which may not apply to
	// this object.
	ValueAssumed
	// FluxValueKept means that a Flux Kustomization's value was used although the user gave another.
	FluxValueKept
	// Unsubstituted means that the variable has no value, and its text remains.
	Unsubstituted
	// ReplacedByName means that the variable has no value, and was replaced by NameForVariable.
	ReplacedByName
	// FieldDropped means that the variable has no value, and its field was removed.
	FieldDropped
	// LeftToMachine means that the variable is plain text, which a script on the machine fills in at boot.
	// Placeholder.Default then has the text by which approvals identify the field.
	LeftToMachine
)

// NameForVariable returns the text that replaces a variable without a value in an object's name:
// ${CLUSTER_NAME} becomes cluster-name.
func NameForVariable(variable string) string {
	return strings.ToLower(strings.ReplaceAll(variable, "_", "-"))
}

func (p Placeholder) String() string { return "${" + p.Name + "}" }

var variablePattern = regexp.MustCompile(`\$\{\s*[A-Za-z_]`)

// ContainsVariable reports whether the text contains an unsubstituted ${NAME}.
func ContainsVariable(text string) bool {
	return strings.Contains(text, "${") && variablePattern.MatchString(text)
}

// isUnknownChartValue reports whether the placeholder is no variable, but a value that a chart computes
// from an input that cannot be read.
func (p Placeholder) isUnknownChartValue() bool { return p.Name == "" }

func (p Placeholder) leavesFieldUnknown() bool {
	return p.Use == Unsubstituted || p.Use == FieldDropped
}

// HasUnsetSize reports whether a replicas field was dropped because it has a variable without a value.
func (o *Object) HasUnsetSize() bool {
	return slices.ContainsFunc(o.Placeholders, func(p Placeholder) bool { return p.Use == FieldDropped })
}

// WhyIncomparable returns a note if variables without a value prevent comparing two versions of an
// object. Either object may be nil.
//
//	region: ${REGION}    region: ${REGION}    comparable: the field is taken to be unchanged
//	region: eu-west-1    region: ${REGION}    incomparable: the field may have changed
//	version: ${VERSION}  version: ${VERSION}  incomparable: rules need the version itself
func WhyIncomparable(a, b *Object) (note NotEvaluated, found bool) {
	if a != nil && a.hasIncomparableVariable(b) {
		return a.unsetVariablesNote(), true
	}
	if b != nil && b.hasIncomparableVariable(a) {
		return b.unsetVariablesNote(), true
	}
	return NotEvaluated{}, false
}

func (o *Object) hasIncomparableVariable(other *Object) bool {
	for _, p := range o.Placeholders {
		if p.Use != Unsubstituted {
			continue
		}
		isVersion := strings.HasSuffix(p.Field, ".version")
		if isVersion || other == nil || !other.hasUnsubstituted(p, o.APIVersion != other.APIVersion) {
			return true
		}
	}
	return false
}

// hasUnsubstituted reports whether the object has the same unsubstituted variable. Set inAnyField to
// compare different API versions, because fields move between them.
func (o *Object) hasUnsubstituted(p Placeholder, inAnyField bool) bool {
	return slices.ContainsFunc(o.Placeholders, func(q Placeholder) bool {
		return q.Use == Unsubstituted && q.Text == p.Text && (inAnyField || q.Field == p.Field)
	})
}

// unsetVariablesNote tells the user which fields of the object are unknown, and how to supply them.
func (o *Object) unsetVariablesNote() NotEvaluated {
	var fields []string
	for _, p := range o.Placeholders {
		if p.isUnknownChartValue() {
			return NotEvaluated{
				ID: "opaque-value", Object: o.Ref(), Because: p.Field + " depends on an input of its chart that is unknown",
				How: RealValuesAdvice, // The note about the release names --lookup if that would help.
			}
		}
		if p.leavesFieldUnknown() {
			fields = append(fields, fmt.Sprintf("%s of %s", p, p.Field))
		}
	}
	return NotEvaluated{
		ID: "placeholder", Object: o.Ref(), Because: "fields that depend on these unset variables are not evaluated: " + strings.Join(fields, ", "),
		How: SetVariablesAdvice(lists.Filter(o.Placeholders, Placeholder.leavesFieldUnknown)),
	}
}

// SetVariablesAdvice says how to supply the values of variables.
func SetVariablesAdvice(variables []Placeholder) string {
	flags := lists.Map(variables, func(p Placeholder) string { return shell.Command("--set %s=VALUE", p.Name) })
	return "give " + strings.Join(lists.Distinct(flags), " ") + ", or pass a file of values with --set-from FILE"
}
