package checkrun

import (
	"cmp"
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// evaluateTryingUnrelated evaluates a change, and tests the user's claim that the HelmReleases and other
// units in --unrelated create no machines. With --unrelated platform, and an edit of that HelmRelease:
//
//  1. The change is evaluated without downloading the chart of platform. The edit passes unchecked.
//  2. It is evaluated again with the chart, from --source, the cache or --fetch.
//  3. The second result is returned only if it shows more about machines, such as a rollout.
//
// So a failed download, or a finding about the add-on itself, does not fail the check.
func (r reader) evaluateTryingUnrelated(ctx context.Context, c *comparison) (*comparison, *evaluate.Result, error) {
	result, err := r.evaluate(ctx, c)
	if err != nil {
		return nil, nil, err
	}

	chosen, err := r.chooseAttempt(ctx, attempt{comparison: c, result: result})
	if err != nil {
		return nil, nil, err
	}
	return chosen.comparison, chosen.result, cmp.Or(chosen.evaluationErr, ctx.Err())
}

// attempt is one evaluation of the change, with downloads for none, some or all of the unrelated units.
type attempt struct {
	comparison *comparison
	// tried has the unrelated units whose download was tried.
	tried  map[render.ID]bool
	result *evaluate.Result
	// evaluationErr is set instead of result. It fails the run only if this attempt is chosen.
	evaluationErr error
}

// chooseAttempt returns the attempt that downloads only the units which affect machines, so that the
// true add-ons stay unchecked. withNone is the evaluation without any of these downloads.
func (r reader) chooseAttempt(ctx context.Context, withNone attempt) (attempt, error) {
	candidates := withNone.unitsToTry()
	if len(candidates) == 0 {
		return withNone, nil
	}

	withAll, err := r.tryUnits(ctx, withNone, candidates)
	if err != nil {
		return attempt{}, err
	}
	mayHideDeletion := len(candidates) > 1 && withAll.evaluationErr == nil && withAll.stopsRendering()
	if withAll.evaluationErr == nil && !mayHideDeletion && !withAll.showsMoreThan(withNone) {
		return withNone, nil // nothing contradicts the user's claim
	}

	withSome := withNone
	if len(candidates) > 1 {
		if withSome, err = r.tryDecisiveUnits(ctx, withNone, withAll, candidates); err != nil {
			return attempt{}, err
		}
	}
	if withAll.showsMoreThan(withSome) {
		return withAll, nil // there is only one unit, or the effect needs several together
	}
	return withSome, nil
}

// tryDecisiveUnits tries each candidate alone, and returns the attempt with all those that made a
// difference. The error of one add-on thus cannot hide a deletion by another.
func (r reader) tryDecisiveUnits(ctx context.Context, withNone, withAll attempt, candidates []render.ID) (attempt, error) {
	var decisive []render.ID
	var lastDecisive attempt
	for _, id := range candidates {
		alone, err := r.tryUnits(ctx, withNone, []render.ID{id})
		if err != nil {
			return attempt{}, err
		}
		if alone.showsMoreThan(withNone) {
			decisive = append(decisive, id)
			lastDecisive = alone
		}
	}

	// Reuse an attempt that has exactly these units.
	switch len(decisive) {
	case 1:
		return lastDecisive, nil
	case len(candidates):
		return withAll, nil
	}
	return r.tryUnits(ctx, withNone, decisive)
}

// unitsToTry lists the changed units whose download was skipped. It omits those whose change is approved,
// because the approval is for the unrendered unit.
func (a attempt) unitsToTry() []render.ID {
	approved := map[render.ID]bool{}
	for _, unrendered := range a.result.Gaps {
		if a.isApproved(unrendered) {
			approved[unrendered.Unit.ID] = true
		}
	}
	return lists.Distinct(lists.FilterMap(a.skippedUnits(), func(u *render.Unit) (render.ID, bool) {
		return u.ID, !approved[u.ID]
	}))
}

// isApproved reports whether an unrendered part may roll machines, and yet no finding refuses it.
func (a attempt) isApproved(unrendered evaluate.Gap) bool {
	isRefusal := func(f model.Finding) bool { return unrendered.Causes(&f) }
	return unrendered.Blocks() && !slices.ContainsFunc(a.result.Findings, isRefusal)
}

func (a attempt) skippedUnits() []*render.Unit {
	return a.comparison.change.ChangedSkippedUnits()
}

// tryUnits evaluates the change with downloads for the given units. A downloaded chart may itself render
// HelmReleases that are skipped, so the downloads continue until no new one appears.
func (r reader) tryUnits(ctx context.Context, withNone attempt, ids []render.ID) (attempt, error) {
	if len(ids) == 0 {
		return withNone, nil
	}
	staysSkipped := map[render.ID]bool{}
	for _, u := range withNone.skippedUnits() {
		staysSkipped[u.ID] = !slices.Contains(ids, u.ID)
	}

	next := attempt{comparison: withNone.comparison, tried: map[render.ID]bool{}}
	for {
		units := lists.Filter(next.skippedUnits(), func(u *render.Unit) bool { return !staysSkipped[u.ID] && !next.tried[u.ID] })
		if len(units) == 0 {
			next.result, next.evaluationErr = r.evaluate(ctx, next.comparison)
			return next, nil
		}
		for _, u := range units {
			next.tried[u.ID] = true
		}

		var err error
		if next.comparison, err = next.comparison.repeat(pipeline.Downloading(units)); err != nil {
			return attempt{}, err
		}
		if next.comparison, err = r.traceUsedAddOns(next.comparison); err != nil {
			return attempt{}, err
		}
	}
}

// repeat renders and compares again, for example with the remote charts of some units. If the base
// is the live cluster, that is read again too, for the objects that the units add.
func (c *comparison) repeat(rebuild pipeline.Rebuild) (*comparison, error) {
	if c.compareWithCluster != nil {
		head, err := c.change.RenderHeadAgain(rebuild)
		if err != nil {
			return nil, err
		}
		return c.compareWithCluster(head)
	}

	change, err := c.change.CompareAgain(rebuild)
	second := *c
	second.change = change
	return &second, err
}
