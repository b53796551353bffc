package model

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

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
			if !p.needsWarning() {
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

// needsWarning reports whether the cluster may get another value for the variable than the user expects.
func (p Placeholder) needsWarning() bool {
	return p.Use != ValueGiven && p.Use != LeftToMachine && !p.isUnknownChartValue()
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
		parts = append(parts, "no value is known for "+strings.Join(lists.Distinct(unset), ", "))
	}
	if len(defaults) > 0 {
		parts = append(parts, "the default is assumed for "+strings.Join(lists.Distinct(defaults), ", "))
	}
	if len(assumed) > 0 {
		parts = append(parts, "the postBuild values of a Flux Kustomization in the input are assumed for "+strings.Join(lists.Distinct(assumed), ", "))
	}
	if len(kept) > 0 {
		parts = append(parts, "the Flux Kustomization's value is used instead of the value from --set or --set-from for "+strings.Join(lists.Distinct(kept), ", "))
	}

	f := placeholderRule().Finding("the manifests contain variables: " + strings.Join(parts, "; "))
	f.Position = list[0].Position
	// The usual advice is to use --set, which this user has done already.
	if len(kept) > 0 && len(parts) == 1 { // Only Flux overrides it.
		f.Fix = &Fix{Description: "remove the value from --set and --set-from, or change it in Flux's postBuild source"}
	}
	return *f
}

// describeWithDefault names the variable. It shows the default only for fields that are never secret.
func (p Placeholder) describeWithDefault() string {
	isVersion := strings.HasSuffix(p.Field, "ersion") // both version and kubernetesVersion
	if isVersion || strings.HasSuffix(p.Field, "replicas") || strings.HasSuffix(p.Field, "release.image") {
		return p.String() + " (" + p.Default + ")"
	}
	return p.String()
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
		fieldHasVariable := i >= 0
		if fieldHasVariable && placeholders[i].leavesFieldUnknown() {
			continue
		}
		if fieldHasVariable && f.Fix != nil {
			f.Fix = &Fix{Description: f.Fix.Description, Remedies: f.Fix.Remedies}
		}
		out = append(out, f)
	}
	return out
}
