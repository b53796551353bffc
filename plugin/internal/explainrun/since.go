package explainrun

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/since"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// compareWithEarlier explains the same pools in the input of --since. It returns the current explanation
// with the differences.
func compareWithEarlier(ctx context.Context, req *Request, current explanation) (explanation, error) {
	earlierReq := *req
	earlierReq.Files.Filenames = req.Since
	earlierReq.Files.Kustomize = ""
	snapshot, emptyFiles, err := readDump(ctx, earlierReq.Files)
	if err != nil {
		return explanation{}, fmt.Errorf("--since: %w", err)
	}

	dumpedAt := since.Newest(snapshot)
	if !dumpedAt.IsZero() {
		earlierReq.Parameters.Now = dumpedAt
	}
	earlierReq.Parameters.Assume = nil // The assumptions are about the present.
	earlier := explainPools(&earlierReq, selectPools(&earlierReq, current.scope.query, snapshot))

	// A pool is compared if it matches the filter at either time, so that one that recovered is not
	// reported as gone.
	compared := map[model.Reference]bool{}
	for _, p := range slices.Concat(earlier.records(), current.records()) {
		if req.Filter.shows(p) {
			compared[p.Object.Reference()] = true
		}
	}

	comparison := since.Compare(comparisonSide(earlier, compared), comparisonSide(current, compared))
	if !dumpedAt.IsZero() {
		comparison.At = dumpedAt.UTC().Format(time.RFC3339)
	}
	current.comparison = &comparison
	current.unread.emptyFiles = slices.Concat(current.unread.emptyFiles, emptyFiles)

	// A name is only missing if neither input has it.
	current.scope.unmatchedNames = lists.Filter(current.scope.unmatchedNames, func(n poolname.Ref) bool {
		return slices.Contains(earlier.scope.unmatchedNames, n)
	})
	return current, nil
}

func comparisonSide(explained explanation, compared map[model.Reference]bool) since.Moment {
	return since.Moment{
		Snapshot:  explained.scope.snapshot,
		NodePools: lists.Filter(explained.nodePools, func(p *nodepool.Pool) bool { return compared[p.Object.Reference()] }),
		Pools:     lists.Filter(explained.clusterAPIPools, func(p *pools.Pool) bool { return compared[p.Object.Reference()] }),
	}
}
