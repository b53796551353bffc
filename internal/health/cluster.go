package health

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// AssessCluster explains why a Cluster or HostedCluster has no pool. It assesses it like a control
// plane without machines, whose steps come before any pool.
func AssessCluster(s *model.Snapshot, cluster *model.Object, now time.Time, clock Clock) *Report {
	in := Input{Now: now, Clock: clock, Snapshot: s, Pool: cluster, Manager: NoMachines}
	all := conditions.Of(cluster)

	if cluster.Kind == "Cluster" {
		in.Cluster = cluster
		in.Paused = poolspec.ClusterPause(cluster).Active()
		in.Ignore = []string{conditions.TopologyReconciled}
		in.Faults = topologyFaults(cluster, all.Get(conditions.TopologyReconciled))
	}
	inner := innerCluster(cluster)
	if inner.Name != "" {
		in.Cluster = s.Find(inner)
	}
	if in.Paused {
		paused := Condition{Reason: "Paused", Message: "it is paused, so no pool is created"}
		in.Holds = []Hold{{Kind: HoldPaused, Object: cluster, Condition: paused, Until: "the pause to end", Advice: "end the pause of the Cluster"}}
	}

	// A cluster that never came up is assessed as if it were rolling out, so that it can be Stuck.
	hasBeenUp := all.Get("ControlPlaneInitialized").True() || all.Get("Available", "Ready").True()
	if !hasBeenUp {
		in.Work = Rollout
	}

	r := Assess(in, Plan{})
	if inner.Name != "" && in.Cluster == nil && !s.Complete(inner.GroupKind, inner.Namespace) {
		r.missingObjects = append(r.missingObjects, inner)
	}

	a := &r.Assessment
	a.Summary = "The input has no pool of this cluster."
	a.Rolling = false
	a.Next = nil
	a.Headline = a.Summary

	// A cluster's status need not count machines, so a lack of counts is no problem.
	link, _ := a.Cause()
	reportsNoProblem := a.Health == Healthy || link.Reason == cause.StatusIncomplete

	switch {
	case reportsNoProblem:
		a.Chain = nil
		a.Health = Unknown
		a.Since = time.Time{}
		a.WaitingFor = "its first pool"
		a.Ending = Ending{}
		a.Advice = []string{"the cluster itself reports no problem; if it has pools, add them to the input"}
	case in.Deleting(): // It waits for its finalizers, and not for a pool.
	case a.Health == Progressing, a.Health == Stuck:
		a.WaitingFor = "its first pool"
	}
	return r
}

// innerCluster names the Cluster that a deleted HostedCluster waits for. It is zero for any other object.
func innerCluster(o *model.Object) model.Reference {
	if o.Kind != "HostedCluster" || !conditions.IsDeleting(o) {
		return model.Reference{}
	}
	return model.Reference{GroupKind: model.ClusterKind, Namespace: hosted.ControlPlaneNamespace(o.Namespace, o.Name), Name: o.Find("spec", "infraID").Text()}
}

func topologyFaults(cluster *model.Object, c Condition) []Fault {
	switch conditions.ClassifyTopology(c) {
	case conditions.TopologyFails:
		return []Fault{{Step: ApplyClass, Object: cluster, Condition: c, Blocks: ByTopology}}
	case conditions.TopologyAwaitsClass, conditions.TopologyUnrecognized:
		return []Fault{{Step: ApplyClass, Object: cluster, Condition: c, Blocks: ByTopology, Limit: TopologyLimit}}
	case conditions.TopologyHookBlocks:
		return []Fault{{Step: LifecycleHooks, Object: cluster, Condition: c, Blocks: ByHook, Limit: TopologyLimit}}
	default:
		return nil
	}
}
