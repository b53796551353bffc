package rules

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
)

var unknownField = Rule{Meta: model.Meta{
	ID: "admission/unknown-field", Severity: model.Warning,
	Title: "A Cluster API object has an unknown field",
	Why: "With strict field validation (kubectl's default) or server-side apply, the API server refuses an object with an unknown field. Otherwise, it silently drops the field. " +
		"A newer release of Cluster API may have the field, so the report gives the field's effect on machines as unknown. " +
		"A field that Cluster API " + compare.NewestReadMinor + " has added is reported only if the input shows that you run an older release. " +
		"If it shows " + compare.NewestReadMinor + " or later, the rule reports only names that look like a typo.",
	Fix:    "Correct the field's name or indentation. If your release of Cluster API has the field, suppress this rule.",
	Source: "the types of Cluster API " + compare.ClusterAPI + " and " + compare.NewestReadMinor + "; Kubernetes: field validation",
	Fails:  sample.Update([]string{strings.Replace(sample.Workers{}.YAML(), "  replicas: 4", "  replica: 5", 1)}, []string{sample.Workers{}.YAML()}),
	Passes: sample.Update([]string{sample.Workers{Replicas: 5}.YAML()}, []string{sample.Workers{}.YAML()}),
}, Check: func(change *compare.Change, out *model.Sink) {
	_, installed := install.CoreReleases(change.Base, change.New)
	fieldNames := compare.FieldNames{}
	for _, o := range change.New.All() {
		if !compare.IsRelevantKind(o.GroupKind()) || strings.HasPrefix(o.Group(), "infrastructure.") {
			continue
		}
		if len(o.Duplicates) > 0 || !change.Selects(o) {
			continue
		}

		for _, v := range addedUnknownFields(change, o, fieldNames) {
			if message := describeUnknownField(v, installed); message != "" {
				out.Report(model.Finding{Message: message, Object: o.Ref(), Subject: v.Path(), Field: v.Path(), Position: o.At(v.Value)})
			}
		}
	}
}}

// describeUnknownField returns "" if the newest installed release, which may be unknown, probably has the field.
func describeUnknownField(field compare.UnknownField, installed install.Release) string {
	const consequence = "the API server would refuse the object or drop the field"
	lacksIt := "Cluster API " + compare.NewestReadMinor + " has no field " + field.Path()
	meant, misspelt := field.IntendedName()
	switch {
	case field.IsNewer() && installed.PrecedesV115():
		return "the field " + field.Path() + " needs Cluster API " + compare.NewestReadMinor + ", but you run " + installed.String() + ", so " + consequence
	case field.IsNewer():
		return ""
	case misspelt:
		return lacksIt + "; write " + meant + " if you meant that"
	case installed.IsV115OrLater(): // A CRD without a label shows only that the release is at least v1.15.
		return ""
	}
	return lacksIt + ". Unless you run a newer release that has the field, " + consequence
}

// addedUnknownFields lists the unknown fields that the old object does not have too.
func addedUnknownFields(change *compare.Change, o *model.Object, fieldNames compare.FieldNames) []compare.UnknownField {
	unknown := fieldNames.UnknownFields(o)
	if len(unknown) == 0 {
		return nil
	}

	inOld := map[string]bool{}
	if old, exists := change.Base.Get(o.GroupKind(), o.Namespace, o.Name); exists {
		for _, v := range fieldNames.UnknownFields(old) {
			inOld[v.Path()] = true
		}
	}
	return slices.DeleteFunc(unknown, func(v compare.UnknownField) bool { return inOld[v.Path()] })
}
