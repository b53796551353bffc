package checkrun

import (
	"cmp"
	"context"
	"slices"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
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

// enforceBaseSettings decides what happens if the change relaxes a setting:
//
//	there is no gate, before or after      the edit applies; the baseTrust is nil
//	only the change turns the gate on      a warning, and the edit applies
//	a flag or the base turns the gate on   a warning, and the base's value applies
//
// A flag on the command line always wins. Without a base revision, before and current are the same pointer.
func (o Options) enforceBaseSettings(before, current *config.Loaded) (Options, *baseTrust) {
	wasGated := o.limitsWith(before).Active()
	if before == current || !wasGated && !o.Limits.Active() {
		return o, nil
	}

	o.Ignore = slices.Clone(o.Ignore)
	trust := &baseTrust{ignores: before.Ignore, baseWins: wasGated}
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

// withBaselineOfFlag trusts the file that --baseline names, instead of that of the setting. If the base has
// that file, the change may have added entries, so only the base's version is trusted. Any other file, such
// as a pipe or a download, comes from the CI job.
func (p Policy) withBaselineOfFlag(ctx context.Context, loaded suppression.Options) Policy {
	if p.baseTrust == nil || !p.options.Given["baseline"] {
		return p
	}
	trust := *p.baseTrust
	if data, err := source.ReadFile(ctx, p.baseRef, loaded.Baseline); err == nil {
		trust.baseline, _ = suppression.ParseBaseline(data, loaded.Baseline) // An invalid one accepts nothing.
	} else {
		trust.baseline = loaded.BaselineEntries()
	}
	p.baseTrust = &trust
	return p
}

// baseOverridesChange reports whether edits that weaken the gate apply only after the merge.
func (p Policy) baseOverridesChange() bool {
	if p.baseTrust != nil {
		return p.baseTrust.baseWins
	}
	// If the base lacks the file of --config, the settings have only one version, but the change may still add an annotation.
	return p.options.Limits.RequireApproval || p.baseRef != "" && p.IsGated()
}

func weakenedGateFinding(message, subject string, at model.Position, baseOverrides bool) model.Finding {
	if baseOverrides {
		message += "; the gate ignores this edit until it is merged"
	}
	f := gate.Weakened().Finding(message)
	f.Subject, f.Position = subject, at
	return *f
}
