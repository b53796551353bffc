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

// Timeout limits how long a completion may take.
const Timeout = 2 * time.Second

// completionLimit is the most names that are requested from a cluster.
const completionLimit = 500

// completer completes flag values. It ignores all errors, because they would be printed into the user's
// command line.
type completer struct{ *cli.Shared }

// register installs the completion functions for the flags of cmd and its subcommands.
func (c completer) register(cmd *cobra.Command) {
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if complete := c.forFlag(cmd, f); complete != nil {
			_ = cmd.RegisterFlagCompletionFunc(f.Name, complete) // It fails only if the flag already has one.
		}
	})
	for _, sub := range cmd.Commands() {
		c.register(sub)
	}
}

// forFlag returns the completion function of a flag, or nil to let the shell offer files.
func (c completer) forFlag(cmd *cobra.Command, f *pflag.Flag) cobra.CompletionFunc {
	if values := cli.Completions(f); len(values) > 0 {
		return completeFrom(f, func(*cobra.Command) []string { return values })
	}
	if !cmd.HasParent() {
		return c.forKubectlFlag(f)
	}
	switch f.Name {
	case "contexts":
		return completeFrom(f, c.contexts)
	case "cluster":
		return completeFrom(f, objectNames("cluster"))
	case "hosted-cluster":
		return completeFrom(f, objectNames("hostedcluster"))
	case "configmap-namespace", "flux-namespace", "argocd-namespace":
		return completeFrom(f, c.namespaces)
	case "base-ref":
		return completeFrom(f, gitRefs)
	case "upgrade":
		return completeFrom(f, controllerNames)
	case "allow-warning":
		return completeFrom(f, lintRules)
	case "kustomize", "dir", "chart":
		return cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs)
	}
	return nil
}

func (c completer) forKubectlFlag(f *pflag.Flag) cobra.CompletionFunc {
	switch f.Name {
	case "namespace":
		return completeFrom(f, c.namespaces)
	case "context":
		return completeFrom(f, c.contexts)
	case "cluster":
		return completeFrom(f, func(*cobra.Command) []string { return slices.Sorted(maps.Keys(c.kubeconfig().Clusters)) })
	case "user":
		return completeFrom(f, func(*cobra.Command) []string { return slices.Sorted(maps.Keys(c.kubeconfig().AuthInfos)) })
	}
	return nil
}

// completeFrom returns a function that offers the values that start with the typed text. For a list
// flag, it completes the item after the last comma.
func completeFrom(f *pflag.Flag, values func(*cobra.Command) []string) cobra.CompletionFunc {
	return func(cmd *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
		if strings.Contains(typed, "=") { // as in sarif=FILE
			return nil, cobra.ShellCompDirectiveDefault
		}
		earlierItems := ""
		if f.Value.Type() == "stringSlice" {
			earlierItems = typed[:strings.LastIndex(typed, ",")+1]
		}
		given := strings.Split(earlierItems, ",")
		directive := cobra.ShellCompDirectiveNoFileComp
		var out []string
		for _, value := range values(cmd) {
			if slices.Contains(given, value) || !strings.HasPrefix(earlierItems+value, typed) {
				continue
			}
			out = append(out, earlierItems+value)
			if strings.HasSuffix(value, "=") {
				directive |= cobra.ShellCompDirectiveNoSpace
			}
		}
		return out, directive
	}
}

// objectNames lists the names of a kind by asking the command to complete the arguments "KIND <tab>".
func objectNames(kind string) func(*cobra.Command) []string {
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

func gitRefs(cmd *cobra.Command) []string {
	ctx, cancel := context.WithTimeout(cmd.Context(), Timeout)
	defer cancel()
	names, err := git.Run(ctx, ".", "for-each-ref", "--format=%(refname:short)", "refs/heads", "refs/remotes", "refs/tags")
	if err != nil {
		return nil
	}
	return append(strings.Fields(names), "HEAD")
}

func controllerNames(*cobra.Command) []string {
	return cli.KeyPrefixes(lists.Map(provider.Controllers(), func(c *provider.Controller) string { return c.Name }))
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

// LiveNames returns the sorted names of a resource in the cluster. It fetches only metadata, and
// ignores errors.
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
	return lists.SortedUnique(lists.Map(list.Items, func(item metav1.PartialObjectMetadata) string { return item.Name }))
}
