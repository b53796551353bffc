package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// admissionRefusalRules report that the API server or a webhook refuses an object.
var admissionRefusalRules = []string{"admission/refused", "pin/nodepool-immutable"}

var otherRefusalRules = []string{
	"admission/generated-refused", "admission/unknown-kind",
	"pin/hosted-release-refused", "pin/nodepool-invalid-config", "pin/nodepool-release-refused",
}

// IsRefusal reports whether a finding says that the API server, a webhook or a controller rejects its object.
func IsRefusal(f *model.Finding) bool {
	return isAdmissionRefusal(f) || f.Severity == model.Error && f.Object != nil && slices.Contains(otherRefusalRules, f.Rule)
}

// isAdmissionRefusal includes the error of another rule to which a refusal of the same field was joined.
func isAdmissionRefusal(f *model.Finding) bool {
	if f.Severity != model.Error || f.Object == nil {
		return false
	}
	if slices.Contains(admissionRefusalRules, f.Rule) {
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

// definitionsOfRefusedPools returns the objects that define a pool which a refusal keeps the change from reaching.
func definitionsOfRefusedPools(pools []verdict.Pool) map[model.Reference]bool {
	out := map[model.Reference]bool{}
	for _, p := range pools {
		if onlyClassReachesIt := p.Beside; p.Rolls == rollout.Refused || onlyClassReachesIt {
			out[verdict.DefinitionOf(p.Rollout)] = true
		}
	}
	return out
}

// refusesObject is IsRefusal, but includes the errors that refuse a Cluster's topology, such as a downgrade.
func refusesObject(f *model.Finding) bool {
	isAboutCluster := f.Object != nil && f.Object.Reference().GroupKind == manifest.Cluster
	return IsRefusal(f) || isAboutCluster && topology.Refused([]model.Finding{*f})
}

// isAboutEdit reports whether a finding is about what the change does to an object.
func isAboutEdit(f *model.Finding) bool {
	return refusesObject(f) || f.Object != nil && f.Rule == "rollout/template-edited-in-place"
}
