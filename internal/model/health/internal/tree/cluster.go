package tree

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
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
	return reference(t.Cluster, t.Cluster.Find("spec", field))
}

// ClusterPaused reports whether the Cluster stops the reconciliation of all its objects.
func (t *Tree) ClusterPaused() bool {
	return t.Cluster != nil && poolspec.ClusterPause(t.Cluster.Object).Active()
}

// ClusterInfrastructureProvisioned reads the Cluster's field of both API versions.
func (t *Tree) ClusterInfrastructureProvisioned() bool {
	if t.Cluster == nil {
		return false
	}

	newer := poolspec.IsTrue(t.Cluster.Find("status", "initialization", "infrastructureProvisioned"))
	older := poolspec.IsTrue(t.Cluster.Find("status", "infrastructureReady"))
	return newer || older
}

// EverInitialized reports whether the cluster is known to have had an API server.
func (t *Tree) EverInitialized() bool {
	if initialized, _ := t.initialized(); initialized {
		return true
	}
	return t.Cluster.Condition("ControlPlaneInitialized").True() || slices.ContainsFunc(t.Machines, (*Object).HasNode)
}

// ClusterReady is when the cluster last did a step that machines wait for.
func (t *Tree) ClusterReady() time.Time {
	var last time.Time
	for _, c := range t.Cluster.Conditions() {
		awaited := c.Type == "InfrastructureReady" || c.Type == "ControlPlaneInitialized"
		if awaited && c.True() {
			last = Latest(last, c.Changed)
		}
	}
	return last
}

// ControlPlaneSettled is when the control plane last ended work that workers wait for. Their
// preflight check leaves no trace once it passes.
func (t *Tree) ControlPlaneSettled() time.Time {
	var last time.Time
	if t.IsControlPlane() {
		return last
	}

	if c := t.Cluster.Condition("ControlPlaneMachinesUpToDate", "ControlPlaneReady"); c.True() {
		last = c.Changed
	}
	for _, c := range t.ControlPlane.Conditions() {
		if c.Work() && !c.Open() {
			last = Latest(last, c.Changed)
		}
	}
	return last
}

// clusterStart is how long a cluster counts as new.
const clusterStart = 30 * time.Minute

// WhileClusterStarts reports whether something happened while the cluster was new.
func (t *Tree) WhileClusterStarts(moment time.Time) bool {
	cluster := cmp.Or(t.Parent, t.Cluster)
	if cluster == nil || moment.IsZero() {
		return false
	}

	began := Latest(cluster.Created, t.Cluster.Condition("ControlPlaneInitialized").Changed)
	return moment.Sub(began) < clusterStart
}
