package preflight

import (
	"cmp"
	"errors"
	"fmt"
	"path"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// initArgoCDOptions are the flags of `preflight init argocd`.
type initArgoCDOptions struct {
	preflightInitOptions
	server              string
	systemCA, serviceCA bool
}

func newInitArgoCDCommand(sh *cli.Shared) *cobra.Command {
	argo := &install.ArgoCD{}
	o := &initArgoCDOptions{preflightInitOptions: preflightInitOptions{Shared: sh, hook: install.Hook{ArgoCD: argo}}}
	cmd := o.newCommand(newPreflightArgoCDCommand, o.parse)
	cmd.Use = "argocd --application NAME [--image IMAGE] [-- JOB_FLAG...]"
	cmd.Short = "Generate a PreSync hook and admission policies for an Argo CD Application or ApplicationSet"
	cmd.Example = `  # run this in the root of your repository
  kubectl rollout-pin preflight init argocd --application clusters -n clusters --image "$IMAGE" --write`
	flags := cmd.Flags()
	flags.StringVar(&o.target, "application", "", "Application or ApplicationSet to check, as [NAMESPACE/]NAME\n"+
		"A * in NAME matches several Applications.")
	flags.StringVar(&argo.Project, "project", "", "Argo CD project of the Application\n"+
		"Without this flag, it is looked up in the cluster or the repository, and is otherwise the project named default.")
	flags.StringVar(&argo.Namespace, "argocd-namespace", "", "namespace in which Argo CD runs (default: looked up in the cluster, or else argocd)")
	flags.StringVar(&argo.Service, "argocd-service", "", "name of the Service of Argo CD's API server\n"+
		"Without this flag, it is looked up in the cluster, and is otherwise argocd-server.")
	flags.StringVar(&o.server, "argocd-server", "", "HTTPS address at which the Job reaches Argo CD\n"+
		"The default is the Service of Argo CD's API server.")
	flags.StringVar(&argo.ServerName, "argocd-server-name", "", "host name in Argo CD's certificate, if it differs from the address")
	flags.StringVar(&argo.Account, "argocd-account", "", "ServiceAccount of Argo CD's application controller\n"+
		"Set this flag if the controller needs a Role to create the Job.")
	flags.BoolVar(&o.systemCA, "system-ca", false, "verify Argo CD's certificate with the public certificate authorities\n"+
		"By default, the Job uses ca.crt in its Secret.")
	flags.BoolVar(&o.serviceCA, "service-ca", false, "verify Argo CD's certificate with OpenShift's service CA")
	return cmd
}

// parse validates the flags and copies them into o.hook. job has the flags for the Job's own command.
func (o *initArgoCDOptions) parse(job *pflag.FlagSet) (err error) {
	argo := o.hook.ArgoCD
	if err := cmp.Or(
		validateDNSLabel("--argocd-namespace", argo.Namespace), validateDNSLabel("--argocd-service", argo.Service),
		validateNames("--project", argo.Project), validateNames("--argocd-server-name", argo.ServerName), validateNames("--argocd-account", argo.Account),
	); err != nil {
		return err
	}
	switch {
	case o.systemCA && o.serviceCA:
		return errors.New("pass --system-ca or --service-ca, not both")
	case o.systemCA:
		argo.CA = install.SystemCA
	case o.serviceCA:
		argo.CA = install.ServiceCA
	}
	if o.server != "" {
		if argo.Server, err = hooks.ParseServer(o.server); err != nil {
			return fmt.Errorf("--argocd-server: %w", err)
		}
	}
	if argo.ReportOnly, err = job.GetBool("report-only"); err != nil {
		return err
	}
	argo.ReportOnly = argo.ReportOnly || o.reportOnly

	target, err := parsePattern("--application", o.target)
	if inspect.IsPattern(target.Name) {
		argo.Pattern = target.Name
	}
	o.hook.Target = types.NamespacedName{Namespace: target.Namespace, Name: install.HookName(target.Name)}
	return err
}

// parsePattern is like parseName, but accepts * in the name.
func parsePattern(flag, value string) (types.NamespacedName, error) {
	namespace, pattern := path.Split(value)
	if !inspect.IsPattern(pattern) {
		return parseName(flag, value, "")
	}

	name, err := parseName(flag, namespace+install.HookName(pattern), "")
	if err != nil {
		return name, fmt.Errorf("%s %q is not a valid pattern: use [NAMESPACE/]NAME, with * for any part of NAME", flag, value)
	}
	name.Name = pattern
	return name, nil
}
