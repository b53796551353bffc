package model

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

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

// NameForVariable returns the text that replaces a variable without a value in an object's name.
func NameForVariable(variable string) string {
	return strings.ToLower(strings.ReplaceAll(variable, "_", "-"))
}

func (p Placeholder) String() string { return "${" + p.Name + "}" }

var variablePattern = regexp.MustCompile(`\$\{\s*[A-Za-z_]`)

// ContainsVariable reports whether the text contains an unsubstituted ${NAME}.
func ContainsVariable(text string) bool {
	return strings.Contains(text, "${") && variablePattern.MatchString(text)
}

// describeWithDefault names the variable. It shows the default only for fields that are never secret:
// "version" or "...Version", replicas and release images.
func (p Placeholder) describeWithDefault() string {
	if strings.HasSuffix(p.Field, "ersion") || strings.HasSuffix(p.Field, "replicas") || strings.HasSuffix(p.Field, "release.image") {
		return p.String() + " (" + p.Default + ")"
	}
	return p.String()
}

func (p Placeholder) leavesFieldUnknown() bool {
	return p.Use == Unsubstituted || p.Use == FieldDropped
}

// WhyIncomparable returns a note if two versions of an object cannot be compared. That is so if a
// version field has an unsubstituted variable, or if only one of the objects has such a variable in
// another field. Either object may be nil.
func WhyIncomparable(a, b *Object) (note NotEvaluated, found bool) {
	for _, pair := range [][2]*Object{{a, b}, {b, a}} {
		object, other := pair[0], pair[1]
		if object == nil {
			continue
		}

		for _, p := range object.Placeholders {
			if p.Use != Unsubstituted {
				continue
			}
			isVersion := strings.HasSuffix(p.Field, ".version")
			if isVersion || other == nil || !other.hasUnsubstituted(p, a.APIVersion != b.APIVersion) {
				return object.unsetVariablesNote(), true
			}
		}
	}
	return note, false
}

// hasUnsubstituted reports whether the object has the same unsubstituted variable. Set inAnyField to
// compare different API versions, because fields move between them.
func (o *Object) hasUnsubstituted(p Placeholder, inAnyField bool) bool {
	return slices.ContainsFunc(o.Placeholders, func(q Placeholder) bool {
		return q.Use == Unsubstituted && q.Text == p.Text && (inAnyField || q.Field == p.Field)
	})
}

func (o *Object) unsetVariablesNote() NotEvaluated {
	var fields, setFlags []string
	for _, p := range o.Placeholders {
		if p.Name == "" {
			return NotEvaluated{
				ID: "opaque-value", Object: o.Ref(), Because: p.Field + " depends on an input of its chart that is unknown",
				How: "pass the objects that the chart looks up with --lookup, or check the decrypted and rendered manifests with -f -",
			}
		}
		if p.leavesFieldUnknown() {
			fields = append(fields, fmt.Sprintf("%s of %s", p, p.Field))
			setFlags = append(setFlags, "--set "+p.Name+"=VALUE")
		}
	}
	return NotEvaluated{
		ID: "placeholder", Object: o.Ref(), Because: "fields that depend on these unset variables are not evaluated: " + strings.Join(fields, ", "),
		How: "give " + strings.Join(unique(setFlags), " ") + ", or pass a file of values with --set-from FILE",
	}
}

// unique returns the first occurrence of each string.
func unique(list []string) []string {
	var out []string
	for _, s := range list {
		if !slices.Contains(out, s) {
			out = append(out, s)
		}
	}
	return out
}

// PlaceholderFindings reports the variables for which the user gave no value: one finding for each file, and a
// note for each object that has unknown fields.
func PlaceholderFindings(objects []*Object) Result {
	var r Result
	byFile := map[string][]Placeholder{}
	var fileOrder []string
	for _, o := range objects {
		if slices.ContainsFunc(o.Placeholders, Placeholder.leavesFieldUnknown) {
			r.NotEvaluated = append(r.NotEvaluated, o.unsetVariablesNote())
		}
		for _, p := range o.Placeholders {
			if p.Use == ValueGiven || p.Use == LeftToMachine || p.Name == "" {
				continue
			}
			if _, seen := byFile[p.File]; !seen {
				fileOrder = append(fileOrder, p.File)
			}
			byFile[p.File] = append(byFile[p.File], p)
		}
	}
	for _, file := range fileOrder {
		r.Findings = append(r.Findings, unsubstitutedFinding(byFile[file]))
	}
	return r
}

