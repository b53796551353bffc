package drain

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// finalizeObstacles merges the obstacles of one cause, adjusts their outlook to the plan, and sorts the
// worst first.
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

// outlookOfBlock returns the outlook of an obstacle that would block its Nodes for ever. The plan may
// avoid the block: its drains may not happen, those Nodes may stay, or a timeout may end the wait.
func (p *Plan) outlookOfBlock(o *Obstacle, podsWithVolumes []*pod) Outlook {
	switch {
	case p.Tentative:
		return AtRisk
	case len(o.NodeNames()) <= p.KeptNodes:
		return DependsOnMachine
	case p.Timeout == 0:
		return Blocked
	}

	// The timeout ends the drain, but the Machine then waits for the volumes of the pods that remain.
	switch {
	case len(podsWithVolumes) == 0:
		return TimesOut
	case maxPodsOnNodes(podsWithVolumes, p.KeptNodes) == len(podsWithVolumes):
		return DependsOnMachine // all of them may be on Nodes that stay
	case o.Cause == PodsLost && len(podsWithVolumes) < len(o.Pods):
		return AtRisk // the budget allows some evictions, which may be those of the pods with volumes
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
		if n.Ready().Status != corev1.ConditionUnknown && slices.ContainsFunc(f.cluster.Volumes(p), n.HasAttached) {
			pods = append(pods, p)
		}
	}
	return pods
}
