package checkrun

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// Suppose that a HelmRelease asks for version 1.x, the cache has 1.4.0, and the chart's server answers 503, or
// downloads are off. The cluster may get 1.5.0. That hardly matters for an add-on, so 1.4.0 is used. But an edit of a release
// with pools could be harmless in 1.4.0 and roll them in 1.5.0, so that edit stays unknown.
//
// Only the rendered chart tells these cases apart, so the change is evaluated a second time.

// cachedEvaluation is an evaluation in which the cache stood in for the servers that are down.
type cachedEvaluation struct {
	reader     reader
	comparison *comparison
	evaluation *evaluate.Result
}

// retryWithCache returns the evaluation that replaces the first one, or false if the first one stands.
func (r reader) retryWithCache(ctx context.Context, first *comparison, firstResult *evaluate.Result) (cachedEvaluation, bool) {
	if !r.outages.HaveCachedAnswer() || !r.canCompareAgain(first) {
		return cachedEvaluation{}, false
	}

	// An error may come from the outdated content, so it is no reason to fail the run.
	r.usesCacheInOutage = true
	r.referencedKinds = nil
	second, secondReader, err := r.read(ctx)
	if err != nil {
		return cachedEvaluation{}, false
	}
	second, secondResult, err := r.evaluateTryingUnrelated(ctx, second)
	if err != nil {
		return cachedEvaluation{}, false
	}

	// If nothing was unknown, the cache excuses nothing. It can only reveal pools that were hidden.
	if hasUnknownEffect(firstResult) {
		if r.suppliesChangedPools(first.change, second.change) || mayPredateAReader(first.change, second.change, firstResult) {
			return cachedEvaluation{}, false
		}
	}
	return cachedEvaluation{reader: secondReader, comparison: second, evaluation: secondResult}, true
}

func hasUnknownEffect(result *evaluate.Result) bool {
	isUnknown := func(c evaluate.Change) bool { return c.Disposition == evaluate.Unaccounted }
	return slices.ContainsFunc(result.Gaps, evaluate.Gap.Blocks) || slices.ContainsFunc(result.Changes, isUnknown)
}

// completedUnits has the HelmReleases and other units to which the cache has supplied a missing part.
func completedUnits(withoutCache, withCache *pipeline.Change) map[render.ID]bool {
	stillMissing := missingParts(withCache)
	completed := map[render.ID]bool{}
	for part := range missingParts(withoutCache) {
		if !stillMissing[part] {
			completed[part.unit] = true
		}
	}
	return completed
}

type missingPart struct {
	unit     render.ID
	download string
	// position identifies a gap that does not carry its failed download, such as that of a remote patch.
	position model.Position
}

func missingParts(change *pipeline.Change) map[missingPart]bool {
	parts := map[missingPart]bool{}
	for _, u := range slices.Concat(change.Units.Head, change.Units.Base) {
		for _, gap := range u.Gaps {
			parts[missingPart{unit: u.ID, download: fetch.FailedDownload(gap.Err), position: gap.Position}] = true
		}
	}
	return parts
}

// mayPredateAReader reports whether the cached content may lack the reader of an edited ConfigMap, Secret or variable:
//
//	Monday     The branch main of a second repository is cached.
//	Tuesday    That branch gains a HelmRelease with pools, which takes its values from a ConfigMap here.
//	Wednesday  Its server is down, and the change edits kubernetesVersion in that ConfigMap.
func mayPredateAReader(withoutCache, withCache *pipeline.Change, resultWithoutCache *evaluate.Result) bool {
	completed := completedUnits(withoutCache, withCache)
	return slices.ContainsFunc(withCache.Units.Head, func(u *target.Unit) bool {
		if !completed[u.ID] || !render.MayGainValueReaders(u.Unit) {
			return false
		}
		editsVariables := u.OtherSide != nil && render.EditsMachineVariables(u.OtherSide.Unit, u.Unit)
		return editsVariables || evaluate.EditsMachineDataOf(u, resultWithoutCache)
	})
}

// suppliesChangedPools reports whether a changed unit with pools, or with their Namespace or ConfigMap, was
// completed from the cache, or gets its definition or its values from a unit that was.
func (r reader) suppliesChangedPools(withoutCache, withCache *pipeline.Change) bool {
	suppliers := completedUnits(withoutCache, withCache)
	isSupplied := func(u *render.Unit) bool {
		for ; u != nil; u = u.Parent {
			if suppliers[u.ID] {
				return true
			}
		}
		return false
	}
	var changed []*target.Unit
	for _, u := range slices.Concat(withCache.Units.Head, withCache.Units.Base) {
		dependsOnSupplier := isSupplied(u.Unit) || slices.ContainsFunc(u.Providers, isSupplied)
		if dependsOnSupplier && u.Changed() {
			changed = append(changed, u)
		}
	}
	// With the cache, --changed-only may have had no reason to render the unchanged pools.
	return slices.ContainsFunc(changed, (*target.Unit).LeadsToPools) ||
		evaluate.AnyDeliversPoolDependency(withoutCache, changed, r.Policy.machineKinds) ||
		evaluate.AnyDeliversPoolDependency(withCache, changed, r.Policy.machineKinds)
}
