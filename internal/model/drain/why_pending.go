package drain

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// whyPending explains why an evicted pod finds no Node in a simulated drain of the plan's pool. The
// reason continues a sentence that begins with the pod's name, such as "fits on no other Node".
func (sim *simulation) whyPending(r *replica, plan *Plan) (reason, fix string) {
	if r.isNeverRecreated() {
		return "has no controller that would recreate it", "run the pods in a Deployment or StatefulSet, or delete the budget if its pods may be lost"
	}

	capacityFix := "keep or add Nodes that the pod can run on"
	if plan.wouldFitWithSurge(r) {
		capacityFix = "give the pool a maxSurge of 1"
	}

	workload := workloadName(r.pod)
	switch miss := sim.nearestMiss(r); miss.result {
	case selectorMismatch:
		return "selects none of the Nodes that are left" + sim.hostRejoinCaveat(r), capacityFix + ", or change the node selector or affinity of " + workload
	case volumeUnreachable:
		return sim.whyVolumeBlocks(r, miss.node, capacityFix)
	case untoleratedTaint:
		_, taint := miss.node.checkTaints(r.pod.Tolerations)
		fix = "add a toleration to " + workload + " first, or " + capacityFix + "; if an agent removes the taint at startup, suppress this finding"
		return "does not tolerate the taint " + taint.ToString() + " of the new Nodes", fix
	case violatesAntiAffinity:
		return "is kept off the other Nodes by its pod anti-affinity with the topology key " + miss.counter.topologyKey(), capacityFix + ", or change the pod's anti-affinity from required to preferred"
	case violatesAffinity:
		return "finds no other Node that meets its pod affinity with the topology key " + miss.counter.topologyKey(), "make the pod affinity of " + workload + " preferred"
	case violatesSpread:
		reason = "would break its topology spread constraint on " + miss.counter.topologyKey()
		if miss.counter.key.honorsTaints {
			return reason, capacityFix + ", or set whenUnsatisfiable: ScheduleAnyway in " + workload
		}
		return reason + ", which counts cordoned and tainted Nodes", "set nodeTaintsPolicy: Honor or whenUnsatisfiable: ScheduleAnyway in " + workload
	default:
		// A relaxed budget would let the drain finish, but leave the application without running pods.
		return "fits on no other Node", capacityFix
	}
}

// nearMiss is the Node that comes closest to taking a Pending replica, with the scheduling filter that
// it fails. Each Node may refuse the pod for another reason, and a report names only this one.
type nearMiss struct {
	node   *simNode
	result fitResult
	// counter identifies the affinity term or spread constraint that fails. It is nil for other filters.
	counter *domainCounter
}

// nearestMiss finds the Node that passes the most scheduling filters. A fitResult is greater for a
// later filter.
func (sim *simulation) nearestMiss(r *replica) nearMiss {
	var nearest nearMiss
	f := r.newFilter()
	for _, node := range sim.nodesToExplain(r) {
		// Among equal results the last wins, which is a new Node if there is one.
		if result, counter := f.check(node); result >= nearest.result && !node.isDedicatedToOthers(result) {
			nearest = nearMiss{node: node, result: result, counter: counter}
		}
	}
	return nearest
}

// nodesToExplain returns the Nodes whose rejection of a Pending replica is worth reporting.
func (sim *simulation) nodesToExplain(r *replica) []*simNode {
	nodes := sim.workload.forecast.nodes
	if slices.ContainsFunc(r.fit.fittingNodes, nodes.mayExistAfterChange) {
		// The pod may have a Node in the end, so say why it has none at this point of the rollout.
		return lists.Filter(nodes.all, func(node *simNode) bool { return sim.states[node.index] == nodeSchedulable })
	}
	// The change leaves the pod no Node, so say what the remaining ones lack.
	return lists.Filter(nodes.all, nodes.mayExistAfterChange)
}

// mayExistAfterChange reports whether a Node is neither replaced, removed with its pool, nor only added
// on demand.
func (nodes *simNodes) mayExistAfterChange(node *simNode) bool {
	if !node.isInDrainedPool() {
		return node.origin != onDemandNode
	}
	isReplaced := node.successor != nil
	return !isReplaced && nodes.finalSize(node.plan) > 0
}

// isDedicatedToOthers reports whether a taint has always kept the pod off the Node, as on a control plane.
func (node *simNode) isDedicatedToOthers(result fitResult) bool {
	_, isControlPlane := node.object.Labels["node-role.kubernetes.io/control-plane"]
	return result == untoleratedTaint && (node.origin == existingNode || isControlPlane)
}

// wouldFitWithSurge reports whether the replica would fit a replacement Node that joined before the drain.
func (p *Plan) wouldFitWithSurge(r *replica) bool {
	if p.Surge > 0 || p.Growth < 0 {
		return false
	}
	return slices.ContainsFunc(r.fit.fittingNodes, func(node *simNode) bool { return node.origin == replacementNode && node.plan == p })
}

// whyVolumeBlocks distinguishes a zonal volume from one that is local to the drained Node.
func (sim *simulation) whyVolumeBlocks(r *replica, other *simNode, capacityFix string) (reason, fix string) {
	volume := sim.workload.forecast.volumeOutOfReach(r.pod, other)
	reason = "has its volume " + volume.Name
	for _, term := range volume.NodeAffinity.NodeSelectorTerms {
		for _, required := range term.MatchExpressions {
			if required.Operator == corev1.NodeSelectorOpIn && !sim.workload.forecast.nodes.hostKeys.Has(required.Key) {
				return reason + " in " + enumerate(required.Values) + ", where no Node is left for the pod", capacityFix + ", or first move the pod's data to a volume that the remaining Nodes can attach"
			}
		}
	}
	return reason + " on a Node that is drained" + sim.hostRejoinCaveat(r),
		"move the data to volumes that outlast a Node, or delete each pod's PersistentVolumeClaim after the eviction if the data can be rebuilt"
}

func (sim *simulation) hostRejoinCaveat(r *replica) string {
	if currentNode := sim.workload.forecast.nodes.byName[r.pod.NodeName]; currentNode != nil && currentNode.hostMayRejoin() {
		return ", unless the Node's host joins again with the same name and disks"
	}
	return ""
}
