package rollout

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/rules"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Join leaves one finding for one cause: where a rule of another group speaks
// about the field that admission refuses, its explanation stays, with admission's
// words beside it. What else admission says about an object is one finding.
func Join(findings []model.Finding) []model.Finding {
	if !slices.ContainsFunc(findings, func(f model.Finding) bool { return f.Rule == rules.RefusedID }) {
		return findings
	}

	var out, said []model.Finding
	for _, f := range findings {
		if f.Rule == rules.RefusedID {
			said = append(said, f)
		} else {
			out = append(out, f)
		}
	}

	for _, f := range said {
		if i := slices.IndexFunc(out, func(o model.Finding) bool { return sameCause(o, f) }); i >= 0 {
			out[i].Related = append(out[i].Related, model.Related{Rule: rules.RefusedID, Position: f.Position, Message: f.Message})
			continue
		}
		out = append(out, f)
	}
	return out
}

// sameCause reports whether a finding explains what admission says: an error about
// the same field, or another refusal of the same object.
func sameCause(o, refused model.Finding) bool {
	if o.Severity != model.Error || o.Object == nil {
		return false
	}
	if *o.Object != *refused.Object {
		return false
	}
	samePlace := o.File != "" && o.Position == refused.Position
	sameField := o.Field == refused.Field || samePlace
	return sameField || o.Rule == rules.RefusedID
}
