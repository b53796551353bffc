package nodepool

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Explain determines the pool's rollout state and health from its linked objects. Package hazards adds
// the findings. It writes only to p, so different pools can be explained concurrently.
func (p *Pool) Explain() { p.ExplainWith(func(*Pool, *health.Input) {}) }

// ExplainWith is like Explain, but lets amendInput change the input of the health assessment. Package
// hazards uses it to add the edits that caused a rollout.
func (p *Pool) ExplainWith(amendInput func(*Pool, *health.Input)) {
	p.Evidence = readEvidence(p)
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
	case hasDuplicateKeys(p.Object):
		explainUnreadable(p)
	default:
		p.explainState()
	}

	p.Payload = examinePayloads(p)
	if !hasDuplicateKeys(p.Object) {
		in := p.healthInput()
		amendInput(p, &in)
		p.health = health.Assess(in, p.rolloutPlan(in.Counts))
	}

	p.Rollout.BlockedBy = blockedBy(p.Health())
	if !p.Brief { // a brief explanation omits what no rule reads
		p.Next = append(nextActions(p), payloadActions(p)...)
	}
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
	p.State = p.Candidates[0]
	p.EffectiveHash = commonEffectiveHash(narrowed.possible)
	unknowns := sync.OnceValue(func() []unknownInput { return unknownInputs(p) })
	if len(p.Candidates) > 1 {
		p.State = Undetermined
	}
	// Before the first Secrets exist, all states mean the same, and no input could tell them apart.
	if p.State == Undetermined && !p.hasNoSecretsYet {
		p.Decider = findDecider(p, unknowns, narrowed.possible)
	}

	for _, w := range narrowed.possible {
		p.Outdated = p.Outdated.merge(AnswerOf(w.Decision.Outdated))
	}

	p.Gates = commonGates(p, narrowed.possible) // what the next reconcile writes to the workload
	p.Verdicts = secretVerdicts(p, narrowed.possible)
	p.inferRolloutFromConditions()
	if !p.Brief {
		p.Routes = distinctRoutes(narrowed.possible)
		p.Decision = decisionSteps(p, narrowed.possible)
	}
	p.NotEvaluated = append(p.NotEvaluated, unknownInputNotes(p, unknowns, narrowed.possible)...)
}

// dependsOnLastReconcile reports whether the explanation uses conditions or Secrets that the operator's
// last reconcile wrote, and not only constraints that follow from the operator's design.
func (p *Pool) dependsOnLastReconcile(n narrowing) bool {
	if _, current := p.Current(UpdatingVersion); !current {
		return false
	}
	return conditionsShowAnyUpdate(p) || slices.ContainsFunc(n.used, func(c constraint) bool { return c.kind != byDesign })
}

// narrowWorlds enumerates the worlds that fit the evidence and drops those that the pool's constraints
// rule out.
func (p *Pool) narrowWorlds(e Evidence) narrowing {
	secretHashes := lists.FilterMap(p.Secrets, func(s *Secret) (string, bool) { return s.Hash, s.Hash != "" })
	if hash := p.hashOfMissingToken(); hash != "" {
		secretHashes = append(secretHashes, hash)
	}
	janitor := JanitorWorks(p)
	return narrow(func(visit func(*World)) {
		forEachWorld(&e, janitor, secretHashes, p.withMachineStates(visit))
	}, poolConstraints(p))
}

// withMachineStates wraps visit so that it is called both with and without machines being replaced
// (Moving), if that is unknown. Only the oldest operator design, generation A, depends on it.
func (p *Pool) withMachineStates(visit func(*World)) func(*World) {
	rewrites := p.rewritesWorkload()
	moving := p.Rollout.Active.possibleValues()
	return func(w *World) {
		if w.Generation != GenerationA {
			visit(w)
			return
		}
		w.None = !p.Automated // the platform has no machines
		w.Rewrite = rewrites
		for _, isMoving := range moving {
			w.Moving = isMoving
			visit(w)
		}
	}
}

// rewritesWorkload reports whether the next reconcile of generation A writes the workload even if it
// has the current hash.
func (p *Pool) rewritesWorkload() bool {
	w := p.Workload
	if w == nil {
		return false
	}

	hasCustomSecretName := w.Hash != "" && w.Reference != SecretName(UserDataSecret, p.Name, w.Hash)
	return hasCustomSecretName || willSwitchTemplate(p) == Yes
}

// findContradictions describes the observations that exclude each other. The user's assumptions
// override conditions, so they are reported only if no operator could produce their values.
func findContradictions(p *Pool, n narrowing) []string {
	conflicts := n.conflicts
	if len(p.Params.Assume) > 0 {
		impossible := lists.Filter(conflicts, func(c constraint) bool { return c.kind == byDesign })
		conflicts = slices.Concat(p.conflictsWithoutAssumptions(), impossible)
	}
	return lists.Distinct(lists.Map(conflicts, func(c constraint) string { return c.source }))
}

// conflictsWithoutAssumptions repeats the narrowing on a copy of the pool, as if --assume were not given.
func (p *Pool) conflictsWithoutAssumptions() []constraint {
	observed := *p
	observed.Params.Assume = nil
	observed.Evidence = readEvidence(&observed)
	return observed.narrowWorlds(observed.Evidence).conflicts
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
