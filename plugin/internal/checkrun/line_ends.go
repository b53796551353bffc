package checkrun

import (
	"context"
	"io"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// runWithEitherLineEnds reads the input with the line endings that git stores. Under -k and --source, releases
// up to v0.15.0 approved the bytes on disk instead, and such an approval of the same pools still passes.
func (req *Request) runWithEitherLineEnds(ctx context.Context) (Result, error) {
	lineEnds := new(revision.LineEnds)
	result, err := req.run(revision.WithLineEnds(ctx, lineEnds))
	if err != nil || !lineEnds.WereConverted() || !result.mayHaveMismatchedApproval() {
		return result, err
	}
	if req.Policy.isApproveCommand || !req.CanRunAgain() {
		return result, nil // New approvals must match on every system.
	}

	quiet := *req
	quiet.Log = io.Discard
	onDisk, err := quiet.run(revision.WithLineEnds(ctx, &revision.LineEnds{AsOnDisk: true}))
	if err == nil && onDisk.Evaluation.Gate.Unapproved == 0 && onDisk.gatesAllOf(result) {
		return onDisk, nil
	}
	return result, nil
}

func (r Result) mayHaveMismatchedApproval() bool {
	return r.Ledger != nil && !r.Ledger.IsEmpty() && r.Evaluation.Gate.Unapproved > 0
}

// gatesAllOf reports whether everything that needs an approval in other needs one in r too.
func (r Result) gatesAllOf(other Result) bool {
	gated := r.gatedSubjects()
	for subject := range other.gatedSubjects() {
		if !gated[subject] {
			return false
		}
	}
	return true
}

type gatedSubject struct{ id, target string }

func (r Result) gatedSubjects() map[gatedSubject]bool {
	gated := map[gatedSubject]bool{}
	for _, management := range r.Evaluation.Gate.Targets {
		pools := lists.Map(lists.Filter(management.Change.Rollouts, gate.NeedsApproval), management.PoolSubject)
		for _, s := range append(pools, lists.Map(management.Change.Units, management.UnitSubject)...) {
			gated[gatedSubject{s.ID, s.Target}] = true
		}
	}
	return gated
}
