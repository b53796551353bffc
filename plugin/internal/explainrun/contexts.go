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
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/merge"
)

// ContextFailure is a cluster that could not be read.
type ContextFailure struct {
	Context string
	Err     error
}

// Contexts makes one report for the clusters of several kubeconfig contexts. It does not split them into shards.
func Contexts(ctx context.Context, request Request, contexts []string) (*explain.Explain, []ContextFailure, error) {
	req := request.withDefaults()
	explanations, failures := explainContexts(ctx, req, contexts)
	merged, err := mergeReports(req, explanations)
	if err != nil {
		return nil, nil, err
	}
	logUndecidedStates(req.Log, merged.undecidedStates)

	doc := merged.doc
	for _, failure := range failures {
		doc.Result.NotEvaluated = append(doc.Result.NotEvaluated, model.NotEvaluated{
			ID:      document.UnreachableContext,
			Because: "context " + failure.Context + " could not be read: " + failure.Err.Error(),
			How:     "check access to the cluster, or remove the context from --contexts",
		})
	}
	return doc, failures, nil
}

const maxParallelContexts = 8

// defaultRequestTimeout applies without --request-timeout, so that a server that never answers does not
// block other clusters or later polls.
const defaultRequestTimeout = time.Minute

// explainContexts reads and explains the clusters in parallel. Each gives an explanation or a failure.
func explainContexts(ctx context.Context, req *Request, contexts []string) ([]explanation, []ContextFailure) {
	live.LimitRequests(req.Config, defaultRequestTimeout)
	progress := live.NewProgress(req.Log, fmt.Sprintf("reading %d clusters", len(contexts)))
	defer progress.Stop()

	q := newQuery(req)
	q.shard = nil
	q.findsStuckClusters = true

	results := make([]explanation, len(contexts))
	errs := make([]error, len(contexts))
	parallel.Each(maxParallelContexts, contexts, func(i int, name string) {
		contextReq := *req
		contextReq.Config = live.WithContext(req.Config, name)
		contextReq.Parameters.InputFlags = contextReq.inputFlags()
		results[i], errs[i] = readAndExplain(ctx, &contextReq, q, progress)
	})

	var explanations []explanation
	var failures []ContextFailure
	for i, err := range errs {
		if err != nil {
			failures = append(failures, ContextFailure{Context: contexts[i], Err: err})
		} else {
			explanations = append(explanations, results[i])
		}
	}
	return explanations, failures
}

// mergeReports makes one report. Suppressions are applied per cluster, because pools of two clusters may
// have the same name.
func mergeReports(req *Request, explanations []explanation) (finishedReport, error) {
	all := &explain.Explain{At: req.Now, Table: req.Table, Contexts: true, Read: &model.ReadStats{}, Shard: req.Shard}
	clustersLackingName := map[poolname.Ref]int{}
	var findingsByCluster [][]model.Finding
	undecidedStates := 0
	for _, explained := range explanations {
		for _, name := range explained.scope.unmatchedNames {
			clustersLackingName[name]++
		}

		reported, err := finalReport(req, explained)
		if err != nil {
			return finishedReport{}, err
		}
		undecidedStates += reported.undecidedStates

		doc := reported.doc
		all.Pools = append(all.Pools, doc.Pools...)
		all.ClusterPools = append(all.ClusterPools, doc.ClusterPools...)
		explain.AddStuckClusters(all, explain.StuckClusters(doc)...)
		all.Read.Documents += doc.Read.Documents
		all.Result.NotEvaluated = append(all.Result.NotEvaluated, doc.Result.NotEvaluated...)
		findingsByCluster = append(findingsByCluster, doc.Result.Findings)
	}

	all.Result.Findings = merge.Agreed(findingsByCluster)
	slices.SortStableFunc(all.Pools, comparePools)
	slices.SortStableFunc(all.ClusterPools, func(a, b *pools.Pool) int { return a.Compare(b) })
	return finishedReport{doc: all, undecidedStates: undecidedStates}, notInAnyClusterError(clustersLackingName, len(findingsByCluster))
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
