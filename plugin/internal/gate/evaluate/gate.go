package evaluate

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/waiting"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// gatedVerdicts are verdicts with the gate's findings about them.
type gatedVerdicts struct {
	Verdicts
	approvals GateResult
}

// gatekeeper checks a change against the user's limits (such as --no-rollout) and approvals.
type gatekeeper struct {
	change       *pipeline.Change
	limits       gate.Limits
	approvals    Approvals
	now          time.Time
	digests      *unitDigests
	suppress     func([]*model.Finding)
	machineKinds kinds.Set
	// baseUnknown is true if the user gave no base, which only the KRM function allows.
	baseUnknown bool
	// doubtsPins is true if pinned pools are unknown although their feature gate is not known to be off.
	doubtsPins bool
	// unaccounted are the changes with an unknown effect, which need an approval.
	unaccounted     []approvalRequest
	neededByRequest map[approvalRequest]*neededApproval
	// lostPools are the pools whose units no longer render, by the objects that define them. run sets it.
	lostPools map[model.Reference]possibleRollout
	// furtherActions are those of all management clusters. run sets it.
	furtherActions furtherActions
	// applicationSets maps the key of an Application to the ApplicationSet whose approval covers it.
	applicationSets func() map[string]*render.Unit
	// mayHaveWholeUnitApprovals is true if a changed unit patches a remote base that is not downloaded. An
	// earlier release may have had it approved as a whole; see former_whole_units.go.
	mayHaveWholeUnitApprovals bool
}

func newGatekeeper(change *pipeline.Change, changes []Change, digests *unitDigests, options Options) *gatekeeper {
	g := &gatekeeper{
		change:          change,
		limits:          options.Limits,
		approvals:       options.Approvals,
		now:             options.Now,
		digests:         digests,
		suppress:        options.Acceptance.Suppress,
		machineKinds:    options.MachineKinds,
		baseUnknown:     options.BaseUnknown,
		doubtsPins:      options.Settings.DoubtsPins,
		neededByRequest: map[approvalRequest]*neededApproval{},
		applicationSets: sync.OnceValue(func() map[string]*render.Unit { return findApplicationSets(change) }),
	}
	g.mayHaveWholeUnitApprovals = mayHaveWholeUnitApprovals(change)
	if g.approvals.Ledger == nil {
		g.approvals.Ledger = approval.NewLedger()
	}

	for _, c := range changes {
		if c.needed != nil {
			g.unaccounted = append(g.unaccounted, c.needed.request)
			g.neededByRequest[c.needed.request] = c.needed
		}
	}
	return g
}

// run applies the limits and approvals. Pools are gated in their own management cluster. Unaccounted
// changes and unreadable input belong to the change as a whole, and --max-machines limits the sum over
// all management clusters. With only one, a single pass does all three, unless some of its pools are
// approved through an unaccounted change.
func (g *gatekeeper) run(mgmtResults []mgmtResult, unreadable []model.Problem) (gatedVerdicts, error) {
	if g.change.HasBase() {
		unreadableFiles := g.change.Problems()
		unreadable = slices.Concat(unreadable, unreadableFiles)
	} else if g.baseUnknown {
		// A lone ClusterClass, for example, has no pool that could fail the gate, and still must not pass.
		unreadable = slices.Concat(unreadable, problemsWithoutBase(mgmtResults, g.machineKinds))
	}
	g.furtherActions = findFurtherActions(mgmtResults...)
	if len(mgmtResults) == 1 && len(mgmtResults[0].coveredPools) == 0 {
		return g.gateCluster(mgmtResults[0], g.limits, g.unaccounted, unreadable)
	}

	g.lostPools = indexLostPools(mgmtResults)
	parts, approvals, err := g.gateEachCluster(mgmtResults)
	if err != nil {
		return gatedVerdicts{}, err
	}
	// This pass has no pools. It gates only what belongs to no single management cluster.
	first := g.change.Scopes[0]
	wholeChange := &gate.Input{Limits: g.limits, New: first.Desired, Base: first.Base, Units: g.unaccounted, Unseen: unreadable}
	whole, err := g.enforce(Verdicts{}, wholeChange, g.newMatcher(wholeChange), formerVerdicts{})
	if err != nil {
		return gatedVerdicts{}, err
	}
	approvals.merge(whole.approvals)

	var all Verdicts
	for i, evaluated := range mgmtResults {
		parts[i].Verdicts = withCoveredPools(parts[i].Verdicts, evaluated, wholeChange)
	}
	for _, part := range dropDuplicates(parts) {
		all.add(&part.Verdicts, part.scope.Folder, part.scope.Ambiguous) // pools with equal names get their folder
	}
	all.sort()
	all.Merge(whole.Result)
	all.Merge(g.limitMachines(all))
	return gatedVerdicts{Verdicts: all, approvals: approvals}, nil
}

