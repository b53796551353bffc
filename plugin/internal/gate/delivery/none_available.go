package delivery

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

func maxUnavailableExample(value string) model.Example {
	strategy := "replicas: 4\n  rollout:\n    strategy:\n      type: RollingUpdate\n      rollingUpdate: {maxUnavailable: " + value + "}"
	after := strings.Replace(examplePool("prod-md-0", "prod-large"), "replicas: 4", strategy, 1)
	return model.Example{
		Args:  "check -f new.yaml --base base.yaml",
		Files: "-- new.yaml --\n" + after + "-- base.yaml --\n" + examplePool("prod-md-0", "prod"),
	}
}

var noneAvailable = model.Meta{
	ID: "rollout/none-available", Severity: model.Warning, NeedsBase: true,
	Title: "A rollout may leave a pool without an available machine",
	Why: "If `maxUnavailable` reaches the size of a pool, a rollout drains all old machines without waiting for a new one. A fault in the new machines then takes the whole pool down. " +
		"The rule warns if such a pool rolls, and if a change newly allows this for the next rollout. It ignores a pool that had one machine. " +
		"An approval does not end the warning, and an edit of `maxUnavailable` keeps an approval valid, so only `failOn: warning` blocks that edit.",
	Fix:    "Set `maxUnavailable` below the size of the pool.",
	Source: "the MachineDeployment controller of Cluster API, and HyperShift's NodePool controller",
	Fails:  maxUnavailableExample("100%"),
	Passes: maxUnavailableExample("25%"),
}

// Outage says when a strategy may take all machines of a pool together.
type Outage int

const (
	// InThisRollout means that the change starts a rollout under such a strategy.
	InThisRollout Outage = iota
	// InNextRollout means that the change only brings in such a strategy.
	InNextRollout
	// ByPreviousStrategy means that the new manifest is safe, but the rollout may start under an older value.
	ByPreviousStrategy
)

// NoneAvailable reports the strategy of the pool r, which is defined in o. The object holder has the field
// maxUnavailable, which may be absent.
func NoneAvailable(o, holder *model.Object, maxUnavailable model.Value, r *rollout.Rollout, when Outage) model.Finding {
	const effect = " take all its machines before a new one is available"
	why, advice := "maxUnavailable lets this rollout"+effect, "set maxUnavailable below the pool's size; the rollout then takes longer"
	switch when {
	case InThisRollout:
	case InNextRollout:
		why = "after this change, maxUnavailable lets the next rollout" + effect
	case ByPreviousStrategy:
		why = "the rollout may start under the previous maxUnavailable, which lets it" + effect
		advice = "set maxUnavailable below the pool's size in a change of its own, and apply that first"
	}

	f := noneAvailable.Finding(verdict.Title(r) + ": " + why)
	f.Object, f.Position = o.Ref(), o.At(o.Value)
	f.Fix.Description = advice
	if maxUnavailable.Exists() {
		f.Position = holder.At(maxUnavailable)
	}
	if holder == o {
		f.Field = maxUnavailable.Path()
	}
	if o.Kind != r.Kind {
		f.Subject = r.Subject()
	}
	return *f
}
