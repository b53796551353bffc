package text

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
)

// stepsForMember is the last step for a failed member of a control plane that the input does not prove spare. It
// has no command that deletes the Machine, because etcd itself must decide when the user acts.
//
// Users follow these words literally, so every condition comes before the step that it guards.
func stepsForMember(t *tree.Tree, failed steps.Unmet) string {
	m := failed.Object
	machine := kindAndName(m.Object)
	if failed.SpecialCase == steps.NodeLacksProviderID {
		return "do not delete " + machine + ", and do not revert an edit of the control plane, because its host may then end while it votes in etcd; " +
			"set spec.providerID of " + kindAndName(m.Node.Object) + " to the Machine's, and run explain again"
	}

	situation, once := "no controller replaces "+machine, "if it does not recover once the cause is gone, "
	switch {
	case cause.HasOldError(t, m):
		situation, once = editDoesNotReach(m), ""
	case failed.SpecialCase == steps.NodeHasOtherProviderID:
		once = "once new Nodes get the right ID, "
	}

	// Setting the ID ends the incident. The Machine may then replace the old member, and have the only copy of etcd.
	if !m.HasJoined() && m.Node == nil {
		once = "if it has a Node that lacks spec.providerID, set that to the Machine's, skip the other steps, and run explain again; otherwise, " + once
	}

	switch {
	case t.NeverInitialized():
		return situation + "; delete it only if it does not recover, the live control plane is still not initialized, and the cluster has never been used; " +
			"an API server that is down proves neither, and the host may have the only copy of etcd by now"
	case t.HasExternalEtcd():
		return situation + "; " + once + "check the API servers of the other Machines, and delete this one only if there are others and all of them answer"
	}
	return situation + ", and etcd may need it; until you reach the last step, do not delete it and do not revert an edit of the control plane, " +
		"because its host would end unchecked; " + once + "do this in order: " + removeMember(t, m)
}

// removeMember lists the steps that take a member out of etcd before its Machine goes. A check of health is not
// enough, because two healthy voters cannot spare one. etcd refuses a removal that would cost its quorum.
func removeMember(t *tree.Tree, m *tree.Object) string {
	checkHealth, remove := "etcdctl endpoint health --cluster on another member", "etcdctl member remove"
	if t.Pool.Kind == "TalosControlPlane" {
		checkHealth, remove = "talosctl -n NODE etcd status for each member", "talosctl -n HEALTHY-NODE etcd remove-member ID (talosctl etcd members lists the IDs)"
	}

	inEtcd := "(1) run " + checkHealth + ", and go on only if all other members are healthy; " +
		"(2) remove any member whose peer address is on " + hostOf(m) + ", even one that has not started, with " + remove + ", and stop if etcd refuses or does not answer; "
	deletion := "then delete the Machine"
	if !m.HasJoined() { // Cluster API deletes only a Node that it has matched.
		deletion += ", and any Node of its host"
	}

	if service := serviceThatRejoins(t); service != "" {
		return inEtcd + "(3) if the host runs, stop its " + service + " service, whose restart would add the member again; " +
			"(4) check that etcd no longer lists the member, and only " + deletion
	}
	return inEtcd + "(3) " + deletion
}

// serviceThatRejoins names the service that runs etcd, if it joins again after a removal. It returns "" otherwise.
func serviceThatRejoins(t *tree.Tree) string {
	switch {
	case t.Pool.Kind == "KThreesControlPlane":
		return "k3s"
	case t.Pool.Kind == "RKE2ControlPlane":
		return "rke2-server"
	case !t.IsControlPlane(): // Rancher keeps the servers of either in a MachineDeployment.
		return "rke2-server or k3s"
	}
	return ""
}

// adviceForControlPlaneHook is for a deletion that waits for the provider's own hook. The provider must first move
// etcd's leadership, and reaches the leader only through its kubelet.
func adviceForControlPlaneHook(t *tree.Tree, m *tree.Object) string {
	const hook = "the control plane provider removes its own hook once the member has left the cluster"
	const checkLogs = "check etcd and the provider's logs"

	switch {
	case !t.IsControlPlane(): // A MachineDeployment does not show which controller that is.
		return hook + ": " + checkLogs
	case m.NodeState() != tree.NodeFailed, t.HasExternalEtcd(), t.Pool.Kind == "TalosControlPlane": // Talos needs no kubelet for it.
		return hook + ": " + checkLogs + logsPlaceholder
	}
	return hook + "; the Node is down, so if its etcd still runs and is the leader, run etcdctl move-leader on " +
		hostPlaceholder + ", with the ID of another, healthy member; otherwise " + checkLogs + logsPlaceholder
}
