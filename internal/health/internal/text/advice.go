// Package text writes the sentences about an assessed pool: the summary, the headline, the advice and
// what happens next. It decides neither the health nor the cause.
package text

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// Advice returns what the user should do about a pool, the most useful line first. A failing pool gets
// the fix for its error, if the message is a known one, and a line that says where to look, such as
// "check VSphereMachine m and the logs of its controller: kubectl logs -n capv-system ...".
func Advice(analysis cause.Analysis, diagnosis cause.Diagnosis) []string {
	hasFailingStep := diagnosis.Blamed != nil // a step is a drain, for example, or the creation of an instance
	switch {
	case hasFailingStep:
		return append(adviceForFailure(analysis.Tree, diagnosis), adviceForHealthCheck(diagnosis)...)
	case diagnosis.Health == cause.Suspended:
		return adviceForHolds(analysis.Holds, diagnosis.FailingPool)
	case diagnosis.Health == cause.Unknown:
		return adviceForUnknown(analysis.Tree, diagnosis)
	}

	if conflict := replicasConflict(analysis.Tree); conflict != "" && isScaling(analysis, diagnosis.Health) {
		return []string{conflict}
	}
	return nil
}

// adviceForFailure combines the fix for a known error, which may be empty, with the advice for the step.
func adviceForFailure(t *tree.Tree, diagnosis cause.Diagnosis) []string {
	failing, rootCause := *diagnosis.Blamed, diagnosis.Chain[0]
	fix := expandPlaceholders(t, failing, fixForKnownError(t, diagnosis))
	if rootCause.Reason == chain.PoolExhausted {
		return []string{fix} // an IP pool is full, and no log tells more
	}
	if rootCause.Significance == chain.ReportsNothing && isExternallyManagedInfrastructure(t, rootCause.Object) {
		return []string{"check the controller that manages " + kindAndName(rootCause.Object) + ", which must mark it as ready; " +
			"if the provider should create the infrastructure, the object must not have the annotation " + tree.ManagedByAnnotation}
	}
	if diagnosis.ExternalCause != nil { // something outside the machines fails, such as the control plane
		return []string{cmp.Or(fix, adviceForExternalCause(t, failing, rootCause))}
	}

	advice := adviceForStep(t, diagnosis)
	// If the provider reports no error, creating an instance may just take longer than the health check allows.
	if failing.ReportAs == steps.Looping && failing.Step == steps.CreateInstance && failing.SpecialCase == steps.NoSpecialCase && !t.IsMachinePool() {
		advice = append(advice, expandPlaceholders(t, failing, "if the instances are merely slow, "+raiseStartupPlaceholder))
	}
	// The step's advice normally names a missing network plugin. But if a health check keeps replacing the
	// machines, that advice is about the loop.
	if failing.SpecialCase == steps.RemediationLoop && lacksNetwork(failing) {
		fix = expandPlaceholders(t, failing, repairNetwork(t))
	}

	// Skip the fix if the step's advice already contains its first clause, as the advice for an
	// exceeded quota does.
	action, _, _ := strings.Cut(fix, ";")
	if fix == "" || strings.Contains(advice[0], action) {
		return advice
	}
	namesObstacleOfDrain := failing.Step == steps.Drain && remedyTemplate(t, failing) != ""
	if namesObstacleOfDrain {
		return append(advice, fix) // a pod or budget is more specific than the kind of error
	}
	return slices.Insert(advice, 0, fix)
}

// fixForKnownError adapts the fix in symptoms.yaml to the pool. It returns "" if the error is not a known one.
func fixForKnownError(t *tree.Tree, diagnosis cause.Diagnosis) string {
	known, failing := knownErrorOf(diagnosis), *diagnosis.Blamed
	namesUserData := func(l chain.Link) bool { return strings.Contains(l.Message, "user-data-"+t.Pool.Name+"-") }

	switch {
	case known.NamesMissingObject && t.IsNodePool() && slices.ContainsFunc(diagnosis.Chain, namesUserData):
		return "do not restore the user-data Secret: the HyperShift operator writes the current one itself, and deletes an older one again"
	case known.Fix != "" && failing.Object.IsMachine() && conditions.LacksEtcdMember(failing.Condition):
		return known.Fix + deletionClauseIfSafe(t, failing, "; if its configuration is right, delete the Machine so that it is replaced")
	}
	return known.Fix
}

