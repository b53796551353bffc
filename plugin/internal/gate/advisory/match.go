package advisory

import (
	"slices"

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
	facts.LeftoverBaseline = u.mayFindLeftoverBaseline(p)
	applies, err := a.AppliesTo(facts)
	lacksObjects := err != nil
	if !lacksObjects && !applies {
		return match{}, false
	}

	m := match{Advisory: a, pool: p, rolls: rollout.Unknown}
	switch deferral := u.deferralOf(a, p); {
	case deferral == rolloutDeferred:
		m.rolls = rollout.No
	case deferral == dependsOnBaseline: // no object shows whether the pool was edited since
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
	missingOperatorGeneration = missingEvidence{"the input does not show whether the new HyperShift operator postpones node replacements that its own changes would cause", "name the operator's image by the tag of a release, or use the live cluster"}
)
