// Package preflight is the `preflight` command, a hook that checks each Flux or Argo CD sync.
package preflight

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/checkflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

// defaultPreflightTimeout leaves time to explain a failure before the Job's deadline.
const defaultPreflightTimeout = 4 * time.Minute

// preflightFlags are the flags of the `check` command that the Job has too.
var preflightFlags = []string{
	"no-rollout", "require-approval", "max-machines", "gate-scale-down", "max-minor-skew", "profile", "feature-gates", "checks", "now",
	"output", "report", "fail-on", "require-complete", "baseline", "no-suppressions", "limit", "compact", "color",
}

// preflightOptions are the flags that the Flux and Argo CD hooks share.
type preflightOptions struct {
	*cli.Shared
	flags *checkflags.Flags

	machineKinds   []string
	ignoreFlags    []string
	terminationLog string
	timeout        time.Duration

	// permissions are the parsed ignoreFlags.
	permissions []suppress.Ignore

	// subject and revision identify the sync in the summary. The subcommand sets each as soon as it is
	// known, so that a check that fails later can still name them.
	subject, revision string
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
	flags.Lookup("no-rollout").DefValue = "true" // This is only for the help text; evaluate applies the default.
	flags.BoolVar(&o.flags.Output.ReportOnly, "report-only", false, "report the problems that would block the sync, but exit with 0 so that the sync proceeds")
	flags.StringSliceVar(&o.machineKinds, "machine-kinds", nil, "custom resources from which a controller creates machines, as Kind.group; adds to the setting machineKinds")
	flags.StringArrayVar(&o.ignoreFlags, "ignore", nil, "entry of the setting ignore that has actions, as JSON; preflight init copies these from your settings")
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
	for i, text := range o.ignoreFlags {
		permission, err := config.ParsePermission(text)
		if err != nil {
			return fmt.Errorf("--ignore: %w; %s", err, permissionAdvice)
		}
		permission.Path = fmt.Sprintf("--ignore[%d]", i)
		o.permissions = append(o.permissions, permission)
	}
	return o.flags.Output.Validate()
}

func isNegative(limit *int) bool { return limit != nil && *limit < 0 }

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
