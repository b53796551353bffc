package cause

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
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
)

// A controller's upgrade may explain a rollout that began in this window around the upgrade's end.
const (
	windowBeforeUpgrade = 10 * time.Minute
	windowAfterUpgrade  = 30 * time.Minute
)

// explainHold explains a wait by design, such as a pause. The Chain of a Diagnosis lists what objects
// report, the root cause first. If the pool waits for other pools (hold.Others) and one of them fails,
// that pool's chain goes first.
func explainHold(in Input) Diagnosis {
	hold := in.Holds[0]
	d := Diagnosis{Since: hold.Condition.Changed, Chain: []chain.Link{chain.ConditionLink(hold.Object, hold.Condition)}}

	for _, o := range hold.Others {
		if o == nil {
			continue
		}
		if other := in.Pool.AssessOther(o); other.State == steps.OtherFailing {
			d.Chain = slices.Concat(other.Chain, d.Chain)
			d.FailingPool = o
			break
		}
	}
	return d
}

// explainProgress says why a Progressing pool has work: an edit, a provider's update or a controller upgrade.
func explainProgress(in Input) Diagnosis {
	running := in.Pool.RunningWork()
	edit, unseen := in.Pool.UnseenEdit()
	invisibleInCounters := in.Tree.ProviderManaged() && in.Tree.Work == tree.NoWork
	d := Diagnosis{Since: workStart(in, running)}

	switch {
	case len(in.Edits) > 0:
		d.Chain = []chain.Link{{Object: in.Tree.Pool.Object, Reason: SpecChanged, Message: strings.Join(in.Edits, "; ")}}
	case unseen:
		d.Chain = []chain.Link{edit}
		d.Since = tree.Earliest(d.Since, edit.Since)
	case invisibleInCounters && len(running) > 0:
		d.Chain = running[:1]
	}

	noEditExplainsIt := in.Tree.Work == tree.Rollout && !in.HasKnownEdit
	if noEditExplainsIt && !d.Since.IsZero() {
		controller := in.Tree.ControllerOf(in.Tree.Pool.Reference())
		d.Controllers = []model.Reference{controller}
		d.Chain = append(controllerUpgrade(in, in.Tree.Controller(controller), d.Since), d.Chain...)
	}
	return d
}

// withStepAwaitingTimeout makes a slow step, such as a drain, the cause if only the Machine's timeout
// still allows it.
func withStepAwaitingTimeout(in Input, d Diagnosis) Diagnosis {
	for _, u := range slices.Concat(in.Steps.ReportedSteps, in.Steps.WaitingSteps) {
		if u.AwaitsTimeout() {
			d.Unmet = &u
			d.Chain = u.Chain()
			d.StepCause = u.Cause()
			break
		}
	}
	return d
}

// workStart returns when the pending work began: by the conditions that report it (running), or else by
// the Machines.
func workStart(in Input, running []chain.Link) time.Time {
	var start time.Time
	for _, link := range running {
		start = tree.Earliest(start, link.Since)
	}
	if !start.IsZero() {
		return start
	}

	for _, m := range in.Tree.Machines {
		switch {
		case m.Deleting:
			start = tree.Earliest(start, m.DeletedAt)
		case !m.HasJoined(), in.Tree.Work == tree.Rollout && m.UpToDate:
			start = tree.Earliest(start, m.CreatedAt)
		}
	}
	if c := in.Tree.ReadinessCondition(); c.False() {
		start = tree.Earliest(start, c.Changed)
	}
	return start
}

// controllerUpgrade returns a link if the Deployment, which may be nil, changed just before the rollout began.
func controllerUpgrade(in Input, deployment *tree.Object, began time.Time) []chain.Link {
	// lastUpdateTime of Progressing is the end of the Deployment's last rollout.
	changed := deployment.Condition("Progressing").Value.Find("lastUpdateTime").Time()
	if changed.IsZero() {
		return nil
	}
	if delay := began.Sub(changed); delay > windowAfterUpgrade || delay < -windowBeforeUpgrade {
		return nil
	}

	subject := "the controller"
	if in.Tree.IsNodePool() {
		subject = "the HyperShift operator"
	}
	message := subject + " was upgraded or reconfigured at " + changed.Format(time.RFC3339)
	if containers := deployment.Find("spec", "template", "spec", "containers").Items(); len(containers) > 0 {
		message += " (image " + containers[0].Find("image").Text() + ")"
	}
	message += ", just before this rollout; this is the likely cause, because no edit explains the rollout"
	return []chain.Link{{Object: deployment.Object, Reason: ControllerUpgraded, Message: chain.Sanitize(message)}}
}

// explainUnknown says what the input lacks to decide the health.
func explainUnknown(in Input) Diagnosis {
	pool := in.Tree.Pool
	link := chain.Link{Object: pool.Object, Reason: NoStatus}
	var d Diagnosis

	switch undated := stepsWithUnknownStart(in); {
	case len(undated) > 0:
		link = undated[0].Cause()
	case in.Tree.HasStatus():
		link.Reason = StatusIncomplete
		link.Message = "its status does not say how many machines are available"
	case !pool.CreatedAt.IsZero():
		link.Message = "no controller has written a status since it was created " + in.Pool.ChainReader().Age(pool.CreatedAt) + " ago"
		d.Since = pool.CreatedAt
	case pool.Find("metadata", "resourceVersion").Exists():
		link.Message = "no controller has written a status"
	default:
		link.Reason = Manifest
		link.Message = "it is a manifest, without a status"
	}

	d.Chain = []chain.Link{link}
	if len(in.Holds) > 0 {
		d.OtherFailures = []chain.Link{chain.ConditionLink(in.Holds[0].Object, in.Holds[0].Condition)}
	}
	return d
}

// healthySince is the last transition of a condition that says whether machines are ready or rolling.
func healthySince(pool *tree.Object) time.Time {
	var last time.Time
	for _, c := range pool.Conditions() {
		switch c.Role() {
		case conditions.Step, conditions.Preflight, conditions.Summary, conditions.MachineSummary, conditions.Progress:
			last = tree.Latest(last, c.Changed)
		default:
		}
	}
	return last
}
