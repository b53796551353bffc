package nodepool

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// unknownInput is an input of the operator's rollout decision that the objects may not show, with a way
// for the user to get it. valueIn reads it from a World, which is one guess at all such inputs.
type unknownInput struct {
	missing bool
	// id is the ID of the not-evaluated note about the input.
	id          string
	description string
	// howToGet returns the command or flag. It is a function because few of these texts are ever shown.
	howToGet func() string
	valueIn  func(*World) string
}

// The ids of the facts that no object records.
const (
	currentHashID = "current-hash"
	rolloutHashID = "rollout-hash"
)

// unknownInputs returns the inputs that the objects do not show, those that are easiest to get first.
// In World, H, D and C are the current, deployed and completed payload hash; V, DV and S are the
// requested, deployed and completed version; R and Rw are the rollout hash with and without version.
func unknownInputs(p *Pool) []unknownInput {
	hashes := p.Hashes
	versions := p.Versions
	lazyText := func(format string, args ...any) func() string {
		return func() string { return fmt.Sprintf(format, args...) }
	}
	assumeFlag := func(k Key, value string) string { return "--assume " + p.Name + ":" + string(k) + "=" + value }
	// No object records the hashes that the operator wants now, so ask for what shows their effect.
	howToGetHash := func() string {
		d := askForHashEvidence(p)
		return "add " + d.Fact + ": " + d.How
	}
	all := []unknownInput{
		{
			len(p.Operator.possibleGenerations()) > 1, "conditions", "the design of the HyperShift operator",
			lazyText("kubectl get deployment operator -n hypershift -o yaml, then pass --operator-generation"), func(w *World) string { return string(w.Generation) },
		},
		{
			p.HostedCluster == nil && p.ControlPlane == nil, "hosted-cluster", "the version of the HostedCluster",
			lazyText("kubectl get hostedcluster -n %s %s -o yaml", p.Namespace, p.ClusterName), func(w *World) string { return string(AnswerOf(w.Janitor)) },
		},
		{!hashes.Deployed.Known, "workload", "the payload and version in the pool's " + p.workloadKind().Kind, p.getWorkloadCommand, func(w *World) string { return w.D + "|" + w.DV + "|" + w.Target }},
		{!hashes.Completed.Known, "conditions", "the hash of the last completed rollout", p.getPoolCommand, func(w *World) string { return w.C }},
		{!hashes.RolloutBaseline.Known, "conditions", "the hash that the operator uses to detect edits", p.getPoolCommand, func(w *World) string { return w.Baseline }},
		{!versions.Completed.Known, "conditions", "the version of the last completed rollout", p.getPoolCommand, func(w *World) string { return w.S }},
		{!versions.Requested.Known, "release-version", "the version of the release image", func() string {
			return "oc adm release info " + p.ReleaseImage() + " -o jsonpath={.metadata.version}, then pass " + assumeFlag(KeyVersion, "VERSION")
		}, func(w *World) string { return w.V }},
		{!hashes.Current.Known, currentHashID, "the hash of the newest payload", howToGetHash, func(w *World) string { return w.H }},
		{!hashes.RolloutWithoutVersion.Known, rolloutHashID, "the hash of the pool's settings without the version", howToGetHash, func(w *World) string { return w.Rw }},
		{!hashes.Rollout.Known, rolloutHashID, "the hash of the pool's settings with the version", howToGetHash, func(w *World) string { return w.R }},
	}
	return lists.Filter(all, func(f unknownInput) bool { return f.missing })
}

func (p *Pool) getPoolCommand() string {
	return fmt.Sprintf("kubectl get nodepool -n %s %s -o yaml", p.Namespace, p.Name)
}

func (p *Pool) getWorkloadCommand() string {
	return fmt.Sprintf("kubectl get %s.%s -n %s %s -o yaml", strings.ToLower(p.workloadKind().Kind), wellknown.ClusterAPIGroup, p.ControlPlaneNamespace, p.Name)
}

// findDecider is for a pool whose objects fit several rollout states (p.Candidates). It returns the
// missing information that would rule out the most of them (Decider.Fact), and how to get it. It
// prefers missing objects, and then the input that leaves the fewest states.
func findDecider(p *Pool, unknowns func() []unknownInput, possible []*possibleWorld) *Decider {
	if d := askForMissingObjects(p); d != nil {
		return d
	}

	best := askForHashEvidence(p)
	fewest := len(p.Candidates)
	for _, input := range unknowns() {
		if input.id == currentHashID || input.id == rolloutHashID {
			continue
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
		return nil // it is True only while the others are False
	case conditionsShowAnyUpdate(p):
		return []string{UpdatingConfig}
	case p.Operator.DualHash(): // only an operator with a rollout hash writes ConfigUpdatePending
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

	// Token Secrets show which payload the operator chose during an update, and always if it has a
	// single hash.
	tokensRevealHash := false
	if p.EffectiveHash == "" {
		tokensRevealHash = conditionsShowAnyUpdate(p) || !p.Operator.DualHash()
	}

	switch {
	case tokensRevealHash && !p.hasAllTokens():
		return &Decider{Fact: "all Secrets of namespace " + p.ControlPlaneNamespace, How: p.ListSecrets()}
	case !tokensRevealHash && p.Operator.DualHash():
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
