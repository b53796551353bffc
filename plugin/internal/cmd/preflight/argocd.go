package preflight

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
)

// preflightArgoCDOptions are the flags of `preflight argocd`.
type preflightArgoCDOptions struct {
	preflightOptions
	application, address, serverName, tokenFile, caFile string

	name   types.NamespacedName
	server *url.URL
}

func newPreflightArgoCDCommand(sh *cli.Shared) *cobra.Command {
	o := &preflightArgoCDOptions{}
	cmd := &cobra.Command{
		Use:   "argocd --application NAME",
		Short: "Check the running sync of an Argo CD Application",
		Long: `Check the sync that an Argo CD Application is running. The PreSync Job that "preflight init argocd"
generates runs this command.

The command gets the manifests of the sync from the Argo CD API, and compares them with the live
cluster. It needs an Argo CD API token, for which permission to read that one Application is enough.

The command exits with 1 if it blocks the sync, and with 2 if it could not check the sync.`,
		Example: `  kubectl rollout-pin preflight argocd --application clusters --argocd-server argocd.example.com --argocd-token-file token`,
		Args:    cli.NoArgs("application"),
	}
	o.bind(sh, cmd, o)
	flags := cmd.Flags()
	flags.StringVar(&o.application, "application", "", "Application to check, as [NAMESPACE/]NAME")
	flags.StringVar(&o.address, "argocd-server", "", "HTTPS address of Argo CD (default: $ARGOCD_SERVER)")
	flags.StringVar(&o.serverName, "argocd-server-name", "", "name that Argo CD's certificate must be valid for (default: the host of --argocd-server)")
	flags.StringVar(&o.tokenFile, "argocd-token-file", "", "file with the Argo CD API token (default: the token in $ARGOCD_AUTH_TOKEN)")
	flags.StringVar(&o.caFile, "argocd-ca-file", "", "PEM file with the CA of Argo CD's certificate (default: the system's CAs)")
	return cmd
}

// Validate parses the name and the address.
func (o *preflightArgoCDOptions) Validate() (err error) {
	if o.name, err = parseName("--application", o.application, ""); err != nil {
		return err
	}
	o.subject = "Application " + o.application
	if o.server, err = hooks.ParseServer(cmp.Or(o.address, os.Getenv("ARGOCD_SERVER"))); err != nil {
		return fmt.Errorf("--argocd-server: %w", err)
	}
	return nil
}

// Next gets the manifests of the sync that is waiting for this PreSync hook.
func (o *preflightArgoCDOptions) Next(ctx context.Context, read hooks.Reader, _ manifest.Parser) (*checkrun.NextSync, error) {
	client, err := o.client()
	if err != nil {
		return nil, err
	}
	running, err := client.RunningSync(ctx, o.name)
	if err != nil {
		return nil, err
	}
	o.revision = strings.Join(running.Revisions, ", ")
	plan := func(options pipeline.Options, _ func(string)) (*hooks.Plan, error) {
		planned, err := running.Plan(ctx, read, options.Parse)
		if err == nil && o.Loaded.File == "" && len(o.machineKinds) == 0 { // The Job has no settings file, and no kinds.
			planned.NotEvaluated = append(planned.NotEvaluated, customKindNotes(planned.CustomKinds())...)
		}
		return planned, err
	}

	// An approval is a manifest that permits a rollout. The Job has no clone of the repository, so it
	// knows none besides those in the sync. The other two fields are for the advice on how to add one.
	approvals := checkrun.Approvals{
		Ledger:        approval.NewLedger(),
		DeliveredFrom: running.ApprovalsDir,
		NeedsFetch:    running.HasRemoteSources,
	}
	return &checkrun.NextSync{Plan: plan, Approvals: approvals}, nil
}

const maxCredentialBytes = 8 << 20

func (o *preflightArgoCDOptions) client() (client *hooks.ArgoCD, err error) {
	token := []byte(os.Getenv("ARGOCD_AUTH_TOKEN"))
	var ca []byte
	if o.tokenFile != "" {
		// The error omits the path, in case the user passed the token itself.
		if token, err = inputfile.Read(o.tokenFile, maxCredentialBytes); err != nil {
			return nil, fmt.Errorf("--argocd-token-file: %w; create the Job's Secret with the token.sh that preflight init writes", errors.Unwrap(err))
		}
	}
	if o.caFile != "" {
		if ca, err = inputfile.Read(o.caFile, maxCredentialBytes); err != nil {
			return nil, fmt.Errorf("--argocd-ca-file: %w; add the key ca.crt to the Job's Secret", err)
		}
	}
	return hooks.NewArgoCD(o.server, o.serverName, string(token), ca)
}
