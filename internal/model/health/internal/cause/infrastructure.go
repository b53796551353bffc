package cause

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
)

// A provider reconciles no machine without the infrastructure object of its cluster, and most say nothing about that.
const (
	// InfrastructureDeleted is such an object that is gone, or is being deleted before the machines.
	InfrastructureDeleted = "InfrastructureDeleted"
	// InfrastructureNotFound is one that may be gone, or may only be missing from the input.
	InfrastructureNotFound = "InfrastructureNotFound"
)

// needsProvider reports whether a step waits for the infrastructure provider.
func needsProvider(in Input, u steps.Unmet) bool {
	switch {
	case u.Terminal:
		return false
	case u.Step == steps.CreateInstance, u.Step == steps.DeleteInstance:
		return true
	}
	return isProviders(in, u, u.Cause().Object)
}

// isProviders reports whether an object is the infrastructure of a step's Machine or MachinePool, or behind it.
func isProviders(in Input, u steps.Unmet, o *model.Object) bool {
	parts := cmp.Or(u.Object.Infrastructure, in.Infrastructure).Subtree()
	return slices.ContainsFunc(parts, func(part *tree.Object) bool { return part.Object == o })
}

// deletedInfrastructure explains an instance that is not created or deleted, if the input proves it.
func deletedInfrastructure(in Input, u steps.Unmet) []chain.Link {
	ref := in.ClusterInfrastructureReference()
	if ref.Name == "" || !needsProvider(in, u) {
		return nil
	}

	if o := in.ClusterInfrastructure; o != nil {
		if !o.Deleting {
			return nil
		}
		message := "it has been deleting for " + in.Chains().Age(o.Deleted) + ", although machines still need it"
		return []chain.Link{{Object: o.Object, Reason: InfrastructureDeleted, Message: message, Since: o.Deleted, Weight: chain.Failed}}
	}

	reason := in.Cluster.Condition("InfrastructureReady").Reason
	clusterSaysSo := reason == "Deleted" || reason == "DoesNotExist"
	if !clusterSaysSo && len(in.Lacking(ref)) > 0 {
		return nil
	}
	return infrastructureLink(in, InfrastructureDeleted, "does not exist, and the provider needs it to create or delete an instance")
}

// unseenInfrastructure names the object if the input only suggests that it is gone: it has the
// provider's machine or pool, which does not say why nothing happens.
func unseenInfrastructure(in Input, u steps.Unmet) []chain.Link {
	switch {
	case !needsProvider(in, u), !providerIsSilent(in, u):
		return nil
	case len(in.Lacking(in.ClusterInfrastructureReference())) == 0, deletedInfrastructure(in, u) != nil:
		return nil // the input shows whether it exists
	}
	return infrastructureLink(in, InfrastructureNotFound, "was not found, and the provider cannot create or delete an instance without it")
}

func providerIsSilent(in Input, u steps.Unmet) bool {
	o := cmp.Or(u.Object.Infrastructure, in.Infrastructure)
	link := u.Cause()

	switch {
	case o == nil:
		return false
	case steps.OfDeletion(u.Step):
		return link.Weight < chain.Explained
	}
	return link.Object == o.Object && link.Weight == chain.Silent
}

func infrastructureLink(in Input, reason, fact string) []chain.Link {
	ref := in.ClusterInfrastructureReference()
	return []chain.Link{{
		Object:  in.Cluster.Object,
		Reason:  reason,
		Message: "its " + ref.Kind + " " + ref.Name + " " + fact,
		At:      in.Cluster.Find("spec", "infrastructureRef"),
	}}
}
