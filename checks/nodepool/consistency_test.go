package nodepool

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// contradiction says how an answer contradicts itself, "" when it does not. It
// looks at what a reader sees: the state against gates, rollout, evidence and
// verdicts.
func contradiction(p *Pool) string {
	for _, find := range []func(*Pool) string{stateAgainstCandidates, stateAgainstEvidence, stateAgainstGates, stateAgainstRollout, verdictsAgainstState} {
		if text := find(p); text != "" {
			return text
		}
	}
	return ""
}

// atRest are the states in which nobody asked for anything.
var atRest = []State{Steady, ManagementDrift, CompletedDrift, Settled}

func stateAgainstCandidates(p *Pool) string {
	switch {
	case len(p.Candidates) == 0:
		return "no candidate"
	case (p.State == Undetermined) != (len(p.Candidates) > 1):
		return fmt.Sprintf("%s with candidates %v", p.State, p.Candidates)
	case p.State != Undetermined && p.Candidates[0] != p.State:
		return fmt.Sprintf("%s is not its candidate %v", p.State, p.Candidates)
	}
	return ""
}

// differ reports whether two facts are known to have different values.
func differ(a, b Fact) bool { return a.Set() && b.Set() && a.Value != b.Value }

// stateAgainstEvidence looks at every candidate: one that the evidence excludes
// is as wrong as a state.
func stateAgainstEvidence(p *Pool) string {
	h, v := p.Hashes, p.Versions
	for _, s := range p.Candidates {
		switch {
		case slices.Contains(atRest, s) && differ(v.Requested, v.Completed):
			return fmt.Sprintf("%s although release %s is requested and %s completed", s, v.Requested.Value, v.Completed.Value)
		case s == Settled && p.ManagesMachines && (differ(h.Deployed, h.Current) || differ(h.Completed, h.Current) || differ(h.Deployed, h.Completed) || differ(v.Requested, v.Deployed)):
			return "Settled although the hashes or versions differ"
		case s == Rolling && (differ(h.Deployed, h.Current) || differ(v.Requested, v.Deployed)):
			return "Rolling although the target is not deployed"
		case s == Steady && (differ(h.Deployed, h.Current) || differ(h.Completed, h.Current)):
			return "Steady although the hashes differ"
		case s == ManagementDrift && h.Current.Set() && h.Deployed.Is(h.Current.Value):
			return "ManagementDrift although the current payload is deployed"
		}
	}
	return ""
}

func stateAgainstGates(p *Pool) string {
	g := p.Gates
	all := []Answer{g.Version, g.Config, g.Revert, g.PlatformTemplate}
	switch {
	case !p.ManagesMachines:
		return ""
	case (p.State == Settled || p.State == Rolling) && slices.Contains(all, Yes):
		return fmt.Sprintf("%s although the next pass writes the workload: %+v", p.State, g)
	case p.State == WillRoll && !slices.Contains(all, Yes):
		return fmt.Sprintf("WillRoll although nothing would be written: %+v", g)
	case slices.Contains(atRest, p.State) && p.WorkloadExists == Yes && p.Versions.Deployed.Set() && slices.Contains(all[:3], Yes):
		return fmt.Sprintf("%s although the next pass writes the workload: %+v", p.State, g)
	case g.Version == Yes && p.Versions.Deployed.Set() && p.Versions.Deployed.Is(p.Versions.Requested.Value):
		return "the version gate is open although the versions are equal"
	}
	return ""
}

func stateAgainstRollout(p *Pool) string {
	switch r := p.Rollout; {
	case r.Complete == Yes && r.Active == Yes:
		return "complete and active"
	case p.State == Settled && r.Active == Yes:
		return "Settled although machines are being replaced"
	case p.State == Rolling && r.Complete == Yes && p.Hashes.Completed.Set() && p.Hashes.Completed.Is(p.Hashes.Current.Value):
		return "Rolling although all is complete and recorded"
	}
	return ""
}

