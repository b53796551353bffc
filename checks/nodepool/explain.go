package nodepool

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Explain reads the evidence of a linked pool and decides. Package hazards adds
// warnings. It fills the pool and reads nothing else, so different pools can be
// explained at the same time.
func (p *Pool) Explain() { p.ExplainWith(func(*Pool, *health.Input) {}) }

// ExplainWith is Explain for package hazards, which adds the edits behind a rollout. The health is the same.
func (p *Pool) ExplainWith(complete func(*Pool, *health.Input)) {
	p.Evidence = readEvidence(p)
	recomputeRollout(p)
	p.Rollout = readRollout(p)
	switch {
	case p.Operator.Value == GenerationUnsupported:
		p.settle(Unsupported)
	case p.Deleting():
		explainDeleting(p)
	case unread(p.Object):
		explainUnread(p)
	default:
		p.explainState()
	}

	examinePayload(p)
	if !unread(p.Object) {
		in := p.healthInput()
		complete(p, &in)
		p.health = health.Assess(in, p.plan(in.Counts))
	}

	p.Rollout.BlockedBy = blockedBy(p.Health())
	if !p.Brief {
		p.Next = append(nextActions(p), payloadActions(p)...)
	}
	p.Findings = append(p.Findings, textFindings(p)...)
}

// explainState applies the state machine to every world that the evidence
// admits and keeps what all agree on.
func (p *Pool) explainState() {
	n := p.narrow(p.Evidence)
	p.Contradictions = contradictions(p, n)
	p.derive(n)
	p.rests = p.restsOnLastPass(n)

	p.Candidates = candidates(p, n.possible)
	p.State = p.Candidates[0]
	p.EffectiveHash = agreedHash(n.possible)
	facts := sync.OnceValue(func() []open { return openFacts(p) })
	if len(p.Candidates) > 1 {
		p.State = Undetermined
		p.Decider = findDecider(p, facts, n.possible)
	}

	for _, w := range n.possible {
		p.Outdated = p.Outdated.join(AnswerOf(w.Decision.Outdated))
	}

	p.Gates = joinGates(p, n.possible)
	p.Verdicts = verdicts(p, n.possible)
	p.rollsByConditions()
	if !p.Brief {
		p.Routes = routes(n.possible)
		p.Decision = steps(p, n.possible)
	}
	p.NotEvaluated = append(p.NotEvaluated, openEvidence(p, facts, n.possible)...)
}

// restsOnLastPass reports whether the answer uses what the operator's last pass wrote.
func (p *Pool) restsOnLastPass(n narrowing) bool {
	if _, current := p.Current(UpdatingVersion); !current {
		return false
	}
	return updateRuns(p) || slices.ContainsFunc(n.used, func(c constraint) bool { return c.kind != structural })
}

// narrow enumerates the worlds of some evidence and narrows them.
func (p *Pool) narrow(e Evidence) narrowing {
	tokens := lists.Pick(p.Secrets, func(s *Secret) (string, bool) { return s.Hash, s.Hash != "" })
	if hash := p.missedToken(); hash != "" {
		tokens = append(tokens, hash)
	}
	janitor := JanitorWorks(p)
	return narrow(func(visit func(*World)) {
		worlds(&e, janitor, tokens, p.withMachines(visit))
	}, constraints(p))
}

// withMachines adds what is seen of machines, which only generation A's states
// depend on.
func (p *Pool) withMachines(visit func(*World)) func(*World) {
	rewrites := p.rewrites()
	moving := p.Rollout.Active.bools()
	return func(w *World) {
		if w.Generation != GenerationA {
			visit(w)
			return
		}
		w.None = !p.Automated
		w.Rewrite = rewrites
		for _, w.Moving = range moving {
			visit(w)
		}
	}
}

// rewrites reports whether the next pass of generation A writes the workload
// although its hash is the wanted one.
func (p *Pool) rewrites() bool {
	w := p.Workload
	if w == nil {
		return false
	}

	foreignReference := w.Hash != "" && w.Reference != SecretName(UserDataSecret, p.Name, w.Hash)
	return foreignReference || templateGate(p) == Yes
}

// contradictions finds observations that exclude each other. Assumptions are
// left out, because they outrank what conditions say; only what no operator can
// write is said of them too.
func contradictions(p *Pool, n narrowing) []string {
	conflicts := n.conflicts
	if len(p.Params.Assume) > 0 {
		observed := *p
		observed.Params.Assume = nil
		observed.Evidence = readEvidence(&observed)
		impossible := slices.DeleteFunc(slices.Clone(conflicts), func(c constraint) bool { return c.kind != structural })
		conflicts = slices.Concat(observed.narrow(observed.Evidence).conflicts, impossible)
	}
	return lists.Distinct(lists.Map(conflicts, func(c constraint) string { return c.source }))
}

// agreedHash is the effective hash when every world has the same one and it has a name.
func agreedHash(possible []*possibility) string {
	e := possible[0].Effective
	if !concrete(e) || slices.ContainsFunc(possible, func(w *possibility) bool { return w.Effective != e }) {
		return ""
	}
	return e
}

// verdicts judges the secrets; without a HostedCluster no pass maintains them
// and the janitor retires all.
func verdicts(p *Pool, possible []*possibility) []Verdict {
	if !p.ClusterMissing() {
		return joinVerdicts(p, possible)
	}
	out := []Verdict{}
	for _, s := range p.Secrets {
		f := orphaned(p, s, "the HostedCluster does not exist")
		out = append(out, Verdict{s.Name, s.Role, s.Hash, true, f.Fate, f.at, []string{f.because}})
	}
	return out
}
