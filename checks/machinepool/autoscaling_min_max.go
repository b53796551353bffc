package machinepool

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
)

// scaledGroup returns a sink as it is while autoscaling is on. It is nil for single
// machines, and for a group that does not exist in that mode or rejects it.
func (in *Input) scaledGroup(sink *flow.Node) *flow.Node {
	if !isGroup(sink) || in.Module.Variable(contract.Autoscaling) == nil {
		return nil
	}
	group := in.flows().In(scaledMode).Node(sink.Address())
	if group.Exists() == flow.No || in.refuses(scaledMode, sink) == flow.Yes {
		return nil
	}
	return group
}
