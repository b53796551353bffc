package checkrun

import (
	"cmp"
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// attempt is a comparison in which some units are rendered although --unrelated names them.
type attempt struct {
	*comparison
	tried map[render.ID]bool
	// result is the evaluation, unless that failed with evaluationErr.
	result        *evaluate.Result
	evaluationErr error
}

// evaluateTryingUnrelated evaluates a comparison, and tests the claims of --unrelated that it relied on.
// It returns the comparison that counts, with its evaluation.
//
// With --unrelated platform, an edit of that HelmRelease's values is first excused without its chart.
// Then the change is evaluated again with the chart, from --source, the cache or --fetch. That second
// result counts only if it shows more (see showsMoreThan). So a failed download, an unknown effect or a
// finding about the add-on itself stays excused.
func (req *Request) evaluateTryingUnrelated(ctx context.Context, c *comparison) (*comparison, *evaluate.Result, error) {
	excused, err := req.evaluate(ctx, c)
	if err != nil {
		return nil, nil, err
	}

	chosen, err := req.chooseAttempt(ctx, attempt{comparison: c, result: excused})
	if err != nil {
		return nil, nil, err
	}
	return chosen.comparison, chosen.result, cmp.Or(chosen.evaluationErr, ctx.Err())
}

// chooseAttempt renders only the skipped units that matter, so that the other add-ons stay excused.
func (req *Request) chooseAttempt(ctx context.Context, first attempt) (attempt, error) {
	candidates := first.unitsToTry()
	all, err := req.tryUnits(ctx, first, candidates)
	if err != nil || len(candidates) == 0 {
		return first, err
	}
	if all.evaluationErr == nil && !all.showsMoreThan(first) {
		return first, nil
	}

	fewer := first
	if len(candidates) > 1 {
		if fewer, err = req.tryDecisiveUnits(ctx, first, all, candidates); err != nil {
			return first, err
		}
	}
	if all.showsMoreThan(fewer) {
		return all, nil // there is only one unit, or the effect needs several together
	}
	return fewer, nil
}

// tryDecisiveUnits returns the attempt with those candidates that show more than the first attempt when
// each is tried alone. The error of one add-on thus cannot hide a deletion by another.
func (req *Request) tryDecisiveUnits(ctx context.Context, first, all attempt, candidates []render.ID) (attempt, error) {
	var decisive []render.ID
	var lastDecisive attempt
	for _, id := range candidates {
		alone, err := req.tryUnits(ctx, first, []render.ID{id})
		if err != nil {
			return first, err
		}
		if alone.showsMoreThan(first) {
			decisive = append(decisive, id)
			lastDecisive = alone
		}
	}

	switch len(decisive) {
	case 1:
		return lastDecisive, nil
	case len(candidates):
		return all, nil
	}
	return req.tryUnits(ctx, first, decisive)
}

// unitsToTry lists the changed units that were skipped. It omits one that was not excused but passes
// the gate, because its approval is for the unrendered unit.
func (a attempt) unitsToTry() []render.ID {
	approved := map[render.ID]bool{}
	for _, g := range a.result.Gaps {
		if g.Blocks() && !a.refuses(g) {
			approved[g.Unit.ID] = true
		}
	}
	return lists.Distinct(lists.FilterMap(pipeline.ChangedSkippedUnits(a.change), func(u *render.Unit) (render.ID, bool) {
		return u.ID, !approved[u.ID]
	}))
}

func (a attempt) refuses(g evaluate.Gap) bool {
	return slices.ContainsFunc(a.result.Findings, func(f model.Finding) bool { return g.Causes(&f) })
}

// tryUnits repeats the first attempt with some of its skipped units, and with the units that those define.
func (req *Request) tryUnits(ctx context.Context, first attempt, ids []render.ID) (attempt, error) {
	if len(ids) == 0 {
		return first, nil
	}
	staysSkipped := map[render.ID]bool{}
	for _, u := range pipeline.ChangedSkippedUnits(first.change) {
		staysSkipped[u.ID] = !slices.Contains(ids, u.ID)
	}

	next := attempt{comparison: first.comparison, tried: map[render.ID]bool{}}
	for {
		units := lists.Filter(pipeline.ChangedSkippedUnits(next.change), func(u *render.Unit) bool { return !staysSkipped[u.ID] && !next.tried[u.ID] })
		if len(units) == 0 {
			next.result, next.evaluationErr = req.evaluate(ctx, next.comparison)
			return next, nil
		}
		for _, u := range units {
			next.tried[u.ID] = true
		}

		var err error
		if next.comparison, err = next.withDownloads(units); err != nil {
			return attempt{}, err
		}
	}
}

// showsMoreThan reports whether an attempt has pools, a rollout or a deletion that the other lacks, or
// renders a unit for whose absence the other fails the gate.
func (a attempt) showsMoreThan(other attempt) bool {
	if revealsPools(other.change, a.change, a.tried) {
		return true
	}
	if a.evaluationErr != nil || other.evaluationErr != nil {
		return false
	}
	isResolved := func(g evaluate.Gap) bool { return g.Blocks() && a.rendersCompletely(g.Unit.ID) }
	return replacesMoreMachines(other.result, a.result) || slices.ContainsFunc(other.result.Gaps, isResolved)
}

func (a attempt) rendersCompletely(id render.ID) bool {
	return a.tried[id] && !slices.ContainsFunc(a.result.Gaps, func(g evaluate.Gap) bool { return g.Unit.ID == id })
}

func (c *comparison) withDownloads(units []*render.Unit) (*comparison, error) {
	if c.compareWithCluster != nil {
		head, err := pipeline.HeadWithDownloads(c.change, units)
		if err != nil {
			return nil, err
		}
		return c.compareWithCluster(head)
	}

	change, err := pipeline.CompareWithDownloads(c.change, units)
	second := *c
	second.change = change
	return &second, err
}

// revealsPools reports whether the tried units, or units that only they define, show more pools in the
// second comparison than in the first.
func revealsPools(first, second *pipeline.Change, tried map[render.ID]bool) bool {
	known := map[render.ID]bool{}
	for _, u := range slices.Concat(first.Units.Head, first.Units.Base) {
		known[u.ID] = true
	}

	countSigns := func(c *pipeline.Change) (signs int) {
		for _, u := range slices.Concat(c.Units.Head, c.Units.Base) {
			isDownloaded := tried[u.ID] || !known[u.ID] && u.Parent != nil && tried[u.Parent.ID]
			if isDownloaded && u.ShowsPools() {
				signs++ // its chart may have pools without rendering any
				signs += len(lists.Filter(u.Objects, func(o *render.Object) bool { return kinds.ShapesMachines(o.Object, nil) }))
			}
		}
		return signs
	}
	return countSigns(second) > countSigns(first)
}

// replacesMoreMachines reports whether the second evaluation has a certain rollout, deletion or
// scale-down that the first lacks.
func replacesMoreMachines(first, second *evaluate.Result) bool {
	type effect struct {
		pool        verdict.Key
		folder, how string
		rolls       rollout.Answer
		shrinks     bool
	}
	effectOf := func(p verdict.Pool) effect {
		return effect{verdict.KeyOf(p.Rollout), p.Folder, p.How, p.Rolls, p.ScaledDown > 0}
	}

	known := map[effect]bool{}
	for _, p := range first.Pools() {
		known[effectOf(p)] = true
	}
	return slices.ContainsFunc(second.Pools(), func(p verdict.Pool) bool {
		losesMachines := p.Replaces() && gate.NeedsApproval(*p.Rollout) || p.ScaledDown > 0
		return losesMachines && !known[effectOf(p)]
	})
}
