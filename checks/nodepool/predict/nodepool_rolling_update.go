package predict

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

var rollingUpdate = model.Rule[*Input]{Meta: model.Meta{
	ID: "pin/nodepool-rolling-update", Severity: model.Error, Assumes: model.AssumesTables, IfStanding: model.WarnsUnlessRolled,
	Title: "Rolling update that stalls, or removes a node although it should not",
	Why: "HyperShift copies `maxSurge` and `maxUnavailable` to a MachineDeployment, and installs none of the webhooks with which Cluster API checks them and fills in defaults. " +
		"With `maxSurge: 0` and no `maxUnavailable`, a rollout never replaces a node. Without `maxSurge`, the controller creates no machine. " +
		"If both are 0, it does replace the nodes, but deletes each one before it adds the next. " +
		"An existing NodePool may keep a value that your manifest omits.",
	Fix:    "Set both maxSurge and maxUnavailable, and one of them above 0.",
	Source: "HyperShift's NodePool controller, and the MachineDeployment controller of Cluster API",
	Fails:  example(samplePool, "", "upgradeType: Replace", zeroSurgeStrategy),
	Passes: example(samplePool, "", "upgradeType: Replace", zeroSurgeStrategy+"\n        maxUnavailable: 1"),
}, Check: eachPool(checkRollingUpdate)}

func checkRollingUpdate(p *pool, out *model.Sink) {
	strategy := poolspec.OwnStrategy(p.after)
	if strategy.InPlace() || strategy.OnDelete() || slices.ContainsFunc(p.after.Placeholders, isDroppedFromRollingUpdate) {
		return
	}

	surge, unavailable := strategy.MaxSurge, strategy.MaxUnavailable
	report := func(severity model.Severity, at model.Value, message, advice string) {
		f := p.finding(at, "%s", message)
		f.Severity, f.Fix = severity, &model.Fix{Description: advice}
		out.Report(f)
	}
	switch {
	case surge.IsZero() && unavailable.Text == "":
		report(model.Error, surge.At, "maxSurge is 0 and maxUnavailable is not set, so a rolling update can never replace a node",
			"set maxSurge or maxUnavailable above 0")
	case surge.IsZero() && unavailable.IsZero():
		report(model.Warning, surge.At, "maxSurge and maxUnavailable are both 0, so a rolling update deletes each node before it adds the next",
			"set maxSurge to 1 to keep the pool's capacity, which needs room for one more node; or set maxUnavailable to 1 to accept the loss")
	case surge.Text == "" && unavailable.Text != "":
		// The API server defaults the whole strategy, so a pool that was created without one keeps a maxSurge of 1.
		report(model.Warning, unavailable.At, "maxSurge is not set, so Cluster API creates no machine unless the NodePool in the cluster already has a value",
			"set maxSurge, for example to 1")
	}
}

// isDroppedFromRollingUpdate is true for a setting that is absent only because its variable has no value.
func isDroppedFromRollingUpdate(v model.Placeholder) bool {
	return v.Use == model.FieldDropped && strings.HasPrefix(v.Field, "spec.management.replace.rollingUpdate")
}

const zeroSurgeStrategy = `upgradeType: Replace
    replace:
      strategy: RollingUpdate
      rollingUpdate:
        maxSurge: 0`
