package checkrun

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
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

// Policy says what passes the gate (the check that fails on unapproved rollouts). It combines the flags
// with the settings files of the work tree and of the base revision, before any input is read.
type Policy struct {
	options   Options
	revisions *settings.Revisions
	// baseRef is the git revision to compare with, or "". base holds its settings, or else the current
	// ones.
	baseRef string
	base    *config.Loaded
	// baseProblem says what was ignored of an invalid settings file of the base, or is "".
	baseProblem string

	// machineKinds combines the setting of both revisions, so that a change cannot remove a kind.
	machineKinds []kinds.Link
	// deferred are the edited settings that take effect after the merge.
	deferred []deferredSetting
	// baseTrust holds the base's suppressions. It is nil unless the change can edit an active gate's
	// settings.
	baseTrust *baseTrust
	// inputApprovalsDir is the setting approvalsDir of the input's repository, if that is not the
	// working directory's.
	inputApprovalsDir string
	// isApproveCommand is set by ForApproving.
	isApproveCommand bool
}

// NewPolicy returns the policy of a gate, which a change cannot weaken by editing the settings. With
// --require-approval, or if the base has noRollout, the stricter value of both revisions applies.
func NewPolicy(ctx context.Context, options Options, revisions *settings.Revisions, baseRef string) (Policy, error) {
	p, err := NewUngatedPolicy(ctx, options, revisions, baseRef)
	if err != nil {
		return Policy{}, err
	}

	if err := p.checkSettingsEdits(ctx); err != nil {
		return Policy{}, err
	}

	current := revisions.Current
	requiresApproval := settings.Enabled(current.RequireApproval) || settings.Enabled(p.base.RequireApproval)
	if requiresApproval && !options.Given["require-approval"] {
		p.options.Limits.RequireApproval = true
	}
	if settings.Enabled(p.base.GateScaleDown) && !options.Given["gate-scale-down"] {
		p.options.GateScaleDown = true
	}

	p.deferred = p.options.deferredSettings(p.base, current)
	p.options, p.baseTrust = p.options.enforceBaseSettings(p.base, current)
	if p.baseTrust != nil {
		p.baseTrust.baseline = baselineAt(ctx, baseRef, p.base)
		p.baseTrust.warnings = p.withoutWarningsThatBlockRepair(ctx, p.baseTrust.warnings)
	}
	p.inputApprovalsDir = p.findInputApprovalsDir(ctx)
	return p, nil
}

// findInputApprovalsDir reads approvalsDir from the settings of the input's own repository. It returns
// "" if the user chose the settings or a folder: an input must not add a second folder then.
func (p Policy) findInputApprovalsDir(ctx context.Context) string {
	workingRepository, _ := workdir.RepositoryRoot()
	root := p.Repository()
	switch {
	case !p.IsGated(), root == workingRepository:
		return ""
	case p.revisions.FromConfigFlag, p.OnlyApprovalsDir() != "":
		return ""
	}
	return settings.ApprovalsDirOf(ctx, root, p.options.Inputs, p.baseRef)
}

// ForApproving returns the policy for writing approvals. If the input is in another repository, only
// the approvals that its gate reads count. A folder that the user chose overrides that repository's
// setting.
func (p Policy) ForApproving(chosenDir string) Policy {
	p.isApproveCommand = true
	if chosenDir != "" {
		p.inputApprovalsDir = ""
	}
	return p
}

// NewUngatedPolicy returns the policy for a command that is not a gate. The settings fetch, fetchAllow
// and unrelated still come from the base revision.
func NewUngatedPolicy(ctx context.Context, options Options, revisions *settings.Revisions, baseRef string) (Policy, error) {
	base, err := revisions.At(ctx, baseRef)
	if err != nil {
		return Policy{}, err
	}

	if base.Fetch != nil && !options.Given["fetch"] {
		options.Fetch = *base.Fetch
	}
	options.FetchAllow = slices.Concat(options.FetchAllow, base.FetchAllow)
	options.Unrelated = slices.Concat(options.Unrelated, base.Unrelated)

	machineKinds := lists.Distinct(slices.Concat(revisions.Current.MachineKinds, base.MachineKinds))
	return Policy{
		options: options, revisions: revisions, baseRef: baseRef, base: base,
		baseProblem:  revisions.ProblemAt(ctx, baseRef),
		machineKinds: lists.Map(machineKinds, kinds.ParseKind),
	}, nil
}

// Options returns the effective options.
func (p Policy) Options() Options { return p.options }

// MachineKinds are the in-house kinds from which a controller makes pools.
func (p Policy) MachineKinds() []kinds.Link { return p.machineKinds }

// IsGated reports whether rollouts are limited or need approval.
func (p Policy) IsGated() bool { return p.options.Limits.Active() }

// OnlyApprovalsDir returns the setting approvalsDir. If it is set, approvals in other folders do not
// count.
func (p Policy) OnlyApprovalsDir() string {
	if p.isApproveCommand && p.inputApprovalsDir != "" {
		return p.inputApprovalsDir
	}
	return cmp.Or(p.base.Path(p.base.ApprovalsDir), p.currentApprovalsDir())
}

// ApprovalsDir returns the folder that is always searched for approvals.
func (p Policy) ApprovalsDir() string {
	return cmp.Or(p.OnlyApprovalsDir(), filepath.Join(p.Repository(), DefaultApprovalsDir))
}

// Repository returns the root of the git repository that has all inputs. If there is none, as for a
// pipe, it returns that of the working directory.
func (p Policy) Repository() string {
	workingRepository, _ := workdir.RepositoryRoot()

	var roots []string
	for _, name := range p.options.Inputs {
		root, found := workdir.RepositoryOf(name)
		if !found {
			return workingRepository
		}
		roots = append(roots, root)
	}
	if len(lists.SortedUnique(roots)) != 1 {
		return workingRepository
	}
	return roots[0]
}

// allowsHost reports whether --fetch-allow or the setting fetchAllow matches a host.
func (p Policy) allowsHost(host string) bool {
	for glob := range strings.SplitSeq(strings.Join(p.options.FetchAllow, ","), ",") {
		if strings.Contains(glob, "://") {
			glob = fetch.Host(glob)
		}
		if glob == host || doublestar.MatchUnvalidated(strings.ToLower(glob), host) {
			return true
		}
	}
	return false
}