func isExternallyManagedInfrastructure(t *tree.Tree, o *model.Object) bool {
	infrastructure := t.ClusterInfrastructure
	return infrastructure != nil && infrastructure.Object == o && infrastructure.IsExternallyManaged()
}

func adviceForHealthCheck(diagnosis cause.Diagnosis) []string {
	if !slices.ContainsFunc(diagnosis.OtherFailures, func(l chain.Link) bool { return l.Reason == "TooManyUnhealthy" }) {
		return nil
	}
	return []string{"too many machines are unhealthy for the health check to replace any, so fix their common cause"}
}

func adviceForStep(t *tree.Tree, diagnosis cause.Diagnosis) []string {
	causeAdvice := adviceForCause(t, *diagnosis.Blamed, diagnosis.StepCause)
	if !slices.ContainsFunc(diagnosis.OtherFailures, func(l chain.Link) bool { return l.Reason == cause.InfrastructureNotFound }) {
		return []string{causeAdvice}
	}

	ref := t.ClusterInfrastructureReference()
	checkExists := "check that the cluster's " + ref.Kind + " still exists: " +
		shell.Command("kubectl get %s %s -n %s", strings.ToLower(ref.Kind), ref.Name, ref.Namespace) + model.ContextFlag(t.Pool.Object)

	// If the cluster's infrastructure object is missing during a deletion, it was probably deleted too
	// early, so that advice goes first. At other times the dump probably just lacks it.
	if steps.IsDeletion(diagnosis.Blamed.Step) {
		return []string{checkExists, "if it was deleted, " + restoreInfrastructure(t), causeAdvice}
	}
	return []string{causeAdvice, checkExists}
}

func adviceForExternalCause(t *tree.Tree, unmet steps.Unmet, link chain.Link) string {
	switch {
	case link.Reason == cause.InfrastructureDeleted:
		return restoreInfrastructure(t)
	case reportsControlPlane(link):
		return adviceForControlPlane(t, link)
	case link.Object == t.Pool.Object:
		return strings.ReplaceAll(fixCondition, logsPlaceholder, logsOf(t, link.Object.Reference()))
	case link.Object.GroupKind() == model.DeploymentKind && conditions.IsDeleting(link.Object):
		return adviceForDeletedController(t, unmet, link.Object)
	case link.Object.GroupKind() == model.DeploymentKind:
		return "repair " + kindAndName(link.Object) + " first; to see why it is down, describe its pods: " +
			shell.Command("kubectl describe pods -n %s %s", link.Object.Namespace, link.Object.Name) + model.ContextFlag(t.Pool.Object)
	}
	return "repair " + kindAndName(link.Object) + " first; " + subjectOf(t) + " then continues by itself"
}

// adviceForDeletedController says what to do if a controller is deleted before its work is done, as when the namespace
// of a hosted control plane terminates. Removing a finalizer any earlier would leave its instance running.
func adviceForDeletedController(t *tree.Tree, unmet steps.Unmet, deployment *model.Object) string {
	situation := kindAndName(deployment) + " is being deleted, so it does not finish this work"
	switch {
	case !t.Deleting():
		return situation + ": install that controller again"
	case t.IsCluster():
		return situation + ": delete the cluster's instances and other resources at the provider, and make sure that they are gone; only then remove the finalizers of " + kindAndName(unmet.Object.Object)
	}
	return situation + ": delete the instances of the pool's Machines at the provider (see their spec.providerID), and make sure that they are gone; " +
		"only then remove the finalizers, first of the infrastructure machines and then of the Machines"
}

func restoreInfrastructure(t *tree.Tree) string {
	ref := t.ClusterInfrastructureReference()
	return "restore " + ref.Kind + " " + ref.Name + "; to finish a deletion without that object, delete the instances of the deleted Machines at the provider (see their spec.providerID), make sure that they are gone, and then remove the finalizers of their infrastructure machines"
}

