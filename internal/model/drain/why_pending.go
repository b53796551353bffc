package drain

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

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
	for _, s := range sim.nodesToExplain(r) {
		// Among equal results the last wins, which is a new Node if there is one.
		if result, counter := f.check(s); result >= nearest.result && !s.isDedicatedToOthers(result) {
			nearest = nearMiss{node: s, result: result, counter: counter}
		}
	}
	return nearest
}

// nodesToExplain returns the Nodes whose rejection of a pending replica is worth reporting: the
// schedulable ones or, if the replica fits only Nodes that the change removes, those that remain after
// the change.
func (sim *simulation) nodesToExplain(r *replica) []*simNode {
	nodes := sim.forecast.nodes
	if slices.ContainsFunc(r.fit.fittingNodes, nodes.mayExistAfterChange) {
		return lists.Filter(nodes.all, func(s *simNode) bool { return sim.states[s.index] == nodeSchedulable })
	}
	return lists.Filter(nodes.all, nodes.mayExistAfterChange)
}

// mayExistAfterChange reports whether a Node is neither replaced, removed with its pool, nor only added
// on demand.
func (ss *simNodes) mayExistAfterChange(s *simNode) bool {
	if s.plan == nil {
		return s.origin != onDemandNode
	}
	return s.successor == nil && ss.finalSize(s.plan) > 0
}

// isDedicatedToOthers reports whether a taint has always kept the pod off the Node, as on a control plane.
func (s *simNode) isDedicatedToOthers(result fitResult) bool {
	_, isControlPlane := s.object.Labels["node-role.kubernetes.io/control-plane"]
	return result == untoleratedTaint && (s.origin == existingNode || isControlPlane)
}

// whyPending returns why a replica fits nowhere, as words that follow the pod's name in a sentence, and
// the fix.
func (sim *simulation) whyPending(r *replica, plan *Plan) (reason, fix string) {
	if r.isNeverRecreated() {
		return "has no controller that would recreate it", "run the pods in a Deployment or StatefulSet, or delete the budget"
	}

	moreNodes := "keep or add Nodes that the pod can run on"
	if plan.wouldFitWithSurge(r) {
		moreNodes = "give the pool a maxSurge of 1"
	}

	workload := workloadName(r.pod)
	switch miss := sim.nearestMiss(r); miss.result {
	case selectorMismatch:
		return "selects none of the Nodes that are left" + sim.hostRejoinCaveat(r), moreNodes + ", or change the node selector or affinity of " + workload
	case volumeUnreachable:
		return sim.whyVolumeBlocks(r, miss.node, moreNodes)
	case untoleratedTaint:
		_, taint := miss.node.checkTaints(r.pod.Tolerations)
		fix = "add a toleration to " + workload + " first, or " + moreNodes + "; if an agent removes the taint at startup, suppress this finding"
		return "does not tolerate the taint " + taint.ToString() + " of the new Nodes", fix
	case violatesAntiAffinity:
		return "is kept off the other Nodes by its pod anti-affinity with the topology key " + miss.counter.group.topologyKey, moreNodes + ", or change the pod's anti-affinity from required to preferred"
	case violatesAffinity:
		return "finds no other Node that meets its pod affinity with the topology key " + miss.counter.group.topologyKey, "make the pod affinity of " + workload + " preferred"
	case violatesSpread:
		reason = "would break its topology spread constraint on " + miss.counter.group.topologyKey
		if miss.counter.honorsTaints {
			return reason, moreNodes + ", or set whenUnsatisfiable: ScheduleAnyway in " + workload
		}
		return reason + ", which counts cordoned and tainted Nodes", "set nodeTaintsPolicy: Honor or whenUnsatisfiable: ScheduleAnyway in " + workload
	default:
		return "fits on no other Node", moreNodes + ", or relax the budget"
	}
}

// wouldFitWithSurge reports whether the replica would fit a replacement Node that joined before the drain.
func (p *Plan) wouldFitWithSurge(r *replica) bool {
	if p.Surge > 0 || p.Growth < 0 {
		return false
	}
	return slices.ContainsFunc(r.fit.fittingNodes, func(s *simNode) bool { return s.origin == replacementNode && s.plan == p })
}

// whyVolumeBlocks distinguishes a zonal volume from one that is local to the drained Node.
func (sim *simulation) whyVolumeBlocks(r *replica, other *simNode, moreNodes string) (reason, fix string) {
	volume := sim.forecast.volumeOutOfReach(r.pod, other)
	reason = "has its volume " + volume.Name
	for _, term := range volume.NodeAffinity.NodeSelectorTerms {
		for _, required := range term.MatchExpressions {
			if required.Operator == corev1.NodeSelectorOpIn && !sim.forecast.nodes.hostKeys.Has(required.Key) {
				return reason + " in " + enumerate(required.Values) + ", where no Node is left for the pod", moreNodes + ", or first move the pod's data to a volume that the remaining Nodes can attach"
			}
		}
	}
	return reason + " on a Node that is drained" + sim.hostRejoinCaveat(r),
		"move the data to volumes that outlast a Node, or delete each pod's PersistentVolumeClaim after the eviction if the data can be rebuilt"
}

func (sim *simulation) hostRejoinCaveat(r *replica) string {
	if currentNode := sim.forecast.nodes.byName[r.pod.NodeName]; currentNode != nil && currentNode.hostMayRejoin() {
		return ", unless the Node's host joins again with the same name and disks"
	}
	return ""
}
