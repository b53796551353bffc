package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// admissionRefusalRules report that the API server or a webhook refuses an object.
var admissionRefusalRules = []string{"admission/refused", "pin/nodepool-immutable"}

var otherRefusalRules = []string{
	"admission/generated-refused", "admission/unknown-kind",
	"pin/hosted-release-refused", "pin/nodepool-invalid-config", "pin/nodepool-release-refused",
}

// IsRefusal reports whether a finding says that the API server, a webhook or a controller rejects its object.
func IsRefusal(f *model.Finding) bool {
	if f.Severity != model.Error || f.Object == nil {
		return false
	}
	if slices.Contains(admissionRefusalRules, f.Rule) || slices.Contains(otherRefusalRules, f.Rule) {
		return true
	}
	return slices.ContainsFunc(f.Related, func(r model.Related) bool { return slices.Contains(admissionRefusalRules, r.Rule) })
}

// refusedObjects returns the objects whose update the API server refuses.
func refusedObjects(findings []model.Finding) map[model.Reference]bool {
	out := map[model.Reference]bool{}
	for _, f := range findings {
		if f.Severity != model.Error || f.Object == nil {
			continue
		}
		if slices.Contains(admissionRefusalRules, f.Rule) {
			out[f.Object.Reference()] = true
		}
	}
	return out
}

// isAboutEdit reports whether a finding is about what the change does to an object.
func isAboutEdit(f *model.Finding) bool {
	if f.Object == nil {
		return false
	}
	if f.Object.Reference().GroupKind == manifest.Cluster && topology.Refused([]model.Finding{*f}) {
		return true
	}
	return IsRefusal(f) || f.Rule == "rollout/template-edited-in-place"
}
