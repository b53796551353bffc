package explain

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	explainreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// liveOptions are the flags of explain that apply only to live clusters.
type liveOptions struct {
	contexts []string
	// multiContext is true if --contexts was given, even if this shard gets none of them.
	multiContext bool
	watchOptions
}

func (o *liveOptions) addFlags(fs *pflag.FlagSet) {
	fs.StringSliceVar(&o.contexts, "contexts", nil, "read the clusters of these kubeconfig contexts\n"+
		"All their pools appear in one table.")
	o.watchOptions.addFlags(fs)
}

func (o *liveOptions) validate(e *Options) error {
	o.multiContext = len(o.contexts) > 0
	switch {
	case o.multiContext && !e.Live():
		return errors.New("--contexts cannot be used with --filename, --kustomize or --demo")
	case o.multiContext && e.InputOptions.Config.Context != nil && *e.InputOptions.Config.Context != "":
		return errors.New("--contexts and --context cannot be used together")
	case o.multiContext && e.WriteBaseline != "":
		return errors.New("--write-baseline accepts findings of one cluster: use --context")
	case o.multiContext && o.watch:
		return errors.New("--watch follows one cluster: use --context")
	}
	o.contexts = lists.SortedUnique(o.contexts)
	if o.multiContext && e.shard != nil {
		o.contexts = contextsOfShard(o.contexts, *e.shard)
	}
	return o.watchOptions.validate(e)
}

// contextsOfShard distributes the contexts round-robin, and returns the share of one shard.
func contextsOfShard(contexts []string, s explainreport.Shard) []string {
	var out []string
	for i := s.Index - 1; i < len(contexts); i += s.Of {
		out = append(out, contexts[i])
	}
	return out
}

// explainContexts writes one report for several clusters. A cluster that cannot be read does not stop
// the others, but sets the exit code.
func (o *Options) explainContexts(ctx context.Context) error {
	all, failures, err := explainrun.Contexts(ctx, o.buildRequest(), o.contexts)
	if err != nil {
		return err
	}
	for _, failure := range failures {
		fmt.Fprintf(o.InputOptions.ErrOut, "error: context %s: %s\n", display.Clean(failure.Context), cli.EscapeControlChars(failure.Err.Error()))
	}

	err = o.WriteReports(all)
	// A shard does not fail here. Its report records the failure, and `report merge` fails.
	if o.shard == nil && len(failures) > 0 {
		return cli.ExitError{Code: cli.ExitFailed}
	}
	return err
}
