package checkrun

import (
	"cmp"
	"context"
	"slices"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// baseTrust keeps a pull request from switching off the gate that checks it. If one both rolls a pool and
// removes `noRollout: true` from .rollout-pin.yaml, the base's value still applies, and the report warns of
// the edit. The same holds for a suppression that the change adds.
type baseTrust struct {
	ignores  []suppress.Ignore
	baseline []suppress.BaselineEntry
	// baseWins is true if the base's settings and suppressions apply instead of the change's.
	baseWins bool
	// warnings are about the settings that the change loosens.
	warnings []model.Finding
}

// deferredSetting is a setting whose edit applies only after the merge. Its flag applies at once.
type deferredSetting struct{ name, flag string }

// deferredSettings lists the settings that are always read from the base revision, and that the change
// extends. Given holds the flags that are on the command line.
func (o Options) deferredSettings(before, current *config.Loaded) []deferredSetting {
	adds := func(was, is []string) bool {
		return slices.ContainsFunc(is, func(item string) bool { return !slices.Contains(was, item) })
	}

	var out []deferredSetting
	startsFetching := settings.Enabled(current.Fetch) && !settings.Enabled(before.Fetch)
	if startsFetching && !o.Given["fetch"] {
		out = append(out, deferredSetting{"fetch", "fetch"})
	}
	// The base's invalid globs were skipped, so they would look new.
	if adds(before.Unrelated, lists.Filter(current.Unrelated, doublestar.ValidatePattern)) {
		out = append(out, deferredSetting{"unrelated", "unrelated"})
	}
	if adds(before.FetchAllow, current.FetchAllow) {
		out = append(out, deferredSetting{"fetchAllow", "fetch-allow"})
	}
	if adds(before.Lookup, current.Lookup) {
		out = append(out, deferredSetting{"lookup", "lookup"})
	}
	return out
}

// enforceBaseSettings warns of each setting that the change relaxes. If the base forbids rollouts or
// approvals are required, it also restores the base's value. Flags on the command line (Given) always
// win. The baseTrust is nil if there is only one version of the settings, or no limit.
func (o Options) enforceBaseSettings(before, current *config.Loaded) (Options, *baseTrust) {
	flagAllowsRollouts := o.Given["no-rollout"] && !o.Limits.NoRollout
	baseForbidsRollouts := settings.Enabled(before.NoRollout) && !flagAllowsRollouts
	wasGated := baseForbidsRollouts || before.MaxMachines != nil
	gated := wasGated || o.Limits.Active()
	if before == current || !gated {
		return o, nil
	}

	o.Ignore = slices.Clone(o.Ignore)
	trust := &baseTrust{ignores: before.Ignore, baseWins: baseForbidsRollouts || o.Limits.RequireApproval}
	for _, r := range o.relaxations(before, current) {
		if !r.relaxed || o.Given[r.flag] {
			continue
		}
		at := cmp.Or(current.Positions[r.setting], model.Position{File: cmp.Or(current.File, before.File), Line: 1})
		trust.warnings = append(trust.warnings, weakenedGateFinding("the change relaxes the setting "+r.setting, r.setting, at, trust.baseWins))
		if trust.baseWins {
			r.restore(&o)
		}
	}
	return o, trust
}

// baselineAt reads the baseline (a file of accepted findings) at a revision. A missing or invalid one
// accepts nothing.
func baselineAt(ctx context.Context, ref string, s *config.Loaded) []suppress.BaselineEntry {
	name := s.Path(s.Baseline)
	if name == "" {
		return nil
	}
	data, err := source.ReadFile(ctx, ref, name)
	if err != nil {
		return nil
	}
	entries, _ := suppression.ParseBaseline(data, name)
	return entries
}

// baseOverridesChange reports whether edits that weaken the gate apply only after the merge.
func (p Policy) baseOverridesChange() bool {
	if p.baseTrust != nil {
		return p.baseTrust.baseWins
	}
	return p.options.Limits.RequireApproval
}

// relaxation says whether the change loosens a setting, and how to restore the base's value.
type relaxation struct {
	setting, flag string
	relaxed       bool
	restore       func(*Options)
}

// relaxations has an entry for each setting that can weaken the gate.
func (o Options) relaxations(before, current *config.Loaded) []relaxation {
	dropped := func(was, is *bool) bool { return settings.Enabled(was) && !settings.Enabled(is) }
	raised := func(was, is *int) bool { return was != nil && (is == nil || *is > *was) }
	strictness := func(s *config.Loaded) int {
		return slices.Index([]string{"never", "error", "warning", "info"}, cmp.Or(s.FailOn, "error"))
	}
	profile := func(s *config.Loaded) string { return cmp.Or(s.Profile, string(topology.CAEP)) }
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
			relaxed: dropped(before.GateScaleDown, current.GateScaleDown),
			restore: alreadyEnforced,
		},
		{
			setting: "noRollout", flag: "no-rollout",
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
		// Any change of the profile or the feature gates counts as relaxing. Ignoring per-pool versions
		// hides the rollouts that they cause, and honoring them hides those that they prevent.
		{
			setting: "profile", flag: "profile",
			relaxed: profile(current) != profile(before),
			restore: func(o *Options) {
				o.Profile = profile(before)
				o.Topology.Profile = topology.Profile(o.Profile)
			},
		},
		{
			setting: "featureGates", flag: "feature-gates",
			relaxed: current.Gates() != before.Gates(),
			restore: func(o *Options) {
				o.Topology.Gates, _ = topology.ParseGates(before.Gates()) // The base's invalid gates were skipped.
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
				for _, glob := range newPaths { // once each: --ignore may give the same glob
					if i := slices.Index(o.Ignore, glob); i >= 0 {
						o.Ignore = slices.Delete(o.Ignore, i, i+1)
					}
				}
			},
		},
	}
}

func weakenedGateFinding(message, subject string, at model.Position, baseOverrides bool) model.Finding {
	if baseOverrides {
		message += "; the gate ignores this edit until it is merged"
	}
	f := gate.Weakened().Finding(message)
	f.Subject, f.Position = subject, at
	return *f
}
