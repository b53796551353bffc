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

// compareWithEarlier explains the same pools in the input of --since, and stores the differences.
func (v *view) compareWithEarlier(ctx context.Context) error {
	earlier := *v.run
	earlier.Files.Filenames = v.Since
	earlier.Files.Kustomize = ""
	s, err := v.readDump(ctx, earlier.Files)
	if err != nil {
		return fmt.Errorf("--since: %w", err)
	}

	dumpedAt := since.Newest(s)
	if !dumpedAt.IsZero() {
		earlier.Parameters.Now = dumpedAt
	}
	earlier.Parameters.Assume = nil // the assumptions are about the present
	before := &view{run: &earlier, namespace: v.namespace}
	before.explainSnapshot(s)

	// A name is only missing if neither input has it.
	v.unmatchedNames = slices.DeleteFunc(v.unmatchedNames, func(n poolname.Ref) bool { return !slices.Contains(before.unmatchedNames, n) })
	shown := map[model.Reference]bool{}
	for _, p := range slices.Concat(before.records(), v.records()) {
		if v.Filter.shows(p) {
			shown[p.Object.Reference()] = true
		}
	}

	out := since.Compare(before.moment(shown), v.moment(shown))
	if !dumpedAt.IsZero() {
		out.At = dumpedAt.UTC().Format(time.RFC3339)
	}
	v.comparison = &out
	return nil
}

// moment returns one side of the comparison. shown has the pools that match the filter at either time,
// so that a pool that recovered is not reported as gone.
func (v *view) moment(shown map[model.Reference]bool) since.Moment {
	return since.Moment{
		Snapshot:  v.snapshot,
		NodePools: lists.Filter(v.nodePools, func(p *nodepool.Pool) bool { return shown[p.Object.Reference()] }),
		Pools:     lists.Filter(v.clusterAPIPools, func(p *pools.Pool) bool { return shown[p.Object.Reference()] }),
	}
}
