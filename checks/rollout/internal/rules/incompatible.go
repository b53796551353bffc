package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// This file is shared by the rules that report controller releases which do not work with a Kubernetes version.

// controllerConflict is a pool whose Kubernetes version is incompatible with a controller's release.
type controllerConflict struct {
	*provider.Incompatibility
	pool compare.Pool
	// step is the first affected version in the pool's upgrade.
	step upgradeStep
	// release is the controller's release after the change. It is affected, or else unknown.
	oldRelease, release install.ProviderRelease
}

// eachControllerConflict returns a rule body that calls check for each conflict of the rule.
func eachControllerConflict(rule string, check func(controllerConflict, *model.Sink)) func(*compare.Change, *model.Sink) {
	return func(change *compare.Change, out *model.Sink) {
		for _, c := range controllerConflicts(change, rule) {
			check(c, out)
		}
	}
}

// controllerConflicts lists the pools that match one of a rule's rows in the table of known
// incompatibilities. One row says, for example, that an upgrade to Kubernetes v1.35.5 hangs under
// Cluster API v1.13.1.
func controllerConflicts(change *compare.Change, rule string) []controllerConflict {
	var conflicts []controllerConflict
	for _, row := range provider.Incompatibilities() {
		if row.Rule != rule {
			continue
		}
		oldRelease, release := change.ControllerRelease(row.Controller)
		if !mayApplyTo(row, release) {
			continue
		}

		covers := oncePerSpec(func(spec *compare.MachineSpec) bool { return coversMachine(row, spec) })
		for p := range change.AffectedPools() {
			for step := range upgradeSteps(p) {
				if covers(step.machine) {
					conflicts = append(conflicts, controllerConflict{Incompatibility: row, pool: p, step: step, oldRelease: oldRelease, release: release})
					break
				}
			}
		}
	}
	return conflicts
}

// mayApplyTo reports whether a row is checked for a release. If the release is unknown, only the rows
// about upgrades that hang are, and the rule then says that it could not evaluate them.
func mayApplyTo(row *provider.Incompatibility, release install.ProviderRelease) bool {
	if release.Version.IsZero() {
		return row.FailingStage == provider.Upgrade
	}
	return row.CoversRelease(release.Version)
}

func coversMachine(row *provider.Incompatibility, spec *compare.MachineSpec) bool {
	return row.CoversKinds(spec.Bootstrap.Kind, spec.Infrastructure.Kind) && row.CoversKubernetes(spec.Version)
}

func (c controllerConflict) releaseKnown() bool { return !c.release.Version.IsZero() }

// entersAffectedVersions reports whether the change takes the pool from an unaffected Kubernetes
// version to an affected one.
func (c controllerConflict) entersAffectedVersions() bool {
	before := c.pool.Before().Version
	return !before.IsZero() && !c.CoversKubernetes(before)
}

// The values of finding's introduced parameter.
const (
	causedByChange    = true
	notCausedByChange = false
)

// finding returns the finding for the conflict. It is an error only if the change introduces the
// conflict, and the controller's release was read instead of assumed from that of the core controller.
func (c controllerConflict) finding(outcome string, introduced bool) model.Finding {
	f := c.pool.Finding(c.pool.VersionField(), outcome+": "+c.release.String()+" "+c.Because)
	f.Fix = &model.Fix{Description: c.Advice(c.release.Version)}
	if c.release.Assumed || !introduced {
		f.Severity = model.Warning
	}
	return f
}
