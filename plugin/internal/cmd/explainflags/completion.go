package explainflags

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/completion"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// completedKind is a kind whose names are offered.
type completedKind struct {
	model.GroupKind
	// short is the name before the slash.
	short string
	// versions are those that servers have, the newest first.
	versions []string
}

func completedKinds() []completedKind {
	capi := []string{"v1beta2", "v1beta1"}
	return []completedKind{
		{nodepool.NodePoolKind, "np", []string{"v1beta1"}},
		{pools.MachineDeploymentKind, "md", capi},
		{pools.MachinePoolKind, "mp", capi},
		{pools.KubeadmPlaneKind, "kcp", capi},
		{pools.ClusterKind, "cluster", capi},
		{nodepool.HostedClusterKind, "hc", []string{"v1beta1"}},
	}
}

// completePools offers kinds and names as kubectl does: names of pools, "md/" and the like,
// and after that or the word "md" the names of the kind.
func (o *Options) completePools(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	kinds, before := completedKinds(), ""
	word, _, slash := strings.Cut(typed, "/")
	if !slash && len(args) > 0 {
		word = args[0]
	}
	named, ok := poolname.KindsNamed(word)
	ok = ok && (slash || len(args) > 0)
	if slash {
		before = word + "/"
	}
	kinds = slices.DeleteFunc(kinds, func(k completedKind) bool {
		if ok {
			return !slices.Contains(named, strings.ToLower(k.Kind))
		}
		return slash || k.GroupKind == pools.ClusterKind || k.GroupKind == nodepool.HostedClusterKind // a namespace, or names of pools
	})
	var out []string
	for _, name := range o.completedNames(cmd.Context(), kinds) {
		if strings.HasPrefix(before+name, typed) && !slices.Contains(args, before+name) {
			out = append(out, before+name)
		}
	}
	directive := cobra.ShellCompDirectiveNoFileComp
	if !ok && !slash {
		for _, k := range completedKinds() {
			if strings.HasPrefix(k.short, typed) {
				out, directive = append(out, k.short+"/"), directive|cobra.ShellCompDirectiveNoSpace
			}
		}
	}
	return out, directive
}

// completedNames lists the objects of some kinds in the named files, else in the cluster.
func (o *Options) completedNames(ctx context.Context, kinds []completedKind) []string {
	var out []string
	if o.Live() {
		found := make([][]string, len(kinds))
		parallel.Each(len(kinds), kinds, func(i int, k completedKind) {
			for _, version := range k.versions {
				resource := schema.GroupVersionResource{Group: k.Group, Version: version, Resource: strings.ToLower(k.Kind) + "s"}
				if found[i] = completion.LiveNames(ctx, o.Config, resource, o.Namespace()); found[i] != nil {
					break
				}
			}
		})
		out = slices.Concat(found...)
	} else {
		out = o.namesOfFiles(ctx, kinds)
	}
	return lists.Set(out)
}

func (o *Options) namesOfFiles(ctx context.Context, kinds []completedKind) []string {
	ctx, cancel := context.WithTimeout(ctx, completion.Timeout)
	defer cancel()
	opts, load := o.FileOptions(), source.Load
	if o.Demo {
		load = explainrun.LoadDemo
	} else if slices.Contains(opts.Filenames, "-") {
		return nil
	}
	opts.Tolerant = true
	opts.Kinds = func(gk model.GroupKind) bool {
		return slices.ContainsFunc(kinds, func(k completedKind) bool { return k.GroupKind == gk })
	}
	s, err := load(ctx, opts)
	if err != nil {
		return nil
	}
	return lists.Map(s.All(), func(object *model.Object) string { return object.Name })
}
