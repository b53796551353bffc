package engine

import (
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// inheritClassStrategy gives each entry of a topology that sets only rollout.after the strategy of its class. Cluster
// API does so from v1.15 on, while the compiled-in release gives such a MachineDeployment the default strategy.
func inheritClassStrategy(topology *clusterv1.Topology, class *clusterv1.ClusterClass) {
	strategies := map[string]clusterv1.MachineDeploymentClassRolloutStrategy{}
	for _, worker := range class.Spec.Workers.MachineDeployments {
		strategies[worker.Class] = worker.Rollout.Strategy
	}

	for i := range topology.Workers.MachineDeployments {
		entry := &topology.Workers.MachineDeployments[i]
		if entry.Rollout.After.IsZero() || entry.Rollout.Strategy != (clusterv1.MachineDeploymentTopologyRolloutStrategy{}) {
			continue
		}
		inherited := strategies[entry.Class]
		entry.Rollout.Strategy.Type = inherited.Type
		entry.Rollout.Strategy.RollingUpdate.MaxSurge = inherited.RollingUpdate.MaxSurge
		entry.Rollout.Strategy.RollingUpdate.MaxUnavailable = inherited.RollingUpdate.MaxUnavailable
	}
}
