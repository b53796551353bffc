package tree

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/preflight"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Preflight returns what Cluster API checks before it adds a Machine to a MachineDeployment. It is zero for any
// other pool, and if the input lacks the control plane.
func (t *Tree) Preflight() preflight.Pool {
	if t.Pool.Kind != "MachineDeployment" || t.ControlPlane == nil {
		return preflight.Pool{}
	}

	bootstrap := parseReference(t.Pool, t.MachineSpec().Find("bootstrap", "configRef"))
	template := t.in.Snapshot.Find(bootstrap)
	return preflight.Pool{
		Version:             version.ParseOrZero(t.MachineSpec().Find("version").Text()),
		ControlPlaneVersion: version.ParseOrZero(t.ControlPlane.Find("spec", "version").Text()),
		BootstrapTemplate:   bootstrap.GroupKind,
		ClusterHasTopology:  t.Cluster.Find("spec", "topology").Exists(),
		SkippedChecks:       preflight.SkippedChecks(t.Pool.Object, template),
	}
}
