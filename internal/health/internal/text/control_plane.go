package text

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// memberChecksByKind says how to check the members of the control planes that do not run etcd in pods.
var memberChecksByKind = map[string]string{
	"TalosControlPlane": "check etcd, which Talos runs as a service, and the other services on each member: " +
		"talosctl -n NODE services; talosctl -n NODE logs etcd; talosctl -n NODE etcd members",
	"KThreesControlPlane": "check the k3s service, which runs etcd and the API server, on each unhealthy member: journalctl -u k3s",
}

// adviceForMembersWithoutPods returns the advice for an unhealthy member of a control plane whose
// components are services of the host. It returns "" for any other step or control plane.
func adviceForMembersWithoutPods(t *tree.Tree, unmet steps.Unmet) string {
	isAboutMembers := unmet.SpecialCase == steps.UnhealthyControlPlane || unmet.SpecialCase == steps.UnhealthyControlPlaneMember
	checks := memberChecksByKind[t.Pool.Kind]
	if !isAboutMembers || checks == "" {
		return ""
	}
	return "no member is added or removed until all are healthy: " + checks
}

// lacksStaticPod reports whether a control plane member says that a component has no pod, and so no log.
func lacksStaticPod(unmet steps.Unmet) bool {
	isMissing := unmet.Condition.Reason == "DoesNotExist" || unmet.Condition.Reason == "PodMissing"
	return isMissing && components[unmet.Condition.Type] != ""
}

// reportsControlPlane reports whether a link is a Cluster's condition about its control plane.
func reportsControlPlane(link chain.Link) bool {
	isCluster := link.Object.GroupKind() == tree.ClusterAPIKind("Cluster")
	return isCluster && (link.Type == "ControlPlaneAvailable" || link.Type == "ControlPlaneReady")
}

// controlPlaneName returns the kind and name of the control plane that the pool's Cluster refers to.
func controlPlaneName(t *tree.Tree) string {
	ref := t.ControlPlaneReference()
	if ref.Name == "" {
		return "the control plane"
	}
	return ref.Kind + " " + ref.Name
}

// adviceForControlPlane sends the reader to the control plane, whose failure the Cluster reports in link.
func adviceForControlPlane(t *tree.Tree, link chain.Link) string {
	// Cluster API's reasons are ObjectDeleted and ObjectDoesNotExist.
	if strings.HasSuffix(link.Reason, "Deleted") || strings.HasSuffix(link.Reason, "DoesNotExist") {
		return "restore " + controlPlaneName(t) + " from Git or a backup; if its machines are gone too, etcd must be restored from a snapshot"
	}

	advice := "repair " + controlPlaneName(t) + " first"
	if t.IsNodePool() {
		return advice + "; the conditions of the HostedCluster tell why it fails"
	}
	return advice + "; to see why it fails, add it with its Machines to the input, or read the cluster: " +
		shell.Command("kubectl rollout-pin explain cluster/%s -n %s", link.Object.Name, link.Object.Namespace) + model.ContextFlag(t.Pool.Object)
}

// adviceForMemberPod returns the advice for a control plane Machine with a failing condition about a
// static pod, such as EtcdPodHealthy.
func adviceForMemberPod(unmet steps.Unmet) string {
	switch {
	case lacksStaticPod(unmet):
		return "that component's pod was never started, or has been removed: check its manifest in /etc/kubernetes/manifests, " +
			"and the bootstrap and kubelet logs on " + hostPlaceholder
	case conditions.LacksEtcdMember(unmet.Condition) && staticPod(unmet) != "":
		return "read the log of etcd with crictl on the host, or in the workload cluster: " + shell.Command("kubectl logs -n kube-system %s", staticPod(unmet))
	case staticPod(unmet) != "":
		return "check the flags, files and mounts that the spec gives that component's pod, and read its log with crictl on the host " +
			"or in the workload cluster: " + shell.Command("kubectl logs -n kube-system %s", staticPod(unmet))
	case unmet.Condition.Status == "Unknown":
		return "the controller cannot inspect that component: check its pod and the kubelet, and that the kubeconfig in Secret " + clusterPlaceholder +
			"-kubeconfig reaches the API server; the error is in the controller's logs" + logsPlaceholder
	}
	return specialCaseAdvice[steps.UnhealthyControlPlaneMember]
}

// components are kubeadm's static pods, by the condition that reports each.
var components = map[string]string{
	"APIServerPodHealthy":         "kube-apiserver",
	"ControllerManagerPodHealthy": "kube-controller-manager",
	"SchedulerPodHealthy":         "kube-scheduler",
	"EtcdPodHealthy":              "etcd",
}

// staticPod returns the name of the pod that a control plane member reports as failed, or "".
func staticPod(unmet steps.Unmet) string {
	component := components[unmet.Condition.Type]
	if conditions.LacksEtcdMember(unmet.Condition) {
		component = "etcd"
	}
	pod := component + "-" + unmet.Object.Find("status", "nodeRef", "name").Text()
	if !unmet.Condition.False() || !IsShellSafeName(pod) {
		return ""
	}
	return pod
}

// AdviceToExplainFirst sends the reader to the report of a control plane, which has the steps for its failed member.
func AdviceToExplainFirst(controlPlane *model.Object) string {
	return "repair " + kindAndName(controlPlane) + " first, and delete or revert nothing before you have read its steps: " +
		shell.Command("kubectl rollout-pin explain %s/%s -n %s", strings.ToLower(controlPlane.Kind), controlPlane.Name, controlPlane.Namespace) + model.ContextFlag(controlPlane)
}

// lostQuorumClause continues the advice for an unreachable cluster, if the pool's own Machines run etcd.
func lostQuorumClause(t *tree.Tree) string {
	if !t.IsMember(t.Pool) || t.ProviderReplacesInstances() || t.HasExternalEtcd() || !t.LostConnection() {
		return ""
	}
	return "; if etcd has lost its quorum, bring its hosts back or restore it, and delete no Machine"
}
