// Package check is the `check` command.
package check

import (
	"cmp"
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

const checkExample = `  # fail a pull request that replaces machines without an approval
  %[1]s check --base-ref origin/main --require-approval

  # would the live cluster accept this change, and which machines would it replace?
  %[1]s check -f clusters/prod.yaml

  # compare with objects saved from a cluster that has a feature gate turned on
  %[1]s check -f clusters/ --base dump/ --feature-gates ` + topology.PinningGate + `=true

  # also fail on a missing version bump, and lint the Terraform modules
  %[1]s check --base-ref origin/main --require-approval --checks render,lint

  # check the manifests of a cluster that does not exist yet
  %[1]s check -f new.yaml --base none`

// NewCommand builds `check`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "check (--base-ref REF | -f NEW [--base BASE])",
		Short: "Check whether a change is accepted, and which machines it replaces or deletes",
		Long: `Check a change to Cluster API or HyperShift objects before you apply it. check reports which
machines the change replaces or deletes, whether the API server and the controllers would accept the
change, and whether the Kubernetes version of each worker pool stays within the allowed skew.

check compares your manifests with the base, which is the state before the change. For example,
--base-ref origin/main compares the whole repository with that branch, and needs no cluster. Without
--base-ref or --base, the base is the live management cluster.

By default, a rollout does not make check fail. With --require-approval or --no-rollout, check fails
if the change may replace or delete machines without an approval. This use of check is called the
gate. A small scale-down passes the gate, but a risky one, such as a scale to zero, needs an
approval too.

The input can be plain manifests, kustomizations, Helm charts, or a whole Flux or Argo CD
repository, which check renders as Flux or Argo CD would. check reads a workload cluster only if you
pass --workload.`,
		Example: fmt.Sprintf(checkExample, "kubectl rollout-pin"),
		Args:    cli.NoArgs("filename"),
	}
	flags := checkflags.New(sh, cmd.Flags())
	flags.ExposeAll()
	cmd.RunE = func(cmd *cobra.Command, _ []string) error { return run(cmd.Context(), flags) }
	return cmd
}

func run(ctx context.Context, flags *checkflags.Flags) error {
	result, err := evaluate(ctx, flags)
	if err != nil {
		// After a cancellation, err only says that a read was cut short.
		flags.Output.WriteErrorAsMarkdown(cmp.Or(context.Cause(ctx), err))
		return err
	}

	// The gate may have taken these two settings from the base revision.
	output := flags.Output
	output.FailOn = result.Report.FailOn
	output.RequireComplete = result.Report.RequireComplete
	return output.WriteReports(result.Report)
}

func evaluate(ctx context.Context, flags *checkflags.Flags) (checkrun.Result, error) {
	if err := errors.Join(flags.Complete(), flags.Validate()); err != nil {
		return checkrun.Result{}, err
	}
	if err := flags.Output.CheckReportFolders(); err != nil {
		return checkrun.Result{}, err
	}
	if err := flags.ResolveRef(ctx); err != nil {
		return checkrun.Result{}, err
	}
	req, err := flags.Request(ctx, flags.Options())
	if err != nil {
		return checkrun.Result{}, err
	}

	req.Explain = explainflags.ForGate(flags.Input.Shared)
	return checkrun.Run(ctx, req)
}
