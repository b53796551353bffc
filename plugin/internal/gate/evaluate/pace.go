package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/locate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// addPaces notes how many machines each rollout takes at once, and returns the warnings rollout/none-available.
// The pace only informs the reviewer, so no approval depends on it.
func addPaces(mgmt management.Cluster, sizes *size.Reader, locator *locate.Locator, pools []verdict.Pool) model.Result {
	var warnings model.Result
	if mgmt.Base == nil {
		return warnings
	}
	copies := mgmt.Desired.Copies()
	for _, p := range pools {
		pace, warning := sizes.Pace(p.Rollout)
		if haveOneSpec(copies[verdict.DefinitionOf(p.Rollout)]) { // Another definition may have a faster strategy.
			p.Pace = pace
		}
		if warning == nil {
			continue
		}
		if warning.Field != "" {
			warning.Position = locator.FindingPosition(warning)
		}
		warnings.Findings = append(warnings.Findings, *warning)
	}
	return warnings
}

func haveOneSpec(copies []*model.Object) bool {
	specs := lists.Map(copies, func(o *model.Object) string { return manifest.Canonical(o.Find("spec")) })
	return len(lists.Distinct(specs)) <= 1
}
