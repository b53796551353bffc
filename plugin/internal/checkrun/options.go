package checkrun

import (
	"cmp"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
)

// Options are the choices that a flag or a setting can make.
type Options struct {
	// Profile (the version of Cluster API's rules for per-pool versions) and FeatureGates are the
	// flags' text. WithSettings parses them into Topology.
	Profile, FeatureGates string
	Topology              topology.Settings
	Limits                gate.Limits
	// GateScaleDown makes a risky scale-down count as a deletion. It has no effect without a limit.
	GateScaleDown bool

	FailOn          string
	RequireComplete bool
	// Ignore are globs of paths that are not read.
	Ignore []string

	// Fetch allows downloads, and FetchAllow names further hosts. Unrelated are globs of charts and
	// Kustomizations that the user declares to make no machines.
	Fetch                 bool
	FetchAllow, Unrelated []string

	// Inputs are the paths that the user named. Approvals belong to their repository.
	Inputs []string

	// Given has the names of the flags on the command line. These override the settings file of both
	// revisions.
	Given map[string]bool

	// namesProfile is true if a flag or a setting chooses the profile.
	namesProfile bool
}

// WithSettings fills in the profile, the feature gates and the limits from the settings file, unless a
// flag sets them.
func (o Options) WithSettings(s *config.Loaded) (Options, error) {
	o.namesProfile = o.Given["profile"] || s.Profile != ""
	if !o.Given["profile"] {
		o.Profile = cmp.Or(s.Profile, string(topology.CAEP))
	}
	if !o.Given["feature-gates"] {
		o.FeatureGates = s.Gates()
	}
	if !o.Given["max-minor-skew"] {
		o.Topology.MaxMinorSkew = s.MaxMinorSkew
	}
	o.Limits = o.limitsWith(s)
	if !o.Given["gate-scale-down"] {
		o.GateScaleDown = s.GatesScaleDown()
	}

	var err error
	if o.Topology.Profile, err = topology.ParseProfile(o.Profile); err != nil {
		return o, fmt.Errorf("--profile: %w", err)
	}
	if o.Topology.Gates, err = topology.ParseGates(o.FeatureGates); err != nil {
		return o, fmt.Errorf("--feature-gates: %w", err)
	}
	return o, nil
}

// limitsWith returns the limits with the noRollout and maxMachines of s, unless a flag sets them.
func (o Options) limitsWith(s *config.Loaded) gate.Limits {
	limits := o.Limits
	if !o.Given["no-rollout"] {
		limits.NoRollout = settings.Enabled(s.NoRollout)
	}
	if !o.Given["max-machines"] {
		limits.MaxMachines = s.MaxMachines
	}
	return limits
}

// doubtsPins reports whether a pool's pinned version may have no effect. No release of Cluster API is known
// to honor pins, so a gate relies on them only if the user names a profile or their feature gate.
func (o Options) doubtsPins() bool {
	return o.Limits.Active() && !o.namesProfile && !o.Topology.Gates.DecidesPins()
}
