// Package preflight is the `preflight` command, a hook that checks each Flux or Argo CD sync.
package preflight

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/checkflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/explainflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// defaultPreflightTimeout leaves time to explain a failure before the Job's deadline.
const defaultPreflightTimeout = 4 * time.Minute

// preflightFlags are the flags of check that apply to a hook.
var preflightFlags = []string{
	"no-rollout", "require-approval", "max-machines", "gate-scale-down", "max-minor-skew", "profile", "feature-gates", "checks", "now",
	"output", "report", "fail-on", "require-complete", "baseline", "no-suppressions", "limit", "compact", "color",
}

// preflightOptions are the flags that the Flux and Argo CD hooks share.
type preflightOptions struct {
	*cli.Shared
	flags *checkflags.Flags

	reportOnly     bool
	terminationLog string
	timeout        time.Duration

	// subject and revision identify the sync in the summary.
	subject, revision string
	warnings          []string
	// idleReleases counts the HelmReleases that the sync does not upgrade.
	idleReleases int
}

// syncPlanner asks a controller what it is about to apply.
type syncPlanner interface {
	Validate() error
	checkrun.Controller
}

// NewCommand builds `preflight`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	cmd := cli.Group(&cobra.Command{
		Use:   "preflight",
		Short: "Block a Flux or Argo CD sync that replaces or deletes machines without approval",
		Long: `A preflight is a Job that runs before each sync of Flux or Argo CD. The Job compares the revision
that is about to be applied with the live cluster, and blocks the sync if machines would be replaced
or deleted without an approval. It has nothing to do with the preflight checks of Cluster API or
kubeadm.

Generate the Job's manifests with "preflight init". After you have installed them, verify the
installation with "preflight doctor". The subcommands flux and argocd are the commands that the Job
runs.`,
	})
	cmd.AddCommand(newPreflightInitCommand(sh), newPreflightDoctorCommand(sh), newPreflightFluxCommand(sh), newPreflightArgoCDCommand(sh))
	return cmd
}

// bind adds the shared flags to cmd, and makes it check the sync that planner returns.
func (o *preflightOptions) bind(sh *cli.Shared, cmd *cobra.Command, planner syncPlanner) {
	flags := cmd.Flags()
	o.Shared = sh
	o.flags = checkflags.New(sh, flags)
	o.flags.Expose(preflightFlags...)
	flags.Lookup("no-rollout").DefValue = "true"
	flags.BoolVar(&o.reportOnly, "report-only", false, "report the problems that would block the sync, but exit with 0 so that the sync proceeds")
	flags.StringVar(&o.terminationLog, "termination-log", "", "also write the summary of the result to this file, such as /dev/termination-log")
	flags.DurationVar(&o.timeout, "timeout", defaultPreflightTimeout, "block the sync if the check takes longer than this")
	cmd.PreRunE = func(*cobra.Command, []string) error { return o.complete() }
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := planner.Validate(); err != nil {
			return err
		}
		return o.run(cmd.Context(), planner)
	}
}

func (o *preflightOptions) complete() error {
	if err := o.flags.Complete(); err != nil {
		return err
	}
	options := o.flags.Options()
	switch {
	case o.timeout <= 0:
		return fmt.Errorf("--timeout %s: give a positive duration", o.timeout)
	case isNegative(options.Limits.MaxMachines), isNegative(options.Topology.MaxMinorSkew):
		return errors.New("--max-machines and --max-minor-skew must be 0 or more")
	}
	return o.flags.Output.Validate()
}

func isNegative(limit *int) bool { return limit != nil && *limit < 0 }

// run checks the sync. It holds back all other output, so that the summary comes first in the log.
func (o *preflightOptions) run(ctx context.Context, planner syncPlanner) error {
	var heldOutput bytes.Buffer
	stderr := o.ErrOut
	o.ErrOut = &heldOutput
	doc, err := o.evaluate(ctx, planner)
	o.ErrOut = stderr
	// A container's two streams reach its log in any order, so all text goes to standard output.
	if err == nil && slices.ContainsFunc(o.flags.Output.Destinations, isTextOutput) {
		o.ErrOut = cli.Sanitized(o.Out)
	}
	summary := o.summary(doc, err)
	fmt.Fprint(o.ErrOut, summary.String(), "\n", o.Variables.Mask(heldOutput.String()))
	if o.terminationLog != "" {
		// The file is a mount, which cannot be replaced by renaming.
		if err := os.WriteFile(o.terminationLog, []byte(summary.TerminationMessage()), 0o644); err != nil {
			fmt.Fprintf(o.ErrOut, "warning: --termination-log: %v\n", err)
		}
	}

	if err == nil {
		err = o.flags.Output.WriteReports(doc)
	} else {
		err = cli.ExitError{Code: cli.ExitFailed}
	}
	if _, isExitError := errors.AsType[cli.ExitError](err); isExitError && o.reportOnly {
		return nil
	}
	return err
}

func isTextOutput(t cli.Destination) bool {
	return t.File == "-" && (t.Format.Name == "table" || t.Format.Name == "wide")
}

func (o *preflightOptions) evaluate(ctx context.Context, planner syncPlanner) (*report.Check, error) {
	ctx, done := context.WithTimeout(ctx, o.timeout)
	defer done()

	options := o.flags.Options()
	if !options.Given["no-rollout"] {
		options.Limits.NoRollout = true
	}
	req, err := o.flags.Request(ctx, options)
	if err != nil {
		return nil, err
	}
	next := &checkrun.Sync{Controller: planner}
	req.Source = next
	// A sync is applied as a whole, so --namespace must not narrow the check.
	req.Selects = nil
	req.ApproveArgs = nil
	req.Explain = explainflags.ForGate(o.Shared)

	result, err := checkrun.Run(ctx, req)
	if plan := next.Plan(); plan != nil {
		o.warnings = plan.Warnings
		o.idleReleases = plan.IdleReleases
	}

	switch {
	case errors.Is(err, live.ErrNoCluster):
		return nil, errors.New("no cluster is configured: run this in the management cluster, or set KUBECONFIG")
	case err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded):
		return nil, fmt.Errorf("timed out after %s (--timeout): %w", o.timeout, err)
	}
	return result.Report, err
}

// parseName parses a flag of the form [NAMESPACE/]NAME.
func parseName(flag, value, defaultNamespace string) (types.NamespacedName, error) {
	name := types.NamespacedName{Namespace: defaultNamespace, Name: value}
	if before, after, found := strings.Cut(value, "/"); found {
		name.Namespace, name.Name = before, after
		if err := validateNamespace(flag, before); err != nil {
			return name, err
		}
	}
	switch {
	case value == "":
		return name, fmt.Errorf("%s needs a name, as [NAMESPACE/]NAME", flag)
	case len(validation.IsDNS1123Subdomain(name.Name)) > 0:
		return name, fmt.Errorf("%s %q is not a valid name: use [NAMESPACE/]NAME", flag, value)
	}
	return name, nil
}

func validateNamespace(flag, namespace string) error {
	if len(validation.IsDNS1123Label(namespace)) > 0 {
		return fmt.Errorf("%s: %q is not a valid namespace", flag, namespace)
	}
	return nil
}
