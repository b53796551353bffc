package cause

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Reasons for a missing infrastructure object of the cluster. Most providers then silently stop
// reconciling machines.
const (
	// InfrastructureDeleted means that it is gone, or is being deleted before the machines.
	InfrastructureDeleted = "InfrastructureDeleted"
	// InfrastructureNotFound means that it is gone, or only missing from the input.
	InfrastructureNotFound = "InfrastructureNotFound"
)

// deletedInfrastructure blames the cluster's infrastructure object if the input proves its deletion, and
// otherwise returns nil. If a user deletes all manifests at once, the AWSCluster can go before the
// Machines. The provider then no longer deletes their instances, and reports nothing on them.
func deletedInfrastructure(analysis Analysis, unmet steps.Unmet) []chain.Link {
	ref := analysis.Tree.ClusterInfrastructureReference()
	if ref.Name == "" || !needsProvider(analysis, unmet) {
		return nil
	}

	if o := analysis.Tree.ClusterInfrastructure; o != nil {
		if !o.Deleting {
			return nil
		}
		message := "it has been deleting for " + analysis.Input.ChainReader().Age(o.DeletedAt) + ", although machines still need it"
		return []chain.Link{{Object: o.Object, Reason: InfrastructureDeleted, Message: message, Since: o.DeletedAt, Significance: chain.ReportsError}}
	}

	reason := analysis.Tree.Cluster.Condition("InfrastructureReady").Reason
	clusterReportsDeletion := reason == "Deleted" || reason == "DoesNotExist"
	if !clusterReportsDeletion && mayExistOutsideInput(analysis, ref) {
		return nil
	}
	return infrastructureLink(analysis, InfrastructureDeleted, "does not exist, and the provider needs it to create or delete an instance")
}

// possiblyDeletedInfrastructure names the cluster's infrastructure object if the input lacks it, and
// the provider's machine or pool gives no reason for the wait.
func possiblyDeletedInfrastructure(analysis Analysis, unmet steps.Unmet) []chain.Link {
	if !needsProvider(analysis, unmet) || !providerIsSilent(analysis, unmet) {
		return nil
	}
	if !mayExistOutsideInput(analysis, analysis.Tree.ClusterInfrastructureReference()) || deletedInfrastructure(analysis, unmet) != nil {
		return nil // the input shows whether it exists
	}
	return infrastructureLink(analysis, InfrastructureNotFound, "was not found, and the provider cannot create or delete an instance without it")
}

// needsProvider reports whether an unmet step waits for the infrastructure provider.
func needsProvider(analysis Analysis, unmet steps.Unmet) bool {
	switch {
	case unmet.IsTerminalFailure:
		return false
	case unmet.Step == steps.CreateInstance, unmet.Step == steps.DeleteInstance:
		return true
	}
	return isInfrastructureOf(analysis, unmet, unmet.RootCause().Object)
}

func isInfrastructureOf(analysis Analysis, unmet steps.Unmet, o *model.Object) bool {
	parts := cmp.Or(unmet.Object.Infrastructure, analysis.Tree.Infrastructure).Subtree()
	return slices.ContainsFunc(parts, func(part *tree.Object) bool { return part.Object == o })
}

func mayExistOutsideInput(analysis Analysis, ref model.Reference) bool {
	return len(analysis.Tree.NotInInput(ref)) > 0
}

// providerIsSilent reports whether the provider's object exists, but gives no reason for the wait.
func providerIsSilent(analysis Analysis, unmet steps.Unmet) bool {
	o := cmp.Or(unmet.Object.Infrastructure, analysis.Tree.Infrastructure)
	link := unmet.RootCause()

	switch {
	case o == nil:
		return false
	case steps.IsDeletion(unmet.Step):
		return link.Significance < chain.ReportsDetails // a deleting object always gets a link, if only about its finalizers
	}
	return link.Object == o.Object && link.Significance == chain.ReportsNothing
}

func infrastructureLink(analysis Analysis, reason, fact string) []chain.Link {
	ref := analysis.Tree.ClusterInfrastructureReference()
	return []chain.Link{{
		Object:  analysis.Tree.Cluster.Object,
		Reason:  reason,
		Message: "its " + ref.Kind + " " + ref.Name + " " + fact,
		At:      analysis.Tree.Cluster.Find("spec", "infrastructureRef"),
	}}
}
