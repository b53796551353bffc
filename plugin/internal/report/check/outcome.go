package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// AnswerOf says under which outcome the report lists a pool. r.Rolls answers whether the pool's machines go
// now. Readers also need to know whether they are deleted for good, or replaced at a scheduled time (r.Due).
// A change that affects only new nodes is not a rollout.
func AnswerOf(r rollout.Rollout) rollout.Answer {
	switch {
	case r.How == gate.NewNodesOnly:
		return rollout.No
	case r.Rolls == rollout.Yes && r.How == rollout.Deleted:
		return Deleted
	case r.Rolls == rollout.No && !r.Due.IsZero():
		return Later
	}
	return r.Rolls
}

// Later is the answer for a pool that rolls only at a scheduled time.
const Later rollout.Answer = "later"

// Deleted is the answer for a pool whose machines are removed without replacement.
const Deleted rollout.Answer = "deleted"

// Outcomes lists what can happen to a pool, the most severe first, with a heading for each.
var Outcomes = []struct {
	Answer  rollout.Answer
	heading string
}{
	{Deleted, "Deleted"}, {rollout.Yes, "Replaced"}, {Later, "Replaced later"}, {rollout.Unknown, "Unknown"}, {rollout.Refused, "Refused"},
}

// OutcomeHeading names what happens to an affected pool.
func OutcomeHeading(r rollout.Rollout) string {
	switch {
	case r.Rolls == rollout.Yes && r.How == rollout.InPlace:
		return "Updated in place"
	case isUnpruned(r):
		return "Most likely left running"
	case mayBeDeleted(r):
		return "May be deleted"
	}
	return Outcomes[OutcomeRank(r)].heading
}

// OutcomeRank returns the index in Outcomes of the most severe outcome of the pools. It returns len(Outcomes)
// if none is affected.
func OutcomeRank(pools ...rollout.Rollout) int {
	first := len(Outcomes)
	for i := range pools {
		answer := AnswerOf(pools[i])
		for k, o := range Outcomes[:first] {
			if o.Answer == answer {
				first = k
			}
		}
	}
	return first
}

// The harms that come before any rollout in a report.
const (
	rankOfDeletion = iota
	rankOfPossibleDeletion
	rankOfScaleDown
)

// HarmRank orders groups of pools by their worst harm, which has the lowest rank. Unlike OutcomeRank, it puts
// a possible deletion and a gated scale-down before a rollout.
func HarmRank(pools ...rollout.Rollout) int {
	worst := rankOfScaleDown + len(Outcomes)
	for i := range pools {
		worst = min(worst, rankWithoutScaleDown(pools[i]))
		if hasGatedScaleDown(pools[i]) {
			worst = min(worst, rankOfScaleDown)
		}
	}
	return worst
}

func rankWithoutScaleDown(r rollout.Rollout) int {
	switch {
	case AnswerOf(r) == Deleted:
		return rankOfDeletion
	case mayBeDeleted(r) && !isUnpruned(r):
		return rankOfPossibleDeletion
	}
	return rankOfScaleDown + OutcomeRank(r)
}

func noneAffected(pools ...rollout.Rollout) bool { return OutcomeRank(pools...) == len(Outcomes) }

func filterByAnswer(list []rollout.Rollout, answer rollout.Answer) []rollout.Rollout {
	return lists.Filter(list, func(r rollout.Rollout) bool { return AnswerOf(r) == answer })
}

func mayBeDeleted(r rollout.Rollout) bool {
	return r.Rolls == rollout.Unknown && r.How == rollout.Deleted
}

func isNew(r rollout.Rollout) bool { return r.New }
