package text

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// Next says what the controllers do next, for a pool that needs no action. plan describes its rollout.
func Next(in cause.Input, d cause.Diagnosis, plan Plan) []string {
	switch d.Health {
	case cause.Deleting:
		return []string{"the controllers delete the machines first, and then the " + in.Tree.Pool.Kind}
	case cause.Healthy:
		return scheduledRollout(plan)
	default:
	}

	if next := describeRestOfRollout(plan); len(next) > 0 && in.Tree.Work == tree.Rollout {
		return next
	}
	return []string{subjectOf(in.Tree) + " waits for " + WaitingFor(in, d)}
}

// routineWaits describe normal waits. Each follows the name of the waiting object.
var routineWaits = map[steps.Step]string{
	steps.CreateMachine: "waits for a preflight check to pass",
	steps.Remediate:     "has failed its health check, and waits to be replaced",
	steps.DeletionHooks: "waits for a deletion hook",
	steps.Drain:         "is being drained, and waits until a disruption budget allows an eviction",
}

// RoutineWait describes a step at which normal rollouts wait too.
func RoutineWait(u steps.Unmet) string {
	return u.Object.Subject() + " " + routineWaits[u.Step] + "; that is normal for some minutes"
}

func scheduledRollout(plan Plan) []string {
	if plan.Scheduled.IsZero() {
		return nil
	}
	return []string{"all machines are replaced at " + plan.Scheduled.Format(time.RFC3339) + ", because " + plan.ScheduledBy + " requests it"}
}

func describeRestOfRollout(plan Plan) []string {
	switch plan.Stage {
	case Held:
		return lists.Map(plan.Waits, func(h steps.Hold) string { return h.Advice })
	case AboutToBegin:
		return []string{startOfRollout(plan)}
	case Running:
		return machinesLeft(plan)
	case ByProvider:
		return []string{"the provider performs the update"}
	default:
		return nil
	}
}

func startOfRollout(plan Plan) string {
	const starts = "the next reconcile starts a rollout"

	switch {
	case plan.Replaced > 0:
		return starts + ": " + machinesAre(plan.Replaced) + " replaced"
	case plan.InPlace > 0:
		return starts + ": " + machinesAre(plan.InPlace) + " updated in place"
	case plan.Version != "":
		return "the topology controller upgrades the pool to " + plan.Version + ", and its machines are replaced"
	}
	return starts
}

func machinesLeft(plan Plan) []string {
	var left []string
	if plan.InPlace > 0 {
		left = append(left, machinesAre(plan.InPlace)+" updated in place")
	}
	if plan.Replaced > 0 {
		left = append(left, machinesAre(plan.Replaced)+" still to be replaced")
	}
	return left
}

// WaitingFor says what has to happen next for the pool to be Healthy, or gone. It completes "waiting for".
func WaitingFor(in cause.Input, d cause.Diagnosis) string {
	c := in.Tree.Counts
	_, hasUnobservedEdit := in.Pool.UnseenEdit()

	switch {
	case d.Health == cause.Healthy:
		return ""
	case d.Health == cause.Unknown && d.Chain[0].Reason != steps.NodesMissing:
		return "a controller to report its status"
	case in.Tree.Deleting() && tree.KnownGreater(c.Total, new(0)):
		return countMachines(*c.Total) + " to be deleted"
	case in.Tree.Deleting():
		return "its finalizers to be removed"
	case d.Health == cause.Suspended:
		return in.Holds[0].Until
	case hasUnobservedEdit:
		return "the controller to see the latest edit"
	case tree.KnownGreater(c.Total, c.UpToDate):
		return plural.Count(*c.Total-*c.UpToDate, "outdated machine") + " to be replaced or updated"
	case tree.KnownGreater(c.Desired, c.Total):
		return countMachines(*c.Desired-*c.Total) + " to be created"
	case tree.KnownGreater(c.Desired, c.Available):
		return countMachines(*c.Desired-*c.Available) + " to become available"
	case tree.KnownGreater(c.Total, c.Desired):
		return countMachines(*c.Total-*c.Desired) + " to be deleted"
	case d.Health != cause.Progressing:
		return d.Chain[0].Subject() + " to recover"
	case in.Tree.Work == tree.Rollout:
		return "the rollout to finish"
	}
	return "the controller to report that the pool is ready"
}

// Notes name the status fields that cannot be read, failures that the health does not reflect, and times
// that the input lacks.
func Notes(in cause.Input, health cause.Health) []string {
	notes := in.Tree.UnreadableFields()
	if failure := instanceFailureNote(in.Tree); failure != "" {
		notes = append(notes, failure)
	}
	if conflict := replicasConflict(in.Tree); conflict != "" && !isScaling(in, health) {
		notes = append(notes, conflict)
	}

	undated := slices.ContainsFunc(in.Steps.WaitingSteps, func(u steps.Unmet) bool { return u.State == steps.StartUnknown })
	if undated && health == cause.Progressing {
		notes = append(notes, "the input does not show when this work began, so explain cannot tell whether the work has stalled: add --show-managed-fields to kubectl get")
	}
	return notes
}

// instanceFailureNote quotes an infrastructure machine that fails although its Machine looks provisioned,
// or returns "". The health follows the Machine's copy of that status, which is stale while Cluster API
// does not reconcile the Machine.
func instanceFailureNote(t *tree.Tree) string {
	var failures []chain.Link
	for _, m := range t.Machines {
		if failure, fails := chain.InstanceFailure(t.InstanceOfProvisioned(m)); fails {
			failures = append(failures, failure)
		}
	}
	if len(failures) == 0 {
		return ""
	}

	first := failures[0]
	if len(failures) == 1 {
		return kindAndName(first.Object) + " reports a failure that its Machine does not show: " + first.Text()
	}
	return fmt.Sprintf("%s and %d more report a failure that their Machines do not show: %s", kindAndName(first.Object), len(failures)-1, first.Text())
}

// Hold describes a step at which the pool waits by design.
func Hold(t *tree.Tree, u steps.Unmet) steps.Hold {
	hold := steps.Hold{Kind: u.Hold(), Object: u.Object.Object, Condition: u.Condition}

	if u.Hold() == steps.HoldOthersFirst {
		hold.Until = "the control plane"
		hold.Advice = "the pool continues when the control plane is stable"
		return hold
	}

	hold.Condition.Reason = cmp.Or(u.Condition.Reason, "Paused")
	hold.Until = "the pause of " + u.Object.Subject() + " to end"
	hold.Advice = StepAdvice(t, u)
	return hold
}

// OnDeleteHold describes the wait of a pool with the strategy OnDelete. namespace is that of its Machines.
func OnDeleteHold(pool *model.Object, namespace string) steps.Hold {
	return steps.Hold{
		Kind:      steps.HoldOnDelete,
		Object:    pool,
		Condition: tree.Condition{Reason: "OnDelete", Message: "with the strategy OnDelete, a machine is replaced only when you delete it"},
		Until:     "the outdated machines to be deleted",
		Advice:    "each old machine is replaced when you delete it: kubectl delete machine -n " + namespace + " NAME",
	}
}
