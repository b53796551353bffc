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
}

// WithSettings fills in the profile, the feature gates and the limits from the settings file, unless a
// flag sets them.
func (o Options) WithSettings(s *config.Loaded) (Options, error) {
	if !o.Given["profile"] {
		o.Profile = cmp.Or(s.Profile, string(topology.CAEP))
	}
	if !o.Given["feature-gates"] {
		o.FeatureGates = s.Gates()
	}
	if !o.Given["max-minor-skew"] {
		o.Topology.MaxMinorSkew = s.MaxMinorSkew
	}
	if !o.Given["no-rollout"] {
		o.Limits.NoRollout = settings.Enabled(s.NoRollout)
	}
	if !o.Given["max-machines"] {
		o.Limits.MaxMachines = s.MaxMachines
	}
	if !o.Given["gate-scale-down"] {
		o.GateScaleDown = settings.Enabled(s.GateScaleDown)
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
