package explainflags

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/parallel"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/completion"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// completedKind is a kind whose object names the shell can complete.
type completedKind struct {
	model.GroupKind
	// shortName is the kind's abbreviation, such as "md" in md/NAME.
	shortName string
	// versions are the API versions to try, newest first.
	versions []string
}

func completedKinds() []completedKind {
	capi := []string{"v1beta2", "v1beta1"}
	return []completedKind{
		{model.NodePoolKind, "np", []string{"v1beta1"}},
		{model.MachineDeploymentKind, "md", capi},
		{model.MachinePoolKind, "mp", capi},
		{model.KubeadmControlPlaneKind, "kcp", capi},
		{model.ClusterKind, "cluster", capi},
		{nodepool.HostedClusterKind, "hc", []string{"v1beta1"}},
	}
}

// completePools completes pool arguments as kubectl does:
//
//	explain md/<tab>        md/NAME for each MachineDeployment
//	explain md <tab>        NAME for each MachineDeployment
//	explain <tab>           the names of all pools, and prefixes such as md/
//	explain NAMESPACE/<tab> nothing
func (o *Options) completePools(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	offer := func(kinds []completedKind, prefix string) []string {
		return offers(prefix, o.objectNames(cmd.Context(), kinds), args, typed)
	}

	directive := cobra.ShellCompDirectiveNoFileComp
	if word, _, hasSlash := strings.Cut(typed, "/"); hasSlash {
		kinds, _ := kindsNamedBy(word)
		return offer(kinds, word+"/"), directive
	}
	if len(args) > 0 {
		if kinds, isKind := kindsNamedBy(args[0]); isKind {
			return offer(kinds, ""), directive
		}
	}

	out := offer(lists.Filter(completedKinds(), completedKind.isPool), "")
	for _, k := range completedKinds() {
		if strings.HasPrefix(k.shortName, typed) {
			out = append(out, k.shortName+"/")
			directive |= cobra.ShellCompDirectiveNoSpace
		}
	}
	return out, directive
}

// offers puts the prefix before each name, and returns those that fit what is typed and are not yet arguments.
func offers(prefix string, names, args []string, typed string) []string {
	return lists.FilterMap(names, func(name string) (string, bool) {
		return prefix + name, strings.HasPrefix(prefix+name, typed) && !slices.Contains(args, prefix+name)
	})
}

func kindsNamedBy(word string) (kinds []completedKind, isKind bool) {
	names, isKind := poolname.ParseKinds(word)
	if !isKind {
		return nil, false
	}
	return lists.Filter(completedKinds(), func(k completedKind) bool { return slices.Contains(names, strings.ToLower(k.Kind)) }), true
}

func (k completedKind) isPool() bool {
	return k.GroupKind != model.ClusterKind && k.GroupKind != nodepool.HostedClusterKind
}

// objectNames returns the names of the objects of these kinds, from the cluster or the input files.
func (o *Options) objectNames(ctx context.Context, kinds []completedKind) []string {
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
		out = lists.Map(o.objectsInFiles(ctx, kinds), nameOf)
	}
	return lists.SortedUnique(out)
}

func nameOf(o *model.Object) string { return o.Name }

func (o *Options) objectsInFiles(ctx context.Context, kinds []completedKind) []*model.Object {
	ctx, cancel := context.WithTimeout(ctx, completion.Timeout)
	defer cancel()
	opts := o.FileOptions()
	load := source.Load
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
	return s.All()
}
