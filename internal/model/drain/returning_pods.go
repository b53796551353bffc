package drain

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// returningPodObstacles reports a pod that can keep a drain from ending: it tolerates the cordon, so
// its replacement can land on the drained Node again, which the scheduler prefers as the emptiest.
func (f *forecast) returningPodObstacles(plan *Plan, p *pod) []Obstacle {
	switch {
	case plan.Kubectl && !plan.AwaitsEmptyNode:
		return nil // a drain like kubectl's waits only for the pods that it found at first
	case p.Finished(), !isRecreated(p), !toleratesCordon(p):
		return nil
	}

	currentNode := f.nodes.byName[p.NodeName]
	switch {
	case !f.fitOf(p).canEverRunOn(currentNode):
		return nil
	case !f.fitsElsewhere(p, currentNode):
		return []Obstacle{newReturningObstacle(plan, p, " and fits only Node "+p.NodeName+", so its pod returns")}
	case f.explainsRunningDrain():
		return nil // the mere chance of a return does not explain why a drain hangs
	case p.Controller.Kind == "ReplicaSet" && len(f.resolver().selfAntiAffinityGroups(p)) > 0:
		return nil // the terminating pod repels its replacement
	}
	return []Obstacle{newReturningObstacle(plan, p, ", so its pod can return to the emptied Node")}
}

func newReturningObstacle(plan *Plan, p *pod, consequence string) Obstacle {
	fix := "remove the pods' toleration of the taint " + corev1.TaintNodeUnschedulable
	if !plan.Kubectl {
		fix += ", or label the pods " + clusterv1.PodDrainLabel + "=skip if they may stop without an eviction"
	}

	return Obstacle{
		Cause:   PodReturns,
		Outlook: AtRisk,
		Subject: workloadSubject(p),
		Reason:  workloadName(p) + " tolerates the taint of a cordoned Node" + consequence + " after each eviction",
		Fix:     fix,
		Pods:    []*pod{p},
	}
}

// fitsElsewhere reports whether another Node can take the pod while currentNode is drained.
func (f *forecast) fitsElsewhere(p *pod, currentNode *simNode) bool {
	excluded := f.domainsExcludedByAntiAffinity(p)
	for _, node := range f.fitOf(p).fittingNodes {
		switch {
		case node == currentNode, node.origin == onDemandNode:
			// An onDemandNode exists only if an autoscaler adds it.
		case node.origin == replacementNode && node.plan.Surge == 0:
			// It joins only after the drain.
		case node.isInDrainedPool() && f.nodes.finalSize(node.plan) == 0:
			// Its pool is removed.
		case !excluded.include(node):
			return true
		}
	}
	return false
}

// domains is a set of topology domains: label values by topology key.
type domains map[string]sets.Set[string]

func (d domains) include(node *simNode) bool {
	for key, values := range d {
		if value, found := node.object.Labels[key]; found && values.Has(value) {
			return true
		}
	}
	return false
}

func (f *forecast) domainsExcludedByAntiAffinity(p *pod) domains {
	excluded := domains{}
	for _, group := range f.resolver().antiAffinity[p] {
		key := group.topologyKey
		if excluded[key] == nil {
			excluded[key] = sets.New[string]()
		}
		for _, other := range group.pods {
			if n := f.cluster.Node(other.NodeName); n != nil && other != p {
				excluded[key].Insert(n.Labels[key])
			}
		}
	}
	return excluded
}
