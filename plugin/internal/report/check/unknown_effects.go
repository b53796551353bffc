package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// UnknownEffects selects the findings about the objects, releases and files that the report's approve command
// approves without a verdict. Unlike a pool, such a change appears nowhere else in the report. The command also
// approves those whose findings are suppressed, because a preflight does not read the settings.
type UnknownEffects struct {
	isOffered bool
	// isDeletion is by the digest of the approval, which the finding has too.
	isDeletion map[string]bool
}

// UnknownEffectsOf returns the selection for a report.
func UnknownEffectsOf(d *Check) UnknownEffects {
	return UnknownEffects{isOffered: len(d.Approve) > 0, isDeletion: lists.Set(lists.FilterMap(d.Changes, evaluate.Change.DigestOfDeletion))}
}

// Has reports whether a finding is about such a change.
func (u UnknownEffects) Has(f *model.Finding) bool {
	return u.isOffered && f.Rule == gate.NotKnownID && f.RepeatedNote != "" && (f.Object != nil || f.Subject != "")
}

// IsDeletion reports whether a finding is about such a change, and that deletes an object.
func (u UnknownEffects) IsDeletion(f *model.Finding) bool { return u.Has(f) && u.isDeletion[f.About] }
