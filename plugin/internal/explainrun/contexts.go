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

// Contexts makes one report of the clusters of some kubeconfig contexts. A shard takes them whole.
func Contexts(ctx context.Context, req Request, contexts []string) (*report.Explain, []ContextFailure, error) {
	o := newRun(req)
	o.part = nil

	views, errs := o.lookAround(ctx, contexts)
	all, err := o.join(views)
	if err != nil {
		return nil, nil, err
	}

	o.noteUnmatched()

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

// sideBySide is how many clusters are read at once.
const sideBySide = 8

// silence is how long a request may take without --request-timeout, where a server that
// never answers would hold other clusters or later polls.
const silence = time.Minute

// lookAround reads the clusters side by side.
func (o *run) lookAround(ctx context.Context, contexts []string) ([]*view, []error) {
	live.LimitRequests(o.Config, silence)
	o.progress = live.NewProgress(o.Log, fmt.Sprintf("reading %d clusters", len(contexts)))
	defer o.progress.Stop()
	views, failures := make([]*view, len(contexts)), make([]error, len(contexts))
	parallel.Each(sideBySide, contexts, func(i int, name string) {
		views[i], failures[i] = o.look(ctx, live.WithContext(o.Config, name))
	})
	return views, failures
}

// join makes one document. What annotations accept is decided cluster by
// cluster: pools of two clusters may have the same name.
func (o *run) join(views []*view) (*report.Explain, error) {
	all := &report.Explain{At: o.Now, Table: o.Table, Contexts: true, Read: &model.ReadStats{}, Shard: o.Shard}
	missing := map[poolname.Ref]int{}
	var runs [][]model.Finding
	for _, v := range views {
		if v == nil {
			continue
		}
		for _, name := range v.missing {
			missing[name]++
		}
		doc, err := v.settled()
		if err != nil {
			return nil, err
		}
		all.Pools = append(all.Pools, doc.Pools...)
		all.ClusterPools = append(all.ClusterPools, doc.ClusterPools...)
		all.Read.Documents += doc.Read.Documents
		all.Result.NotEvaluated = append(all.Result.NotEvaluated, doc.Result.NotEvaluated...)
		runs = append(runs, doc.Result.Findings)
	}
	all.Result.Findings = report.Agreed(runs)
	slices.SortStableFunc(all.Pools, comparePools)
	slices.SortStableFunc(all.ClusterPools, func(a, b *pools.Pool) int { return a.Compare(b) })
	return all, nowhere(missing, len(runs))
}

func comparePools(a, b *nodepool.Pool) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name),
		cmp.Compare(a.Object.Origin.Context, b.Object.Origin.Context))
}

// nowhere is the error about names that no cluster has a pool of.
func nowhere(missing map[poolname.Ref]int, clusters int) error {
	names := lists.Filter(slices.Collect(maps.Keys(missing)), func(name poolname.Ref) bool { return missing[name] == clusters })
	if len(names) == 0 {
		return nil
	}
	slices.SortFunc(names, func(a, b poolname.Ref) int { return cmp.Compare(a.Text, b.Text) })
	return notFound(names, "in any of the clusters")
}
