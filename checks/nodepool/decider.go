package nodepool

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// open is a fact that is not known, with the way to get it.
type open struct {
	missing bool
	// id is the notEvaluated id that stands for it.
	id string
	// name as in a sentence.
	name string
	// how makes the command or flag: few are told of the many that there are.
	how func() string
	get func(*World) string
}

// The ids of the facts that no object records.
const (
	currentHashID = "current-hash"
	rolloutHashID = "rollout-hash"
)

// openFacts lists the inputs that the evidence leaves open, those that are
// easiest to get first.
func openFacts(p *Pool) []open {
	h := p.Hashes
	v := p.Versions
	text := func(format string, args ...any) func() string {
		return func() string { return fmt.Sprintf(format, args...) }
	}
	assume := func(k Key, value string) string { return "--assume " + p.Name + ":" + string(k) + "=" + value }
	// No object records the hashes that the operator wants now, so ask for what shows their effect.
	getHash := func() string {
		d := evidenceOfHashes(p)
		return "add " + d.Fact + ": " + d.How
	}
	all := []open{
		{
			len(p.Operator.possible()) > 1, "conditions", "the operator's design",
			text("kubectl get deployment operator -n hypershift -o yaml, then --operator-generation"), func(w *World) string { return string(w.Generation) },
		},
		{
			p.HostedCluster == nil && p.ControlPlane == nil, "hosted-cluster", "the version of the HostedCluster",
			text("kubectl get hostedcluster -n %s %s -o yaml", p.Namespace, p.ClusterName), func(w *World) string { return string(AnswerOf(w.Janitor)) },
		},
		{!h.Deployed.Known, "workload", "the workload's payload, version and target", p.getWorkload, func(w *World) string { return w.D + "|" + w.DV + "|" + w.Target }},
		{!h.Completed.Known, "conditions", "the completed hash", p.getPool, func(w *World) string { return w.C }},
		{!h.RolloutBaseline.Known, "conditions", "the rollout baseline", p.getPool, func(w *World) string { return w.Baseline }},
		{!v.Completed.Known, "conditions", "the completed version", p.getPool, func(w *World) string { return w.S }},
		{!v.Requested.Known, "release-version", "the version of the release image", func() string {
			return "oc adm release info " + p.ReleaseImage() + " -o jsonpath={.metadata.version}, then " + assume(KeyVersion, "VERSION")
		}, func(w *World) string { return w.V }},
		{!h.Current.Known, currentHashID, "the current full hash", getHash, func(w *World) string { return w.H }},
		{!h.RolloutWithoutVersion.Known, rolloutHashID, "the rollout hash without version", getHash, func(w *World) string { return w.Rw }},
		{!h.Rollout.Known, rolloutHashID, "the rollout hash", getHash, func(w *World) string { return w.R }},
	}
	return lists.Filter(all, func(f open) bool { return f.missing })
}

func (p *Pool) getPool() string {
	return fmt.Sprintf("kubectl get nodepool -n %s %s -o yaml", p.Namespace, p.Name)
}

func (p *Pool) getWorkload() string {
	return fmt.Sprintf("kubectl get %s.%s -n %s %s -o yaml", strings.ToLower(p.workloadKind().Kind), capiGroup, p.ControlPlaneNamespace, p.Name)
}

// findDecider names something that the user can get, and that tells the candidates apart.
func findDecider(p *Pool, facts func() []open, possible []*possibility) *Decider {
	if d := missingInput(p); d != nil {
		return d
	}

	best := evidenceOfHashes(p)
	fewest := len(p.Candidates)
	for _, f := range facts() {
		if f.id == currentHashID || f.id == rolloutHashID {
			continue
		}
		if left := worst(f, possible); left < fewest {
			fewest = left
			best = &Decider{Fact: f.name, How: f.how(), Left: left}
		}
	}
	return best
}

// missingInput asks for the workload or the conditions. It is nil if the input has both.
func missingInput(p *Pool) *Decider {
	if p.Object.Rendered() {
		return &Decider{Fact: "the pool's live status, which the manifest does not include", How: p.getPool()}
	}
	if p.WorkloadExists == Unknown {
		return &Decider{Fact: "the " + p.workloadKind().Kind, How: p.getWorkload()}
	}

	for _, typ := range decidingConditions(p) {
		if _, present := p.Conditions.Get(typ); !present {
			return &Decider{Fact: "the condition " + typ, How: p.getPool()}
		}
		if _, current := p.Current(typ); !current {
			return &Decider{Fact: "conditions of the current generation", How: p.getPool() + " after the operator's next reconcile"}
		}
	}
	return nil
}

// decidingConditions are those that can still rule out a state.
func decidingConditions(p *Pool) []string {
	pending, current := p.Current(configUpdatePending)
	switch {
	case current && pending.True():
		return nil // it is True only while the others are False
	case updateRuns(p):
		return []string{UpdatingConfig}
	case p.Operator.DualHash():
		return []string{UpdatingConfig, UpdatingVersion, configUpdatePending}
	}
	return []string{UpdatingConfig, UpdatingVersion}
}

// evidenceOfHashes asks for what shows the effect of the hashes that the operator wants now.
func evidenceOfHashes(p *Pool) *Decider {
	if d := missingInput(p); d != nil {
		return d
	}

	tokensTell := false
	if p.EffectiveHash == "" {
		tokensTell = updateRuns(p) || !p.Operator.DualHash()
	}

	switch {
	case tokensTell && !p.hasAllTokens():
		return &Decider{Fact: "all Secrets of namespace " + p.ControlPlaneNamespace, How: p.ListSecrets()}
	case !tokensTell && p.Operator.DualHash():
		return &Decider{Fact: "a later reading", How: "run explain again once the rollout has completed"}
	}
	return &Decider{Fact: "a later reading", How: "run explain again after the operator's next reconcile"}
}

// worst is the largest number of states that remain when the fact is known.
func worst(f open, possible []*possibility) int {
	states := map[string][]State{}
	most := 0
	for _, w := range possible {
		v := f.get(&w.World)
		if !slices.Contains(states[v], w.State) {
			states[v] = append(states[v], w.State)
		}
		most = max(most, len(states[v]))
	}
	return most
}
