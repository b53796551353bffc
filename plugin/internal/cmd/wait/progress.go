package wait

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/propagation"
)

// failureTime is how long a pool must fail without progress before the command does.
// Controllers take a moment to clear the conditions that an edit repairs.
const failureTime = 30 * time.Second

// repairTime replaces failureTime for a failure that a change may be repairing. A controller notices
// a new template or Secret only when it tries again, and Cluster API does that at least this often.
const repairTime = 10 * time.Minute

// steadyTime is how long a pool must be Healthy to stay done whatever its size does next. The
// new size of a topology's pool can be read a moment after its Cluster.
const steadyTime = time.Second

type verdict int

const (
	waiting verdict = iota
	// confirming means that one reading found everything done. Its lists are from different
	// moments, so it can show an owner that has passed an edit on, and a pool from just before.
	confirming
	// doubting means that a stale reading found a lasting failure, which may be over.
	doubting
	succeeded
	failed
	// undone means that the change was applied and then rolled back.
	undone
)

// progress decides from successive readings when to stop.
type progress struct {
	keepWaiting bool
	last        verdict
	// seen are all pools that any reading had.
	seen map[pool.ID]bool
	// reached says of the pools that a change keeps whether their machines have had it.
	reached map[pool.ID]bool
	healthy map[pool.ID]*spell
	failing []failure
	// beforeRepair has the pools that failed before the change, as they were then, until they recover.
	beforeRepair map[pool.ID]status
	// remarks go with a success.
	remarks []string
}

// spell is a time in which a pool was Healthy with one spec.
type spell struct {
	spec         string
	since, until time.Time
}

// failure is a pool that has failed in the same way since some time.
type failure struct {
	status
	since time.Time
	// patience is how long it may last.
	patience time.Duration
}

// take judges a reading, and corrects the standing of its pools by the earlier ones.
func (p *progress) take(r *reading) verdict {
	if p.seen == nil {
		p.seen, p.healthy = map[pool.ID]bool{}, map[pool.ID]*spell{}
		p.reached = map[pool.ID]bool{}
		p.beforeRepair = map[pool.ID]status{}
	}
	if r.current() {
		for i := range r.pools {
			p.trackRepair(r.pools[i])
			p.track(&r.pools[i], r)
		}
	}
	p.trackFailures(r)
	switch {
	case r.done() && p.last == confirming:
		p.last = succeeded
	case r.done():
		p.last = confirming
	case p.keepWaiting:
		p.last = waiting
	case len(r.rolledBack) > 0:
		p.last = undone
	case len(p.lasting(r.at)) == 0:
		p.last = waiting
	case r.stale:
		p.last = doubting
	default:
		p.last = failed
	}
	return p.last
}

// track keeps a pool done that has been Healthy since the last edit, because a busy fleet is
// never at rest as a whole.
func (p *progress) track(s *status, r *reading) {
	p.seen[s.ID] = true
	if s.kept && !p.reached[s.ID] {
		p.reached[s.ID] = s.standing == healthy || s.standing == idle
	}
	if d := s.delay; d.Hold > 0 {
		remark := fmt.Sprintf("held for up to %s after an edit of %s: no controller records when it has passed that on", d.Hold, d.Object)
		if !slices.Contains(p.remarks, remark) {
			p.remarks = append(p.remarks, remark)
		}
	}
	last := p.healthy[s.ID]
	switch {
	case s.standing == healthy && r.stale:
		// The pool may be from before an edit that its owner already shows.
	case s.standing == healthy && (last == nil || last.spec != s.spec):
		p.healthy[s.ID] = &spell{spec: s.spec, since: r.at, until: r.at}
	case s.standing == healthy:
		last.until = r.at
	case last != nil && last.outlasts(s):
		s.standing = healthy
	default:
		delete(p.healthy, s.ID)
	}
}