// unsubstitutedFinding returns the finding about the variables of one file.
func unsubstitutedFinding(list []Placeholder) Finding {
	slices.SortStableFunc(list, func(a, b Placeholder) int { return a.Line - b.Line })
	var unset, defaults, assumed, kept []string
	for _, p := range list {
		switch p.Use {
		case DefaultUsed:
			defaults = append(defaults, p.describeWithDefault())
		case ValueAssumed:
			assumed = append(assumed, p.String())
		case FluxValueKept:
			kept = append(kept, p.String())
		case ReplacedByName:
			unset = append(unset, p.String()+" (shown as \""+NameForVariable(p.Name)+"\" in the names of objects)")
		default:
			unset = append(unset, p.String())
		}
	}

	var parts []string
	if len(unset) > 0 {
		parts = append(parts, "no value is known for "+strings.Join(unique(unset), ", "))
	}
	if len(defaults) > 0 {
		parts = append(parts, "the default is assumed for "+strings.Join(unique(defaults), ", "))
	}
	if len(assumed) > 0 {
		parts = append(parts, "the postBuild values of a Flux Kustomization in the input are assumed for "+strings.Join(unique(assumed), ", "))
	}
	if len(kept) > 0 {
		parts = append(parts, "the Flux Kustomization's value is used instead of the value from --set or --set-from for "+strings.Join(unique(kept), ", "))
	}

	f := placeholderRule().Finding("the manifests contain variables: " + strings.Join(parts, "; "))
	f.Position = list[0].Position
	if len(kept) > 0 && len(parts) == 1 {
		f.Fix = &Fix{Description: "remove the value from --set and --set-from, or change it in Flux's postBuild source"}
	}
	return *f
}

// WithoutPlaceholders drops the findings about fields whose variable has no value. For a field whose
// variable was substituted, it drops only the edits, which would overwrite the variable.
func WithoutPlaceholders(findings []Finding, objects []*Object) []Finding {
	byObject := map[ObjectRef][]Placeholder{}
	for _, o := range objects {
		if len(o.Placeholders) > 0 {
			byObject[*o.Ref()] = o.Placeholders
		}
	}
	if len(byObject) == 0 {
		return findings
	}
	out := findings[:0]
	for _, f := range findings {
		var placeholders []Placeholder
		if f.Object != nil {
			placeholders = byObject[*f.Object]
		}
		i := slices.IndexFunc(placeholders, func(p Placeholder) bool { return p.Field == f.Field })
		if i >= 0 && placeholders[i].leavesFieldUnknown() {
			continue
		}
		if i >= 0 && f.Fix != nil {
			f.Fix = &Fix{Description: f.Fix.Description, Remedies: f.Fix.Remedies}
		}
		out = append(out, f)
	}
	return out
}

func placeholderRule() Meta {
	return Meta{
		ID: "config/placeholder", Severity: Warning,
		Title: "Manifests contain unsubstituted variables",
		Why: "clusterctl, Flux and envsubst substitute variables such as ${KUBERNETES_VERSION} before manifests are applied. " +
			"If the plugin does not know the value of a variable, it cannot check the fields that depend on the variable. " +
			"If the variable has a default, the plugin uses the default, although your cluster may get another value.",
		Fix:    "give the values with --set NAME=VALUE or --set-from FILE",
		Source: "clusterctl templates; Flux, spec.postBuild of a Kustomization",
		Fails: Example{
			Args:  "check -f cluster.yaml --base none",
			Files: strings.Replace(ExampleCluster, "v1.32.1", "${KUBERNETES_VERSION}", 1),
		},
		Passes: Example{
			Args:  "check -f cluster.yaml --base none --set KUBERNETES_VERSION=v1.32.1",
			Files: strings.Replace(ExampleCluster, "v1.32.1", "${KUBERNETES_VERSION}", 1),
		},
	}
}
