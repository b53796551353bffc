package health

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// objectsToFetch lists the objects that the input lacks, and that could change the assessment. A run
// against a cluster starts with a few kinds, then fetches these, and assesses again. Each
// costs a request, so a step that is within its time limit asks for less than a failing one.
func objectsToFetch(analysis cause.Analysis, diagnosis cause.Diagnosis, others *otherPools) []model.Reference {
	refs := analysis.Tree.NotInInput(diagnosis.Controllers...) // the Deployments of those controllers
	for _, m := range analysis.Tree.Machines {
		refs = append(refs, tree.UnresolvedReferences(m.WithProviderObjects()...)...)
	}

	for _, unmet := range analysis.Steps.StillWaiting {
		refs = append(refs, objectsForTimeLimit(analysis.Tree, unmet)...)
	}
	if len(analysis.Steps.OverdueOrBlocking) > 0 {
		refs = append(refs, objectsForFailure(analysis)...)
	}

	// The failure of a pool that this one waits for, such as the control plane, can be the cause.
	for _, other := range others.assessed {
		refs = append(refs, missingList(analysis.Tree, tree.ClusterAPIKind("Machine"), other.Pool)...)
		refs = append(refs, other.missingObjects...)
	}

	needsExplanation := diagnosis.Health != Healthy && diagnosis.Health != Unknown
	lacksCluster := analysis.Tree.Cluster == nil && analysis.Tree.ClusterAPIPool != nil
	if needsExplanation && lacksCluster {
		refs = append(refs, missingList(analysis.Tree, tree.ClusterAPIKind("Cluster"), analysis.Tree.ClusterAPIPool.Object)...)
	}
	return refs
}

// objectsForTimeLimit lists what can change when a step becomes overdue. For example, the startup timeout
// of a MachineHealthCheck gives a Node more time to join.
func objectsForTimeLimit(t *tree.Tree, unmet steps.Unmet) []model.Reference {
	var refs []model.Reference
	switch unmet.Step {
	case OperatorReconcile:
		refs = missingList(t, EventKind, t.Pool.Object)
	case ObserveEdit:
		refs = t.NotInInput(t.ControllersNeededBy(unmet.Object.Object)...)
	case BootstrapData:
		refs = tree.UnresolvedReferences(t.Pool.WithProviderObjects()...)
	case JoinNode:
		refs = missingList(t, tree.ClusterAPIKind("MachineHealthCheck"), unmet.Object.Object)
	default:
	}

	if !steps.IsCreation(unmet.Step) {
		return refs
	}
	if !t.EverInitialized() { // The cluster may have no API server yet, which a new machine waits for.
		return append(refs, missingClusterObjects(t)...)
	}
	// The control plane shows whether it delayed a machine, which would otherwise look like a
	// remediation loop.
	return append(refs, t.NotInInput(t.ControlPlaneReference())...)
}

// objectsForOldestWait lists what can explain the one step that is shown before it is overdue.
func objectsForOldestWait(t *tree.Tree, oldestWait cause.Diagnosis) []model.Reference {
	if oldestWait.Blamed == nil {
		return nil
	}
	return append(t.NotInInput(oldestWait.Controllers...), missingList(t, EventKind, oldestWait.Blamed.Object.Object)...)
}

// objectsForFailure lists what can explain a failure: providers' objects, health checks, controllers and Events.
func objectsForFailure(analysis cause.Analysis) []model.Reference {
	t := analysis.Tree
	refs := append(tree.UnresolvedReferences(t.Pool.WithProviderObjects()...), missingClusterObjects(t)...)
	if len(t.Machines) > 0 {
		refs = append(refs, missingList(t, tree.ClusterAPIKind("MachineHealthCheck"), t.Machines[0].Object)...)
	}

	// Events are in the namespace of their object.
	objects := slices.Clone(t.PoolLevelObjects)
	for _, unmet := range analysis.Steps.OverdueOrBlocking {
		objects = append(objects, unmet.Object.WithProviderObjects()...)
		if unmet.Step == ObserveEdit {
			refs = append(refs, t.NotInInput(t.ControllersNeededBy(unmet.Object.Object)...)...)
		}
	}
	events := lists.Map(objects, func(o *tree.Object) model.Reference { return allInNamespace(EventKind, o.Object) })
	return append(refs, t.NotInInput(lists.Distinct(events)...)...)
}

func missingClusterObjects(t *tree.Tree) []model.Reference {
	return tree.UnresolvedReferences(slices.Concat(tree.DistinctNonNil(t.Cluster), t.ClusterInfrastructure.Subtree())...)
}

// missingList asks for all objects of a kind in the namespace of neighbor, unless the input has them all.
func missingList(t *tree.Tree, kind model.GroupKind, neighbor *model.Object) []model.Reference {
	return t.NotInInput(allInNamespace(kind, neighbor))
}

func allInNamespace(kind model.GroupKind, o *model.Object) model.Reference {
	return model.Reference{GroupKind: kind, Namespace: o.Namespace}
}
