package machinepool

import (
	"cmp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// nodeMachines returns the Terraform resources of single virtual machines that join the cluster as
// Nodes. A module may use them instead of a scaling group:
//
//	resource "aws_instance" "member" {
//	  count            = var.replicas
//	  user_data_base64 = local.user_data
//	}
func (in *Input) nodeMachines() []*flow.Node {
	if in.cachedNodeMachines == nil {
		in.cachedNodeMachines = append([]*flow.Node{}, in.findNodeMachines()...) // Never nil, so that an empty result is cached too.
	}
	return in.cachedNodeMachines
}

// findNodeMachines selects the machines that get var.bootstrap_data. That leaves out a gateway
// beside the Nodes, and includes a first Node that is declared apart from the others.
func (in *Input) findNodeMachines() []*flow.Node {
	groupsAndCounted := in.poolResources() // scaling groups, and machines whose count depends on var.replicas
	countedByReplicas := lists.Filter(groupsAndCounted, func(n *flow.Node) bool { return !isScalingGroup(n) })
	if len(groupsAndCounted) == 0 && in.mayScaleOtherResources() {
		return nil
	}

	var joining []*flow.Node
	for _, n := range in.managedResources() {
		if n.Kind() != provider.Machine {
			continue
		}
		// A machine that may get the data, or gets an outdated copy, needs its count as a second sign.
		delivery := in.delivery(in.allInputsFlow(), n, contract.BootstrapData)
		getsData := delivery.Certainty == flow.Yes
		mayGetData := delivery.Certainty != flow.No || deliversOldValue(delivery)
		if getsData || (mayGetData && slices.Contains(countedByReplicas, n)) {
			joining = append(joining, n)
		}
	}
	if len(joining) == 0 && !slices.ContainsFunc(groupsAndCounted, isScalingGroup) {
		return countedByReplicas // No machine gets the bootstrap data, so their count is the only sign.
	}
	return joining
}

// mayScaleOtherResources reports whether the real pool may be hidden from lint, because var.replicas is
// undeclared, or goes into something like a remote module or a resource of unknown type.
func (in *Input) mayScaleOtherResources() bool {
	if in.Module.Variable(contract.Replicas) == nil {
		return true
	}
	view := in.allInputsFlow()
	if in.reachesUnanalyzedCode(view, contract.Replicas) != flow.No {
		return true
	}
	return slices.ContainsFunc(in.managedResources(), func(n *flow.Node) bool {
		return isUnknownCloudType(n) && countMayDependOn(view, n, contract.Replicas)
	})
}

// activeGroupsAndMachines returns the scaling groups and the single machines that provide Nodes in a
// scenario, which is one evaluation of the module with sample inputs.
func (in *Input) activeGroupsAndMachines(s *scenario) (groups, machines []*flow.Node) {
	hasInstances := func(n *flow.Node) bool { return len(s.instancesOf(n)) > 0 }
	groups = lists.Filter(in.poolResources(), isScalingGroup)
	return lists.Filter(groups, hasInstances), lists.Filter(in.nodeMachines(), hasInstances)
}

// mixesGroupAndMachines reports whether single machines join the pool beside a scaling group. The group
// then has only a part of the pool's instances, although the simulated cloud gives it all of them.
func (in *Input) mixesGroupAndMachines(s *scenario) bool {
	groups, machines := in.activeGroupsAndMachines(s)
	return len(groups) > 0 && len(machines) > 0
}

// machineCount returns the number of single machines that become Nodes in a scenario. known is false if
// a count is unknown, or if something else provides the pool's instances.
func (in *Input) machineCount(s *scenario) (count int, known bool) {
	machines := in.nodeMachines()
	if len(machines) == 0 {
		return 0, false
	}

	groups := lists.Filter(in.poolResources(), isScalingGroup)
	for _, n := range slices.Concat(machines, groups) {
		if s.HasUnknownCount(n.Address()) {
			return 0, false
		}
	}
	if len(s.instancesOf(groups...)) > 0 {
		return 0, false
	}

	count = len(s.instancesOf(machines...))
	// If the scenario with typical inputs has no machines either, they are an option that is off by default.
	isSwitchedOff := count == 0 && len(in.scenarios().typicalPool.instancesOf(machines...)) == 0
	return count, !isSwitchedOff
}

// machineCountSetting says how a finding refers to a wrong number of machines: as the resource's count
// if it has one, and otherwise by the nearest for_each or repeated module call.
func (in *Input) machineCountSetting(machine *flow.Node, count int) sizeSetting {
	if own := machine.Resource().Count; own != nil {
		return sizeSetting{name: "count", at: own.Range(), size: count}
	}
	return sizeSetting{name: machineCountName, at: in.innermostRepetitionRange(machine), size: count}
}

const machineCountName = "the number of instances"

func (in *Input) innermostRepetitionRange(n *flow.Node) hcl.Range {
	at := n.Resource().Block.DefRange()
	for _, r := range append(in.callRepetitions(n), n.Resource().Repetition) {
		if expr := cmp.Or(r.Count, r.ForEach); expr != nil {
			at = expr.Range()
		}
	}
	return at
}

// callRepetitions returns the count or for_each of the module calls around a resource, outermost first.
func (in *Input) callRepetitions(n *flow.Node) []module.Repetition {
	var out []module.Repetition
	m := in.Module
	// The address has the form module.a.module.b.TYPE.NAME.
	for steps := strings.Split(n.Address(), "."); len(steps) > 2 && steps[0] == "module"; steps = steps[2:] {
		call := m.Call(steps[1])
		if call == nil || call.Module == nil {
			break
		}
		if call.Repeated() {
			out = append(out, call.Repetition)
		}
		m = call.Module
	}
	return out
}
