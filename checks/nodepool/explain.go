package nodepool

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/ordinary"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

// Explain determines the pool's rollout state and health from its linked objects. Package hazards adds
// the findings. It writes only to p, so different pools can be explained concurrently.
func (p *Pool) Explain() { p.ExplainWith(func(*Pool, *health.Input) {}) }

// ExplainWith is like Explain, but lets amendInput change the input of the health assessment. Package
// hazards uses it to add the edits that caused a rollout.
func (p *Pool) ExplainWith(amendInput func(*Pool, *health.Input)) {
	p.Evidence = readEvidence(p)
	// No object records the hash of what the user requests. Unless --assume gives it, try to compute it.
	if !p.Hashes.Rollout.Known {
		if hash, ok := computeRolloutHash(p); ok {
			p.Hashes.Rollout = hash
		}
	}
	p.Rollout = readRollout(p)
	switch {
	case p.Operator.Value == GenerationUnsupported:
		p.setFixedState(Unsupported)
	case p.Deleting():
		explainDeleting(p)
	case hasDuplicateKeys(p.Object): // in the NodePool's YAML
		explainUnreadable(p)
	default:
		p.explainState()
	}

	p.Payload = examinePayloads(p)
	if !hasDuplicateKeys(p.Object) {
		in := p.healthInput()
		amendInput(p, &in)
		p.health = health.Assess(in, p.rolloutPlan(in.Counts))
		if in.Workload != nil && in.Strategy != health.InPlace { // Otherwise, Current has all Machines.
			health.SetComparedMachines(p.health, in.Current)
		}
	}

	p.Rollout.BlockedBy = blockedBy(p.Health())
	p.Next = p.nextSteps()
	p.Findings = append(p.Findings, yamlFindings(p)...)
}

// explainState finds the pool's rollout state. The operator decides it from hashes that it does not
// all record. So its state machine runs in every possible world, which is a combination of values for
// the unknown hashes that fits the objects. A result is certain if all worlds agree on it. If some say
// Rolling and others WillRoll, both are Candidates, and Decider says what would tell them apart.
func (p *Pool) explainState() {
	narrowed := p.narrowWorlds(p.Evidence)
	p.Contradictions = findContradictions(p, narrowed)
	p.fillInDerivedFacts(narrowed)
	p.usesLastReconcile = p.dependsOnLastReconcile(narrowed)

	p.Candidates = candidateStates(p, narrowed.possible)
	p.State = onlyState(p.Candidates)
	p.EffectiveHash = commonEffectiveHash(narrowed.possible)

	// Tell the user which missing input would settle the state. That is pointless for a new pool: before its
	// first Secrets exist, all states mean the same. It is also pointless in an ordinary rollout.
	unknowns := sync.OnceValue(func() []unknownInput { return unknownInputs(p) })
	if p.State == Undetermined && !p.hasNoSecretsYet && !ordinary.IsRollout(p.Candidates) {
		p.Decider = findDecider(p, unknowns, narrowed.possible)
	}

	// Has a requested change yet to complete? The answer is Unknown if the worlds disagree.
	for _, w := range narrowed.possible {
		p.Outdated = p.Outdated.merge(AnswerOf(w.Decision.Outdated))
	}

	// Predict what the next reconcile does to the MachineDeployment or MachineSet, and to each Secret.
	p.Gates = predictWorkloadWrites(p, narrowed.possible)
	p.Verdicts = secretVerdicts(p, narrowed.possible)
	p.inferRolloutFromConditions()
	if !p.Brief { // show the reader how the state machine arrives at the state
		p.Routes = distinctRoutes(narrowed.possible)
		p.Decision = decisionSteps(p, narrowed.possible)
	}
	p.NotEvaluated = append(p.NotEvaluated, unknownInputNotes(p, unknowns, narrowed.possible)...)
}

func onlyState(candidates []State) State {
	if len(candidates) > 1 {
		return Undetermined
	}
	return candidates[0]
}

// dependsOnLastReconcile reports whether the explanation uses conditions or Secrets that the operator's
// last reconcile wrote, and not only constraints that follow from the operator's design.
func (p *Pool) dependsOnLastReconcile(n narrowing) bool {
	if _, current := p.Current(UpdatingVersion); !current {
		return false
	}
	isObserved := func(c constraint) bool { return c.kind != operatorInvariant }
	excludedSomeWorld := n.used
	return conditionsShowAnyUpdate(p) || slices.ContainsFunc(excludedSomeWorld, isObserved)
}

// commonEffectiveHash returns the hash of the payload whose Secrets the operator maintains, if it is
// known and the same in all worlds, or else "".
func commonEffectiveHash(possible []*possibleWorld) string {
	e := possible[0].Effective
	if !isKnownValue(e) || slices.ContainsFunc(possible, func(w *possibleWorld) bool { return w.Effective != e }) {
		return ""
	}
	return e
}

// secretVerdicts predicts what happens to each Secret. Without a HostedCluster, no reconcile maintains
// them and secret cleanup removes them all.
func secretVerdicts(p *Pool, possible []*possibleWorld) []Verdict {
	if !p.ClusterMissing() {
		return predictSecrets(p, possible)
	}
	out := []Verdict{}
	for _, s := range p.Secrets {
		outcome := orphanedSecretOutcome(p, s, "the HostedCluster does not exist")
		out = append(out, outcome.verdictOn(s))
	}
	return out
}
