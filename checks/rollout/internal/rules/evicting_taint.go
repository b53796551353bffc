package rules

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/internal/taints"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// evictingTaint is the rule for Cluster API. Package predict runs the same rule on NodePools.
var evictingTaint = Rule{Meta: taints.Evicting, Check: eachAffectedPool(func(_ *compare.Change, p compare.Pool, out *model.Sink) {
	if p.Kind == model.MachinePoolKind.Kind { // Its webhook refuses taints.
		return
	}

	before, after := p.Taints()
	evicting := taints.NewlyEvicting(lists.Filter(before, reachesRunningNodes), lists.Filter(after, reachesRunningNodes))
	if len(evicting) == 0 {
		return
	}

	at := evicting[0]
	if p.InTopology() && !p.Entry().Find("taints").Exists() { // The taint comes from the class.
		at = p.Entry()
	}
	out.Report(p.Finding(at, taints.Message(p.Title(), evicting)))
})}

// reachesRunningNodes is false for the propagation OnInitialization, which applies only to a Node that joins.
func reachesRunningNodes(taint model.Value) bool { return taint.Find("propagation").Text() == "Always" }
