package text

import (
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// memberStep is a step of "Remove a member" in docs/guides/recover.md. Its value is its number there.
type memberStep int

const (
	saveMachine memberStep = iota + 1
	backUpEtcd
	confirmFailure
	listMembers
	checkHealth
	prepareRemoval
	removeMember
	finish
)

// memberStepNames are the words with which the steps begin, in the report and in the guide.
var memberStepNames = map[memberStep]string{
	saveMachine:    "Try to save the Machine",
	backUpEtcd:     "Back up etcd",
	confirmFailure: "Confirm the failure",
	listMembers:    "List the members",
	checkHealth:    "Check the health",
	prepareRemoval: "Prepare the removal",
	removeMember:   "Remove the member",
	finish:         "Finish",
}

// lines returns the step, whose text continues its name. A command, unless it is "", gets a line of its own.
func (s memberStep) lines(text, command string) []string {
	step := strconv.Itoa(int(s)) + ". " + memberStepNames[s] + text
	if command == "" {
		return []string{step + "."}
	}
	return []string{step + ":", command}
}

// becauseOfQuorum ends a warning against a deletion and a revert. Both end the host, although it may vote in etcd.
const becauseOfQuorum = ", because either can cost etcd its quorum."

const (
	afterAnyStop   = " If a step says to stop, run explain again."
	editInLastStep = "If you correct the spec in this step, this is the likely edit: "
)

// WarningForSecondMember returns "" unless a control plane has one working member, and a second Machine that may
// already vote without a Node. Ending that host costs the quorum, however young it is, so the warning cannot wait
// for the Machine's time limit.
func WarningForSecondMember(t *tree.Tree) string {
	if !t.IsControlPlane() || t.HasExternalEtcd() || t.Deleting() || len(t.Machines) != 2 {
		return ""
	}
	joining := lists.Filter(t.Machines, func(m *tree.Object) bool { return !m.HasJoined() })
	if len(joining) != 1 || joining[0].LacksInstance() || joining[0].Deleting {
		return ""
	}
	return kindAndName(joining[0].Object) + " may already vote in etcd. Until it has a Node, do not delete it and do not revert or correct the spec" + becauseOfQuorum
}

// stepsForMember ends the advice for a failed member of a control plane that the input does not prove spare. It
// has no command that deletes the Machine, because etcd itself must decide when the user acts.
//
// Users follow these words literally, so every condition comes before the action that it guards.
func stepsForMember(t *tree.Tree, failed steps.Unmet) Ending {
	m := failed.Object
	situation := "no controller replaces " + kindAndName(m.Object)
	if cause.HasOldError(t, m) {
		situation = editDoesNotReach(m)
	}

	switch {
	case failed.SpecialCase == steps.NodeLacksProviderID:
		return stepForNodeWithoutID(m)
	case t.NeverInitialized():
		return EndWith(situation + "; delete it only if it does not recover, the live control plane is still not initialized, and the cluster has never been used; " +
			"an API server that is down proves neither, and the host may have the only copy of etcd by now")
	}

	situation = strings.ToUpper(situation[:1]) + situation[1:]
	firstSteps := slices.Concat(
		saveMachine.lines(howToSave(t, m), ""),
		backUpEtcd.lines(", as the recovery guide describes", ""),
		confirmFailure.lines(": run explain against the cluster. Go on only if that fresh report has these steps for this Machine. "+
			"Continue there after this step, and take no break", ""),
	)
	if t.HasExternalEtcd() {
		return Ending{
			Warning: situation + ". Do not delete it before the last step, because the cluster may need its API server. " +
				"The steps have the numbers of the recovery guide, whose other steps do not apply to an external etcd." + afterAnyStop,
			editTime: editInLastStep,
			Lines: slices.Concat(firstSteps,
				checkHealth.lines(" of the API server on each host. Go on only if one answers on another Machine that is not being deleted, "+
					"and either all others answer or this one is down too", ""),
				finish.lines(": check the API servers again, and go on only if that check still succeeds. "+editOrDelete(t, m), "")),
		}
	}

	forbidden := "revert an edit"
	if mayHaveWrongSpec(t, m) { // Taking out a wrong flag is a revert too.
		forbidden = "revert or correct the spec"
	}
	tools := etcdToolsOf(t)
	return Ending{
		Warning: situation + ", and etcd may need it. Before the last step, do not delete it and do not " + forbidden +
			becauseOfQuorum + afterAnyStop + tools.untestedNote(),
		editTime: editInLastStep,
		Lines: slices.Concat(firstSteps, stepsInEtcd(tools, m),
			finish.lines(": list the members again. Go on only if that works, and none is on that host or on an unknown one. "+editOrDelete(t, m), "")),
	}
}

// stepForNodeWithoutID is the only step for a member that merely lacks its provider ID. Setting that by hand would
// hide a broken cloud controller manager: the Node would keep its taint, and each further Node would fail alike.
func stepForNodeWithoutID(m *tree.Object) Ending {
	return Ending{
		Warning:  "Do not delete " + kindAndName(m.Object) + ", and do not revert an edit of the control plane" + becauseOfQuorum,
		editTime: "Only after the Machine has its Node, make this edit: ",
		Lines: saveMachine.lines(". If a cloud controller manager is meant to set the provider ID, repair that controller. "+
			"Only if none is, set spec.providerID of "+kindAndName(m.Node.Object)+" in the workload cluster to the Machine's. "+
			"In both cases, do nothing else and run explain again, because the Machine may then replace an old member", ""),
	}
}

// howToSave continues the first step. A Machine that gets its provider ID may replace the old member, and then
// have the only copy of etcd, so no other step may follow that.
func howToSave(t *tree.Tree, m *tree.Object) string {
	const fixCause = ": fix any cause outside the spec"
	const ifNodeLacksID = ". If it has a Node without spec.providerID, skip the other steps: repair the cloud controller manager, " +
		"or, only if none is meant to set the ID, set it by hand. Run explain again after that"

	switch {
	case m.HasJoined():
		return ": bring its Node back. If that works, skip the other steps"
	case m.Node != nil:
		return fixCause + ". The provider ID of its Node cannot change, so that helps only its successor"
	case cause.HasOldError(t, m):
		return ifNodeLacksID
	}
	// A Machine that joins during the later steps can cost the quorum, and the fix makes that likely.
	return fixCause + ", and give the host time to join" + ifNodeLacksID
}

// stepsInEtcd take a member out of etcd before its Machine goes. A check of health is not enough, because two healthy
// voters cannot spare one. etcd refuses a removal that would cost its quorum, and a dead member adds nothing to that.
func stepsInEtcd(tools etcdTools, m *tree.Object) []string {
	member := "the " + tools.memberKey + " of any member on " + hostOfMember(m) + ", even an unstarted one. If there is none, go to the last step"
	prepare := ": note " + member
	if tools.rejoiningService != "" {
		// Stopping the service instead could cost the quorum, because its member still votes.
		prepare = ". If the host runs, set Restart=no for its " + tools.rejoiningService + " service without stopping it, or it joins again. " +
			"Undo that if you stop early. Note " + member
	}

	return slices.Concat(
		listMembers.lines(" of the workload cluster's etcd"+tools.list.how+". Stop unless you see the host of another of its Machines", tools.list.command),
		checkHealth.lines(tools.health.how+". Go on only if all other members are healthy, or if this Machine's is down too. "+
			"Otherwise stop, and first repair the member that is down, or take these steps for its Machine", tools.health.command),
		prepareRemoval.lines(prepare, ""),
		removeMember.lines(tools.remove.how+". Stop if etcd refuses or does not answer", tools.remove.command),
	)
}

// mayHaveWrongSpec reports whether a Machine has got no Node from the spec that its successor would get too.
func mayHaveWrongSpec(t *tree.Tree, m *tree.Object) bool {
	return !m.HasJoined() && !cause.HasOldError(t, m)
}

// editOrDelete words the last action. A wrong spec must change first: a successor from that spec would vote too, and
// a later revert would end its host unchecked.
func editOrDelete(t *tree.Tree, m *tree.Object) string {
	deletion := "delete the " + kindAndName(m.Object) + " in the management cluster"
	if !m.HasJoined() { // Cluster API deletes only a Node that it has matched.
		deletion += ", and after it any Node of its host"
	}
	if mayHaveWrongSpec(t, m) {
		return "If the spec is wrong, revert or correct it now, and delete nothing until explain shows that edit. Only if the spec is right, " + deletion
	}
	return "Then " + deletion
}

// maxHostAddresses covers a host with a private and a public address of both IP families.
const maxHostAddresses = 4

// hostOfMember names a host by its addresses, of which etcd may list any.
func hostOfMember(m *tree.Object) string {
	var addresses []string
	for _, address := range m.Find("status", "addresses").Items() {
		if strings.HasSuffix(address.Find("type").Text(), "IP") {
			addresses = append(addresses, address.Find("address").Text())
		}
	}
	if len(addresses) == 0 {
		return "the host of " + kindAndName(m.Object)
	}
	return "the Machine's host (" + chain.Sanitize(lists.JoinAtMost(lists.Distinct(addresses), maxHostAddresses)) + ")"
}

// adviceForControlPlaneHook is for a deletion that waits for the provider's own hook. The provider must first move
// etcd's leadership, and reaches the leader only through its kubelet.
func adviceForControlPlaneHook(t *tree.Tree, m *tree.Object) string {
	const hook = "the control plane provider removes its own hook once the member has left the cluster"
	const checkLogs = "check etcd and the provider's logs"

	switch {
	case !t.IsControlPlane(): // A MachineDeployment does not show which controller that is.
		return hook + ": " + checkLogs
	case m.NodeState() != tree.NodeFailed, t.HasExternalEtcd(), !etcdToolsOf(t).usesEtcdctl:
		return hook + ": " + checkLogs + logsPlaceholder
	}
	return hook + "; the Node is down, so if its etcd still runs and is the leader, run etcdctl move-leader on " +
		hostPlaceholder + ", with the ID of another, healthy member; otherwise " + checkLogs + logsPlaceholder
}
