package kubelet

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// ServesWithoutNodes reports whether a pool is a control plane that answers, and whose machines run no
// kubelet. That is the default of k0s. Cluster API never calls such Machines ready, as they get no Node.
func ServesWithoutNodes(pool *model.Object) bool {
	read := func(path ...string) any {
		value, _ := poolspec.Decode(pool.Find(path...)) // An unreadable field enables no kubelet.
		return value
	}
	if provider.RunsKubelet(pool.Kind, read) {
		return false
	}
	if c := conditions.Of(pool).Get("Available", "ControlPlaneReady"); c.Type != "" {
		return c.True()
	}
	return poolspec.IsTrue(pool.Find("status", "ready"))
}

// LacksOnlyNode reports whether a Machine has a ready instance, and has never had a Node. Without a
// kubelet, that is as far as it gets.
func LacksOnlyNode(machine *model.Object) bool {
	if machine.Find("status", "nodeRef").Exists() || conditions.IsDeleting(machine) {
		return false
	}
	return machine.Find("status", "phase").Text() == "Provisioned" && conditions.Of(machine).Get("InfrastructureReady").True()
}
