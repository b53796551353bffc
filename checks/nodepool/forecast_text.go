package nodepool

import "fmt"

func (sim *simulator) strategyText() string {
	switch {
	case sim.pool.UpgradeType == "InPlace":
		return ", in place"
	case sim.pool.Workload != nil && sim.pool.Workload.OnDelete:
		return " as you delete each Machine (strategy OnDelete)"
	}
	return " (upgrade type Replace)"
}

// desiredNodes returns the size of the pool, or nil if it is unknown.
func (sim *simulator) desiredNodes() *int {
	if sim.pool.Workload == nil {
		return nil
	}
	return sim.pool.Workload.Counters.Desired
}

func (sim *simulator) nodesRollText() string {
	switch n := sim.desiredNodes(); {
	case n == nil:
		return "all nodes roll"
	case *n == 1:
		return "1 node rolls"
	default:
		return fmt.Sprintf("%d nodes roll", *n)
	}
}

func (sim *simulator) nodesHaveChangeText() string {
	switch n := sim.desiredNodes(); {
	case n == nil:
		return "all nodes have the change"
	case *n == 1:
		return "the node has the change"
	default:
		return fmt.Sprintf("all %d nodes have the change", *n)
	}
}

func idleText(s State) string {
	switch s {
	case ManagementDrift, CompletedDrift:
		return "no node rolls: the operator postpones HyperShift's own change of the payload until the next rollout"
	}
	return "nothing is left to do"
}

func (sim *simulator) nextEditAdvice() string {
	if !sim.nodesRolled {
		return "at any time"
	}
	return "after the NodePool has recorded this rollout as complete; if you roll the pool again before that, the nodes that were just updated roll a second time"
}
