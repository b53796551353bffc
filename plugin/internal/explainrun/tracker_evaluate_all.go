package explainrun

import (
	"context"
	"runtime/debug"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/merge"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

// evaluateAll replaces all that the tracker knows about the pools, from the latest listing. Full
// explanations need much memory, so a large fleet is evaluated in batches of some clusters each.
func (t *tracker) evaluateAll(ctx context.Context) error {
	snapshots := batches(t.listed.snapshot)
	isLargeFleet := len(snapshots) > 1
	t.pools = nil
	t.relatedObjects = map[model.Reference]*model.Object{}
	t.skipMachineObjectsOfSettledPools = isLargeFleet
	t.totalPools = 0
	if isLargeFleet {
		// Collecting often is cheap, because most of the heap is text, which has no pointers to scan.
		debug.SetGCPercent(lowestGCPercent)
		defer debug.FreeOSMemory()
	}

	var findingsByBatch [][]model.Finding
	for _, s := range snapshots {
		batch, err := t.evaluate(ctx, s)
		if err != nil {
			return err
		}
		t.pools = mergePools(t.pools, batch.pools)
		t.totalPools += batch.totalPools
		findingsByBatch = append(findingsByBatch, batch.globalFindings)
	}
	t.globalFindings = findingMetrics(mergeGlobalFindings(findingsByBatch))
	t.listed.totalPools = t.totalPools
	t.progressTracker.keepOnly(t.hasObject)

	if t.withFindings {
		if err := t.scheduleSuppressionExpiry(); err != nil {
			return err
		}
	}
	return checkPoolsAreReadable(*t.listed)
}

// mergeGlobalFindings returns each finding of the batches once.
func mergeGlobalFindings(findingsByBatch [][]model.Finding) []model.Finding {
	// A finding about the settings, such as an unused suppression, holds only if all batches agree.
	agreed := merge.Agreed(findingsByBatch)
	// The Cluster objects are in every batch, and so are the findings about them.
	duplicates := lists.GroupBy(agreed, func(f model.Finding) string { return f.Fingerprint() })
	return lists.Map(duplicates, func(same []model.Finding) model.Finding { return same[0] })
}

// scheduleSuppressionExpiry plans a full evaluation for when the next suppression expires. Its findings
// then return, although no object has changed.
func (t *tracker) scheduleSuppressionExpiry() error {
	s, err := t.req.Suppressions.Suppressor("explain", suppression.RunInputs{Clock: t.req.Now})
	if err != nil {
		return err
	}
	t.suppressionCount = len(s.Ignores) + len(s.Baseline)
	t.nextFullEvaluation = s.NextExpiry()
	return nil
}
