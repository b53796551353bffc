package text

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// Next says what the controllers do next, for a pool that needs no action. plan describes its rollout.
func Next(analysis cause.Analysis, diagnosis cause.Diagnosis, plan Plan) []string {
	switch diagnosis.Health {
	case cause.Deleting:
		return []string{"the controllers delete the machines first, and then the " + analysis.Tree.Pool.Kind}
	case cause.Healthy:
		return scheduledRollout(plan)
	default:
	}

	if providerError, found := analysis.Steps.ProviderError(); found {
		return []string{providerError.Object.Subject() + ": " + StepAdvice(analysis.Tree, providerError)}
	}
	if next := describeRestOfRollout(plan); len(next) > 0 && analysis.Tree.IsRollingOut() {
		return next
	}
	return []string{subjectOf(analysis.Tree) + " waits for " + WaitingFor(analysis, diagnosis)}
}

// AfterProviderWarning says what happens next if only a Warning Event shows that an update fails.
func AfterProviderWarning(t *tree.Tree, warning chain.Link) string {
	return "an update continues only if the provider's next attempt succeeds; if the Event repeats, read the provider's logs" + logsOf(t, warning.Object.Reference())
}

// routineWaits describe normal waits. Each follows the name of the waiting object.
var routineWaits = map[steps.Step]string{
	steps.CreateMachine: "waits for a preflight check to pass",
	steps.Remediate:     "has failed its health check, and waits to be replaced",
	steps.DeletionHooks: "waits for a deletion hook",
	steps.Drain:         "is being drained, and waits until a disruption budget allows an eviction",
}

// RoutineWait describes a step at which normal rollouts wait too.
func RoutineWait(unmet steps.Unmet) string {
	return unmet.Object.Subject() + " " + routineWaits[unmet.Step] + "; that is normal for some minutes"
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
		left = append(left, machinesAre(plan.InPlace)+" still to be updated in place")
	}
	if plan.Replaced > 0 {
		left = append(left, machinesAre(plan.Replaced)+" still to be replaced")
	}
	return left
}

// WaitingFor says what has to happen next for the pool to be Healthy, or gone. It completes "waiting for".
func WaitingFor(analysis cause.Analysis, diagnosis cause.Diagnosis) string {
	c := analysis.Tree.Counts
	_, hasUnobservedEdit := analysis.Input.UnobservedEdit()

	switch {
	case diagnosis.Health == cause.Healthy:
		return ""
	case diagnosis.Health == cause.Unknown && diagnosis.Chain[0].Reason == steps.NewerKubelet:
		return "its kubelets to run the pool's version"
	case diagnosis.Health == cause.Unknown && diagnosis.Chain[0].Reason == cause.UnrecognizedMessage:
		return "Cluster API to report its machines as up to date"
	case diagnosis.Health == cause.Unknown && diagnosis.Chain[0].Reason != steps.NodesMissing:
		return "a controller to report its status"
	case analysis.Tree.Deleting() && tree.KnownGreater(c.Total, new(0)):
		return countMachines(*c.Total) + " to be deleted"
	case analysis.Tree.Deleting():
		return "its finalizers to be removed"
	case diagnosis.Health == cause.Suspended:
		return analysis.Holds[0].Until
	case hasUnobservedEdit:
		return "the controller to see the latest edit"
	case HasSpecialCase(analysis, steps.AwaitsControlPlaneUpgrade):
		return "the upgrade of its control plane"
	case HasSpecialCase(analysis, steps.WrongKubelet):
		return "its kubelets to run the pool's version"
	case tree.KnownGreater(c.Total, c.UpToDate) && analysis.Tree.Strategy == tree.InPlace:
		return plural.Count(*c.Total-*c.UpToDate, "outdated machine") + " to be updated in place"
	case tree.KnownGreater(c.Total, c.UpToDate):
		return plural.Count(*c.Total-*c.UpToDate, "outdated machine") + " to be replaced or updated"
	case tree.KnownGreater(c.Desired, c.Total):
		return countMachines(*c.Desired-*c.Total) + " to be created"
	case tree.KnownGreater(c.Desired, c.Available):
		return countMachines(*c.Desired-*c.Available) + " to become available"
	case tree.KnownGreater(c.Total, c.Desired):
		return countMachines(*c.Total-*c.Desired) + " to be deleted"
	case diagnosis.Health != cause.Progressing: // the counts are right, so name the object at the root of the failure
		return diagnosis.Chain[0].Subject() + " to recover"
	case HasSpecialCase(analysis, steps.ErrorOfRunningUpdate):
		return "the cloud to finish an update"
	case HasSpecialCase(analysis, steps.ProviderFailure):
		return "the provider to recover from an error"
	case analysis.Tree.IsRollingOut():
		return "the rollout to finish"
	}
	return "the controller to report that the pool is ready"
}

// HasSpecialCase reports whether any unmet step of the pool, overdue or not, is that special case.
func HasSpecialCase(analysis cause.Analysis, special steps.SpecialCase) bool {
	matches := func(unmet steps.Unmet) bool { return unmet.SpecialCase == special }
	return slices.ContainsFunc(analysis.Steps.OverdueOrBlocking, matches) || slices.ContainsFunc(analysis.Steps.StillWaiting, matches)
}
