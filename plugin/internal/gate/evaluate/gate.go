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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Approvals say which recorded approvals count.
type Approvals struct {
	// Ledger holds those that were found outside the input. It may be nil.
	Ledger *approval.Ledger
	// OnlyLedger disregards the approvals that come with the input.
	OnlyLedger bool
	// EnforceWindows is for hooks: an approval counts only while its window is open.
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

// GateResult says what the gate made of the approvals. Its refusals are findings.
type GateResult struct {
	// Targets are the changes that the gate saw.
	Targets []*approval.Matcher
	// Pending are the pools and units that lack an approval, and Unapproved is their number.
	Pending    []approval.Subject
	Unapproved int
	// ApprovedUnits name what passes without being evaluated, each with its reason.
	ApprovedUnits []string
	// Windows are the starts of the windows that have not opened.
	Windows []time.Time
}

func (r *GateResult) merge(other GateResult) {
	r.Targets = append(r.Targets, other.Targets...)
	r.Pending = append(r.Pending, other.Pending...)
	r.Unapproved += other.Unapproved
	r.ApprovedUnits = append(r.ApprovedUnits, other.ApprovedUnits...)
	r.Windows = append(r.Windows, other.Windows...)
}

// gated are verdicts with the gate's findings about them.
type gated struct {
	Verdicts
	approvals GateResult
}

// gatekeeper holds a change to the user's limits and approvals.
type gatekeeper struct {
	change    *pipeline.Change
	limits    gate.Limits
	approvals Approvals
	now       time.Time
	digests   *unitDigests
	// unaccounted are the changes that need an approval, in order. Subjects has more about each.
	unaccounted []gate.Unit
	subjects    map[gate.Unit]*subject
	// sets gives the result of findSets.
	sets func() map[string]*render.Unit
}

func newGatekeeper(change *pipeline.Change, changes []Change, digests *unitDigests, options Options) *gatekeeper {
	g := &gatekeeper{
		change:    change,
		limits:    options.Limits,
		approvals: options.Approvals,
		now:       options.Now,
		digests:   digests,
		subjects:  map[gate.Unit]*subject{},
		sets:      sync.OnceValue(func() map[string]*render.Unit { return findSets(change) }),
	}
	if g.approvals.Ledger == nil {
		g.approvals.Ledger = approval.NewLedger()
	}

	for _, c := range changes {
		if c.subject != nil {
			g.unaccounted = append(g.unaccounted, c.subject.Unit)
			g.subjects[c.subject.Unit] = c.subject
		}
	}
	return g
}

// run holds each management cluster to the limits, then the change as a whole, and joins the verdicts.
func (g *gatekeeper) run(judgements []judgement, missing []model.Problem) (gated, error) {
	first := g.change.Scopes[0]
	whole := &gate.Input{Limits: g.limits, New: first.Desired, Base: first.Base, Units: g.unaccounted, Unseen: missing}
	if g.change.HasBase() {
		whole.Unseen = slices.Concat(missing, g.change.Problems())
	}
	if len(judgements) == 1 {
		return g.runOne(judgements[0], whole)
	}

	each, err := g.runEach(judgements)
	if err != nil {
		return gated{}, err
	}
	all, err := g.apply(each.Verdicts, whole, g.matcher(whole))
	if err != nil {
		return gated{}, err
	}

	all.Merge(g.limitMachines(all.Verdicts))
	each.approvals.merge(all.approvals)
	return gated{Verdicts: all.Verdicts, approvals: each.approvals}, nil
}

// runEach gates each management cluster by itself, without --max-machines.
func (g *gatekeeper) runEach(judgements []judgement) (gated, error) {
	limits := g.limits
	limits.MaxMachines = nil

	var joined gated
	var parts []scopeVerdicts
	for _, j := range judgements {
		one, err := g.runOne(j, &gate.Input{Limits: limits})
		if err != nil {
			return gated{}, err
		}
		joined.approvals.merge(one.approvals)
		parts = append(parts, scopeVerdicts{Verdicts: one.Verdicts, of: j.sides.Delivery})
	}

	for _, part := range dropRepeats(parts) {
		joined.Join(&part.Verdicts, part.of.Folder, part.of.Ambiguous)
	}
	return joined, nil
}

// limitMachines applies --max-machines to the sum of all management clusters.
func (g *gatekeeper) limitMachines(joined Verdicts) model.Result {
	first := g.change.Scopes[0]
	sum := &gate.Input{Limits: gate.Limits{MaxMachines: g.limits.MaxMachines}, New: first.Desired, Base: first.Base}
	if sum.Active() {
		for _, of := range g.change.Scopes {
			sum.New = sum.New.With(lists.Filter(of.Desired.All(), of.Reports)...)
		}
	}
	sum.Rollouts = joined.pools(sum.New, sum.Base)
	return gate.Evaluate(sum)
}

// runOne gates one management cluster. Approvals are compared with its manifests, without what
// a server adds to them.
func (g *gatekeeper) runOne(j judgement, in *gate.Input) (gated, error) {
	sides := j.sides
	of := sides.Delivery
	in.New = sides.Written
	in.Base = of.Base
	in.Target = of.Folder
	in.Removed = of.Deleted()
	in.Rollouts = j.pools(sides.Desired, sides.Base)
	in.UnitDigest = func(key string) string { return g.digests.of(of.Folder, key) }
	in.Unseen = slices.Concat(in.Unseen, j.lacks.unseen)

	matcher := g.matcher(in)
	matcher.Written = func(ref model.Reference) approval.Written { return writtenManifest(sides, ref) }
	matcher.MayDelete = func(r rollout.Rollout) bool { return j.remarks.MayBeDeleted[verdict.KeyOf(&r)] }
	matcher.ChartDigests = func(pool model.Reference) []string { return chartDigests(of, g.digests, pool) }
	out, err := g.apply(j.Verdicts, in, matcher)
	if err != nil {
		return gated{}, err
	}

	out.Findings = j.locator.GateFindings(out.Findings, in.Rollouts)
	out.Findings = withRemedies(out.Findings, j.remarks.Remedies)
	out.Findings = append(out.Findings, disjointWindows(windowsOf(of, in))...)
	return out, nil
}

func writtenManifest(sides scope.Sides, ref model.Reference) approval.Written {
	object, tokens := sides.Delivery.Written(ref)
	return approval.Written{Object: cmp.Or(object, scope.Find(ref, sides.Written)), Tokens: tokens, Hidden: hiddenBranches(sides, ref)}
}

func (g *gatekeeper) matcher(in *gate.Input) *approval.Matcher {
	return &approval.Matcher{
		Ledger:         g.approvals.Ledger,
		Change:         in,
		Mask:           g.approvals.mask,
		Now:            g.now,
		Generator:      g.setKey,
		Supplements:    g.digests.supplements,
		Live:           g.approvals.EnforceWindows,
		EnforceWindows: g.approvals.EnforceWindows,
	}
}

// apply holds in to its limits. Its rollouts, if it has any, are those of v followed by its NodePools.
func (g *gatekeeper) apply(v Verdicts, in *gate.Input, matcher *approval.Matcher) (gated, error) {
	if !in.Active() {
		return gated{Verdicts: v}, nil
	}
	if err := g.collect(in); err != nil {
		return gated{}, err
	}
	if in.Base != nil && in.Base.Proves() {
		matcher.Live = true
	}
	in.Approver = approver{matcher, g}

	result := GateResult{Targets: []*approval.Matcher{matcher}}
	for i, r := range in.Rollouts {
		if !gate.NeedsApproval(r) {
			continue
		}
		if i < len(v.Rollouts) {
			v.Rollouts[i].Allowed = in.Allowed(r)
		} else {
			v.NodePools[i-len(v.Rollouts)].Allowed = in.Allowed(r)
		}
		g.track(&result, matcher.PoolSubject(r), in.Approval(r), onlyCounted(in, r) || in.Permits(r))
	}
	for _, u := range in.Units {
		answer := in.UnitApproval(u)
		g.track(&result, matcher.UnitSubject(u), answer, answer.Reason != "")
		if answer.Reason != "" {
			result.ApprovedUnits = append(result.ApprovedUnits, u.Kind+" "+u.Name+" ("+answer.Reason+")")
		}
	}

	v.Merge(gate.Evaluate(in))
	return gated{Verdicts: v, approvals: result}, nil
}

// onlyCounted reports whether --max-machines alone decides about a pool.
func onlyCounted(in *gate.Input, r rollout.Rollout) bool {
	if in.NoRollout || in.RequireApproval {
		return false
	}
	return r.Rolls != rollout.Unknown && r.Machines != nil
}

// collect adds the approvals that come with the input to the ledger.
func (g *gatekeeper) collect(in *gate.Input) error {
	if in.Base != nil {
		g.approvals.Ledger.AddBase(in.Base.Every(approval.Kind))
	}
	if g.approvals.OnlyLedger {
		return nil
	}
	return g.approvals.Ledger.Add(in.New.Every(approval.Kind))
}

func (g *gatekeeper) track(result *GateResult, s approval.Subject, answer gate.Approval, permitted bool) {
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
