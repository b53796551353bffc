package preflight

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/explainflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// run is the work of the preflight Job: it checks the next sync of Flux or Argo CD, which a non-zero exit
// code blocks. It holds back progress and warnings, so that the summary comes first in the Job's log.
func (o *preflightOptions) run(ctx context.Context, planner syncPlanner) error {
	var heldOutput bytes.Buffer
	stderr := o.ErrOut
	o.ErrOut = &heldOutput
	checked, err := o.evaluate(ctx, planner)
	o.ErrOut = stderr
	// A container's two streams reach its log in any order, so all text goes to standard output.
	if err == nil && slices.ContainsFunc(o.flags.Output.Destinations, isTextOutput) {
		o.ErrOut = cli.Sanitized(o.Out)
	}
	summary := o.summary(checked, err)
	fmt.Fprint(o.ErrOut, summary.String(), "\n", o.Variables.Mask(heldOutput.String()))
	if o.terminationLog != "" {
		// The file is a mount, which cannot be replaced by renaming.
		if err := os.WriteFile(o.terminationLog, []byte(summary.TerminationMessage()), 0o644); err != nil {
			fmt.Fprintf(o.ErrOut, "warning: --termination-log: %v\n", err)
		}
	}

	if err == nil {
		err = o.flags.Output.WriteReports(checked.report) // This returns an ExitError if the report blocks the sync.
	} else {
		err = cli.ExitError{Code: cli.ExitFailed} // The summary has printed the cause.
	}
	if _, isExitError := errors.AsType[cli.ExitError](err); isExitError && o.flags.Output.ReportOnly {
		return nil
	}
	return err
}

func isTextOutput(t cli.Destination) bool {
	return t.File == "-" && (t.Format.Name == "table" || t.Format.Name == "wide")
}

// syncResult is the outcome of checking a sync.
type syncResult struct {
	report *check.Check
	// idleReleases comes from rendering, so it may be set although the check then failed.
	idleReleases int // HelmReleases that the sync does not upgrade
}

// evaluate runs the `check` command's rules on the difference between the next sync and the cluster.
func (o *preflightOptions) evaluate(ctx context.Context, planner syncPlanner) (syncResult, error) {
	ctx, done := context.WithTimeout(ctx, o.timeout)
	defer done()

	// Unlike `check`, the Job blocks unapproved rollouts by default.
	options := o.flags.Options()
	if !options.Given["no-rollout"] {
		options.Limits.NoRollout = true
	}
	req, err := o.flags.Request(ctx, options)
	if err != nil {
		return syncResult{}, err
	}
	req.Policy = req.Policy.WithMachineKinds(o.machineKinds)
	req.Suppressions.Ignores = slices.Concat(req.Suppressions.Ignores, o.permissions)
	next := &checkrun.Sync{Controller: planner}
	req.Source = next
	req.Selects = nil     // A sync is applied as a whole, so --namespace must not narrow the check.
	req.ApproveArgs = nil // The suggested `approve` command runs in a clone, where the Job's arguments do not apply.
	req.Explain = explainflags.ForGate(o.Shared)

	result, err := checkrun.Run(ctx, req)
	var checked syncResult
	if plan := next.Plan(); plan != nil {
		checked.idleReleases = plan.IdleReleases
	}

	switch {
	case errors.Is(err, live.ErrNoCluster):
		return checked, errors.New("no cluster is configured: run this in the management cluster, or set KUBECONFIG")
	case err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded):
		return checked, fmt.Errorf("timed out after %s (--timeout): %w", o.timeout, err)
	}
	checked.report = result.Report
	return checked, err
}
