package drain

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// finalizeObstacles decides how much each obstacle, such as a PodDisruptionBudget that allows no eviction,
// hinders the planned drains of one pool. It merges the obstacles of one cause, and sorts the worst first.
func (f *forecast) finalizeObstacles(plan *Plan, obstacles []Obstacle) []Obstacle {
	obstacles = mergeByCause(obstacles)
	for i := range obstacles {
		o := &obstacles[i]
		podsWithVolumes := f.podsWithAttachedVolumes(plan, o)
		if len(podsWithVolumes) > 0 {
			o.KeepsVolume = podsWithVolumes[0]
		}
		if o.Outlook == Blocked {
			o.Outlook = plan.outlookOfBlock(o, podsWithVolumes)
		}
	}

	slices.SortStableFunc(obstacles, func(a, b Obstacle) int { return cmp.Compare(a.Outlook, b.Outlook) })
	return obstacles
}

// outlookOfBlock returns the outlook of an obstacle that would block its Nodes for ever.
func (p *Plan) outlookOfBlock(o *Obstacle, podsWithVolumes []*pod) Outlook {
	switch {
	case p.Tentative:
		return AtRisk // the drains may not happen at all
	case len(o.NodeNames()) <= p.KeptNodes:
		return DependsOnMachine // a scale-down keeps that many Nodes, and they may be the blocked ones
	case p.Timeout == 0:
		return Blocked
	}
	return p.outlookAfterTimeout(o, podsWithVolumes)
}

// outlookAfterTimeout handles a blocked drain that a timeout ends. The Machine then still waits for the
// volumes of the pods that were not evicted.
func (p *Plan) outlookAfterTimeout(o *Obstacle, podsWithVolumes []*pod) Outlook {
	budgetAllowsSomeEvictions := o.Cause == PodsLost
	switch {
	case len(podsWithVolumes) == 0:
		return TimesOut
	case maxPodsOnNodes(podsWithVolumes, p.KeptNodes) == len(podsWithVolumes):
		return DependsOnMachine // all of them may be on Nodes that stay
	case budgetAllowsSomeEvictions && len(podsWithVolumes) < len(o.Pods):
		return AtRisk // the evicted pods may be those with volumes
	}
	return Blocked
}

// podsWithAttachedVolumes returns the obstacle's pods whose volumes block the Machine's deletion even
// after the drain timeout. See shouldWaitForNodeVolumes in Cluster API's Machine controller.
func (f *forecast) podsWithAttachedVolumes(plan *Plan, o *Obstacle) []*pod {
	if plan.Timeout == 0 || !plan.AwaitsVolumes {
		return nil
	}

	var pods []*pod
	for _, p := range o.Pods {
		n := f.cluster.Node(p.NodeName)
		if n.Ready().Status == corev1.ConditionUnknown {
			continue // Cluster API does not wait for the volumes of an unreachable Node
		}
		if slices.ContainsFunc(f.cluster.Volumes(p), n.HasAttached) {
			pods = append(pods, p)
		}
	}
	return pods
}
