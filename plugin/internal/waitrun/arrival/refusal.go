package arrival

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// `check` evaluates an edit as an update of the base. If the base was never created, the edit is a
// creation, which immutable fields do not prevent. So a refusal is reported only after the first poll.

func refusalNote(ref model.Reference) string {
	return "check expects the cluster to refuse the change of " + displayName(ref)
}

// noteRefusals warns now of the refusals that no poll can refute, and keeps the others for confirmRefusals.
func (p *planner) noteRefusals() {
	updated := map[model.Reference]bool{}
	for _, e := range p.Plan.edits() {
		updated[e.ref] = !e.created
	}

	var undecided []model.Reference
	for _, ref := range lists.Distinct(p.refusals) {
		if updated[ref] {
			undecided = append(undecided, ref)
		} else {
			p.Notes = append(p.Notes, refusalNote(ref))
		}
	}
	p.refusals = undecided
}

// confirmRefusals warns of the refusals that the first poll does not refute. For a pool that is not
// awaited, the refusal is the reason.
func (p *poll) confirmRefusals() {
	for _, pool := range p.follower.plan.Pools {
		for _, e := range pool.edits {
			if !slices.Contains(p.follower.plan.refusals, e.ref) {
				continue
			}
			updatePending := !p.follower.wasAbsent(e) && p.follower.progressOf(e).status == awaited
			if updatePending || p.follower.notAwaited[pool] {
				p.result.Notes = append(p.result.Notes, refusalNote(e.ref))
			}
		}
	}
	p.result.Notes = lists.Distinct(p.result.Notes)
}
