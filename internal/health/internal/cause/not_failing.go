package cause

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// Reasons that a diagnosis gives for a pool that is not failing: it is progressing, or its health is
// unknown.
const (
	// SpecChanged is a rollout that the pool's edits explain.
	SpecChanged = "SpecChanged"
	// ControllerUpgraded is a rollout that began just after its controller changed.
	ControllerUpgraded = "ControllerUpgraded"
	// Manifest is a pool that no API server has stored.
	Manifest = "Manifest"
	// NoStatus is a stored pool that no controller has reported on.
	NoStatus = "NoStatus"
	// StatusIncomplete is a status that is not enough for a health.
	StatusIncomplete = "StatusIncomplete"
	// UnrecognizedMessage is a pool that reports outdated machines, and says why only in words that we do not know.
	UnrecognizedMessage = "UnrecognizedMessage"
)

// explainHold explains a wait by design, such as a pause. If the pool waits for another pool that fails,
// the wait will not end, so that failure becomes the root cause. A diagnosis has a Chain of quotes from
// objects, which begins with the root cause and leads back to the pool.
func explainHold(analysis Analysis) Diagnosis {
	hold := analysis.Holds[0]
	diagnosis := Diagnosis{Since: hold.Condition.Changed, Chain: []chain.Link{chain.ConditionLink(hold.Object, hold.Condition)}}

	awaitedPools := hold.Others
	for _, o := range awaitedPools {
		if o == nil {
			continue
		}
		if other := analysis.Input.AssessOther(o); other.State == steps.OtherFailing {
			diagnosis.Chain = slices.Concat(other.Chain, diagnosis.Chain)
			diagnosis.FailingPool = o
			break
		}
	}
	return diagnosis
}

// withStepAwaitingTimeout shows a slow drain or volume detachment although the pool is not Stuck. With a
// nodeDrainTimeout of a day, the user would otherwise not learn for a day which pod blocks the drain.
func withStepAwaitingTimeout(analysis Analysis, diagnosis Diagnosis) Diagnosis {
	for _, unmet := range slices.Concat(analysis.Steps.OverdueOrBlocking, analysis.Steps.StillWaiting) {
		if unmet.AwaitsTimeout() {
			diagnosis.Blamed = &unmet
			diagnosis.Chain = unmet.Chain()
			diagnosis.StepCause = unmet.RootCause()
			break
		}
	}
	return diagnosis
}

// explainUnknown says what the input lacks to decide the health.
func explainUnknown(analysis Analysis) Diagnosis {
	pool := analysis.Tree.Pool
	link := chain.Link{Object: pool.Object, Reason: NoStatus}
	var diagnosis Diagnosis

	newerKubelet, mayHaveIgnoredRollback := steps.PossiblyIgnoredRollback(analysis.Input)
	switch undated := stepsWithUnknownStart(analysis); {
	case len(undated) > 0:
		link = undated[0].RootCause() // Without a start time, the step may be overdue or not.
	case analysis.Tree.RolloutIsInDoubt:
		reporter := analysis.Tree.ClusterAPIPool
		c := reporter.Condition("MachinesUpToDate", "RollingOut")
		link = chain.Link{Object: reporter.Object, Reason: UnrecognizedMessage, At: c.Value}
		link.Message = "it reports outdated machines, which Cluster API also does if a kubelet's version only has a suffix, " +
			"and the plugin does not recognise the reason given: " + chain.Sanitize(c.Summary())
	case mayHaveIgnoredRollback:
		link = newerKubelet
	case analysis.Tree.HasStatus():
		link.Reason = StatusIncomplete
		link.Message = "its status does not say how many machines are available"
	case !pool.CreatedAt.IsZero():
		link.Message = "no controller has written a status since it was created " + analysis.Input.ChainReader().Age(pool.CreatedAt) + " ago"
		diagnosis.Since = pool.CreatedAt
	case pool.Find("metadata", "resourceVersion").Exists():
		link.Message = "no controller has written a status"
	default:
		link.Reason = Manifest
		link.Message = "it is a manifest, without a status"
	}

	diagnosis.Chain = []chain.Link{link}
	if len(analysis.Holds) > 0 { // A pause or the like is not the cause, but is listed beside it.
		diagnosis.OtherFailures = []chain.Link{chain.ConditionLink(analysis.Holds[0].Object, analysis.Holds[0].Condition)}
	}
	return diagnosis
}

// healthySince is the last transition of a condition that says whether machines are ready or rolling.
func healthySince(pool *tree.Object) time.Time {
	var last time.Time
	for _, c := range pool.Conditions() {
		switch c.Role() {
		case conditions.LifecycleStep, // one step of provisioning is done
			conditions.ControlPlanePreflight, // a member may be added or removed
			conditions.Summary,               // sums up the pool's other conditions
			conditions.MachineSummary,        // sums up those of its Machines
			conditions.RolloutProgress:       // a rollout, scaling or deletion runs
			last = timestamps.Latest(last, c.Changed)
		default:
		}
	}
	return last
}
