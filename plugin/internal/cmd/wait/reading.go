package wait

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/propagation"
)

// reading is where the pools stand at one time.
type reading struct {
	at    time.Time
	pools []status
	// absent are the pools that do not exist yet, or the Clusters that have yet to get them.
	absent []status
	// goneBefore counts the pools that a change deletes, and that no reading had.
	goneBefore int
	// rolledBack has a line for each object in which the change of --filename was undone.
	rolledBack []string
	// differences has a line for each object that is not as in --filename, if there is no --base-ref.
	differences []string
	// unsynced says what has yet to apply --revision, "" if nothing has.
	unsynced string
	// doubt says why the commit of --revision is only assumed to be applied.
	doubt string
	// stale is true if the server throttles a watch, so that some objects may be minutes old.
	stale bool
	// err is set if the cluster could not be read. The rest is then from the last good reading.
	err      error
	warnings []string
	// notices say why the command goes on although a pool fails or is paused.
	notices []string
}

func (r *reading) addAbsent(delays map[model.Reference]propagation.Delay, seen *explainrun.Observation) {
	for _, ref := range slices.SortedFunc(maps.Keys(delays), compareReferences) {
		s := status{Status: pool.Status{ID: pool.ID{Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name, Context: seen.Cluster.Context}}}
		if ref.Kind == "Cluster" {
			s.Cluster = ref.Name
		}
		r.absent = append(r.absent, s.delayed(delays[ref], seen.Redact))
	}
}

func compareReferences(a, b model.Reference) int {
	return strings.Compare(a.Namespace+"/"+a.Name+" "+a.Kind, b.Namespace+"/"+b.Name+" "+b.Kind)
}

func (r *reading) all() []status { return slices.Concat(r.pools, r.absent) }

// current reports whether the pools are known, and have the commit.
func (r *reading) current() bool { return r.err == nil && r.unsynced == "" }

func (r *reading) with(wanted standing) []status {
	return lists.Filter(r.all(), func(s status) bool { return s.standing == wanted })
}

func (r *reading) done() bool {
	return r.current() && len(r.with(unfinished)) == 0 && len(r.rolledBack) == 0
}

func (r *reading) failures() []status {
	if !r.current() {
		return nil
	}
	return lists.Filter(r.with(unfinished), status.Failing)
}

// remaining says what is still waited for.
func (r *reading) remaining() []string {
	var out []string
	if r.err != nil {
		out = append(out, "the cluster cannot be read: "+r.err.Error())
	}
	if r.unsynced != "" {
		return append(out, r.unsynced)
	}
	for _, s := range r.with(unfinished) {
		out = append(out, s.ID.String()+" "+s.String())
	}
	return append(out, r.rolledBack...)
}
