package explain

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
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
	case o.several && !e.Live():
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
		o.contexts = dealt(o.contexts, *e.shard)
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
	all, failures, err := explainrun.Contexts(ctx, o.request(), o.contexts)
	if err != nil {
		return err
	}
	for _, failure := range failures {
		fmt.Fprintf(o.InputOptions.ErrOut, "error: context %s: %s\n", report.Clean(failure.Context), cli.EscapeLines(failure.Err.Error()))
	}

	err = o.Conclude(all)
	// The report of a shard is handed on, and whoever merges the shards fails.
	if o.shard == nil && len(failures) > 0 {
		return cli.ExitError{Code: cli.ExitFailed}
	}
	return err
}
