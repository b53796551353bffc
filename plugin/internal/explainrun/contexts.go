package explainrun

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// ContextFailure is a cluster that could not be read.
type ContextFailure struct {
	Context string
	Err     error
}

// Contexts makes one report for the clusters of several kubeconfig contexts. It does not split them into shards.
func Contexts(ctx context.Context, req Request, contexts []string) (*report.Explain, []ContextFailure, error) {
	r := newRun(req)
	r.shardFilter = nil

	views, errs := r.explainContexts(ctx, contexts)
	all, err := r.mergeViews(views)
	if err != nil {
		return nil, nil, err
	}

	r.logUndecidedStates()

	var failures []ContextFailure
	for i, err := range errs {
		if err == nil {
			continue
		}
		failures = append(failures, ContextFailure{Context: contexts[i], Err: err})
		all.Result.NotEvaluated = append(all.Result.NotEvaluated, model.NotEvaluated{
			ID: report.UnreachableContext, Because: "context " + contexts[i] + " could not be read: " + err.Error(),
			How: "check access to the cluster, or remove it from --contexts",
		})
	}
	return all, failures, nil
}

const maxParallelContexts = 8

// defaultRequestTimeout applies without --request-timeout, so that a server that never answers does not
// block other clusters or later polls.
const defaultRequestTimeout = time.Minute

// explainContexts reads the clusters in parallel. Each has a view (its explained pools) or an error.
func (o *run) explainContexts(ctx context.Context, contexts []string) ([]*view, []error) {
	live.LimitRequests(o.Config, defaultRequestTimeout)
	o.progress = live.NewProgress(o.Log, fmt.Sprintf("reading %d clusters", len(contexts)))
	defer o.progress.Stop()

	views := make([]*view, len(contexts))
	failures := make([]error, len(contexts))
	parallel.Each(maxParallelContexts, contexts, func(i int, name string) {
		views[i], failures[i] = o.readAndExplain(ctx, live.WithContext(o.Config, name))
	})
	return views, failures
}

// mergeViews makes one report. Suppressions are applied per cluster, because pools of two clusters may
// have the same name.
func (o *run) mergeViews(views []*view) (*report.Explain, error) {
	all := &report.Explain{At: o.Now, Table: o.Table, Contexts: true, Read: &model.ReadStats{}, Shard: o.Shard}
	clustersLackingName := map[poolname.Ref]int{}
	var findingsByCluster [][]model.Finding
	for _, v := range views {
		if v == nil {
			continue
		}
		for _, name := range v.unmatchedNames {
			clustersLackingName[name]++
		}
		doc, err := v.finalReport()
		if err != nil {
			return nil, err
		}
		all.Pools = append(all.Pools, doc.Pools...)
		all.ClusterPools = append(all.ClusterPools, doc.ClusterPools...)
		all.Read.Documents += doc.Read.Documents
		all.Result.NotEvaluated = append(all.Result.NotEvaluated, doc.Result.NotEvaluated...)
		findingsByCluster = append(findingsByCluster, doc.Result.Findings)
	}
	all.Result.Findings = report.Agreed(findingsByCluster)
	slices.SortStableFunc(all.Pools, comparePools)
	slices.SortStableFunc(all.ClusterPools, func(a, b *pools.Pool) int { return a.Compare(b) })
	return all, notInAnyClusterError(clustersLackingName, len(findingsByCluster))
}

func comparePools(a, b *nodepool.Pool) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name),
		cmp.Compare(a.Object.Origin.Context, b.Object.Origin.Context))
}

func notInAnyClusterError(missingCounts map[poolname.Ref]int, clusters int) error {
	names := lists.Filter(slices.Collect(maps.Keys(missingCounts)), func(name poolname.Ref) bool { return missingCounts[name] == clusters })
	if len(names) == 0 {
		return nil
	}
	slices.SortFunc(names, func(a, b poolname.Ref) int { return cmp.Compare(a.Text, b.Text) })
	return notFound(names, "in any of the clusters")
}
