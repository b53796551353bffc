package checkrun

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
)

// Explainer returns the findings of explain about the clusters of some manifests. It reads their state
// from dump (saved cluster objects) or, if that is nil, from the live cluster.
type Explainer func(ctx context.Context, now time.Time, manifests []*model.Object, dump *model.Snapshot) (model.Result, error)

// checkExplain runs --checks explain, which reports unhealthy pools. That needs their status, from the live
// cluster or from saved objects in the base or the input.
func (r reader) checkExplain(ctx context.Context, all *contents) (groupResult, error) {
	// A file that was saved with `kubectl get` keeps its status here, even if it is committed.
	manifests := lists.Map(all.manifests(), func(o *model.Object) *model.Object { return o.AsRead().WithoutEmptyStatus() })
	var dump *model.Snapshot
	if !all.baseIsLive {
		dump = cmp.Or(all.plainBase, model.NewBuilder().Snapshot()).With(lists.Filter(manifests, (*model.Object).IsExport)...)
		if !slices.ContainsFunc(dump.All(), conditions.HasStatus) {
			missed := coverage.Missed(model.NotEvaluated{
				ID: "explain-check", Because: "the health of the pools is unknown, because neither the input nor the base comes from a cluster", How: "use --base live, or pass a dump of the cluster to --base",
			})
			return groupResult{coverage: missed}, nil
		}
	}

	pools := lists.Filter(manifests, func(o *model.Object) bool { return kinds.OwnsMachines(o.GroupKind()) })
	found, err := r.Explain(ctx, r.Now, manifests, dump)
	return groupResult{Result: found, coverage: coverage.Result{Examined: len(pools)}}, err
}
