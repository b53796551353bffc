package checkrun

import (
	"context"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// forecastDrains adds what the workload clusters say about the pools that lose machines.
func (req *Request) forecastDrains(ctx context.Context, doc *report.Check, change *pipeline.Change, evaluation *evaluate.Result) error {
	if req.Workloads == nil {
		return nil
	}

	in := drain.Input{
		Scopes:    change.Scopes,
		Rollouts:  evaluation.Rollouts,
		NodePools: evaluation.NodePools,
		Now:       req.Now,
		ReadCluster: func(id workloadcluster.ID) (*workloadcluster.Cluster, error) {
			return req.Workloads.Read(ctx, id)
		},
	}
	if change.Live {
		open := sync.OnceValues(req.Cluster.Open)
		in.ReadRules = func(namespace string) ([]*checks.Object, error) {
			management, err := open()
			if err != nil {
				return nil, err
			}
			return live.DrainRules(ctx, management, namespace)
		}
	}

	result, err := drain.Evaluate(in)
	if err != nil {
		return err
	}
	doc.Merge(result.Result)
	doc.AddNotes(result.Clear)
	doc.AddNotes(result.Undrained)
	return nil
}