func verdictsAgainstState(p *Pool) string {
	for _, v := range p.Verdicts {
		gone := slices.Contains([]Fate{Expiring, ExpiredFate, Deleted, Leftover}, v.Fate)
		if s, observed := p.SecretNamed(v.Name); observed && s.HasExpiry && !p.whereNextReconcileStops().Step.WritesSecrets() {
			continue // nothing removes its expiry
		}
		switch {
		case p.EffectiveHash != "" && v.Hash == p.EffectiveHash && gone && !p.ClusterMissing():
			return fmt.Sprintf("%s is %s although it belongs to the effective hash", v.Name, v.Fate)
		case v.Fate == Created && v.Observed:
			return v.Name + " is there and will be created"
		case slices.Contains(atRest, p.State) && p.Hashes.Deployed.Is(v.Hash) && v.Hash != "" && v.Observed && gone && !p.ClusterMissing():
			return fmt.Sprintf("%s although %s of the deployed payload is %s", p.State, v.Name, v.Fate)
		}
	}
	return ""
}

// requireCoherent explains the pools of a snapshot as each generation.
func requireCoherent(t *testing.T, s *model.Snapshot, params Parameters, what string) {
	t.Helper()
	for _, g := range []Generation{"", GenerationA, GenerationC} {
		params.Generation = g
		for _, p := range NewFleet(s, params).Pools() {
			p.Explain()
			if !p.IsDeletingOrUnsupported() && !hasDuplicateKeys(p.Object) && len(p.Contradictions) == 0 {
				require.Empty(t, contradiction(p), "%s, generation %q: pool %s is %s %v\n%+v\n%+v", what, g, p.ID(), p.State, p.Candidates, p.Hashes, p.Versions)
			}
		}
	}
}

// TestAnswersOfTheCasesAreCoherent takes the inputs of all conformance cases.
func TestAnswersOfTheCasesAreCoherent(t *testing.T) {
	now := time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC)
	for _, file := range casetest.NodePoolDumps(t) {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		s, err := manifests.Read(string(text))
		if err != nil || strings.Contains(file, "alias-bomb") {
			continue // of cases about files that cannot be read
		}
		for _, hash := range []string{"", "c3481e6f", "8d3fc104"} { // not given, the completed one, another one
			params := Parameters{Now: now}
			if hash != "" {
				params.Assume = []Assumption{{"", KeyHash, hash}}
			}
			requireCoherent(t, s, params, file+" with hash "+hash)
		}
	}
}

// TestAnswersAreCoherent lets imitated operators lead pools anywhere, at any
// moment, and then replaces values at random: no evidence, however odd, may make
// an answer contradict itself without a finding that the evidence does.
func TestAnswersAreCoherent(t *testing.T) {
	for seed := range sweep.Size[uint64](150) {
		o := newOperator(seed)
		for range 4 {
			for range 1 + o.r.IntN(9) {
				o.step()
			}
			text := o.dump(map[string]bool{"version": o.r.IntN(3) == 0, "conditions": o.r.IntN(5) == 0, "workload": o.r.IntN(5) == 0, "secrets": o.r.IntN(4) == 0})
			what := fmt.Sprintf("seed %d", seed)
			requireCoherent(t, snapshot(t, text, SecretKind), Parameters{Now: o.clock}, what+"\n"+text)
			text = scramble(o.r, text)
			requireCoherent(t, snapshot(t, text, model.MachineDeploymentKind, SecretKind), Parameters{Now: o.clock}, what+", scrambled\n"+text)
		}
	}
}

// scramble exchanges hashes, versions, truths and generations in a dump.
func scramble(r *rand.Rand, text string) string {
	hashes := []string{digest("h", 0, 0, 0), digest("h", 1, 0, 0), digest("h", 0, 1, 0), digest("r", 0, 0), digest("r", 0)}
	for _, group := range [][]string{hashes, {"4.18.0", "4.18.1"}, {"'True'", "'False'"}, {"upToDateReplicas: 1", "upToDateReplicas: 2"}, {"Generation: 2", "Generation: 3"}} {
		from, to := group[r.IntN(len(group))], group[r.IntN(len(group))]
		if i := strings.Index(text, from); i >= 0 && r.IntN(2) == 0 {
			text = text[:i] + to + text[i+len(from):]
		}
	}
	return text
}
