package drain

import (
	"maps"
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	forecast "github.com/rollout-pin/kubectl-rollout-pin/internal/model/drain"
)

// drainRules returns the MachineDrainRules for the pools of one cluster, as they are after the change.
func drainRules(in Input, pools []*pool) ([]clusterv1.MachineDrainRule, error) {
	if !slices.ContainsFunc(pools, func(p *pool) bool { return p.drainer().kind == clusterAPI }) {
		return nil, nil
	}

	p := pools[0]
	namespace := p.machineNamespace()
	existing := p.objects.listBefore(forecast.RuleKind, namespace)
	if in.ReadRules != nil { // The base is a live cluster.
		var err error
		if existing, err = in.ReadRules(namespace); err != nil {
			return nil, err
		}
	}

	objects := slices.Clone(p.objects.Desired.List(forecast.RuleKind, namespace))
	for _, o := range existing {
		_, replaced := p.objects.Desired.Get(forecast.RuleKind, namespace, o.Name)
		if !replaced && !p.objects.mayDelete(o.Reference()) {
			objects = append(objects, o)
		}
	}

	rules, err := forecast.DecodeRules(objects)
	if err != nil {
		return nil, &unavailableError{Because: err.Error(), How: "correct the MachineDrainRule"}
	}
	if i := slices.IndexFunc(rules, selectsClusters); i >= 0 && p.cluster == nil {
		return nil, &unavailableError{Because: "MachineDrainRule " + rules[i].Name + " selects Clusters by their labels, but the Cluster is not in the input", How: "add the Cluster with --filename, or use --base live"}
	}
	return rules, nil
}

func selectsClusters(rule clusterv1.MachineDrainRule) bool {
	for _, machines := range rule.Spec.Machines {
		if s := machines.ClusterSelector; s != nil && len(s.MatchLabels)+len(s.MatchExpressions) > 0 {
			return true
		}
	}
	return false
}

// clusterLabels returns the Cluster's labels after the change, for the selectors of drain rules.
func (p *pool) clusterLabels() map[string]string {
	if p.cluster == nil || p.IsNodePool() {
		return nil
	}

	labels := map[string]string{}
	if old := p.objects.before(p.cluster.Reference()); old != nil {
		// A label that somebody set in the cluster may survive the apply.
		for key := range old.Find("metadata", "labels").Fields() {
			if value := p.objects.retainedValue(p.cluster, "metadata", "labels", key); value.Exists() {
				labels[key] = value.Text()
			}
		}
	}
	maps.Copy(labels, p.cluster.Find("metadata", "labels").TextMap())

	if p.cluster.Find("spec", "topology").Exists() {
		labels[clusterv1.ClusterNameLabel] = p.Cluster
		labels[clusterv1.ClusterTopologyOwnedLabel] = ""
	}
	return labels
}

// machineLabels returns, by Node, the labels that drain rules select by: Cluster API's, the Machine's
// own and the pool's.
func (p *pool) machineLabels(nodes []*node) map[string]map[string]string {
	poolLabels := p.machineMetadata("labels")
	byNode := map[string]map[string]string{}
	for _, n := range nodes {
		labels := p.builtInLabels(n)
		maps.Copy(labels, p.machineOf(n).Find("metadata", "labels").TextMap())
		maps.Copy(labels, poolLabels)
		byNode[n.Name] = labels
	}
	return byNode
}

// builtInLabels reconstructs the labels that Cluster API puts on a Node's Machine, which the input may lack.
func (p *pool) builtInLabels(n *node) map[string]string {
	owner := n.Annotations[clusterv1.OwnerNameAnnotation]
	labels := map[string]string{clusterv1.ClusterNameLabel: n.Annotations[clusterv1.ClusterNameAnnotation]}
	entryLabel := clusterv1.ClusterTopologyMachineDeploymentNameLabel
	switch {
	case p.IsControlPlane():
		labels[clusterv1.MachineControlPlaneLabel] = ""
		labels[clusterv1.MachineControlPlaneNameLabel] = owner
	case p.Kind == machinePool:
		labels[clusterv1.MachinePoolNameLabel] = owner
		entryLabel = clusterv1.ClusterTopologyMachinePoolNameLabel
	case p.Kind == machineSet:
		labels[clusterv1.MachineSetNameLabel] = owner
	case p.Kind != machine: // a MachineDeployment, or the one behind a NodePool
		labels[clusterv1.MachineSetNameLabel] = owner
		labels[clusterv1.MachineDeploymentNameLabel] = p.Name
	}

	if p.inTopology() {
		labels[clusterv1.ClusterTopologyOwnedLabel] = ""
	}
	if p.topologyName() != "" {
		labels[entryLabel] = p.topologyName()
	}
	return labels
}
