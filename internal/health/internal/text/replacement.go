package text

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// This file words all advice to delete a failed Machine. cause.DecideDeletion decides.

// maxDeletedMachines keeps the command on a line or two. The next report names the others.
const maxDeletedMachines = 5

// AdviceToReplace returns the end of the advice for failed Machines. It is zero if there are none.
func AdviceToReplace(t *tree.Tree, r cause.Replacement) Ending {
	switch {
	case r.Decision == cause.NothingToReplace:
		return Ending{}
	case r.Decision.AllowsDeletion():
		return EndWith(adviceToDelete(t, r))
	}

	first := r.Failed[0]
	switch r.Decision {
	case cause.EtcdNeedsMember:
		return EndWith(WhyNotToDelete(t, first.Object, r.Decision) + ": bring its Node back, or, if its host is lost for good, restore etcd from a backup")
	case cause.EtcdMayNeedMember:
		return stepsForMember(t, first)
	case cause.UpdateIsInPlace:
		return EndWith(stepsDuringUpdateInPlace(first.Object))
	default:
		return EndWith(WhyNotToDelete(t, first.Object, r.Decision))
	}
}

// WhyNotToDelete words a decision against a deletion. o is the Machine, or the object that reports it.
func WhyNotToDelete(t *tree.Tree, o *tree.Object, decision cause.Decision) string {
	machine := "the Machine"
	if o.IsMachine() {
		machine = kindAndName(o.Object)
	}

	switch decision {
	case cause.EtcdNeedsMember:
		return "do not delete " + machine + ", because etcd cannot spare it"
	case cause.ClusterIsUnreachable:
		return "delete no Machine while the workload cluster is unreachable"
	case cause.PoolIsPaused:
		return "delete no Machine during the pause"
	case cause.MayBePartition:
		const partition = "no Node of the pool works, which suggests a common cause such as a network partition, so the hosts may be fine; "
		if t.IsMember(o) || t.IsUpdatingInPlace {
			return partition + "delete no Machine until a Node works again"
		}
		return partition + "delete a Machine only if its host is down for good" + cautionBeforeDeleting(t, t.Pool)
	case cause.ExemptFromRemediation:
		return kindAndName(o.Object) + " has the annotation " + wellknown.SkipRemediationAnnotation + ", so find out why before you have it replaced"
	case cause.MachineIsPaused:
		return kindAndName(o.Object) + " has the annotation " + wellknown.PausedAnnotation + ", so its status may be out of date; remove the annotation once the reason for the pause is over"
	case cause.UpdateIsInPlace:
		return "have " + machine + " replaced only after the update in place"
	case cause.SkewBlocksReplacement:
		return "deleting " + machine + " does not help, because Cluster API's preflight check " + t.Preflight().FailingCheck() +
			" would block its replacement: " + fitVersions(t)
	default:
		return "do not delete " + machine + ", because the input does not show that etcd can spare it"
	}
}

// stepsDuringUpdateInPlace has no command, because the deletion has a price and may have to wait. A Node's daemon
// sees a corrected payload only when the kubelet has refreshed its volume.
func stepsDuringUpdateInPlace(m *tree.Object) string {
	machine := kindAndName(m.Object)
	if !m.HasJoined() {
		return "if " + machine + " does not recover once the cause is gone, have it replaced after the update in place"
	}
	return "if the update broke the host, first correct the update and wait five minutes, or the next Node gets the broken payload too; " +
		"if the host does not come back, delete " + machine + ", which gives up its local data, and lets HyperShift drain the next Node before a replacement joins"
}

func adviceToDelete(t *tree.Tree, r cause.Replacement) string {
	first := r.Failed[0].Object
	others := lists.FilterMap(r.Failed[1:], func(unmet steps.Unmet) (string, bool) { return unmet.Object.Name, IsShellSafeName(unmet.Object.Name) })
	others = others[:min(len(others), maxDeletedMachines-1)]

	var advice string
	switch {
	case len(others) > 0 && r.Decision == cause.DeleteNow:
		advice = "the pool's edit does not reach the Machines that have no Node, so delete them; first make sure that they hold no data that you need"
	case len(others) > 0:
		advice = "if the failed Machines do not recover once the cause is gone, delete them so that they are replaced; first make sure that they hold no data that you need"
	case r.Decision == cause.DeleteNow:
		advice = editDoesNotReach(first) + ", so delete it" + cautionBeforeDeleting(t, t.Pool)
	default:
		advice = "if " + kindAndName(first.Object) + " does not recover once the cause is gone, delete it so that it is replaced" + cautionBeforeDeleting(t, t.Pool)
	}

	if named := 1 + len(others); named < len(r.Failed) {
		advice += fmt.Sprintf("; this deletes %d of the %d, and explain then names the next", named, len(r.Failed))
	}

	// kubectl waits until the Machines are gone, which a drain or a hook can prevent.
	return advice + "; run explain again if the command does not return; in the management cluster: " +
		shell.Command("kubectl delete machine.cluster.x-k8s.io %s", first.Name) + shell.Suffix(others) +
		shell.Command(" -n %s", first.Namespace) + model.ContextFlag(t.Pool.Object)
}

