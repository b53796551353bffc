package tree

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// ClusterInfrastructureReference names the Cluster's infrastructure object. It is zero without a Cluster.
func (t *Tree) ClusterInfrastructureReference() model.Reference {
	return t.clusterReference("infrastructureRef")
}

// ControlPlaneReference names the Cluster's control plane. It is zero without a Cluster.
func (t *Tree) ControlPlaneReference() model.Reference { return t.clusterReference("controlPlaneRef") }

func (t *Tree) clusterReference(field string) model.Reference {
	if t.Cluster == nil {
		return model.Reference{}
	}
	return parseReference(t.Cluster, t.Cluster.Find("spec", field))
}

// ClusterPaused reports whether the Cluster stops the reconciliation of all its objects.
func (t *Tree) ClusterPaused() bool {
	return t.Cluster != nil && poolspec.ClusterPause(t.Cluster.Object).Active()
}

// ClusterInfrastructureProvisioned reports the Cluster's status field, in either API version.
func (t *Tree) ClusterInfrastructureProvisioned() bool {
	if t.Cluster == nil {
		return false
	}

	inV1beta2 := poolspec.IsTrue(t.Cluster.Find("status", "initialization", "infrastructureProvisioned"))
	inV1beta1 := poolspec.IsTrue(t.Cluster.Find("status", "infrastructureReady"))
	return inV1beta2 || inV1beta1
}

// EverInitialized reports whether the cluster is known to have had an API server.
func (t *Tree) EverInitialized() bool {
	if initialized, _ := t.controlPlaneInitialized(); initialized {
		return true
	}
	return t.Cluster.Condition("ControlPlaneInitialized").True() || slices.ContainsFunc(t.Machines, (*Object).HasNode)
}

// NeverInitialized reports whether the pool is a control plane that is known never to have had an API server.
func (t *Tree) NeverInitialized() bool {
	reportsIt := t.controlPlaneIsUninitialized() || t.Pool.Condition("Initialized").False()
	return t.IsControlPlane() && reportsIt && !t.EverInitialized()
}

func (t *Tree) workloadClusterIsUnreachable() bool {
	if t.NeverInitialized() {
		return false // There is nothing to connect to yet.
	}

	reportsConnectionDown := func(o *Object) bool {
		return slices.ContainsFunc(o.Conditions(), func(c Condition) bool { return c.Reason == "ConnectionDown" })
	}
	return t.Cluster.Condition("RemoteConnectionProbe").False() ||
		reportsConnectionDown(t.Pool) || reportsConnectionDown(t.ControlPlane) || slices.ContainsFunc(t.Machines, reportsConnectionDown)
}

// LostConnection reports whether Cluster API cannot reach a cluster that has had an API server, and should have one.
func (t *Tree) LostConnection() bool {
	clusterIsDeleting := t.ParentCluster != nil && t.ParentCluster.Deleting || t.IsControlPlane() && t.Pool.Deleting
	return t.WorkloadClusterIsUnreachable && t.EverInitialized() && !clusterIsDeleting
}

// ClusterReadyAt returns when the cluster last completed a step that machines wait for.
func (t *Tree) ClusterReadyAt() time.Time {
	var last time.Time
	for _, c := range t.Cluster.Conditions() {
		awaited := c.Type == "InfrastructureReady" || c.Type == "ControlPlaneInitialized"
		if awaited && c.True() {
			last = timestamps.Latest(last, c.Changed)
		}
	}
	return last
}

// ControlPlaneStableAt returns when the control plane last finished work that workers wait for. Their
// preflight check leaves no timestamp once it passes.
func (t *Tree) ControlPlaneStableAt() time.Time {
	var last time.Time
	if t.IsControlPlane() {
		return last
	}

	if c := t.Cluster.Condition("ControlPlaneMachinesUpToDate", "ControlPlaneReady"); c.True() {
		last = c.Changed
	}
	for _, c := range t.ControlPlane.Conditions() {
		finishedWork := conditions.TracksRolloutOrScaling(c) && !conditions.IsAbnormal(c) // such as RollingOut=False
		if finishedWork {
			last = timestamps.Latest(last, c.Changed)
		}
	}
	return last
}

const clusterStartupPeriod = 30 * time.Minute

// DuringClusterStartup reports whether the cluster was still new at that moment.
func (t *Tree) DuringClusterStartup(moment time.Time) bool {
	cluster := cmp.Or(t.ParentCluster, t.Cluster)
	if cluster == nil || moment.IsZero() {
		return false
	}

	began := timestamps.Latest(cluster.CreatedAt, t.Cluster.Condition("ControlPlaneInitialized").Changed)
	return moment.Sub(began) < clusterStartupPeriod
}
