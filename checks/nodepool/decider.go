package nodepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

func (p *Pool) getPoolCommand() string {
	return shell.Command("kubectl get nodepool -n %s %s -o yaml", p.Namespace, p.Name) + model.ContextFlag(p.Object)
}

func (p *Pool) getWorkloadCommand() string {
	return shell.Command("kubectl get %s.%s -n %s %s -o yaml", strings.ToLower(p.workloadKind().Kind), wellknown.ClusterAPIGroup, p.ControlPlaneNamespace, p.Name) +
		model.ContextFlag(p.Object)
}

// findDecider tells the user what to fetch if a pool's objects fit several rollout states
// (p.Candidates). For example, a NodePool that reports an update may be Rolling or WillRoll, and the
// Decider is then "the MachineDeployment", with its kubectl command.
//
// It prefers missing objects, and then the unknown input that would leave the fewest states. possible
// has one entry for each combination of values that the unknown inputs can have.
func findDecider(p *Pool, unknowns func() []unknownInput, possible []*possibleWorld) *Decider {
	if d := askForMissingObjects(p); d != nil {
		return d
	}

	best := askForHashEvidence(p) // the fallback, if no single input rules out a state
	fewest := len(p.Candidates)
	for _, input := range unknowns() {
		if input.id == currentHashID || input.id == rolloutHashID {
			continue // the user cannot look these up
		}
		if remaining := maxRemainingStates(input, possible); remaining < fewest {
			fewest = remaining
			best = &Decider{Fact: input.description, How: input.howToGet(), Left: remaining}
		}
	}
	return best
}

// askForMissingObjects asks for the pool's live status, workload or current conditions. It returns
// nil if the input has them all.
func askForMissingObjects(p *Pool) *Decider {
	if p.Object.Rendered() { // a manifest, which no API server has seen
		return &Decider{Fact: "the pool's live status, which the manifest does not include", How: p.getPoolCommand()}
	}
	if p.WorkloadExists == Unknown {
		return &Decider{Fact: "the " + p.workloadKind().Kind, How: p.getWorkloadCommand()}
	}

	for _, typ := range stateDecidingConditionTypes(p) {
		if _, present := p.Conditions.Get(typ); !present {
			return &Decider{Fact: "the condition " + typ, How: p.getPoolCommand()}
		}
		if _, current := p.Current(typ); !current {
			return &Decider{Fact: "conditions that are newer than the NodePool's last edit", How: p.getPoolCommand() + " after the operator's next reconcile"}
		}
	}
	return nil
}

// stateDecidingConditionTypes returns the condition types that can still rule out a state.
func stateDecidingConditionTypes(p *Pool) []string {
	pending, current := p.Current(configUpdatePending)
	switch {
	case current && pending.True():
		return nil // this implies that UpdatingConfig and UpdatingVersion are False
	case conditionsShowAnyUpdate(p):
		return []string{UpdatingConfig}
	case p.Operator.DualHash(): // only the newer design of the operator writes ConfigUpdatePending
		return []string{UpdatingConfig, UpdatingVersion, configUpdatePending}
	}
	return []string{UpdatingConfig, UpdatingVersion}
}

// askForHashEvidence asks for objects that reveal the operator's current hashes, which no object records
// directly.
func askForHashEvidence(p *Pool) *Decider {
	if d := askForMissingObjects(p); d != nil {
		return d
	}

	// Token Secrets are named after the hash of a payload (the nodes' ignition configuration). An older
	// operator always maintains those of the newest payload. A newer one may postpone that payload, so its
	// Secrets show its choice only during an update.
	mayPostponePayload := p.Operator.DualHash()
	maintainedHashIsUnknown := p.EffectiveHash == ""
	tokensRevealHash := maintainedHashIsUnknown && (conditionsShowAnyUpdate(p) || !mayPostponePayload)

	switch {
	case tokensRevealHash && !p.hasAllTokens():
		return &Decider{Fact: "all Secrets of namespace " + p.ControlPlaneNamespace, How: p.ListSecrets()}
	case !tokensRevealHash && mayPostponePayload:
		return &Decider{Fact: "newer objects", How: "run explain again once the rollout has completed"}
	}
	return &Decider{Fact: "newer objects", How: "run explain again after the operator's next reconcile"}
}

// maxRemainingStates returns how many candidate states remain in the worst case once the input is
// known.
func maxRemainingStates(input unknownInput, possible []*possibleWorld) int {
	states := map[string][]State{}
	most := 0
	for _, w := range possible {
		v := input.valueIn(&w.World)
		if !slices.Contains(states[v], w.State) {
			states[v] = append(states[v], w.State)
		}
		most = max(most, len(states[v]))
	}
	return most
}
