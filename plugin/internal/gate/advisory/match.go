package advisory

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// match says that an advisory, a known case in which upgrading a controller replaces machines, is or may be
// about one pool.
type match struct {
	*provider.Advisory
	pool *pool
	// rolls is No if the operator defers the rollout.
	rolls rollout.Answer
	// missing is the evidence that would make an unknown answer certain, if any would.
	missing missingEvidence
	// needsTwoSteps is true if the operator should be upgraded in two steps, since a NodePool's
	// recorded rollout hash may come from an older formula.
	needsTwoSteps bool
}

// addPool records a pool, with the matching advisory whose answer is the most severe.
func (u *upgrade) addPool(p *pool) {
	u.pools = append(u.pools, p)
	if p.unmanaged {
		return // The operator does not manage the pool's machines, so it cannot replace them.
	}
	var found []match
	for _, a := range u.advisories {
		if m, ok := u.matchAdvisory(a, p); ok {
			found = append(found, m)
		}
	}
	for _, answer := range []rollout.Answer{rollout.Yes, rollout.Unknown, rollout.No} {
		if i := slices.IndexFunc(found, func(m match) bool { return m.rolls == answer }); i >= 0 {
			u.matches = append(u.matches, found[i])
			return
		}
	}
}

// matchAdvisory decides whether an advisory makes the pool roll. It returns false if the advisory is not about the pool.
func (u *upgrade) matchAdvisory(a *provider.Advisory, p *pool) (match, bool) {
	// An advisory has a CEL condition over these facts. It fails if it needs an object that the input lacks.
	facts := p.subject
	facts.Settings = u.effectiveSettings()
	facts.Unreviewed = !u.toReviewedRelease() // The new release was not searched for advisories.
	facts.LeftoverBaseline = u.mayFindStaleHash(p)
	applies, err := a.AppliesTo(facts)
	lacksObjects := err != nil
	if !lacksObjects && !applies {
		return match{}, false
	}

	m := match{Advisory: a, pool: p, rolls: rollout.Unknown, needsTwoSteps: a.ManagementSide && u.mayFindStaleHash(p)}
	switch deferral := u.deferralOf(a, p); {
	case deferral == rolloutDeferred:
		m.rolls = rollout.No
	case deferral == dependsOnHashFormula:
		m.missing = missingHashFormula
	case lacksObjects:
		m.missing = missingPoolObjects
	case u.relevance(a) == dependsOnRunningVersion:
		m.missing = missingRunningVersion
	case a.Effect == provider.Unknown: // the advisory itself is uncertain, so no further input would help
	case deferral == dependsOnOperator:
		m.missing = missingOperatorGeneration
	default:
		m.rolls = rollout.Yes
	}
	return m, true
}

// rolloutDeferral says whether HyperShift postpones a rollout that its own upgrade causes. Older operators roll a
// NodePool whenever its boot configuration changes. Newer ones record a hash of the user's inputs on the
// NodePool, and roll it only when that rollout hash changes.
type rolloutDeferral int

const (
	rolloutNotDeferred rolloutDeferral = iota
	rolloutDeferred
	// dependsOnHashFormula means that an earlier build may have computed the recorded hash in another way.
	dependsOnHashFormula
	// dependsOnOperator means that the input does not show whether the operator uses a rollout hash.
	dependsOnOperator
)

func (u *upgrade) deferralOf(a *provider.Advisory, p *pool) rolloutDeferral {
	runsOlderOperator := p.operator.Value == nodepool.GenerationA
	switch {
	case !a.ManagementSide: // the advisory is not about configuration that the operator generates
		return rolloutNotDeferred
	case u.mayUseRolloutHash() && p.rolloutHash == rolloutHashIsCurrent:
		return rolloutDeferred
	case runsOlderOperator:
		return rolloutNotDeferred
	case u.mayFindStaleHash(p):
		return dependsOnHashFormula
	}
	return dependsOnOperator
}

// mayUseRolloutHash reports whether the new build may record a rollout hash. None of the releases that were
// reviewed for the advisories does.
func (u *upgrade) mayUseRolloutHash() bool { return !u.toReviewedRelease() }

func (u *upgrade) mayFindStaleHash(p *pool) bool {
	return u.mayUseRolloutHash() && p.rolloutHash == rolloutHashMayBeStale
}

// effectiveSettings names the flags and environment variables that are set on the controller. One that an
// advisory is about, such as IMAGE_SHARED_INGRESS_HAPROXY, counts only if it has a value.
func (u *upgrade) effectiveSettings() []string {
	var names []string
	for name, setting := range u.settings {
		isUnset := setting.Value == "" && u.Controller.HasAdvisoryFor(name)
		if !isUnset {
			names = append(names, name)
		}
	}
	return names
}

// missingEvidence is something that the input does not show, and how to supply it.
type missingEvidence struct{ what, how string }

var (
	missingRunningVersion     = missingEvidence{"the version that the controller runs now is unknown", "add the controller's Deployment to the input, or, with explain, pass the version with --controllers"}
	missingPoolObjects        = missingEvidence{"the input lacks the objects that show whether the pool is affected", "use the live cluster, or a dump with the pool's Machines and the objects that they refer to"}
	missingOperatorGeneration = missingEvidence{"the input does not show whether the HyperShift operator postpones node replacements that its own changes would cause", "use the live cluster, or a dump of its objects"}
	missingHashFormula        = missingEvidence{"the rollout hash that is recorded on the NodePool may come from an earlier HyperShift operator with another hash formula", twoStepAdvice}
)