// gateEachCluster gates each management cluster by itself, without --max-machines.
func (g *gatekeeper) gateEachCluster(mgmtResults []mgmtResult) (parts []mgmtVerdicts, approvals GateResult, err error) {
	limits := g.limits
	limits.MaxMachines = nil
	for _, evaluated := range mgmtResults {
		gated, err := g.gateCluster(evaluated, limits, nil, nil)
		if err != nil {
			return nil, GateResult{}, err
		}
		approvals.merge(gated.approvals)
		parts = append(parts, mgmtVerdicts{Verdicts: gated.Verdicts, scope: evaluated.mgmt.Scope})
	}
	return parts, approvals, nil
}

// gateCluster gates the pools of one management cluster, together with the given unaccounted changes and
// unreadable input. Approvals are compared with the manifests, without what a server adds to them.
func (g *gatekeeper) gateCluster(evaluated mgmtResult, limits gate.Limits, unaccounted []approvalRequest, unreadable []model.Problem) (gatedVerdicts, error) {
	mgmt := evaluated.mgmt
	scope := mgmt.Scope
	pools := evaluated.allPools(mgmt.Desired, mgmt.Base)
	in := &gate.Input{
		Limits:     limits,
		New:        mgmt.Written,
		Base:       scope.Base,
		Target:     scope.Folder,
		Removed:    scope.Deleted(),
		Rollouts:   withScaleDownsAsDeletions(pools),
		Units:      unaccounted,
		Suppress:   evaluated.acceptor.markSuppressed,
		UnitDigest: func(key string) string { return g.digests.digestOf(scope.Folder, key) },
		Unseen:     slices.Concat(unreadable, evaluated.missing.blocking),
	}
	in.FurtherActions = findFurtherActions(evaluated).of

	// The matcher finds the stored approval of each pool. These callbacks give it what only rendering knows.
	matcher := g.newMatcher(in)
	matcher.WrittenManifest = func(ref model.Reference) approval.Written {
		written := writtenManifest(mgmt, ref)
		written.Further = furtherDefinitions(mgmt, ref)
		return written
	}
	matcher.WrittenInBase = func(ref model.Reference) approval.Written { return writtenInBase(scope, ref) }
	matcher.Verdicts = pools
	matcher.PassesRule = evaluated.passesRule
	matcher.FormerUpgrade = evaluated.controllers.FormerUpgrade
	matcher.MayDelete = func(r rollout.Rollout) bool { return evaluated.remarks.MayBeDeleted[verdict.KeyOf(&r)] }
	matcher.OwnerState = func(r rollout.Rollout) approval.OwnerState { return evaluated.remarks.Owners[verdict.KeyOf(&r)] }
	matcher.ChartDigests = func(pool model.Reference) []string { return chartDigestsCoveringPool(scope, g.digests, pool) }
	out, err := g.enforce(evaluated.Verdicts, in, matcher, evaluated.former)
	if err != nil {
		return gatedVerdicts{}, err
	}

	out.markLeftRunning(evaluated.remarks.LeftRunning)
	out.Findings = evaluated.locator.GateFindings(out.Findings, in.Rollouts)
	out.Findings = withRemedies(out.Findings, evaluated.remarks, in.Rollouts)
	// One sync needs all its approvals at once, so their time windows must overlap.
	out.Findings = append(out.Findings, waiting.CheckWindows(scope, in, matcher)...)
	pipeline.AssignFindings(lists.Pointers(out.Findings), scope)
	return out, nil
}

func writtenManifest(mgmt management.Cluster, ref model.Reference) approval.Written {
	object, digestsOfUnreadableFields := mgmt.Scope.AsRendered(ref)
	return approval.Written{
		Object:       cmp.Or(object, mgmt.Written.Find(ref)),
		Tokens:       digestsOfUnreadableFields,
		HiddenInputs: hiddenBranchSupplements(mgmt, ref), // template branches that unreadable values may enable
	}
}

func writtenInBase(scope *pipeline.Scope, ref model.Reference) approval.Written {
	o := scope.Outcome(ref)
	if o == nil || len(o.RenderedInBase) == 0 {
		return approval.Written{}
	}
	rendered := o.RenderedInBase[0]
	written := approval.Written{Object: rendered.Object.Object, Tokens: pipeline.UnreadableFieldDigests(rendered)}
	if len(computedFieldDigests(o.RenderedInBase)) > 0 {
		written.HiddenInputs = []approval.Supplement{{Name: hiddenBranchesName(ref), Digest: digestOfAllInputs(rendered.Unit)}}
	}
	return written
}

func (g *gatekeeper) newMatcher(in *gate.Input) *approval.Matcher {
	return &approval.Matcher{
		Ledger:         g.approvals.Ledger,
		Change:         in,
		Mask:           g.approvals.mask,
		Now:            g.now,
		GeneratingSet:  g.applicationSetKey,
		Supplements:    g.digests.supplements,
		Live:           g.approvals.InPreflight, // Its base is the live cluster
		EnforceWindows: g.approvals.InPreflight,
	}
}
