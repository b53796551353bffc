package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/advisory"
)

// dispositionOf says whether and why the change of an object passes. For an object that installs a
// controller or holds its settings, the advisories about upgrades decide.
func dispositionOf(c *objectChange, controllers advisory.Assessment) (Disposition, string) {
	// Only the change of a controller that would otherwise pass (NoEffect, or Outside of the gate's
	// concern) is decided anew.
	disposition, reason := c.disposition()
	if disposition != NoEffect && disposition != Outside {
		return disposition, reason
	}
	ref := c.object().Reference()
	if why := controllers.WhyVerdictNeeded(ref); why != "" {
		return Unaccounted, why
	}
	if why := controllers.WhyEditIsLost(ref); why != "" && c.gatesUnknownEffect() {
		return Unaccounted, why
	}
	if why := controllers.WhyUnreviewed(ref); why != "" && c.gatesUnknownEffect() {
		return Unaccounted, why
	}
	if controllers.Rolls(ref) {
		return Evaluated, "this change of the controller is known to replace machines, so the report shows a result for each affected pool"
	}
	if c.action != updated || !install.InstallsController(c.object()) {
		return disposition, reason
	}
	return NoEffect, "it is a controller, and no advisory says that this change replaces machines"
}
