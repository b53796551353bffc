package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// unknowns is what `check` could not evaluate. A pass by mistake is worse than no answer, so these turn the
// verdict "nothing rolls" into "machines may roll".
type unknowns struct {
	// pools may or may not roll. emptyPools are as uncertain, but have no machines, so they are only mentioned.
	pools, emptyPools []rollout.Rollout
	// unrenderedUnits are the changed HelmReleases, Kustomizations and the like that could not be rendered.
	unrenderedUnits []Unit
	// changes are the changed objects and files that no rule evaluated.
	changes []evaluate.Change
	// lacksEssentialInput is true if input is missing that any pool may depend on.
	lacksEssentialInput bool
	// hasFinding is true if the rule rollout/not-known has reported anything.
	hasFinding bool

	// firstMissing is the input that the user is told to supply next.
	firstMissing missingInput
	// refusedReads is set if the user is told to grant the RBAC permissions for these reads.
	refusedReads refusedReads
}

func (d *Check) unknowns(unknownPools []rollout.Rollout, findings []*model.Finding) unknowns {
	essential := d.missingEssentialInput()
	u := unknowns{
		pools:               lists.Filter(unknownPools, func(r rollout.Rollout) bool { return !r.Empty() }),
		emptyPools:          lists.Filter(unknownPools, rollout.Rollout.Empty),
		unrenderedUnits:     d.changedUnrenderedUnits(),
		changes:             d.unevaluatedChanges(),
		lacksEssentialInput: len(essential) > 0,
		hasFinding:          slices.ContainsFunc(findings, isUnknownRolloutFinding),
	}
	u.firstMissing = d.findMissing(u.pools, u.changes)

	// If the cluster refused to show objects, a pool may be unknown only because of that. So the advice is to
	// grant the permissions, unless something failed to render.
	if d.refusedReads.causeAnyOf(essential) && u.firstMissing.scope != missingForUnit {
		u.refusedReads = d.refusedReads
	}
	return u
}

// missingEssentialInput returns the notes about missing input that the whole rollout check depends on.
func (d *Check) missingEssentialInput() []model.NotEvaluated {
	return d.Coverage.Gaps(coverage.Rollouts, coverage.Whole)
}

// mayRoll reports whether machines may roll besides those that are known to.
func (u *unknowns) mayRoll() bool { return len(u.pools) > 0 || u.mayAffectAnyPool() || u.hasFinding }

// mayAffectAnyPool reports whether even a pool that was found unchanged could roll.
func (u *unknowns) mayAffectAnyPool() bool {
	return len(u.changes)+len(u.unrenderedUnits) > 0 || u.lacksEssentialInput
}

// hasSpecificParts reports whether there is a pool, change or unit for the verdict to name.
func (u *unknowns) hasSpecificParts() bool {
	return len(u.pools)+len(u.changes)+len(u.unrenderedUnits) > 0
}
