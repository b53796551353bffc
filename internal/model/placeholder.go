package model

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Use says what stands in the place of a placeholder.
type Use int

// The uses.
const (
	// Given values come from outside of the manifest.
	Given Use = iota
	// Default values stand in the placeholder itself.
	Default
	// Assumed values come from a manifest of the input that may be about others.
	Assumed
	// Kept values come from a Kustomization of Flux, although others are given.
	Kept
	// Open placeholders have no value and are still there.
	Open
	// Named ones have no value; a name made of the variable stands there.
	Named
	// Dropped ones have no value, and the field is left out.
	Dropped
)

// Placeholder is a variable such as ${NAME} that a later step fills in.
type Placeholder struct {
	// Name of the variable. It is empty for a value that a chart computes from a hidden input.
	Name string
	Use  Use
	// Text is the whole value as written, Default what it reads by default.
	Text, Default string
	// Field is the path of the value.
	Field string
	Position
	// Secret is true when the value came from a Secret.
	Secret bool
}

// NameOf is what stands in names for a variable without a value.
func NameOf(variable string) string {
	return strings.ToLower(strings.ReplaceAll(variable, "_", "-"))
}

func (p Placeholder) String() string { return "${" + p.Name + "}" }

var placeholder = regexp.MustCompile(`\$\{\s*[A-Za-z_]`)

// HoldsPlaceholder reports whether a text still has a variable in it.
func HoldsPlaceholder(text string) bool {
	return strings.Contains(text, "${") && placeholder.MatchString(text)
}

// byDefault names the variable with its default where that is no secret for sure.
func (p Placeholder) byDefault() string {
	if strings.HasSuffix(p.Field, "ersion") || strings.HasSuffix(p.Field, "replicas") || strings.HasSuffix(p.Field, "release.image") {
		return p.String() + " as " + p.Default
	}
	return p.String()
}

// decides reports whether something in the object is not known without a value.
func (p Placeholder) decides() bool { return p.Use == Open || p.Use == Dropped }

// Incomparable finds what keeps two sides of an object from being compared: a
// version that is not known, or another value that only one side leaves open.
func Incomparable(a, b *Object) (missing NotEvaluated, found bool) {
	for _, side := range [][2]*Object{{a, b}, {b, a}} {
		if side[0] == nil {
			continue
		}
		for _, p := range side[0].Placeholders {
			if p.Use == Open && (strings.HasSuffix(p.Field, ".version") || side[1] == nil || !side[1].leavesOpen(p, a.APIVersion != b.APIVersion)) {
				return side[0].unfilled(), true
			}
		}
	}
	return missing, false
}

// leavesOpen reports whether the object has the same placeholder. Fields move between API
// versions, so it may then be anywhere.
func (o *Object) leavesOpen(p Placeholder, converted bool) bool {
	return slices.ContainsFunc(o.Placeholders, func(q Placeholder) bool {
		return q.Use == Open && q.Text == p.Text && (converted || q.Field == p.Field)
	})
}

// unfilled tells what is not known about an object.
func (o *Object) unfilled() NotEvaluated {
	var what, set []string
	for _, p := range o.Placeholders {
		if p.Name == "" {
			return NotEvaluated{
				ID: "opaque-value", Object: o.Ref(), Because: p.Field + " depends on an input of its chart that is unknown",
				How: "supply what the chart looks up with --lookup, or check the decrypted and rendered manifests with -f -",
			}
		}
		if p.decides() {
			what = append(what, fmt.Sprintf("%s of %s", p, p.Field))
			set = append(set, "--set "+p.Name+"=VALUE")
		}
	}
	return NotEvaluated{
		ID: "placeholder", Object: o.Ref(), Because: "fields that depend on these unset variables are not evaluated: " + strings.Join(what, ", "),
		How: "give " + strings.Join(unique(set), " ") + ", or pass a file of values with --set-from FILE",
	}
}

