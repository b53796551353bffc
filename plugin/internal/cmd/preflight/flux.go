package preflight

import (
	"cmp"
	"context"
	"path"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/checkflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
)

// preflightFluxOptions are the flags of `preflight flux`.
type preflightFluxOptions struct {
	preflightOptions
	kustomization, preflight string

	// gatedKustomization is the one to check. runnerKustomization is the one that runs this Job.
	gatedKustomization, runnerKustomization types.NamespacedName
}

func newPreflightFluxCommand(sh *cli.Shared) *cobra.Command {
	o := &preflightFluxOptions{}
	cmd := &cobra.Command{
		Use:   "flux --kustomization NAMESPACE/NAME",
		Short: "Check the revision that a Flux Kustomization is about to apply",
		Long: `Check the revision that a Flux Kustomization is about to apply. The Job that "preflight init flux"
generates runs this command.

The command downloads the artifact of the Kustomization's source from source-controller, so it needs
network access to source-controller. It verifies the artifact's digest, renders the manifests as
Flux would, and compares them with the live cluster. To find the objects that Flux would delete, it
reads the Kustomization's inventory.

The command exits with 1 if it blocks the revision, and with 2 if it could not check the revision.`,
		Example: `  kubectl rollout-pin preflight flux --kustomization flux-system/clusters --require-approval`,
		Args:    cli.NoArgs("kustomization"),
	}
	o.bind(sh, cmd, o)
	flags := cmd.Flags()
	flags.StringVar(&o.kustomization, "kustomization", "", "Kustomization to check, as NAMESPACE/NAME")
	flags.StringVar(&o.preflight, "preflight", "", "the Kustomization that runs this Job\n"+
		"It must be at the source's revision. The default is the checked Kustomization's name followed by -preflight, if that exists.")
	o.flags.Expose(checkflags.RemoteSourceFlags...)
	return cmd
}

// Validate parses the names.
func (o *preflightFluxOptions) Validate() (err error) {
	if o.gatedKustomization, err = parseName("--kustomization", o.kustomization, cmp.Or(*o.Config.Namespace, "flux-system")); err != nil {
		return err
	}
	o.subject = "Kustomization " + o.gatedKustomization.String()
	o.runnerKustomization, err = parseName("--preflight", cmp.Or(o.preflight, hooks.RunnerName(o.gatedKustomization.Name)), o.gatedKustomization.Namespace)
	return err
}

// Next downloads the source's current artifact, and returns its approvals and a function to render it.
func (o *preflightFluxOptions) Next(ctx context.Context, read hooks.Reader, parse manifest.Parser) (*checkrun.NextSync, error) {
	// The default runner may be missing, as in a run by hand. One that --preflight names must exist.
	getRunner := read
	if o.preflight != "" {
		getRunner = read.Require
	}
	runner, err := getRunner(ctx, hooks.KustomizationRef(o.runnerKustomization.Namespace, o.runnerKustomization.Name))
	if err != nil {
		return nil, err
	}
	next, err := hooks.NextReconciliation(ctx, read, hooks.KustomizationRef(o.gatedKustomization.Namespace, o.gatedKustomization.Name), runner)
	if err != nil {
		return nil, err
	}
	o.revision = next.Revision
	revisionSettings, err := o.settingsOf(next)
	if err != nil {
		return nil, err
	}
	approvals, err := readApprovals(next, cmp.Or(o.Loaded.ApprovalsDir, revisionSettings.ApprovalsDir), parse)
	if err != nil {
		return nil, err
	}
	plan := func(options pipeline.Options, trust func(string)) (*hooks.Plan, error) {
		return next.Plan(ctx, options.Renderer(), trust)
	}
	return &checkrun.NextSync{Plan: plan, Approvals: approvals, Files: next.Files, Settings: revisionSettings}, nil
}

// settingsOf parses the artifact's settings. Only approvalsDir and stricter limits take effect, or a commit could
// switch off its own check. So invalid settings are no error if the Job has its own approvalsDir.
func (o *preflightFluxOptions) settingsOf(next *hooks.Reconciliation) (*config.Loaded, error) {
	if text, err := next.Files.ReadFile(config.FileName); err == nil {
		if parsed, err := config.Parse(text, config.FileName); err == nil || o.Loaded.ApprovalsDir == "" {
			return parsed, err
		}
	}
	return new(config.Loaded), nil
}

// readApprovals reads the artifact's approvals, which are manifests that permit a rollout, whether or not
// Flux applies them. If dir names a folder, only those in it count.
func readApprovals(next *hooks.Reconciliation, dir string, parse manifest.Parser) (checkrun.Approvals, error) {
	manifests, err := next.Approvals(path.Clean(dir), parse)
	if err != nil {
		return checkrun.Approvals{}, err
	}
	approvals := checkrun.Approvals{Ledger: approval.NewLedger(), OnlyLedger: dir != ""}
	err = approvals.Ledger.Add(manifests)
	return approvals, err
}
