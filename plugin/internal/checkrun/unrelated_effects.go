package checkrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// showsMoreThan tests the user's claim that some charts are --unrelated to machines. The change was
// evaluated twice: in a, downloads were tried for the units in a.tried, and in other for fewer of them.
// The extra downloads were needed if they
//
//   - contain pools,
//   - cause a rollout, a deletion or a scale-down,
//   - edit an object of another node manager, such as Karpenter,
//   - delete a Namespace or edit a ConfigMap where an ApplicationSet keeps the pool from getting a verdict, or
//   - render a HelmRelease or other unit that fails the check for as long as it is unrendered.
func (a attempt) showsMoreThan(other attempt) bool {
	if revealsPools(other.comparison.change, a.comparison.change, a.tried) {
		return true
	}
	if a.evaluationErr != nil || other.evaluationErr != nil {
		return false
	}
	if a.replacesMoreMachines(other) || a.editsMoreOfOtherManagers(other) || evaluate.EndangersMorePools(other.result.Gaps, a.result.Gaps) {
		return true
	}
	return slices.ContainsFunc(other.result.Gaps, func(unrendered evaluate.Gap) bool {
		return unrendered.Blocks() && a.rendersCompletely(unrendered.Unit.ID)
	})
}

func (a attempt) rendersCompletely(id render.ID) bool {
	return a.tried[id] && !slices.ContainsFunc(a.result.Gaps, func(g evaluate.Gap) bool { return g.Unit.ID == id })
}

// revealsPools reports whether the tried units, or units that only they define, show more pools with the
// downloads than without.
func revealsPools(withoutDownloads, withDownloads *pipeline.Change, tried map[render.ID]bool) bool {
	known := map[render.ID]bool{}
	for _, u := range slices.Concat(withoutDownloads.Units.Head, withoutDownloads.Units.Base) {
		known[u.ID] = true
	}

	isFromDownload := func(u *target.Unit) bool {
		isNewChild := !known[u.ID] && u.Parent != nil && tried[u.Parent.ID]
		return tried[u.ID] || isNewChild
	}
	return countSignsOfPools(withDownloads, isFromDownload) > countSignsOfPools(withoutDownloads, isFromDownload)
}

// countSignsOfPools counts the included units that have pools, and their objects that shape machines. A
// unit counts by itself, because its chart may have templates for pools without rendering any.
func countSignsOfPools(c *pipeline.Change, include func(*target.Unit) bool) int {
	signs := 0
	for _, u := range slices.Concat(c.Units.Head, c.Units.Base) {
		if include(u) && u.ShowsPools() {
			machineObjects := lists.Filter(u.Objects, func(o *render.Object) bool { return u.Kinds().ShapesMachines(o.Object) })
			signs += 1 + len(machineObjects)
		}
	}
	return signs
}

// replacesMoreMachines reports whether the downloads reveal a certain rollout or scale-down, or a possible deletion.
func (a attempt) replacesMoreMachines(withoutDownloads attempt) bool {
	known, seemsToDelete := lossesOf(withoutDownloads.result), a.stopsRendering()
	for loss := range lossesOf(a.result) {
		mayOnlySeemDeleted := seemsToDelete && loss.rolls == rollout.Unknown && loss.mayBeDeleted && !loss.shrinks
		if !known[loss] && !mayOnlySeemDeleted {
			return true
		}
	}
	return false
}

func (a attempt) editsMoreOfOtherManagers(withoutDownloads attempt) bool {
	set := a.comparison.change.Pruning.MachineKinds
	count := func(result *evaluate.Result) int {
		return len(lists.Filter(result.Changes, func(c evaluate.Change) bool { return c.BlocksForOtherManager(set) }))
	}
	return !a.stopsRendering() && count(a.result) > count(withoutDownloads.result)
}

// stopsRendering reports whether a tried unit renders less in the head than in the base, as when its new version is not
// available. Its objects then look deleted, although no deletion was found.
func (a attempt) stopsRendering() bool {
	return slices.ContainsFunc(a.comparison.change.Units.Head, func(u *target.Unit) bool {
		return a.tried[u.ID] && u.RendersLessThanOtherSide()
	})
}

// machineLoss is a way in which a pool loses machines.
type machineLoss struct {
	pool                  verdict.Key
	folder, how           string
	rolls                 rollout.Answer
	shrinks, mayBeDeleted bool
}

func lossesOf(result *evaluate.Result) map[machineLoss]bool {
	// A pool that certainly rolls keeps that verdict, and only a note says that it may be deleted too.
	hasRemovalNote := map[model.Reference]bool{}
	for _, note := range result.NotEvaluated {
		if note.ID == model.RemovalNoteID && note.Object != nil {
			hasRemovalNote[note.Object.Reference()] = true
		}
	}

	losses := map[machineLoss]bool{}
	for _, p := range result.Pools() {
		mayBeDeleted := p.How == rollout.Deleted || hasRemovalNote[verdict.DefinitionOf(p.Rollout)] || hasRemovalNote[verdict.ClusterOf(p.Rollout)]
		// NeedsApproval excludes an empty pool, and a rollout that was already under way.
		startsReplacing := (p.Replaces() || p.Unpruned || mayBeDeleted) && gate.NeedsApproval(*p.Rollout)
		if startsReplacing || p.ScaledDown > 0 {
			losses[machineLoss{verdict.KeyOf(p.Rollout), p.Folder, p.How, p.Rolls, p.ScaledDown > 0, mayBeDeleted}] = true
		}
	}
	return losses
}
