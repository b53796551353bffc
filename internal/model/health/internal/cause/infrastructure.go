package cause

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// Reasons for a missing infrastructure object of the cluster. Most providers then silently stop
// reconciling machines.
const (
	// InfrastructureDeleted means that it is gone, or is being deleted before the machines.
	InfrastructureDeleted = "InfrastructureDeleted"
	// InfrastructureNotFound means that it is gone, or only missing from the input.
	InfrastructureNotFound = "InfrastructureNotFound"
)

// needsProvider reports whether an unmet step waits for the infrastructure provider.
func needsProvider(in Input, u steps.Unmet) bool {
	switch {
	case u.IsTerminalFailure:
		return false
	case u.Step == steps.CreateInstance, u.Step == steps.DeleteInstance:
		return true
	}
	return isInfrastructureOf(in, u, u.Cause().Object)
}

func isInfrastructureOf(in Input, u steps.Unmet, o *model.Object) bool {
	parts := cmp.Or(u.Object.Infrastructure, in.Tree.Infrastructure).Subtree()
	return slices.ContainsFunc(parts, func(part *tree.Object) bool { return part.Object == o })
}

// deletedInfrastructure returns a cause chain that blames the cluster's infrastructure object, such as
// an AWSCluster, if the input proves its deletion.
func deletedInfrastructure(in Input, u steps.Unmet) []chain.Link {
	ref := in.Tree.ClusterInfrastructureReference()
	if ref.Name == "" || !needsProvider(in, u) {
		return nil
	}

	if o := in.Tree.ClusterInfrastructure; o != nil {
		if !o.Deleting {
			return nil
		}
		message := "it has been deleting for " + in.Pool.ChainReader().Age(o.DeletedAt) + ", although machines still need it"
		return []chain.Link{{Object: o.Object, Reason: InfrastructureDeleted, Message: message, Since: o.DeletedAt, Significance: chain.ReportsError}}
	}

	reason := in.Tree.Cluster.Condition("InfrastructureReady").Reason
	clusterReportsDeletion := reason == "Deleted" || reason == "DoesNotExist"
	if !clusterReportsDeletion && mayExistOutsideInput(in, ref) {
		return nil
	}
	return infrastructureLink(in, InfrastructureDeleted, "does not exist, and the provider needs it to create or delete an instance")
}

// possiblyDeletedInfrastructure names the cluster's infrastructure object if the input lacks it, and
// the provider's machine or pool gives no reason for the wait.
func possiblyDeletedInfrastructure(in Input, u steps.Unmet) []chain.Link {
	if !needsProvider(in, u) || !providerIsSilent(in, u) {
		return nil
	}
	if !mayExistOutsideInput(in, in.Tree.ClusterInfrastructureReference()) || deletedInfrastructure(in, u) != nil {
		return nil // the input shows whether it exists
	}
	return infrastructureLink(in, InfrastructureNotFound, "was not found, and the provider cannot create or delete an instance without it")
}

func mayExistOutsideInput(in Input, ref model.Reference) bool {
	return len(in.Tree.NotInInput(ref)) > 0
}

// providerIsSilent reports whether the provider's object exists, but gives no reason for the wait.
func providerIsSilent(in Input, u steps.Unmet) bool {
	o := cmp.Or(u.Object.Infrastructure, in.Tree.Infrastructure)
	link := u.Cause()

	switch {
	case o == nil:
		return false
	case steps.IsDeletion(u.Step):
		return link.Significance < chain.ReportsDetails // a deleting object always gets a link, if only about its finalizers
	}
	return link.Object == o.Object && link.Significance == chain.ReportsNothing
}

func infrastructureLink(in Input, reason, fact string) []chain.Link {
	ref := in.Tree.ClusterInfrastructureReference()
	return []chain.Link{{
		Object:  in.Tree.Cluster.Object,
		Reason:  reason,
		Message: "its " + ref.Kind + " " + ref.Name + " " + fact,
		At:      in.Tree.Cluster.Find("spec", "infrastructureRef"),
	}}
}
