package completion

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/metadata"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
)

// Timeout bounds what a press of the tab key may cost.
const Timeout = 2 * time.Second

// completionLimit bounds how many names are asked for.
const completionLimit = 500

// completer offers names. Every failure is silent: a completion that prints
// errors into the command line is worse than none.
type completer struct{ *cli.Shared }

func (c completer) contexts(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	raw, err := c.Config.ToRawKubeConfigLoader().RawConfig()
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return slices.Sorted(maps.Keys(raw.Contexts)), cobra.ShellCompDirectiveNoFileComp
}

func (c completer) namespaces(cmd *cobra.Command, _ []string, _ string) ([]string, cobra.ShellCompDirective) {
	return LiveNames(cmd.Context(), c.Config, schema.GroupVersionResource{Version: "v1", Resource: "namespaces"}, ""), cobra.ShellCompDirectiveNoFileComp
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
