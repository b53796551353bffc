package arrival

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// check judges an edit as an update of the base. If the base was never created, the edit is a
// creation, to which no rule about immutable fields applies. So the warning waits for the cluster.

func refusalNote(ref model.Reference) string {
	return "check expects the cluster to refuse the change of " + title(ref)
}

// noteRefusals warns of the refusals about which no reading will say more, and keeps the others.
func (p *planner) noteRefusals() {
	updated := map[model.Reference]bool{}
	for _, e := range p.Plan.edits() {
		updated[e.ref] = !e.created
	}

	var open []model.Reference
	for _, ref := range lists.Distinct(p.refusals) {
		if updated[ref] {
			open = append(open, ref)
		} else {
			p.Notes = append(p.Notes, refusalNote(ref))
		}
	}
	p.refusals = open
}

// confirmRefusals warns of the refusals that the first reading does not refute. For a dropped
// pool, the refusal is why it is not waited for.
func (p *pass) confirmRefusals() {
	for _, pool := range p.plan.Pools {
		for _, e := range pool.edits {
			if !slices.Contains(p.plan.refusals, e.ref) {
				continue
			}
			updatePending := !p.wasAbsent(e) && p.outcomes[e] == awaited
			if updatePending || p.dropped[pool] {
				p.Notes = append(p.Notes, refusalNote(e.ref))
			}
		}
	}
	p.Notes = lists.Distinct(p.Notes)
}
