package checkrun

import (
	"context"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
)

// Policy says which changes pass. It combines the flags with .rollout-pin.yaml. A pull request can edit that
// file, so the policy has two versions of it: that of the work tree, and that of the base revision.
type Policy struct {
	options Options
	// revisions reads the settings of any git revision. Its Current is that of the work tree.
	revisions *settings.Revisions
	// baseRef is the git revision of --base-ref, or "".
	baseRef string
	// base has the settings of baseRef or, without one, those of the work tree.
	base *config.Loaded
	// baseProblem says what was ignored of an invalid settings file of the base, or is "".
	baseProblem string

	// machineKinds combines the setting of both revisions, so that a change cannot remove a kind.
	machineKinds kinds.Set
	// deferred are the settings, such as fetchAllow, that the change extends but that are read from the base.
	// Those edits take effect only after the merge.
	deferred []deferredSetting
	// baseTrust has the base's suppressions, and a warning for each setting that the change relaxes. It is nil
	// without a base revision, or if rollouts are not limited.
	baseTrust *baseTrust
	// otherRepositoryApprovalsDir is, for `check -f ../fleet`, the setting approvalsDir of that repository.
	otherRepositoryApprovalsDir string
	// isApproveCommand is true if the policy serves `approve`, which writes approvals.
	isApproveCommand bool
}

// NewPolicy returns the policy of a gate, which a change cannot weaken by editing the settings: the
// stricter value of both revisions applies.
func NewPolicy(ctx context.Context, options Options, revisions *settings.Revisions, baseRef string) (Policy, error) {
	p, err := NewUngatedPolicy(ctx, options, revisions, baseRef)
	if err != nil {
		return Policy{}, err
	}

	// Refuse invalid new values now. Those that are read from the base would otherwise fail after the merge.
	if err := p.checkSettingsEdits(ctx); err != nil {
		return Policy{}, err
	}

	// Either revision can turn these two on, unless the flag is given. options already has the work tree's
	// gateScaleDown.
	current := revisions.Current
	requiresApproval := settings.Enabled(current.RequireApproval) || settings.Enabled(p.base.RequireApproval)
	if requiresApproval && !options.Given["require-approval"] {
		p.options.Limits.RequireApproval = true
	}
	if p.base.GatesScaleDown() && !options.Given["gate-scale-down"] {
		p.options.GateScaleDown = true
	}

	p.deferred = p.options.deferredSettings(p.base, current)
	p.options, p.baseTrust = p.options.enforceBaseSettings(p.base, current)
	if p.baseTrust != nil {
		p.baseTrust.baseline = baselineAt(ctx, baseRef, p.base)
		// With --fail-on warning, a change that removes a broken setting could otherwise never be merged.
		p.baseTrust.warnings = p.withoutWarningsThatBlockRepair(ctx, p.baseTrust.warnings)
	}
	p.otherRepositoryApprovalsDir = p.findOtherRepositoryApprovalsDir(ctx)
	return p, nil
}

// NewUngatedPolicy returns the policy for a command that enforces no limit on rollouts. The settings fetch,
// fetchAllow and unrelated still come from the base revision, so that a change cannot choose what is
// downloaded or skipped.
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
func (p Policy) MachineKinds() kinds.Set { return p.machineKinds }

// IsGated reports whether rollouts are limited or need approval.
func (p Policy) IsGated() bool { return p.options.Limits.Active() }

// allowsHost reports whether --fetch-allow or the setting fetchAllow matches a host.
func (p Policy) allowsHost(host string) bool {
	for glob := range strings.SplitSeq(strings.Join(p.options.FetchAllow, ","), ",") {
		if strings.Contains(glob, "://") {
			glob = fetch.Host(glob)
		} else {
			glob = strings.TrimSuffix(glob, ":443") // as fetch.Host does, which cannot parse a glob
		}
		if glob == host || doublestar.MatchUnvalidated(strings.ToLower(glob), host) {
			return true
		}
	}
	return false
}
