package health

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxGets is how many objects of a kind are asked for by name. For more, one list is cheaper.
const maxGets = 3

// wanted lists what the input lacks and could change the answer. Each reference costs a request
// to a live cluster, so a pool that only waits asks for less than one that fails.
func wanted(found cause.Input, d cause.Diagnosis, others *otherPools) []model.Reference {
	refs := found.Lacking(d.Controllers...)
	for _, m := range found.Machines {
		refs = append(refs, tree.Missing(m.WithParts()...)...)
	}

	for _, u := range found.Waiting {
		refs = append(refs, wantedWhileWaiting(found.Tree, u)...)
	}
	if len(found.Reported) > 0 {
		refs = append(refs, wantedForFailure(found)...)
	}

	for _, other := range others.asked {
		refs = append(refs, found.Lacking(allOf(tree.ClusterAPI("Machine"), other.Pool))...)
		refs = append(refs, other.wanted...)
	}

	inDoubt := d.Health != Healthy && d.Health != Unknown
	lacksCluster := found.Cluster == nil && found.Workload != nil
	if inDoubt && lacksCluster {
		refs = append(refs, found.Lacking(allOf(tree.ClusterAPI("Cluster"), found.Workload.Object))...)
	}
	return refs
}

// wantedWhileWaiting lists the objects on which the clock of a step depends.
func wantedWhileWaiting(t *tree.Tree, u steps.Unmet) []model.Reference {
	var refs []model.Reference
	switch u.Step {
	case OperatorPass:
		refs = t.Lacking(allOf(EventKind, t.Pool.Object))
	case ObserveEdit:
		refs = t.Lacking(t.ControllersNeededBy(u.Object.Object)...)
	case BootstrapData:
		refs = tree.Missing(t.Pool.WithParts()...)
	case JoinNode:
		refs = t.Lacking(allOf(tree.ClusterAPI("MachineHealthCheck"), u.Object.Object))
	default:
	}

	if u.Step < ClusterInfrastructure || u.Step > JoinNode {
		return refs
	}
	if !t.EverInitialized() {
		return append(refs, missingInCluster(t)...)
	}
	// A machine that the control plane has kept waiting is no sign of a remediation loop.
	return append(refs, t.Lacking(t.ControlPlaneReference())...)
}

// wantedForWait lists what can explain the one step that a page shows before its limit.
func wantedForWait(t *tree.Tree, awaited cause.Diagnosis) []model.Reference {
	if awaited.Unmet == nil {
		return nil
	}
	return append(t.Lacking(awaited.Controllers...), t.Lacking(allOf(EventKind, awaited.Unmet.Object.Object))...)
}

func wantedForFailure(found cause.Input) []model.Reference {
	t := found.Tree
	refs := append(tree.Missing(t.Pool.WithParts()...), missingInCluster(t)...)
	if len(t.Machines) > 0 {
		refs = append(refs, t.Lacking(allOf(tree.ClusterAPI("MachineHealthCheck"), t.Machines[0].Object))...)
	}

	// Events are in the namespace of their object.
	objects := slices.Clone(t.Owners)
	for _, u := range found.Reported {
		objects = append(objects, u.Object.WithParts()...)
		if u.Step == ObserveEdit {
			refs = append(refs, t.Lacking(t.ControllersNeededBy(u.Object.Object)...)...)
		}
	}
	events := lists.Map(objects, func(o *tree.Object) model.Reference { return allOf(EventKind, o.Object) })
	return append(refs, t.Lacking(lists.Distinct(events)...)...)
}

func missingInCluster(t *tree.Tree) []model.Reference {
	return tree.Missing(slices.Concat(tree.Present(t.Cluster), t.ClusterInfrastructure.Subtree())...)
}

// allOf stands for all objects of a kind in the namespace of another.
func allOf(kind model.GroupKind, beside *model.Object) model.Reference {
	return model.Reference{GroupKind: kind, Namespace: beside.Namespace}
}

// fewRequests drops repeated references, and asks for a list instead of many objects of a kind.
func fewRequests(wanted []model.Reference) []model.Reference {
	listOf := func(ref model.Reference) model.Reference {
		return model.Reference{GroupKind: ref.GroupKind, Namespace: ref.Namespace}
	}

	var requests []model.Reference
	for _, group := range lists.Groups(lists.Distinct(wanted), listOf) {
		if len(group) > maxGets && group[0].GroupKind != tree.DeploymentKind {
			requests = append(requests, listOf(group[0]))
		} else {
			requests = append(requests, group...)
		}
	}
	return requests
}
