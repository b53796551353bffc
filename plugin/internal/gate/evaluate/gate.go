package evaluate

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Approvals say which recorded approvals count.
type Approvals struct {
	// Ledger has the approvals that were found outside the input. It may be nil.
	Ledger *approval.Ledger
	// OnlyLedger disregards the approvals that come with the input.
	OnlyLedger bool
	// EnforceWindows is for preflights inside the cluster: an approval counts only while its window is open.
	EnforceWindows bool
	// CountOnly leaves GateResult.Pending empty, which is large for a fleet.
	CountOnly bool
	// Mask replaces the values that came from Secrets. It may be nil.
	Mask func(string) string
}

func (a Approvals) mask(text string) string {
	if a.Mask == nil {
		return text
	}
	return a.Mask(text)
}

// GateResult says which approvals the gate used or lacked. Its refusals are findings.
type GateResult struct {
	// Targets has the matcher of each management cluster that was gated.
	Targets []*approval.Matcher
	// Pending are the pools and units that lack an approval, and Unapproved is their number.
	Pending    []approval.Subject
	Unapproved int
	// ApprovedUnits name the units that pass by approval without being evaluated, each with its reason.
	ApprovedUnits []string
	// Windows are the start times of the approval windows that have not opened.
	Windows []time.Time
}

func (r *GateResult) merge(other GateResult) {
	r.Targets = append(r.Targets, other.Targets...)
	r.Pending = append(r.Pending, other.Pending...)
	r.Unapproved += other.Unapproved
	r.ApprovedUnits = append(r.ApprovedUnits, other.ApprovedUnits...)
	r.Windows = append(r.Windows, other.Windows...)
}

// gatedVerdicts are verdicts with the gate's findings about them.
type gatedVerdicts struct {
	Verdicts
	approvals GateResult
}

// gatekeeper checks a change against the user's limits (such as --no-rollout) and approvals.
type gatekeeper struct {
	change    *pipeline.Change
	limits    gate.Limits
	approvals Approvals
	now       time.Time
	digests   *unitDigests
	// baseUnknown is true if the user gave no base, which only the KRM function allows.
	baseUnknown bool
	// unaccounted are the changes with an unknown effect, which need an approval.
	unaccounted     []approvalRequest
	neededByRequest map[approvalRequest]*neededApproval
	// applicationSets maps the key of an Application to the ApplicationSet whose approval covers it.
	applicationSets func() map[string]*render.Unit
	// mayHaveWholeUnitApprovals is true if the approvals in former_approvals.go can apply.
	mayHaveWholeUnitApprovals bool
}

