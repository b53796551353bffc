package completion

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/metadata"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

// Timeout bounds what a press of the tab key may cost.
const Timeout = 2 * time.Second

// completionLimit bounds how many names are asked for.
const completionLimit = 500

// completer offers names. Every failure is silent: a completion that prints
// errors into the command line is worse than none.
type completer struct{ *cli.Shared }

// register gives a completion to every flag of a command and its subcommands that has one.
func (c completer) register(cmd *cobra.Command) {
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if complete := c.of(cmd, f); complete != nil {
			_ = cmd.RegisterFlagCompletionFunc(f.Name, complete) // fails for a flag that has one already
		}
	})
	for _, sub := range cmd.Commands() {
		c.register(sub)
	}
}

// of is nil for a flag that is left to the shell, which offers files.
func (c completer) of(cmd *cobra.Command, f *pflag.Flag) cobra.CompletionFunc {
	if values := cli.Offered(f); len(values) > 0 {
		return among(f, func(*cobra.Command) []string { return values })
	}
	if !cmd.HasParent() {
		return c.ofRoot(f)
	}
	switch f.Name {
	case "contexts":
		return among(f, c.contexts)
	case "cluster":
		return among(f, namesOf("cluster"))
	case "hosted-cluster":
		return among(f, namesOf("hostedcluster"))
	case "configmap-namespace", "flux-namespace", "argocd-namespace":
		return among(f, c.namespaces)
	case "base-ref":
		return among(f, revisions)
	case "upgrade":
		return among(f, components)
	case "allow-warning":
		return among(f, lintRules)
	case "kustomize", "dir", "chart":
		return cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs)
	}
	return nil
}

// ofRoot completes the flags of kubectl.
func (c completer) ofRoot(f *pflag.Flag) cobra.CompletionFunc {
	switch f.Name {
	case "namespace":
		return among(f, c.namespaces)
	case "context":
		return among(f, c.contexts)
	case "cluster":
		return among(f, func(*cobra.Command) []string { return slices.Sorted(maps.Keys(c.kubeconfig().Clusters)) })
	case "user":
		return among(f, func(*cobra.Command) []string { return slices.Sorted(maps.Keys(c.kubeconfig().AuthInfos)) })
	}
	return nil
}

// among offers the values that begin with what is typed; in a list, after its last comma.
func among(f *pflag.Flag, values func(*cobra.Command) []string) cobra.CompletionFunc {
	return func(cmd *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
		if strings.Contains(typed, "=") { // as in sarif=FILE
			return nil, cobra.ShellCompDirectiveDefault
		}
		before := ""
		if f.Value.Type() == "stringSlice" {
			before = typed[:strings.LastIndex(typed, ",")+1]
		}
		given := strings.Split(before, ",")
		directive := cobra.ShellCompDirectiveNoFileComp
		var out []string
		for _, value := range values(cmd) {
			if slices.Contains(given, value) || !strings.HasPrefix(before+value, typed) {
				continue
			}
			out = append(out, before+value)
			if strings.HasSuffix(value, "=") {
				directive |= cobra.ShellCompDirectiveNoSpace
			}
		}
		return out, directive
	}
}

// namesOf asks the command, which completes names behind their kind.
func namesOf(kind string) func(*cobra.Command) []string {
	return func(cmd *cobra.Command) []string {
		if cmd.ValidArgsFunction == nil {
			return nil
		}
		names, _ := cmd.ValidArgsFunction(cmd, []string{kind}, "")
		return names
	}
}

func (c completer) kubeconfig() clientcmdapi.Config {
	raw, _ := c.Config.ToRawKubeConfigLoader().RawConfig()
	return raw
}

func (c completer) contexts(*cobra.Command) []string {
	return slices.Sorted(maps.Keys(c.kubeconfig().Contexts))
}

func (c completer) namespaces(cmd *cobra.Command) []string {
	return LiveNames(cmd.Context(), c.Config, schema.GroupVersionResource{Version: "v1", Resource: "namespaces"}, "")
}

// revisions are the branches and tags of the working directory's repository.
func revisions(cmd *cobra.Command) []string {
	ctx, cancel := context.WithTimeout(cmd.Context(), Timeout)
	defer cancel()
	names, err := git.Run(ctx, ".", "for-each-ref", "--format=%(refname:short)", "refs/heads", "refs/remotes", "refs/tags")
	if err != nil {
		return nil
	}
	return append(strings.Fields(names), "HEAD")
}

func components(*cobra.Command) []string {
	return cli.Keys(lists.Map(provider.Controllers(), func(c *provider.Controller) string { return c.Name }))
}

func lintRules(*cobra.Command) []string {
	var out []string
	for _, rule := range catalog.Rules() {
		if slices.Contains(rule.RunsIn, "lint") {
			out = append(out, rule.ID)
		}
	}
	return out
}

// LiveNames lists names of a resource, as metadata only.
func LiveNames(ctx context.Context, flags *genericclioptions.ConfigFlags, resource schema.GroupVersionResource, namespace string) []string {
	if ctx == nil {
		ctx = context.Background()
	}
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	cfg, err := flags.ToRESTConfig()
	if err != nil {
		return nil
	}
	cfg.Timeout = Timeout
	client, err := metadata.NewForConfig(cfg)
	if err != nil {
		return nil
	}
	var lister metadata.ResourceInterface = client.Resource(resource)
	if namespace != "" {
		lister = client.Resource(resource).Namespace(namespace)
	}
	list, err := lister.List(ctx, metav1.ListOptions{Limit: completionLimit})
	if err != nil {
		return nil
	}
	return lists.Set(lists.Map(list.Items, func(item metav1.PartialObjectMetadata) string { return item.Name }))
}
