package rules

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// This file has what the rules about the releases of controllers share.

// controllerConflict is a pool that reaches a version of a row of the table of incompatible versions.
type controllerConflict struct {
	*provider.Incompatibility
	pool compare.Pool
	// step is the first of the pool's Steps with such a version.
	step int
	// release is that of the controller after the change. The row covers it, unless it is not known.
	oldRelease, release install.ProviderRelease
}

// eachControllerConflict makes a rule body that sees the conflicts of a rule's rows.
func eachControllerConflict(rule string, check func(controllerConflict, *model.Sink)) func(*compare.Change, *model.Sink) {
	return func(change *compare.Change, out *model.Sink) {
		for _, row := range provider.Incompatibilities() {
			if row.Rule != rule {
				continue
			}

			c := controllerConflict{Incompatibility: row}
			c.oldRelease, c.release = change.ControllerRelease(row.Controller)
			if c.releaseKnown() && !row.CoversRelease(c.release.Version) {
				continue
			}
			// Without a release, only an upgrade is worth a note: a routine patch release can start one that hangs.
			if !c.releaseKnown() && row.Stops != provider.Upgrade {
				continue
			}

			covers := oncePerSpec(func(spec *compare.MachineSpec) bool { return coversMachine(row, spec) })
			for p := range change.AffectedPools() {
				c.pool = p
				c.step = slices.IndexFunc(p.Steps(), covers)
				if c.step >= 0 {
					check(c, out)
				}
			}
		}
	}
}

func coversMachine(row *provider.Incompatibility, spec *compare.MachineSpec) bool {
	return row.CoversKinds(spec.Bootstrap.Kind, spec.Infrastructure.Kind) && row.CoversKubernetes(spec.Version)
}

func (c controllerConflict) releaseKnown() bool { return !c.release.Version.IsZero() }

// newVersion reports whether the change moves the pool into the versions of the row.
func (c controllerConflict) newVersion() bool {
	before := c.pool.Before().Version
	return !before.IsZero() && !c.CoversKubernetes(before)
}

// finding is an error only if the change introduces the conflict, and the release is not assumed.
func (c controllerConflict) finding(outcome string, introduced bool) model.Finding {
	f := c.pool.Finding(c.pool.VersionField(), outcome+": "+c.release.String()+" "+c.Because)
	f.Fix = &model.Fix{Description: c.Advice(c.release.Version)}
	if c.release.Assumed || !introduced {
		f.Severity = model.Warning
	}
	return f
}
