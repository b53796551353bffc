package explainrun

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// input is the result of the reading stage: the objects of files or of a management cluster.
type input struct {
	snapshot *model.Snapshot
	// query is the user's query, completed with what only the input shows: the namespace of the
	// kubeconfig's context, and the clusters of the shard.
	query query
	// cluster is the client for further reads. It is nil for files.
	cluster *source.Cluster
	// emptyFiles are the named files that held no object.
	emptyFiles coverage.Inputs
}

// unread records what could not be read, so that the report can say what it did not examine.
type unread struct {
	emptyFiles       coverage.Inputs
	workloadClusters []model.NotEvaluated
	trustBundles     []model.NotEvaluated
	// machineObjects has a note if bootstrap and infrastructure objects were skipped as too many.
	machineObjects []model.NotEvaluated
}

// readInput reads the sample, the files or the cluster of a request. progress may be nil.
func readInput(ctx context.Context, req *Request, q query, progress *live.Progress) (input, error) {
	if req.readsCluster() {
		return readCluster(ctx, req, q, progress)
	}

	snapshot, emptyFiles, err := readFiles(ctx, req)
	if err != nil {
		return input{}, err
	}
	if q.shard != nil {
		q.shard = newShardFilter(q.shard.Shard, snapshot.List(nodepool.HostedClusterKind, ""))
	}
	return input{snapshot: snapshot, query: q, emptyFiles: emptyFiles}, nil
}
