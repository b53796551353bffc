package wait

import (
	"context"
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/arrival"
)

// changeTracker detects, poll by poll, whether Flux, Argo CD or another tool has applied the fields that
// the change edits. If the cluster has other values, search looks for the commit that they come from.
type changeTracker struct {
	*arrival.Follower
	plan      *changePlan
	search    *historySearch
	hasPolled bool
}

// newChangeTracker tracks a change since the commit base. A non-zero deadline ends history searches.
func (o *changeOptions) newChangeTracker(ctx context.Context, plan *changePlan, base string, deadline time.Time, out *printer) *changeTracker {
	s := &historySearch{series: plan.series, deadline: deadline, announce: out.announceSearch}
	history := o.history(ctx, base, plan.Inputs)
	history.Compare = s.render
	return &changeTracker{Follower: arrival.NewFollower(plan.Plan, history), plan: plan, search: s}
}

// withUnappliedCommits handles a cluster that is further behind than --base-ref:
//
//	commit A  The cluster is here.
//	commit B  edits a pool, but its sync fails. This is --base-ref.
//	commit C  is the awaited change, and repairs the sync.
//
// The sync of C also rolls the pool of B. So it returns a tracker for all pools that changed since A, or
// nil if that adds none.
func (o *changeOptions) withUnappliedCommits(ctx context.Context, c *changeTracker, out *printer) *changeTracker {
	commit, behind := c.ClusterCommit(ctx)
	c.search.close()
	if !behind {
		return nil
	}

	req := c.plan.request
	req.Policy = req.Policy.Against(commit.ID)
	earlier, err := newChangePlan(ctx, req)
	if err != nil {
		out.warn([]string{fmt.Sprintf("the cluster is still at commit %.12s, but wait cannot tell which pools the commits between that commit and --base-ref affect, and does not wait for them: %v", commit.ID, err)})
		return nil
	}
	if !c.plan.Extend(earlier.Plan) {
		return nil
	}

	out.printOnce(fmt.Sprintf("the cluster is still at commit %.12s, so wait includes the pools that any later commit affects", commit.ID))
	return o.newChangeTracker(ctx, c.plan, commit.ID, c.search.deadline, out)
}
