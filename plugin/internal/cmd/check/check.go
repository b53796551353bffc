// Package check is the `check` command.
package check

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/checkflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/explainflags"
)

const checkExample = `  # gate a pull request, without a cluster
  %[1]s check --base-ref origin/main --require-approval

  # would the live cluster accept this change, and what would roll?
  %[1]s check -f clusters/prod.yaml

  # against a dump, with the feature gates of the controllers
  %[1]s check -f clusters/ --base dump/ --feature-gates ` + topology.PinningGate + `=true

  # also fail on a missing version bump, and lint the pool modules
  %[1]s check --base-ref origin/main --require-approval --checks render,lint

  # a new cluster
  %[1]s check -f new.yaml --base none`

// NewCommand builds `check`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "check (--base-ref REF | -f NEW [--base BASE])",
		Short: "Check whether a change is accepted, and which machines it replaces or deletes",
		Long: `Check a change of Cluster API or HyperShift objects before it is applied: whether
it is accepted, which machines it replaces or deletes, and whether version pins
and skew limits hold.

The input may be manifests, kustomizations, Helm charts or a whole Flux or Argo CD
repository, which is rendered as those controllers would render it. The base is the
live cluster, unless --base or --base-ref names another. With --base-ref the input
defaults to the whole repository. A workload cluster is read only with --workload.`,
		Example: fmt.Sprintf(checkExample, "kubectl rollout-pin"),
		Args:    cli.NoArgs("filename"),
	}
	flags := checkflags.New(sh, cmd.Flags())
	flags.ExposeAll()
	cmd.RunE = func(cmd *cobra.Command, _ []string) error { return run(cmd.Context(), flags) }
	return cmd
}

func run(ctx context.Context, flags *checkflags.Flags) error {
	if err := errors.Join(flags.Complete(), flags.Validate()); err != nil {
		return err
	}
	if err := flags.ResolveRef(ctx); err != nil {
		return err
	}
	req, err := flags.Request(ctx, flags.Options())
	if err != nil {
		return err
	}

	req.Explain = explainflags.ForGate(flags.Input.Shared)
	result, err := checkrun.Run(ctx, req)
	if err != nil {
		return err
	}

	// The gate may have taken these two settings from the base revision.
	output := flags.Output
	output.FailOn = result.Report.FailOn
	output.RequireComplete = result.Report.RequireComplete
	return output.WriteReports(result.Report)
}
