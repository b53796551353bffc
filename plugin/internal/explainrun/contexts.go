package explain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// liveOptions are the flags of explain that are about clusters only.
type liveOptions struct {
	contexts []string
	// several tells that contexts were named; a shard may have none of them.
	several bool
	watchOptions
}

func (o *liveOptions) addFlags(fs *pflag.FlagSet) {
	fs.StringSliceVar(&o.contexts, "contexts", nil, "kubeconfig contexts whose pools go into one table, separated by commas")
	o.watchOptions.addFlags(fs)
}

// validate checks that the flags fit to the rest.
func (o *liveOptions) validate(e *Options) error {
	o.several = len(o.contexts) > 0
	switch {
	case o.several && !e.live():
		return errors.New("--contexts cannot be used with --filename, --kustomize or --demo")
	case o.several && e.InputOptions.Config.Context != nil && *e.InputOptions.Config.Context != "":
		return errors.New("--contexts and --context cannot be used together")
	case o.several && e.WriteBaseline != "":
		return errors.New("--write-baseline accepts findings of one cluster: use --context")
	case o.several && o.watch:
		return errors.New("--watch follows one cluster: use --context")
	}
	o.contexts = lists.Set(o.contexts)
	if o.several && e.shard != nil {
		o.contexts, e.part = dealt(o.contexts, *e.shard), nil
	}
	return o.watchOptions.validate(e)
}

// dealt are the contexts of a shard: every N-th, so that no shard has two more than
// another.
func dealt(contexts []string, s report.Shard) []string {
	var out []string
	for i := s.Index - 1; i < len(contexts); i += s.Of {
		out = append(out, contexts[i])
	}
	return out
}

// explainContexts makes one report of several clusters. One that cannot be read
// does not spoil the others; the exit code tells of it all the same.
func (o *Options) explainContexts(ctx context.Context) error {
	views, failures := o.lookAround(ctx)
	all, err := o.join(views)
	if err != nil {
		return err
	}
	for i, failure := range failures {
		if failure == nil {
			continue
		}
		name := o.contexts[i]
		fmt.Fprintf(o.InputOptions.ErrOut, "error: context %s: %s\n", report.Clean(name), cli.EscapeLines(failure.Error()))
		all.Result.NotEvaluated = append(all.Result.NotEvaluated, model.NotEvaluated{
			ID: report.UnreachableContext, Because: "context " + name + " could not be read: " + failure.Error(),
			How: "check access to the cluster, or remove it from --contexts",
		})
	}
	err = o.Conclude(all)
	// The report of a shard is handed on, and whoever merges the shards fails.
	if o.shard == nil && slices.ContainsFunc(failures, func(err error) bool { return err != nil }) {
		return cli.ExitError{Code: cli.ExitFailed}
	}
	return err
}

// sideBySide is how many clusters are read at once.
const sideBySide = 8

// silence is how long a request may take without --request-timeout, where a server that
// never answers would hold other clusters or later polls.
const silence = time.Minute

// lookAround reads the clusters side by side.
func (o *Options) lookAround(ctx context.Context) ([]*view, []error) {
	live.LimitRequests(o.InputOptions.Config, silence)
	o.progress = live.NewProgress(o.InputOptions.ErrOut, fmt.Sprintf("reading %d clusters", len(o.contexts)))
	defer o.progress.Stop()
	views, failures := make([]*view, len(o.contexts)), make([]error, len(o.contexts))
	parallel.Each(sideBySide, o.contexts, func(i int, name string) {
		views[i], failures[i] = o.Look(ctx, live.WithContext(o.InputOptions.Config, name))
	})
	return views, failures
}

// join makes one document. What annotations accept is decided cluster by
// cluster: pools of two clusters may have the same name.
func (o *Options) join(views []*view) (*report.Explain, error) {
	all := &report.Explain{At: o.Clock, Table: o.table, Contexts: true, Read: &model.ReadStats{}, Shard: o.shard}
	missing := map[poolname.Ref]int{}
	var runs [][]model.Finding
	for _, v := range views {
		if v == nil {
			continue
		}
		for _, name := range v.missing {
			missing[name]++
		}
		doc, err := v.Settled()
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