// unique keeps the first of each.
func unique(list []string) []string {
	var out []string
	for _, s := range list {
		if !slices.Contains(out, s) {
			out = append(out, s)
		}
	}
	return out
}

// Placeholders tells about variables that have no value from outside: once a file
// as config/placeholder, and for each object what is not evaluated for it.
func Placeholders(objects []*Object) Result {
	var r Result
	files := map[string][]Placeholder{}
	var order []string
	for _, o := range objects {
		if slices.ContainsFunc(o.Placeholders, Placeholder.decides) {
			r.NotEvaluated = append(r.NotEvaluated, o.unfilled())
		}
		for _, p := range o.Placeholders {
			if p.Use == Given || p.Name == "" {
				continue
			}
			if _, seen := files[p.File]; !seen {
				order = append(order, p.File)
			}
			files[p.File] = append(files[p.File], p)
		}
	}
	for _, file := range order {
		r.Findings = append(r.Findings, unsubstituted(files[file]))
	}
	return r
}

// unsubstituted is the finding about a file.
func unsubstituted(list []Placeholder) Finding {
	slices.SortStableFunc(list, func(a, b Placeholder) int { return a.Line - b.Line })
	var without, defaults, assumed, kept []string
	for _, p := range list {
		switch p.Use {
		case Default:
			defaults = append(defaults, p.byDefault())
		case Assumed:
			assumed = append(assumed, p.String())
		case Kept:
			kept = append(kept, p.String())
		case Named:
			without = append(without, p.String()+" (in names: "+NameOf(p.Name)+")")
		default:
			without = append(without, p.String())
		}
	}
	var parts []string
	if len(without) > 0 {
		parts = append(parts, "no value is known for "+strings.Join(unique(without), ", "))
	}
	if len(defaults) > 0 {
		parts = append(parts, "using the default: "+strings.Join(unique(defaults), ", "))
	}
	if len(assumed) > 0 {
		parts = append(parts, "using the postBuild values of a Kustomization in the input: "+strings.Join(unique(assumed), ", "))
	}
	if len(kept) > 0 {
		parts = append(parts, "using the Flux Kustomization's value instead of --set or --set-from: "+strings.Join(unique(kept), ", "))
	}
	f := unfilledPlaceholder().Finding("the manifests are not substituted yet: " + strings.Join(parts, "; "))
	f.Position = list[0].Position
	if len(kept) > 0 && len(parts) == 1 {
		f.Fix = &Fix{Description: "remove the value from --set and --set-from, or change it in Flux's postBuild source"}
	}
	return *f
}

// WithoutPlaceholders drops findings that judge the text of a placeholder, and
// the edits of those about a value that came in its place: they would overwrite it.
func WithoutPlaceholders(findings []Finding, objects []*Object) []Finding {
	at := map[ObjectRef][]Placeholder{}
	for _, o := range objects {
		if len(o.Placeholders) > 0 {
			at[*o.Ref()] = o.Placeholders
		}
	}
	if len(at) == 0 {
		return findings
	}
	out := findings[:0]
	for _, f := range findings {
		var here []Placeholder
		if f.Object != nil {
			here = at[*f.Object]
		}
		i := slices.IndexFunc(here, func(p Placeholder) bool { return p.Field == f.Field })
		if i >= 0 && here[i].decides() {
			continue
		}
		if i >= 0 && f.Fix != nil {
			f.Fix = &Fix{Description: f.Fix.Description}
		}
		out = append(out, f)
	}
	return out
}

func unfilledPlaceholder() Meta {
	return Meta{
		ID: "config/placeholder", Severity: Warning,
		Title:  "Manifests contain unsubstituted variables",
		Why:    "clusterctl, Flux and envsubst substitute variables such as ${KUBERNETES_VERSION} before manifests are applied. Anything that depends on a variable without a value is not evaluated. A default is used if there is one, although the cluster may get another value.",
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