func newGatekeeper(change *pipeline.Change, changes []Change, digests *unitDigests, options Options) *gatekeeper {
	g := &gatekeeper{
		change:          change,
		limits:          options.Limits,
		approvals:       options.Approvals,
		now:             options.Now,
		digests:         digests,
		baseUnknown:     options.BaseUnknown,
		neededByRequest: map[approvalRequest]*neededApproval{},
		applicationSets: sync.OnceValue(func() map[string]*render.Unit { return findApplicationSets(change) }),
	}
	g.mayHaveWholeUnitApprovals = changedUnitLeavesOutEdits(change)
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
// all management clusters. With only one, a single pass does all three.
func (g *gatekeeper) run(mgmtResults []mgmtResult, missing []model.Problem) (gatedVerdicts, error) {
	unseen := missing
	if g.change.HasBase() {
		unseen = slices.Concat(missing, g.change.Problems())
	} else if g.baseUnknown {
		unseen = slices.Concat(missing, problemsWithoutBase(mgmtResults))
	}
	if len(mgmtResults) == 1 {
		return g.gateCluster(mgmtResults[0], g.limits, g.unaccounted, unseen)
	}

	perCluster, err := g.gateEachCluster(mgmtResults)
	if err != nil {
		return gatedVerdicts{}, err
	}
	first := g.change.Scopes[0]
	wholeChange := &gate.Input{Limits: g.limits, New: first.Desired, Base: first.Base, Units: g.unaccounted, Unseen: unseen}
	all, err := g.enforce(perCluster.Verdicts, wholeChange, g.newMatcher(wholeChange))
	if err != nil {
		return gatedVerdicts{}, err
	}

	all.Merge(g.limitMachines(all.Verdicts))
	perCluster.approvals.merge(all.approvals)
	return gatedVerdicts{Verdicts: all.Verdicts, approvals: perCluster.approvals}, nil
}

// gateEachCluster gates each management cluster by itself, without --max-machines.
func (g *gatekeeper) gateEachCluster(mgmtResults []mgmtResult) (gatedVerdicts, error) {
	limits := g.limits
	limits.MaxMachines = nil

	var joined gatedVerdicts
	var parts []mgmtVerdicts
	for _, evaluated := range mgmtResults {
		gated, err := g.gateCluster(evaluated, limits, nil, nil)
		if err != nil {
			return gatedVerdicts{}, err
		}
		joined.approvals.merge(gated.approvals)
		parts = append(parts, mgmtVerdicts{Verdicts: gated.Verdicts, plan: evaluated.mgmt.SyncPlan})
	}

	for _, part := range dropDuplicates(parts) {
		joined.Join(&part.Verdicts, part.plan.Folder, part.plan.Ambiguous)
	}
	return joined, nil
}

// limitMachines applies --max-machines to the pools of all management clusters together.
func (g *gatekeeper) limitMachines(joined Verdicts) model.Result {
	first := g.change.Scopes[0]
	sum := &gate.Input{Limits: gate.Limits{MaxMachines: g.limits.MaxMachines}, New: first.Desired, Base: first.Base}
	if sum.Active() {
		for _, plan := range g.change.Scopes {
			sum.New = sum.New.With(lists.Filter(plan.Desired.All(), plan.Reports)...)
		}
	}
	sum.Rollouts = withScaleDownsAsDeletions(joined.allPools(sum.New, sum.Base))
	return gate.Evaluate(sum)
}

// gateCluster gates the pools of one management cluster, together with the given unaccounted changes and
// unreadable input. Approvals are compared with the manifests, without what a server adds to them.
func (g *gatekeeper) gateCluster(evaluated mgmtResult, limits gate.Limits, unaccounted []approvalRequest, unseen []model.Problem) (gatedVerdicts, error) {
	mgmt := evaluated.mgmt
	plan := mgmt.SyncPlan
	in := &gate.Input{
		Limits:     limits,
		New:        mgmt.Written,
		Base:       plan.Base,
		Target:     plan.Folder,
		Removed:    plan.Deleted(),
		Rollouts:   withScaleDownsAsDeletions(evaluated.allPools(mgmt.Desired, mgmt.Base)),
		Units:      unaccounted,
		UnitDigest: func(key string) string { return g.digests.digestOf(plan.Folder, key) },
		Unseen:     slices.Concat(unseen, evaluated.missing.blocking),
	}

	matcher := g.newMatcher(in)
	matcher.WrittenManifest = func(ref model.Reference) approval.Written { return writtenManifest(mgmt, ref) }
	matcher.MayDelete = func(r rollout.Rollout) bool { return evaluated.remarks.MayBeDeleted[verdict.KeyOf(&r)] }
	matcher.ChartDigests = func(pool model.Reference) []string { return chartDigestsCoveringPool(plan, g.digests, pool) }
	out, err := g.enforce(evaluated.Verdicts, in, matcher)
	if err != nil {
		return gatedVerdicts{}, err
	}

	out.Findings = evaluated.locator.GateFindings(out.Findings, in.Rollouts)
	out.Findings = withRemedies(out.Findings, evaluated.remarks)
	out.Findings = append(out.Findings, disjointWindows(windowsOf(plan, in, matcher))...)
	return out, nil
}

func writtenManifest(mgmt management.Cluster, ref model.Reference) approval.Written {
	object, tokens := mgmt.SyncPlan.AsRendered(ref)
	return approval.Written{Object: cmp.Or(object, management.Find(ref, mgmt.Written)), Tokens: tokens, HiddenInputs: hiddenBranchSupplements(mgmt, ref)}
}

func (g *gatekeeper) newMatcher(in *gate.Input) *approval.Matcher {
	return &approval.Matcher{
		Ledger:         g.approvals.Ledger,
		Change:         in,
		Mask:           g.approvals.mask,
		Now:            g.now,
		GeneratingSet:  g.applicationSetKey,
		Supplements:    g.digests.supplements,
		Live:           g.approvals.EnforceWindows,
		EnforceWindows: g.approvals.EnforceWindows,
	}
}

// enforce applies the limits and approvals to in, and records in each verdict of v why its rollout is
// allowed. If in has rollouts, they must be those of v.Pools, in that order.
func (g *gatekeeper) enforce(v Verdicts, in *gate.Input, matcher *approval.Matcher) (gatedVerdicts, error) {
	if !in.Active() {
		return gatedVerdicts{Verdicts: v}, nil
	}
	if err := g.loadApprovals(in); err != nil {
		return gatedVerdicts{}, err
	}
	if in.Base != nil && in.Base.Proves() { // it has complete lists of objects, so it is a cluster or a dump
		matcher.Live = true
	}
	in.Approver = approver{matcher: matcher, gate: g}

	result := GateResult{Targets: []*approval.Matcher{matcher}}
	pools := v.Pools()
	for i, r := range in.Rollouts {
		if !gate.NeedsApproval(r) {
			continue
		}
		pools[i].Allowed = in.Allowed(r)
		permitted := onlyMaxMachinesApplies(in, r) || in.Permits(r)
		g.recordWindowOrPending(&result, matcher.PoolSubject(r), in.Approval(r), permitted)
	}
	v.setPools(pools)
	for _, u := range in.Units {
		answer := in.UnitApproval(u)
		approved := isApproved(answer)
		g.recordWindowOrPending(&result, matcher.UnitSubject(u), answer, approved)
		if approved {
			result.ApprovedUnits = append(result.ApprovedUnits, u.Kind+" "+u.Name+" ("+answer.Reason+")")
		}
	}

	v.Merge(gate.Evaluate(in))
	return gatedVerdicts{Verdicts: v, approvals: result}, nil
}

// onlyMaxMachinesApplies reports whether a rollout needs no approval of its own, because it is only
// counted against --max-machines.
func onlyMaxMachinesApplies(in *gate.Input, r rollout.Rollout) bool {
	if in.NoRollout || in.RequireApproval {
		return false
	}
	return r.Rolls != rollout.Unknown && r.Machines != nil
}

func (g *gatekeeper) loadApprovals(in *gate.Input) error {
	if in.Base != nil {
		g.approvals.Ledger.AddBase(in.Base.Every(approval.Kind))
	}
	if g.approvals.OnlyLedger {
		return nil
	}
	return g.approvals.Ledger.Add(in.New.Every(approval.Kind))
}

func (g *gatekeeper) recordWindowOrPending(result *GateResult, s approval.Subject, answer gate.Approval, permitted bool) {
	switch {
	case !answer.Opens.IsZero():
		result.Windows = append(result.Windows, answer.Opens)
	case !permitted:
		result.Unapproved++
		if !g.approvals.CountOnly {
			result.Pending = append(result.Pending, s)
		}
	}
}
