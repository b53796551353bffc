package checkrun

import (
	"context"
	"fmt"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// forecastDrains reads the workload clusters of --workload, and adds to doc whether the nodes that a
// rollout removes can be drained. It returns which drains were examined.
func (req *Request) forecastDrains(ctx context.Context, doc *check.Check, input *wholeInput, evaluation *evaluate.Result) (coverage.Result, error) {
	if req.Workloads == nil {
		return coverage.Result{}, nil
	}

	change := input.reported.change
	in := drain.Input{
		Scopes:    change.Scopes,
		Rollouts:  evaluation.Rollouts,
		NodePools: evaluation.NodePools,
		Now:       req.Now,
		ReadCluster: func(id workloadcluster.ID) (*workloadcluster.Cluster, error) {
			return req.Workloads.Read(ctx, id)
		},
	}
	if change.Live { // With --base live, the management cluster supplies its MachineDrainRules.
		open := sync.OnceValues(req.Cluster.Open)
		in.ReadRules = func(namespace string) ([]*model.Object, error) {
			management, err := open()
			if err != nil {
				return nil, err
			}
			return live.DrainRules(ctx, management, namespace)
		}
	}

	result, err := drain.Evaluate(in)
	if err != nil {
		return coverage.Result{}, err
	}
	if err := req.checkWorkloadNames(input.withCluster(ctx, req.Cluster), result.Clusters); err != nil {
		return coverage.Result{}, err
	}
	// A broken dump should fail now, and not only on the day that a change drains its cluster.
	if err := req.Workloads.ProbeUnread(ctx); err != nil {
		return coverage.Result{}, err
	}

	evaluation.AddPredictions(result.Findings)
	doc.Merge(model.Result{Findings: result.Findings})
	doc.AddNotes(result.Drainable)
	doc.AddNotes(result.Undrained) // pools whose machines are deleted without a drain
	return coverage.Result{
		Examined:  len(result.Findings) + len(result.Drainable),
		NotNeeded: len(result.Clusters) == 0,
		Gaps:      coverage.NewGaps(coverage.Subject, result.NotEvaluated...),
	}, nil
}

// checkWorkloadNames catches a typo such as `--workload prdo=dump.yaml`, which would leave the drains of
// prod unchecked. If every cluster with drains has a --workload, a typo does no harm.
func (req *Request) checkWorkloadNames(input *wholeInput, drained []workloadcluster.ID) error {
	unchecked := lists.Filter(drained, func(id workloadcluster.ID) bool { return !req.Workloads.Selects(id) })
	if len(unchecked) == 0 {
		return nil
	}

	for _, name := range req.Workloads.Names() {
		found, allObjects, err := input.search(func(o *model.Object) bool {
			id := clusterOf(o)
			return name == id.Name || name == id.String()
		})
		if err != nil {
			return err
		}
		if found {
			continue
		}

		existing := lists.FilterMap(lists.Map(allObjects, clusterOf), func(id workloadcluster.ID) (string, bool) { return id.String(), id.Name != "" })
		return fmt.Errorf("--workload %s names no cluster, and the drains of %s are not forecast: %s", name, display.Clean(unchecked[0].String()), unknownNameAdvice(name, existing))
	}
	return nil
}

// clusterOf returns the cluster of a Cluster or a pool. For other objects, the name is empty.
func clusterOf(o *model.Object) workloadcluster.ID {
	id := workloadcluster.ID{Namespace: o.Namespace}
	switch gk := o.GroupKind(); {
	case kinds.RoleOf(gk) == kinds.Cluster:
		id.Name = o.Name
	case kinds.OwnsMachines(gk):
		id.Name = model.Clusters{}.Of(o)
	}
	return id
}