// adviceForCause adapts the step's advice to its root cause, link. If that is in another object, such as
// the provider's machine, the user is sent there.
func adviceForCause(t *tree.Tree, unmet steps.Unmet, link chain.Link) string {
	unmet = refineStepByCause(t, unmet, link)
	advice := AdviceTemplate(t, unmet)
	isDefaultAdvice := advice == stepAdvice[unmet.Step]
	causeIsOtherObject := link.Object != unmet.Object.Object && link.Object.Kind != "Node"

	hasOwnAdvice := unmet.IsTerminalFailure || unmet.Remedy != "" || unmet.SpecialCase != steps.NoSpecialCase

	switch {
	case hasOwnAdvice:
		// Keep it, whatever the cause.
	case link.Reason == "Paused":
		advice = stepAdvice[steps.Unpause]
	case steps.IsDeletion(unmet.Step):
		// The advice for a deletion depends only on its step.
	case unmet.Step == steps.ClusterInfrastructure && hasTerminalFailure(link.Object):
		advice = "the failure is terminal: fix the cause, then remove failureReason and failureMessage from " + kindAndName(link.Object) +
			" and its Cluster, with kubectl edit --subresource=status"
	case isDefaultAdvice && causeIsOtherObject:
		advice = "check " + kindAndName(link.Object) + " and the logs of its controller" + logsPlaceholder
	}
	return expandPlaceholders(t, unmet, advice)
}

func hasTerminalFailure(o *model.Object) bool {
	_, failed := conditions.TerminalFailure(o)
	return failed
}

func adviceForHolds(holds []steps.Hold, failingPool *model.Object) []string {
	advice := lists.Distinct(lists.Map(holds, func(h steps.Hold) string { return h.Advice }))
	if failingPool != nil {
		advice = slices.Insert(advice, 0, "repair "+kindAndName(failingPool)+", which this pool waits for")
	}
	return advice
}

func adviceForUnknown(t *tree.Tree, diagnosis cause.Diagnosis) []string {
	switch link := diagnosis.Chain[0]; {
	case link.Reason == steps.EditNotObserved && t.ObjectFor(link.Object).HasUndatedScaling():
		return []string{"the pool may have just been scaled, for which Kubernetes records no time; if nothing changes within a minute, check that its controller is running" + logsOf(t, link.Object.Reference())}
	case link.Reason == steps.EditNotObserved:
		return []string{"the input does not say when the edit was made: add --show-managed-fields to kubectl get, or check that the pool's controller is running" + logsOf(t, link.Object.Reference())}
	case link.Reason == steps.NodesMissing:
		return []string{
			"to see how long the Nodes have been missing, run explain against the cluster, or add --show-managed-fields to kubectl get",
			"if the pool has not just been changed, " + specialCaseAdvice[steps.InstancesWithoutNodes],
		}
	case link.Reason == steps.NewerKubelet:
		return []string{"if you have lowered the version, check why the provider does not apply it, for example because instance refresh is off or the image is fixed; " +
			"otherwise set " + link.At.Path() + " to the version that the kubelets run, and check whether that edit rolls the pool"}
	case link.Reason == cause.StatusIncomplete, link.Reason == cause.UnrecognizedMessage:
		return []string{"add the pool's Machines to the input, or run explain against the cluster"}
	case !diagnosis.Since.IsZero(): // the pool was created then, and has never got a status
		return []string{checkController + logsOf(t, link.Object.Reference())}
	}
	return nil
}

func kindAndName(o *model.Object) string { return o.Kind + " " + o.Name }

// AdviceWhileWaiting returns the fix for a step within its limit, or "" unless its cause is a known error.
func AdviceWhileWaiting(analysis cause.Analysis, diagnosis cause.Diagnosis) string {
	unmet := *diagnosis.Blamed
	knownError := knownErrorOf(diagnosis).Fix != "" || diagnosis.ExternalCause != nil || lacksNetwork(unmet) || lacksAgent(unmet)
	wrongProviderID := unmet.SpecialCase == steps.NodeLacksProviderID || unmet.SpecialCase == steps.NodeHasOtherProviderID
	if !knownError && !wrongProviderID {
		return ""
	}
	return Advice(analysis, diagnosis)[0]
}
