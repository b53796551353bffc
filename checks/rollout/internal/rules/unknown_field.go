package rules

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var unknownField = Rule{Meta: model.Meta{
	ID: "admission/unknown-field", Severity: model.Warning,
	Title: "A Cluster API object has an unknown field",
	Why: "With strict field validation (kubectl's default) or server-side apply, the API server refuses an object with an unknown field. Otherwise, it silently drops the field. " +
		"A newer release of Cluster API may have the field, so the report gives the field's effect on machines as unknown. " +
		"If the input shows that you run a newer minor version of Cluster API than this plugin knows, the rule reports only names that look like a typo. " +
		"If it shows an older release, the rule also reports `taints` where that release lacks them.",
	Fix:    "Correct the field's name or indentation. If your release of Cluster API has the field, suppress this rule.",
	Source: "the types of Cluster API " + compare.ClusterAPI + "; Kubernetes: field validation",
	Fails:  sample.Update([]string{strings.Replace(sample.Workers{}.YAML(), "  replicas: 4", "  replica: 5", 1)}, []string{sample.Workers{}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{Replicas: 5}.YAML()}, []string{sample.Workers{}.YAML()}),
}, Check: func(change *compare.Change, out *model.Sink) {
	newerControllers := controllersAreNewer(change)
	fieldNames := compare.FieldNames{}
	for _, o := range change.New.All() {
		if !compare.IsRelevantKind(o.GroupKind()) || strings.HasPrefix(o.Group(), "infrastructure.") {
			continue
		}
		if len(o.Duplicates) > 0 || !change.Selects(o) {
			continue
		}

		reportUnknownTaints(change, o, out)
		for _, v := range addedUnknownFields(change, o, fieldNames) {
			path := v.Path()
			message := "Cluster API " + compare.ClusterAPI + " has no field " + path + ". Unless you run a newer release that has the field, the API server would refuse the object or drop the field"
			if meant, misspelt := v.IntendedName(); misspelt {
				message = "Cluster API " + compare.ClusterAPI + ", the newest known release, has no field " + path + "; write " + meant + " if you meant that"
			} else if newerControllers { // they may have the field, so report only a likely typo
				continue
			}
			out.Report(model.Finding{Message: message, Object: o.Ref(), Subject: path, Field: path, Position: o.At(v.Value)})
		}
	}
}}

// controllersAreNewer reports whether the installed controllers may have fields that the Cluster API
// release compiled into this program lacks. Patch releases add no fields.
func controllersAreNewer(change *compare.Change) bool {
	_, newest := install.CoreReleases(change.Base, change.New)
	linked := version.ParseOrZero(compare.ClusterAPI)
	return version.Newer(newest.Version, linked, version.CoreOnly) && newest.Version.MinorString() != linked.MinorString()
}

// addedUnknownFields lists the unknown fields that the old object does not have too.
func addedUnknownFields(change *compare.Change, o *model.Object, fieldNames compare.FieldNames) []compare.UnknownField {
	unknown := fieldNames.UnknownFields(o)
	if len(unknown) == 0 {
		return nil
	}

	inOld := map[string]bool{}
	if old, exists := change.Base.Get(o.GroupKind(), o.Namespace, o.Name); exists {
		for _, v := range fieldNames.Unknown(old) {
			inOld[v.Path()] = true
		}
	}
	return slices.DeleteFunc(unknown, func(v compare.UnknownField) bool { return inOld[v.Path()] })
}
