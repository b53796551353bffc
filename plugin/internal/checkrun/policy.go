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
	// Profile and FeatureGates are as the flags write them. WithSettings parses them into Topology.
	Profile, FeatureGates string
	Topology              topology.Settings
	Limits                gate.Limits

	FailOn          string
	RequireComplete bool
	// Ignore are globs of paths that are not read.
	Ignore []string

	Fetch                 bool
	FetchAllow, Unrelated []string

	// Inputs are the paths that the user named. Approvals belong to their repository.
	Inputs []string

	// Given has the names of the flags on the command line, which win over the settings of
	// both revisions.
	Given map[string]bool
}

// WithSettings takes from the settings the profile, the feature gates and the limits that no flag gives.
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

	var err error
	if o.Topology.Profile, err = topology.ParseProfile(o.Profile); err != nil {
		return o, fmt.Errorf("--profile: %w", err)
	}
	if o.Topology.Gates, err = topology.ParseGates(o.FeatureGates); err != nil {
		return o, fmt.Errorf("--feature-gates: %w", err)
	}
	return o, nil
}

// Policy says what passes the gate. It is made of the flags and the settings of both revisions
// before anything is read, and never changes.
type Policy struct {
	options   Options
	revisions *settings.Revisions
	// baseRef is the base revision, "" if the base is none. base are its settings, or else the current ones.
	baseRef string
	base    *config.Loaded

	// machineKinds joins the setting of both sides, so that a change cannot take a kind out.
	machineKinds []kinds.Link
	// deferred are the edited settings that take effect after the merge.
	deferred []deferredSetting
	// trust is nil unless the settings come with the change.
	trust *baseTrust
	// inputApprovalsDir is the setting approvalsDir of another repository that holds the input.
	inputApprovalsDir string
	// approving leaves out the approvals that the gate of that repository would not read.
	approving bool
}

// NewPolicy returns the policy of a gate, which a change cannot weaken by its own settings. Under
// --require-approval, or if the base has noRollout, the stricter of both revisions counts.
func NewPolicy(ctx context.Context, options Options, revisions *settings.Revisions, baseRef string) (Policy, error) {
	p, err := NewUngatedPolicy(ctx, options, revisions, baseRef)
	if err != nil {
		return Policy{}, err
	}

	current := revisions.Current
	requiresApproval := settings.Enabled(current.RequireApproval) || settings.Enabled(p.base.RequireApproval)
	if requiresApproval && !options.Given["require-approval"] {
		p.options.Limits.RequireApproval = true
	}

	p.deferred = p.options.deferredSettings(p.base, current)
	p.options, p.trust = p.options.heldToBase(p.base, current)
	if p.trust != nil {
		p.trust.baseline = baselineAt(ctx, baseRef, p.base)
	}
	p.inputApprovalsDir = p.findInputApprovalsDir(ctx)
	return p, nil
}

// findInputApprovalsDir yields to the settings in use: an input must not add a folder to a gate
// that accepts approvals from only one.
func (p Policy) findInputApprovalsDir(ctx context.Context) string {
	own, _ := workdir.RepositoryRoot()
	root := p.Repository()
	switch {
	case !p.Gates(), root == own:
		return ""
	case p.revisions.Named, p.OnlyApprovalsDir() != "":
		return ""
	}
	return settings.ApprovalsDirOf(ctx, root, p.options.Inputs, p.baseRef)
}

// ForApproving returns the policy by which approvals are written. If the input is in another
// repository, only those count that its own gate reads. A folder that the user chose takes
// precedence over that repository's setting.
func (p Policy) ForApproving(chosenDir string) Policy {
	p.approving = true
	if chosenDir != "" {
		p.inputApprovalsDir = ""
	}
	return p
}

// NewUngatedPolicy is for a command that lets no change pass or fail. Even there, a change cannot
// switch on fetching or declare itself unrelated.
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
		machineKinds: lists.Map(machineKinds, kinds.ParseKind),
	}, nil
}

// Options are the choices that count.
func (p Policy) Options() Options { return p.options }

// MachineKinds are the in-house kinds from which a controller makes pools.
func (p Policy) MachineKinds() []kinds.Link { return p.machineKinds }

// Gates reports whether rollouts are limited.
func (p Policy) Gates() bool { return p.options.Limits.Active() }

// OnlyApprovalsDir is the setting approvalsDir: if it is set, approvals in other folders do not count.
func (p Policy) OnlyApprovalsDir() string {
	if p.approving && p.inputApprovalsDir != "" {
		return p.inputApprovalsDir
	}
	current := p.revisions.Current
	return cmp.Or(p.base.Path(p.base.ApprovalsDir), current.Path(current.ApprovalsDir))
}

// ApprovalsDir is the folder that is searched for approvals whatever the input is.
func (p Policy) ApprovalsDir() string {
	return cmp.Or(p.OnlyApprovalsDir(), filepath.Join(p.Repository(), DefaultApprovalsDir))
}

// Repository is the top of the git repository that has all inputs. For others, such as a pipe or
// a rendered file outside of git, it is that of the working directory.
func (p Policy) Repository() string {
	own, _ := workdir.RepositoryRoot()

	var roots []string
	for _, name := range p.options.Inputs {
		root, found := workdir.RepositoryOf(name)
		if !found {
			return own
		}
		roots = append(roots, root)
	}
	if len(lists.Set(roots)) != 1 {
		return own
	}
	return roots[0]
}

// namesHost reports whether --fetch-allow or the setting fetchAllow has a host.
func (p Policy) namesHost(host string) bool {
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
