package explainflags

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/completion"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

var machineKind = model.GroupKind{Group: model.ClusterKind.Group, Kind: poolname.Machine}

// CompletePoolsAndParts also completes machine/NAME and node/NAME, which only explain accepts.
func (o *Options) CompletePoolsAndParts(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	var kindWord, prefix string
	if word, _, hasSlash := strings.Cut(typed, "/"); hasSlash {
		kindWord, prefix = word, word+"/"
	} else if len(args) > 0 {
		kindWord = args[0]
	}
	if kind := poolname.PartKind(kindWord); kind == poolname.Machine || kind == poolname.Node {
		return offers(prefix, lists.SortedUnique(o.partNames(cmd.Context(), kind)), args, typed), cobra.ShellCompDirectiveNoFileComp
	}

	out, directive := o.completePools(cmd, args, typed)
	_, followsKind := kindsNamedBy(kindWord)
	if kinds := offers("", []string{"machine/", "node/"}, nil, typed); len(kinds) > 0 && !followsKind {
		return append(out, kinds...), directive | cobra.ShellCompDirectiveNoSpace
	}
	return out, directive
}

// partNames returns the names of the Machines, or of the Nodes that Machines and MachinePools refer to.
func (o *Options) partNames(ctx context.Context, kind string) []string {
	var objects []*model.Object
	if o.Live() {
		objects = o.livePoolsAndMachines(ctx)
	} else {
		objects = o.objectsInFiles(ctx, []completedKind{{GroupKind: machineKind}, {GroupKind: model.MachinePoolKind}})
	}

	if kind == poolname.Node {
		return lists.FlatMap(objects, poolname.NodesOf)
	}
	return lists.FilterMap(objects, func(m *model.Object) (string, bool) { return m.Name, m.GroupKind() == machineKind })
}

// livePoolsAndMachines gives up after the timeout. It needs a goroutine, because API discovery takes no context.
func (o *Options) livePoolsAndMachines(ctx context.Context) []*model.Object {
	ctx, cancel := context.WithTimeout(ctx, completion.Timeout)
	defer cancel()

	read := make(chan []*model.Object, 1)
	go func() { read <- o.readPoolsAndMachines(ctx) }()
	select {
	case objects := <-read:
		return objects
	case <-ctx.Done():
		return nil
	}
}

// readPoolsAndMachines reads as explain does, because the Machines of a NodePool are in another namespace. It
// ignores errors.
func (o *Options) readPoolsAndMachines(ctx context.Context) []*model.Object {
	c, err := live.Open(o.Config)
	if err != nil {
		return nil
	}

	var namespaces []string
	if !o.AllNamespaces {
		namespace, _, err := o.Config.ToRawKubeConfigLoader().Namespace()
		if err != nil {
			return nil
		}
		namespaces = []string{namespace}
	}
	s, err := live.Pools(ctx, c, namespaces, nil)
	if err != nil {
		return nil
	}

	// The namespace of a hosted control plane has Machines, but their NodePools are elsewhere.
	if !o.AllNamespaces && len(s.List(machineKind, "")) == 0 {
		if machines, err := live.ListKind(ctx, c, machineKind, namespaces[0]); err == nil {
			return slices.Concat(s.All(), machines.Objects(machineKind))
		}
	}
	return s.All()
}
