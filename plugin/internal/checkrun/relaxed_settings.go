package checkrun

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
)

// relaxation says whether a pull request loosens a setting of .rollout-pin.yaml, as by raising maxMachines,
// and how to restore the value of the base revision. flag is the flag that overrides the setting, if any.
type relaxation struct {
	setting, flag string
	relaxed       bool
	restore       func(*Options)
}

// relaxations has an entry for each setting that can weaken the gate. before has the settings of the base
// revision, and current those of the pull request.
func (o Options) relaxations(before, current *config.Loaded) []relaxation {
	dropped := func(was, is *bool) bool { return settings.Enabled(was) && !settings.Enabled(is) }
	raised := func(was, is *int) bool { return was != nil && (is == nil || *is > *was) }
	strictness := func(s *config.Loaded) int {
		return slices.Index([]string{"never", "error", "warning", "info"}, cmp.Or(s.FailOn, "error"))
	}
	newPaths := lists.Filter(current.IgnorePaths, func(glob string) bool { return !slices.Contains(before.IgnorePaths, glob) })
	dropsCRDs := slices.ContainsFunc(before.CRDs, func(path string) bool { return !slices.Contains(current.CRDs, path) })
	alreadyEnforced := func(*Options) {} // NewPolicy and readSetting take these from the base in any case
	return []relaxation{
		{
			setting: "requireApproval", flag: "require-approval",
			relaxed: dropped(before.RequireApproval, current.RequireApproval),
			restore: alreadyEnforced,
		},
		{
			setting: "gateScaleDown", flag: "gate-scale-down",
			relaxed: before.GatesScaleDown() && !current.GatesScaleDown(),
			restore: alreadyEnforced,
		},
		{
			setting: "noRollout", flag: "no-rollout",
			// Replacing noRollout by required approvals is no relaxation: an unapproved rollout still fails.
			relaxed: dropped(before.NoRollout, current.NoRollout) && !o.Limits.RequireApproval,
			restore: func(o *Options) { o.Limits.NoRollout = true },
		},
		{
			setting: "requireComplete", flag: "require-complete",
			relaxed: dropped(before.RequireComplete, current.RequireComplete),
			restore: func(o *Options) { o.RequireComplete = true },
		},
		{
			setting: "maxMachines", flag: "max-machines",
			relaxed: raised(before.MaxMachines, current.MaxMachines),
			restore: func(o *Options) { o.Limits.MaxMachines = before.MaxMachines },
		},
		{
			setting: "maxMinorSkew", flag: "max-minor-skew",
			relaxed: raised(before.MaxMinorSkew, current.MaxMinorSkew),
			restore: func(o *Options) { o.Topology.MaxMinorSkew = before.MaxMinorSkew },
		},
		{
			setting: "failOn", flag: "fail-on",
			relaxed: strictness(current) < strictness(before),
			restore: func(o *Options) { o.FailOn = cmp.Or(before.FailOn, "error") },
		},
		// The profile and the feature gates decide whether a pool's own version counts. Either answer can hide
		// a rollout, so any change of them counts as relaxing. Even naming the default profile makes the gate rely on pins.
		{
			setting: "profile", flag: "profile",
			relaxed: current.Profile != before.Profile,
			restore: func(o *Options) {
				o.Profile, o.namesProfile = cmp.Or(before.Profile, string(topology.CAEP)), before.Profile != ""
				o.Topology.Profile = topology.Profile(o.Profile)
			},
		},
		{
			setting: "featureGates", flag: "feature-gates",
			relaxed: current.Gates() != before.Gates(),
			restore: func(o *Options) {
				o.Topology.Gates, _ = topology.ParseGates(before.Gates()) // Invalid gates were dropped when the base was read.
			},
		},
		{
			setting: "crds",
			relaxed: dropsCRDs,
			restore: alreadyEnforced,
		},
		{
			setting: "ignorePaths",
			relaxed: len(newPaths) > 0,
			restore: func(o *Options) {
				// o.Ignore joins the setting with --ignore. Remove only one copy, as the flag may have the glob too.
				for _, glob := range newPaths {
					if i := slices.Index(o.Ignore, glob); i >= 0 {
						o.Ignore = slices.Delete(o.Ignore, i, i+1)
					}
				}
			},
		},
	}
}
