package checkrun

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// evaluateTryingUnrelated evaluates a comparison, and tests the claims of --unrelated that it relied on.
// It returns the comparison that counts, with its evaluation.
//
// With --unrelated platform, an edit of that HelmRelease's values is first excused without its chart.
// Then the change is evaluated again with the chart, from --source, the cache or --fetch. That second
// result counts only if it shows pools in the chart, or another rollout or deletion. So a failed
// download, an unknown effect or a finding about the add-on itself stays excused.
func (req *Request) evaluateTryingUnrelated(ctx context.Context, first *comparison) (*comparison, *evaluate.Result, error) {
	excused, err := req.evaluate(ctx, first)
	if err != nil {
		return nil, nil, err
	}

	second, tried, err := withExcusedUnitsRendered(first, excused.Gaps)
	if err != nil || len(tried) == 0 {
		return first, excused, err
	}

	rendered, err := req.evaluate(ctx, second)
	switch {
	case revealsPools(first.change, second.change, tried):
		return second, rendered, err
	case err == nil && replacesMoreMachines(excused, rendered):
		return second, rendered, nil
	}
	return first, excused, ctx.Err() // any other error is about the add-on, since the rest has been evaluated
}

// withExcusedUnitsRendered repeats a comparison until no changed unit is skipped, since a downloaded
// unit may define others. A unit that fails the gate anyway stays as it is, so that its approval matches.
func withExcusedUnitsRendered(c *comparison, gaps []evaluate.Gap) (last *comparison, tried map[render.ID]bool, err error) {
	blocked := map[render.ID]bool{}
	for _, g := range lists.Filter(gaps, evaluate.Gap.Blocks) {
		blocked[g.Unit.ID] = true
	}

	tried = map[render.ID]bool{}
	for {
		units := lists.Filter(pipeline.ChangedSkippedUnits(c.change), func(u *render.Unit) bool { return !blocked[u.ID] && !tried[u.ID] })
		if len(units) == 0 {
			return c, tried, nil
		}
		for _, u := range units {
			tried[u.ID] = true
		}
		if c, err = c.withDownloads(units); err != nil {
			return nil, nil, err
		}
	}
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