func editDoesNotReach(m *tree.Object) string {
	return "the pool's edit does not reach " + kindAndName(m.Object)
}

// AdviceAfterCorrection is for a user who has corrected the spec, while the last step is not about the Machine with
// the old error. Usually, that Machine is still within its limit.
func AdviceAfterCorrection(analysis cause.Analysis, m *tree.Object) string {
	advice := editDoesNotReach(m) + ", which has no Node"
	if analysis.Tree.IsControlPlane() {
		advice += ", and the controller waits for it"
	}
	if m.PauseAnnotation().Present() { // It has no time limit during the pause.
		return advice + "; " + WhyNotToDelete(analysis.Tree, m, cause.MachineIsPaused)
	}
	if analysis.Steps.OverdueOrBlocking.AnyOverdueOrBlocking(func(unmet steps.Unmet) bool { return unmet.Object == m && unmet.IsOverdue() }) {
		return advice
	}
	return advice + "; if it still has none at the end of its time limit, explain says whether you can have it replaced"
}

// AdviceBeforeReplacing returns the advice for the pool's cause, without what the replacement or a correction of the
// spec makes untrue.
func AdviceBeforeReplacing(analysis cause.Analysis, diagnosis cause.Diagnosis, r cause.Replacement) []string {
	if own, isCause := cause.DiagnoseFailedMachine(analysis, diagnosis, r); isCause {
		if own.Blamed.Step == steps.Remediate {
			return nil // Its advice is to wait for the health check.
		}
		diagnosis = own
	}
	if diagnosis.Blamed == nil {
		return Advice(analysis, diagnosis)
	}

	switch m := cause.MachineWithOldError(analysis, diagnosis); {
	case m == nil:
		return Advice(analysis, diagnosis)
	case slices.ContainsFunc(r.Failed, func(unmet steps.Unmet) bool { return unmet.Object == m }):
		return nil // The last step is all that is left to do.
	default:
		return []string{AdviceAfterCorrection(analysis, m)}
	}
}

// SummarizeCauseWith is SummarizeCause for a pool that may have a failed Machine, which the sentence then names.
func SummarizeCauseWith(analysis cause.Analysis, diagnosis cause.Diagnosis, r cause.Replacement) CauseSummary {
	summary := SummarizeCause(analysis.Tree, diagnosis)
	if r.Decision == cause.NothingToReplace || diagnosis.Blamed == nil || diagnosis.Blamed.Object == r.Failed[0].Object {
		return summary
	}

	if own, isCause := cause.DiagnoseFailedMachine(analysis, diagnosis, r); isCause {
		return SummarizeCause(analysis.Tree, own)
	}
	summary.Sentence += "; " + whatIsMissing(analysis.Tree, r.Failed[0])
	return summary
}

// clauseToReplaceMachine continues the advice for a failure that no controller repairs.
func clauseToReplaceMachine(t *tree.Tree, unmet steps.Unmet) string {
	if !unmet.Object.IsMachine() {
		return deletionClauseIfSafe(t, unmet, ", then delete the instance's Machine so that it is replaced")
	}
	return deletionClauseIfSafe(t, unmet, ", then delete the Machine so that it is replaced")
}

// deletionClauseIfSafe returns a clause that advises a deletion, with its caution, or else why the Machine must stay.
// It is empty for a Machine without a working Node, which is left to the last step.
func deletionClauseIfSafe(t *tree.Tree, unmet steps.Unmet, deletion string) string {
	if cause.LacksWorkingNode(t, unmet) && !t.ProviderReplacesInstances() {
		return ""
	}
	if decision := cause.DecideDeletion(t, unmet.Object); !decision.AllowsDeletion() {
		return "; " + WhyNotToDelete(t, unmet.Object, decision)
	}
	if t.IsMember(unmet.Object) { // The cause may name several members, but the proof is for one.
		return deletion + deletionCaution + "; delete only " + kindAndName(unmet.Object.Object) + ", and then run explain again"
	}
	return deletion + deletionCaution
}
