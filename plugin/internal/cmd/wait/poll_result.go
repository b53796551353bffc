package wait

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// pollResult is the state of the awaited pools at one time.
type pollResult struct {
	// at is the time of this poll, and readAt that of the last successful one.
	at, readAt time.Time
	pools      []poolStatus
	// absent are the pools that do not exist yet, or the Clusters that have yet to get them.
	absent []poolStatus
	// alreadyDeleted counts the pools that the change deletes and that no poll found.
	alreadyDeleted int
	// rolledBack has a line for each object in which the change of --filename was undone.
	rolledBack []string
	// whyUnsynced says which Flux or Argo CD object has yet to apply --revision, if any.
	whyUnsynced string
	// revisionCaveat says why the commit of --revision is only assumed to be applied.
	revisionCaveat string
	// stale is true if the server throttles a watch, so that some objects may be minutes old.
	stale bool
	// err is set if the cluster could not be read. The other fields are then from the last good poll.
	err      error
	warnings []string
	// notices say why the command goes on although a pool fails or is paused.
	notices []string
}

// addAbsent records the pools or Clusters that are still missing. Each delay says what they wait for.
func (r *pollResult) addAbsent(delays map[model.Reference]propagation.Delay, observed *explainrun.Observation) {
	for _, ref := range slices.SortedFunc(maps.Keys(delays), compareReferences) {
		s := poolStatus{Status: pool.Status{ID: pool.ID{Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name, Context: observed.Cluster.Context}}}
		if ref.Kind == "Cluster" {
			s.Cluster = ref.Name
		}
		r.absent = append(r.absent, s.withDelay(delays[ref], observed.Redact))
	}
}

func compareReferences(a, b model.Reference) int {
	return strings.Compare(a.Namespace+"/"+a.Name+" "+a.Kind, b.Namespace+"/"+b.Name+" "+b.Kind)
}

func (r *pollResult) all() []poolStatus { return slices.Concat(r.pools, r.absent) }

// isUsable reports whether the poll succeeded, and the commit of --revision is applied.
func (r *pollResult) isUsable() bool { return r.err == nil && r.whyUnsynced == "" }

func (r *pollResult) poolsIn(wanted waitState) []poolStatus {
	return lists.Filter(r.all(), func(s poolStatus) bool { return s.waitState == wanted })
}

func (r *pollResult) isDone() bool {
	return r.isUsable() && len(r.poolsIn(unfinished)) == 0 && len(r.rolledBack) == 0
}

func (r *pollResult) failures() []poolStatus {
	if !r.isUsable() {
		return nil
	}
	return lists.Filter(r.poolsIn(unfinished), poolStatus.Failing)
}

// awaited returns the pools that are or were waited for. There are none until the commit of --revision is
// applied, because their health is outdated.
func (r *pollResult) awaited() []*pool.Status {
	if r.whyUnsynced != "" {
		return nil
	}
	return lists.FilterMap(r.all(), func(s poolStatus) (*pool.Status, bool) {
		return &s.Status, s.waitState == unfinished || s.waitState == healthy
	})
}

func (r *pollResult) liveView() pool.View {
	view := pool.View{Pools: r.awaited(), ReadAt: r.readAt, Err: r.err, Stale: r.stale}
	if r.whyUnsynced != "" {
		view.Headline = "Waiting for the commit"
		view.Notes = []string{r.whyUnsynced}
	} else {
		view.Headline = fmt.Sprintf("Healthy pools: %d of %d", len(r.poolsIn(healthy)), len(view.Pools))
		view.Notes = r.rolledBack
	}
	return view
}

// remaining says what is still waited for, the worst pools first.
func (r *pollResult) remaining() []string {
	var out []string
	if r.err != nil {
		out = append(out, "the cluster cannot be read: "+r.err.Error())
	}
	if r.whyUnsynced != "" {
		return append(out, r.whyUnsynced)
	}
	pools := r.poolsIn(unfinished)
	slices.SortStableFunc(pools, func(a, b poolStatus) int { return cmp.Compare(a.Health.Rank(), b.Health.Rank()) })
	for _, s := range pools {
		out = append(out, s.ID.String()+" "+s.String())
		if s.Obstacle != nil {
			out = append(out, "  "+s.Obstacle.Sentence)
		}
	}
	return append(out, r.rolledBack...)
}
