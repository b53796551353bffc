package machinepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// poolResources returns the resources that provide the pool's instances: scaling groups of a known
// type, and single machines whose count or for_each depends on var.replicas.
func (in *Input) poolResources() []*flow.Node {
	if in.cachedPoolResources != nil {
		return in.cachedPoolResources
	}

	view := in.allInputsFlow()
	out := []*flow.Node{}
	for _, n := range in.managedResources() {
		countedMachine := n.Kind() == provider.Machine && countMayDependOn(view, n, contract.Replicas)
		if isScalingGroup(n) || countedMachine {
			out = append(out, n)
		}
	}
	in.cachedPoolResources = slices.Clip(out)
	return in.cachedPoolResources
}

// managedResources returns the managed resources that may exist, with autoscaling on or off.
func (in *Input) managedResources() []*flow.Node {
	if in.cachedResources == nil {
		in.cachedResources = slices.DeleteFunc(slices.Clone(in.allInputsFlow().Nodes()), func(n *flow.Node) bool {
			return !n.Managed() || !in.mayExist(n)
		})
	}
	return in.cachedResources
}

func (in *Input) mayExist(n *flow.Node) bool {
	return in.flowAssuming(autoscalingOff).Node(n.Address()).Exists() != flow.No ||
		in.flowAssuming(autoscalingOn).Node(n.Address()).Exists() != flow.No
}

func (in *Input) hasOnlyManagedNodePools() bool {
	pools := in.poolResources()
	for _, n := range pools {
		if !isManagedNodePool(n) {
			return false
		}
	}
	return len(pools) > 0
}

// eachPoolResource returns a rule's Check function that calls check for each pool resource. If there is
// none, it notes what may hide one.
func eachPoolResource(check func(in *Input, pool *flow.Node, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		pools := in.poolResources()
		if len(pools) == 0 {
			in.noteMissingPoolResource(out)
		}
		for _, n := range pools {
			check(in, n, out)
		}
	}
}

// requirePoolResource is like eachPoolResource, but calls check once for the whole module.
func requirePoolResource(check func(in *Input, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		if len(in.poolResources()) == 0 {
			in.noteMissingPoolResource(out)
			return
		}
		check(in, out)
	}
}

// evenWithoutPoolResource is like requirePoolResource, but always calls check.
func evenWithoutPoolResource(check func(in *Input, out *model.Sink)) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		if len(in.poolResources()) == 0 {
			in.noteMissingPoolResource(out)
		}
		check(in, out)
	}
}

// managesCloudResources reports whether m, or a local module that it calls, has a resource that exists
// outside the state.
func managesCloudResources(m *module.Module) bool {
	out := false
	m.Walk(func(m *module.Module) {
		for _, r := range m.Resources {
			out = out || !isUtilityType(r.Type)
		}
	})
	return out
}
