package preflight

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/sourceignore"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
)

// initFluxOptions are the flags of `preflight init flux`.
type initFluxOptions struct {
	preflightInitOptions
	source, shard string
	secrets       []string
}

func newInitFluxCommand(sh *cli.Shared) *cobra.Command {
	flux := &install.Flux{Secrets: map[string][]string{}}
	o := &initFluxOptions{preflightInitOptions: preflightInitOptions{Shared: sh, hook: install.Hook{Flux: flux}}}
	cmd := o.newCommand(newPreflightFluxCommand, o.parse)
	cmd.Use = "flux --kustomization NAMESPACE/NAME [--image IMAGE] [-- JOB_FLAG...]"
	cmd.Short = "Generate a preflight for a Flux Kustomization"
	cmd.Example = `  # run this in the root of your repository
  kubectl rollout-pin preflight init flux --kustomization flux-system/clusters --image "$IMAGE" --write`
	flags := cmd.Flags()
	flags.StringVar(&o.target, "kustomization", "", "Flux Kustomization whose revisions the Job checks, as NAMESPACE/NAME")
	flags.StringVar(&o.source, "source", "", "the Kustomization's source, as KIND/[NAMESPACE/]NAME\n"+
		"With this flag, the cluster is not read.")
	flags.StringArrayVar(&o.secrets, "secret", nil, "Secret that the Job may read, as [NAMESPACE/]NAME\n"+
		"Name the Secrets that substituteFrom or valuesFrom refers to.")
	flags.StringVar(&flux.Namespace, "flux-namespace", "", "namespace of Flux's source-controller\n"+
		"Without this flag, it is looked up in the cluster, and is otherwise flux-system.")
	flags.StringVar(&o.shard, "shard", "", "Flux shard of the Kustomization and its source\n"+
		"It is the value of their label "+inspect.ShardLabel+".")
	flags.StringVar(&flux.ServiceAccount, "service-account", "", "ServiceAccount that Flux impersonates to create the Job\n"+
		"The default is that of the checked Kustomization.")
	flags.StringVar(&flux.ChartCredentials, "chart-credentials", "", "Secret with credentials for downloading charts\n"+
		"It is in the Job's namespace, with the key .dockerconfigjson or repositories.yaml. This flag also adds --fetch to the Job.")
	return cmd
}

// parse validates the flags and copies them into o.hook. job has the flags for the Job's own command.
func (o *initFluxOptions) parse(job *pflag.FlagSet) (err error) {
	flux := o.hook.Flux
	if err := cmp.Or(
		validateDNSLabel("--flux-namespace", flux.Namespace), validateDNSLabel("--shard", o.shard),
		validateNames("--service-account", flux.ServiceAccount), validateNames("--chart-credentials", flux.ChartCredentials),
	); err != nil {
		return err
	}
	if o.hook.Target, err = parseName("--kustomization", o.target, cmp.Or(flux.Namespace, install.FluxNamespace)); err != nil {
		return err
	}
	for _, value := range o.secrets {
		secret, err := parseName("--secret", value, o.hook.Target.Namespace)
		if err != nil {
			return err
		}
		flux.Secrets[secret.Namespace] = lists.SortedUnique(append(flux.Secrets[secret.Namespace], secret.Name))
	}
	if o.shard != "" {
		flux.Labels = map[string]string{inspect.ShardLabel: o.shard}
	}
	if flux.Fetch, err = job.GetBool("fetch"); err != nil {
		return err
	}
	if flux.ChartCredentials != "" && !flux.Fetch {
		if job.Changed("fetch") {
			return errors.New("--chart-credentials are only used to fetch charts: remove --fetch=false")
		}
		flux.Fetch = true
		o.hook.Args = append(o.hook.Args, "--fetch")
	}
	ignored, _ := os.ReadFile(sourceignore.IgnoreFile) // The file is optional.
	flux.IgnoreFile = string(ignored)
	flux.ApprovalsDir = approvalsDir(o.Shared)
	return o.parseSource()
}

func (o *initFluxOptions) parseSource() error {
	if o.source == "" {
		return nil
	}
	kind, name, _ := strings.Cut(o.source, "/")
	if !slices.Contains([]string{"GitRepository", "OCIRepository", "Bucket", "ExternalArtifact"}, kind) {
		return fmt.Errorf("--source %q: use KIND/NAME with GitRepository, OCIRepository, Bucket or ExternalArtifact", o.source)
	}
	source, err := parseName("--source", name, o.hook.Target.Namespace)
	ref := &o.hook.Flux.Source
	ref.Kind, ref.Namespace, ref.Name = kind, source.Namespace, source.Name
	o.offline = true
	return err
}
