package check

import (
	"cmp"
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// baseTrust is what the base revision accepts. A pull request brings its own settings, so
// it could otherwise switch off the gate that checks it.
type baseTrust struct {
	ignores  []suppress.Ignore
	baseline []suppress.BaselineEntry
	// binding is true if the base's settings and suppressions count instead of the change's.
	binding bool
	// relaxed are findings about the settings that the change loosens.
	relaxed []checks.Finding
}

// deferredSetting is read from the base revision. Its flag takes effect at once.
type deferredSetting struct{ name, flag string }

// FlagGiven reports whether the command line has a flag, which then wins over the settings.
func (o *Options) FlagGiven(name string) bool {
	return o.OutputOptions.Flags != nil && o.OutputOptions.Flags.Changed(name)
}

// ApplyGateSettings reads the settings about approvals, and compares the others with the
// base revision's. Under --require-approval, or if the base has noRollout, the stricter of the two counts.
func (o *Options) ApplyGateSettings(ctx context.Context) error {
	current, err := o.InputOptions.Settings()
	if err != nil {
		return err
	}
	o.InputOptions.WarnOfUnusedSettings(append(slices.Clone(o.Filenames), o.Kustomize))
	before, err := o.InputOptions.SettingsAt(ctx, o.Ref)
	if err != nil {
		return err
	}
	if !o.FlagGiven("require-approval") {
		o.Limits.RequireApproval = o.Limits.RequireApproval || cli.Enabled(current.RequireApproval) || cli.Enabled(before.RequireApproval)
	}
	o.Approvals.OnlyDir = cmp.Or(before.Path(before.ApprovalsDir), current.Path(current.ApprovalsDir))
	if cli.Enabled(current.Fetch) && !cli.Enabled(before.Fetch) && !o.FlagGiven("fetch") {
		o.Approvals.deferred = append(o.Approvals.deferred, deferredSetting{"fetch", "fetch"})
	}
	adds := func(was, is []string) bool {
		return slices.ContainsFunc(is, func(item string) bool { return !slices.Contains(was, item) })
	}
	if adds(before.Unrelated, current.Unrelated) {
		o.Approvals.deferred = append(o.Approvals.deferred, deferredSetting{"unrelated", "unrelated"})
	}
	if adds(before.FetchAllow, current.FetchAllow) {
		o.Approvals.deferred = append(o.Approvals.deferred, deferredSetting{"fetchAllow", "fetch-allow"})
	}
	if adds(before.Lookup, current.Lookup) {
		o.Approvals.deferred = append(o.Approvals.deferred, deferredSetting{"lookup", "lookup"})
	}
	switchedOff := o.FlagGiven("no-rollout") && !o.Limits.NoRollout
	baseGates := cli.Enabled(before.NoRollout) && !switchedOff
	wasGated := baseGates || before.MaxMachines != nil
	if before == current || !o.Limits.Active() && !wasGated {
		return nil
	}
	trust := &baseTrust{ignores: before.Ignore, binding: baseGates || o.Limits.RequireApproval}
	o.Approvals.trust = trust
	for _, r := range o.relaxations(before, current) {
		if !r.relaxed || o.FlagGiven(r.flag) {
			continue
		}
		at := cmp.Or(current.Positions[r.setting], checks.Position{File: cmp.Or(current.File, before.File), Line: 1})
		trust.relaxed = append(trust.relaxed, o.weakened("the change relaxes the setting "+r.setting, r.setting, at))
		if trust.binding {
			r.restore()
		}
	}
	if name := before.Path(before.Baseline); name != "" {
		// A baseline that the base revision lacks, or cannot parse, accepts nothing.
		if data, err := source.ReadFile(ctx, o.Ref, name); err == nil {
			trust.baseline, _ = cli.ParseBaseline(data, name)
		}
	}
	return nil
}

// baseIsBinding reports whether a change that weakens the gate counts only after its merge.
func (o *Options) baseIsBinding() bool {
	trust := o.Approvals.trust
	return o.Limits.RequireApproval || trust != nil && trust.binding
}

// relaxation is a setting that a change may loosen, unless a flag overrides it.
type relaxation struct {
	setting, flag string
	relaxed       bool
	restore       func()
}

func (o *Options) relaxations(before, current *config.Loaded) []relaxation {
	dropped := func(was, is *bool) bool { return cli.Enabled(was) && !cli.Enabled(is) }
	raised := func(was, is *int) bool { return was != nil && (is == nil || *is > *was) }
	strictness := func(s *config.Loaded) int {
		return slices.Index([]string{"never", "error", "warning", "info"}, cmp.Or(s.FailOn, "error"))
	}
	profile := func(s *config.Loaded) string { return cmp.Or(s.Profile, string(topology.CAEP)) }
	newPaths := lists.Filter(current.IgnorePaths, func(glob string) bool { return !slices.Contains(before.IgnorePaths, glob) })
	return []relaxation{
		{"requireApproval", "require-approval", dropped(before.RequireApproval, current.RequireApproval), func() {}},
		{"noRollout", "no-rollout", dropped(before.NoRollout, current.NoRollout) && !o.Limits.RequireApproval, func() { o.Limits.NoRollout = true }},
		{"requireComplete", "require-complete", dropped(before.RequireComplete, current.RequireComplete), func() { o.RequireComplete = true }},
		{"maxMachines", "max-machines", raised(before.MaxMachines, current.MaxMachines), func() { o.Limits.MaxMachines = before.MaxMachines }},
		{"maxMinorSkew", "max-minor-skew", raised(before.MaxMinorSkew, current.MaxMinorSkew), func() { o.Settings.MaxMinorSkew = before.MaxMinorSkew }},
		{"failOn", "fail-on", strictness(current) < strictness(before), func() { o.FailOn = cmp.Or(before.FailOn, "error") }},
		// No profile or gate is the stricter one: ignoring pins hides the rollouts that they cause,
		// and honoring them those that they would prevent.
		{"profile", "profile", profile(current) != profile(before), func() {
			o.Profile = profile(before)
			o.Settings.Profile = topology.Profile(o.Profile)
		}},
		{"featureGates", "feature-gates", current.Gates() != before.Gates(), func() {
			o.Settings.Gates, _ = topology.ParseGates(before.Gates()) // a change that repairs them must be able to pass
		}},
		{"ignorePaths", "", len(newPaths) > 0, func() {
			for _, glob := range newPaths { // once each: --ignore may give the same glob
				if i := slices.Index(o.Ignore, glob); i >= 0 {
					o.Ignore = slices.Delete(o.Ignore, i, i+1)
				}
			}
		}},
	}
}

func (o *Options) weakened(message, subject string, at checks.Position) checks.Finding {
	if o.baseIsBinding() {
		message += "; that counts only once the base has it"
	}
	f := gate.Weakened().Finding(message)
	f.Subject, f.Position = subject, at
	return *f
}

// auditSuppressions reports the suppressions of failing findings that the base does not
// have. Where the base is binding, it also lifts them.
func (o *Options) auditSuppressions(doc *report.Check) error {
	var warnings []checks.Finding
	if trust := o.Approvals.trust; trust != nil {
		warnings = trust.relaxed
	}
	suppressed := lists.Filter(doc.Findings(), func(f *checks.Finding) bool {
		// A refused change gets no rollout verdict, so suppressing the refusal opens the gate too.
		fails := o.Ref != "" && o.Limits.Active() && report.Context{FailOn: o.FailOn}.Fails(&checks.Finding{Severity: f.Severity})
		return f.Suppressed != nil && (fails || gate.Enforces(f.Rule))
	})
	if len(suppressed) > 0 && o.WriteBaseline == "" {
		trusted, err := o.trustedSuppressor()
		if err != nil {
			return err
		}
		again := lists.Map(suppressed, func(f *checks.Finding) *checks.Finding {
			open := *f
			open.Suppressed = nil
			return &open
		})
		trusted.Apply(again)
		for i, f := range suppressed {
			if again[i].Suppressed != nil {
				continue
			}
			warning := o.weakened("the change suppresses "+f.Rule+" by "+f.Suppressed.By, f.Subject, f.Position)
			warning.Object = f.Object
			warnings = append(warnings, warning)
			if o.baseIsBinding() {
				f.Suppressed = nil
			}
		}
	}
	doc.Merge(checks.Result{Findings: warnings})
	return nil
}

// trustedSuppressor knows only the suppressions that the change cannot have added.
func (o *Options) trustedSuppressor() (suppress.Suppressor, error) {
	j := cli.Judged{Clock: o.Clock}
	for _, target := range o.Approvals.Targets {
		if target.Change.Base != nil {
			j.Snapshots = append(j.Snapshots, target.Change.Base)
		}
	}
	s, err := o.Suppressor("check", j)
	if trust := o.Approvals.trust; trust != nil {
		s.Ignores = trust.ignores
		if !o.FlagGiven("baseline") {
			s.Baseline = trust.baseline
		}
	}
	return s, err
}
