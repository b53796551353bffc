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

// compare explains the same pools as an earlier input has them, and compares.
func (v *view) compare(ctx context.Context) error {
	earlier := *v.run
	earlier.Files.Filenames = v.Since
	earlier.Files.Kustomize = ""
	s, err := v.readDump(ctx, earlier.Files)
	if err != nil {
		return fmt.Errorf("--since: %w", err)
	}
	at := since.Newest(s)
	if !at.IsZero() {
		earlier.Parameters.Now = at
	}
	earlier.Parameters.Assume = nil // they are about the present
	before := &view{run: &earlier, namespace: v.namespace}
	before.judge(s)
	v.missing = slices.DeleteFunc(v.missing, func(n poolname.Ref) bool { return !slices.Contains(before.missing, n) })
	shown := map[model.Reference]bool{}
	for _, p := range slices.Concat(before.records(), v.records()) {
		if v.Filter.shows(p) {
			shown[p.Object.Reference()] = true
		}
	}
	out := since.Compare(before.moment(shown), v.moment(shown))
	if !at.IsZero() {
		out.At = at.UTC().Format(time.RFC3339)
	}
	v.changes = &out
	return nil
}

// moment has the pools that the filters show at either time: a pool that recovered is not gone.
func (v *view) moment(shown map[model.Reference]bool) since.Moment {
	return since.Moment{
		Snapshot:  v.snapshot,
		NodePools: lists.Filter(v.pools, func(p *nodepool.Pool) bool { return shown[p.Object.Reference()] }),
		Pools:     lists.Filter(v.clusterPools, func(p *pools.Pool) bool { return shown[p.Object.Reference()] }),
	}
}
