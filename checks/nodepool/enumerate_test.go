package nodepool

import (
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// randomEvidence makes evidence in which each input is known, known to be
// absent, or open.
func randomEvidence(r *rand.Rand) Evidence {
	pick := func(values ...string) Fact {
		if i := r.IntN(len(values) + 1); i < len(values) {
			return knownFact(values[i], "test")
		}
		return unknownFact("test")
	}
	e := Evidence{
		Operator: Operator{Value: []Generation{GenerationA, GenerationC, GenerationUnknown}[r.IntN(3)]},
		Hashes: Hashes{
			Current: pick("h1", "h2", "h3"), Deployed: pick("", "h1", "h2"), Completed: pick("", "h1", "h2"),
			Rollout: pick("r1", "r2"), WorkloadTarget: pick("", "r1", "r2"), InProgress: pick("", "r1", "r2"),
			RolloutWithoutVersion: pick("w1", "w2"), RolloutBaseline: pick("", "w1", "w2"),
		},
		Versions:       Versions{Requested: pick("v1", "v2"), Deployed: pick("", "v1", "v2"), Completed: pick("", "v1", "v2")},
		CompletedKey:   []Answer{Yes, No, Unknown}[r.IntN(3)],
		WorkloadExists: []Answer{Yes, Yes, No}[r.IntN(3)],
	}
	if e.WorkloadExists == No {
		e.Hashes.Deployed, e.Hashes.WorkloadTarget, e.Versions.Deployed = knownFact("", ""), knownFact("", ""), knownFact("", "")
	}
	if e.Hashes.Completed.Set() {
		e.CompletedKey = Yes
	}
	return e
}

// wideDomain is a domain with more values than there are inputs, so that it has
// a value that differs from all others whatever the rest is.
func wideDomain(f Fact, prefix string, optional bool) []string {
	if f.Known {
		return []string{f.Value}
	}
	out := []string{"", prefix + "1", prefix + "2", prefix + "3", prefix + "4", prefix + "5"}
	if !optional {
		return out[1:]
	}
	return out
}

// bruteForce collects the states over every assignment of the open inputs from
// wide domains.
func bruteForce(e Evidence, constraints []constraint) map[State]bool {
	h, v := e.Hashes, e.Versions
	vars := []unknownChoice{
		{inputCurrentHash, wideDomain(h.Current, "h", false)},
		{inputDeployedHash, wideDomain(h.Deployed, "h", false)},
		{inputCompletedHash, wideDomain(h.Completed, "h", true)},
		{inputRequestedVersion, wideDomain(v.Requested, "v", false)},
		{inputCompletedVersion, wideDomain(v.Completed, "v", true)},
		{inputDeployedVersion, wideDomain(v.Deployed, "v", false)},
		{inputRolloutHash, wideDomain(h.Rollout, "r", false)},
		{inputWorkloadTarget, wideDomain(h.WorkloadTarget, "r", true)},
		{inputInProgress, wideDomain(h.InProgress, "r", true)},
		{inputRequestedConfigHash, wideDomain(h.RolloutWithoutVersion, "w", false)},
		{inputBaseline, wideDomain(h.RolloutBaseline, "w", true)},
	}
	states := map[State]bool{}
	for _, g := range e.Operator.possibleGenerations() {
		start := World{Generation: g, Workload: e.WorkloadExists == Yes, Janitor: true}
		e.forEachCombination(&start, vars, func(w *World) {
			if satisfies(w, constraints) {
				states[decideWithoutPath(w).State] = true
			}
		})
	}
	return states
}

func satisfies(w *World, constraints []constraint) bool {
	return !slices.ContainsFunc(constraints, func(c constraint) bool { return !c.allows(w) })
}

// TestEnumerationIsExact compares the symbolic domain with brute force: the
// candidates are the reachable states, no more and no fewer.
func TestEnumerationIsExact(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	fixed := []constraint{completedPayloadHasCompletedVersion(), idleWorkloadHasCurrentTarget(), {allows: fitsUpdatePending}, {allows: fitsNoUpdatePending}}
	for range 300 {
		e := randomEvidence(r)
		if openInputs(e) > 4 {
			continue
		}
		var cs []constraint
		for _, c := range fixed {
			if r.IntN(2) == 0 {
				cs = append(cs, c)
			}
		}
		got := map[State]bool{}
		forEachWorld(&e, Yes, nil, func(w *World) {
			if satisfies(w, cs) {
				got[decideWithoutPath(w).State] = true
			}
		})
		want := bruteForce(e, cs)
		require.ElementsMatch(t, slices.Collect(maps.Keys(want)), slices.Collect(maps.Keys(got)), "%+v", e)
	}
}

func openInputs(e Evidence) int {
	n := 0
	h, v := e.Hashes, e.Versions
	for _, f := range []Fact{
		h.Current, h.Deployed, h.Completed, h.Rollout, h.WorkloadTarget, h.InProgress, h.RolloutWithoutVersion,
		h.RolloutBaseline, v.Requested, v.Deployed, v.Completed,
	} {
		if !f.Known {
			n++
		}
	}
	return n
}
