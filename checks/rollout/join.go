package rollout

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Join merges findings that have the same cause. If another rule reports an error on a field that
// admission refuses, the refusal becomes a related message of that error. The remaining refusals of an
// object become one finding.
func Join(findings []model.Finding) []model.Finding {
	if !slices.ContainsFunc(findings, func(f model.Finding) bool { return f.Rule == rules.RefusedID }) {
		return findings
	}

	var out, refusals []model.Finding
	for _, f := range findings {
		if f.Rule == rules.RefusedID {
			refusals = append(refusals, f)
		} else {
			out = append(out, f)
		}
	}

	for _, f := range refusals {
		if i := slices.IndexFunc(out, func(o model.Finding) bool { return sameCause(o, f) }); i >= 0 {
			out[i].Related = append(out[i].Related, model.Related{Rule: rules.RefusedID, Position: f.Position, Message: f.Message})
			continue
		}
		out = append(out, f)
	}
	return out
}

// sameCause reports whether other is an error about the refused field, or another refusal of the same
// object.
func sameCause(other, refused model.Finding) bool {
	if other.Severity != model.Error || other.Object == nil {
		return false
	}
	if *other.Object != *refused.Object {
		return false
	}
	samePlace := other.File != "" && other.Position == refused.Position
	sameField := other.Field == refused.Field || samePlace
	return sameField || other.Rule == rules.RefusedID
}