// outlasts reports whether a pool that is no longer Healthy has had no edit since the spell. A
// failure counts again, unless an autoscaler's new machines can be the reason.
func (last *spell) outlasts(s *status) bool {
	editedAbove := s.delay.Stage != propagation.Arrived && s.delay.Object != s.Kind+"/"+s.Name
	if last.spec != s.spec || editedAbove || s.Rolling {
		return false
	}
	if s.Health == health.Deleting || s.Health == health.Suspended {
		return false
	}
	if s.autoscaled {
		return true
	}
	return !s.Failing() && last.until.Sub(last.since) >= steadyTime
}

func (p *progress) trackRepair(s status) {
	switch {
	case s.awaitsRepair:
		p.beforeRepair[s.ID] = s
	case !s.Failing() && s.delay.Stage == propagation.Arrived:
		delete(p.beforeRepair, s.ID)
	}
}

// mayRecover reports whether a failure is older than the change, which may yet repair it. It will
// not if the pool's controller has seen a new spec, and has moved no machine for it.
func (p *progress) mayRecover(s status) bool {
	before, failed := p.beforeRepair[s.ID]
	if !failed {
		return false
	}
	return before.generation == s.generation || feed.Machines(before.Status) != feed.Machines(s.Status)
}

func (p *progress) trackFailures(r *reading) {
	before := map[pool.ID]failure{}
	for _, f := range p.failing {
		before[f.ID] = f
	}
	p.failing = nil
	for _, s := range r.failures() {
		f := failure{status: s, since: r.at, patience: failureTime}
		if p.mayRecover(s) {
			f.patience = repairTime
			r.notices = append(r.notices, fmt.Sprintf("%s gets %s to recover, as the change may repair it", s.ID, repairTime))
		}
		if old, ok := before[s.ID]; ok && old.generation == s.generation && feed.Machines(old.Status) == feed.Machines(s.Status) {
			f.since = old.since
		}
		p.failing = append(p.failing, f)
	}
}

// lasting are the failures that end the command.
func (p *progress) lasting(now time.Time) []status {
	var out []status
	for _, f := range p.failing {
		if now.Sub(f.since) >= f.patience {
			out = append(out, f.status)
		}
	}
	return out
}

// success is the result of a reading in which all is done, and the lines that qualify it.
func (p *progress) success(r *reading) (result string, lines []string) {
	var parts []string
	if len(r.differences) > 0 {
		parts = append(parts, "the cluster differs from the files (pass --base-ref to wait until a change is applied)")
		lines = append(lines, r.differences...)
	}
	lost := p.lost(r)
	for _, name := range lost {
		lines = append(lines, "deleted, although the change keeps it: "+name)
	}

	for _, count := range []struct {
		n    int
		what string
	}{
		{len(lost), "gone and never got the change"},
		{len(r.with(healthy)), "Healthy"},
		{len(r.with(idle)), "paused with nothing pending"},
		{len(r.with(leftWaiting)), "left waiting by design"},
		{len(p.seen) - len(r.pools) - len(lost) + r.goneBefore, "gone"},
	} {
		if count.n > 0 {
			parts = append(parts, countPools(count.n)+" "+count.what)
		}
	}
	for _, s := range r.with(leftWaiting) {
		lines = append(lines, "not waited for: "+s.ID.String()+" "+s.String())
	}
	for _, s := range r.with(healthy) {
		if s.Health != health.Healthy {
			lines = append(lines, "was Healthy after the edit: "+s.ID.String()+" "+s.String())
		}
	}
	if r.doubt != "" {
		lines = append(lines, r.doubt)
	}
	return cmp.Or(strings.Join(parts, ", "), "no pool is left to wait for"), append(lines, p.remarks...)
}

// lost names the pools that somebody deleted before their machines had the change.
func (p *progress) lost(r *reading) []string {
	gone := maps.Clone(p.reached)
	for _, s := range r.pools {
		delete(gone, s.ID)
	}

	var names []string
	for id, reached := range gone {
		if !reached {
			names = append(names, id.String())
		}
	}
	slices.Sort(names)
	return names
}

func countPools(n int) string {
	if n == 1 {
		return "1 pool is"
	}
	return fmt.Sprintf("%d pools are", n)
}
