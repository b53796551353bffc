package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// refuserOf returns who rejects the object of a finding. A refusal by admission may have been joined to the
// error of another rule about the same field.
func refuserOf(f *model.Finding) model.Refuser {
	isFromAdmission := func(r model.Related) bool { return rules.RefuserOf(r.Rule) == model.RefusedByAdmission }
	switch declared := rules.RefuserOf(f.Rule); {
	case f.Severity != model.Error, f.Object == nil:
		return model.RefusedByNobody
	case slices.ContainsFunc(f.Related, isFromAdmission):
		return model.RefusedByAdmission
	case declared == model.RefusedByTopology && f.Object.Reference().GroupKind != model.ClusterKind:
		return model.RefusedByNobody
	default:
		return declared
	}
}

func refusesObject(f *model.Finding) bool { return refuserOf(f) != model.RefusedByNobody }

// IsRefusal reports whether a finding says that the API server, a webhook or a controller rejects its object.
// It leaves out the refusal of a topology, which the verdict of its Cluster shows.
func IsRefusal(f *model.Finding) bool {
	refuser := refuserOf(f)
	return refuser == model.RefusedByAdmission || refuser == model.RefusedByController
}

// refusedObjects returns the objects whose update the API server refuses.
func refusedObjects(findings []model.Finding) map[model.Reference]bool {
	out := map[model.Reference]bool{}
	for _, f := range findings {
		if refuserOf(&f) == model.RefusedByAdmission {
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

// isAboutEdit reports whether a finding is about what the change does to an object.
func isAboutEdit(f *model.Finding) bool {
	return refusesObject(f) || f.Object != nil && f.Rule == "rollout/template-edited-in-place"
}
