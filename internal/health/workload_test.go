package health_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pods"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

func workloadNode(annotations map[string]string) *corev1.Node {
	return &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: "node", Annotations: annotations, Labels: map[string]string{"hypershift.openshift.io/nodePool": "workers"}},
		Spec:       corev1.NodeSpec{Unschedulable: true},
		Status: corev1.NodeStatus{
			Addresses:  []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: "192.0.2.1"}},
			Conditions: []corev1.NodeCondition{{Type: "FrequentKubeletRestart", Status: "False", Message: "it works"}, {Type: "Ready", Status: "True"}},
		},
	}
}

func workloadPod(name, owner string) *corev1.Pod {
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name, OwnerReferences: []metav1.OwnerReference{{Kind: owner, Name: "db", Controller: new(true)}}},
		Spec:       corev1.PodSpec{NodeName: "node"},
		Status:     corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{{Type: "Ready", Status: "True"}}},
	}
}

// private stands for a command or its output. It is a plain word, which masking would not recognize.
const private = "marmalade"

func waitingPod(name, reason, message string) *corev1.Pod {
	p := workloadPod(name, "DaemonSet")
	p.Status.Conditions = nil
	p.Status.ContainerStatuses = []corev1.ContainerStatus{{
		Name:                 "main",
		State:                corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}},
		LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 2, Message: private}},
	}}
	return p
}

func podEvent(pod, message string) *corev1.Event {
	return &corev1.Event{InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: "shop", Name: pod}, Type: "Warning", Reason: "Failed", Message: message}
}

// guarded is a Node with a pod that its budget never lets go.
func guarded(annotations map[string]string) []runtime.Object {
	return []runtime.Object{workloadNode(annotations), workloadPod("db-0", "StatefulSet"), &policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "db"},
		Spec:       policyv1.PodDisruptionBudgetSpec{Selector: &metav1.LabelSelector{}, MaxUnavailable: new(intstr.FromInt32(0))},
		Status:     policyv1.PodDisruptionBudgetStatus{ExpectedPods: 1, CurrentHealthy: 1, DesiredHealthy: 1},
	}}
}

func TestWorkloadClusterNamesTheCause(t *testing.T) {
	const machineConfig = "machineconfiguration.openshift.io/"
	refused := leaving(hour, "DrainingNode "+refusal(1, 1)).objects()
	poolAlone := []fields{nodePool("aaaaaaaa", fields{"replicas": 2}, 2,
		cond(hour, "AllMachinesReady False Draining Drain not completed yet (started at "+ago(hour)+"): "+refusal(1, 1)))}
	inPlace := []fields{nodePool("aaaaaaaa", fields{"replicas": 2, "management": fields{"upgradeType": "InPlace"}}, 2, cond(2*day, "UpdatingConfig True"))}
	booting := lacksNode(hour)
	booting.status = fields{"addresses": []fields{{"type": "InternalIP", "address": "192.0.2.1"}}}

	down := running(cond(hour, "NodeHealthy False NodeConditionsFailed")).objects()
	unready := workloadNode(nil)
	unready.Status.Conditions[1] = corev1.NodeCondition{Type: "Ready", Status: "False", Message: "cni plugin not initialized"}
	crashing := waitingPod("cni-x", "CrashLoopBackOff", "")
	noNetwork := []runtime.Object{unready, crashing, &appsv1.DaemonSet{}, &corev1.Event{
		InvolvedObject: corev1.ObjectReference{Kind: "Node", Name: "node"}, Type: "Warning", Reason: "FailedToCreateRoute", LastTimestamp: metav1.NewTime(now),
	}}

	backOff := waitingPod("kube-proxy-x", "ImagePullBackOff", "Back-off pulling image")

	for name, test := range map[string]struct {
		objects  []fields
		workload []runtime.Object
		says     string
	}{
		"replicas cannot satisfy a budget": {refused, guarded(nil), "advice: .*more replicas do not help"},
		"only the NodePool is known":       {poolAlone, guarded(nil), "cause: PodDisruptionBudget shop/db has maxUnavailable: 0"},
		"the drain has time left":          {leaving(1, "DrainingNode "+refusal(1, 1)).objects(), guarded(nil), "notes: .*maxUnavailable: 0"},
		"a rule may skip the guarded pod":  {leaving(hour, "DrainingNode * Pod shop/db-01: deletionTimestamp set").objects(), guarded(nil), "notes: .*nothing more"},
		"the Node is another Machine's":    {refused, guarded(map[string]string{"cluster.x-k8s.io/machine": "other"}), "unavailable: none of the cluster's Nodes"},
		"the dump lacks Pods":              {refused, guarded(nil)[:1], "unavailable: .*Pods"},
		"an in-place drain hangs":          {inPlace, guarded(map[string]string{machineConfig + "desiredDrain": "drain-b"}), "cause: PodDisruptionBudget shop/db"},
		"an in-place update is not made":   {inPlace, guarded(map[string]string{machineConfig + "desiredConfig": "12345678"}), "Node node: it has not applied configuration 12345678"},
		"an in-place update has failed":    {inPlace, guarded(map[string]string{machineConfig + "state": "Degraded", machineConfig + "reason": "disk full"}), "Node node: .*disk full"},
		"a Node has no provider ID":        {booting.objects(), guarded(nil), "Node node: .*no provider ID"},
		"no Node has registered":           {lacksNode(hour).objects(), guarded(nil), "notes: .*no Node for m"},
		"the network plugin crashes":       {down, noNetwork, "(?s)network plugin.*shop/cni-x .*CrashLoopBackOff.*cni plugin not initialized; Event FailedToCreateRoute"},
		"the Node has time left":           {withSpec(running(cond(1, "NodeHealthy False NodeConditionsFailed")).objects(), thePool, fields{"replicas": 2}), noNetwork, "notes: .*network plugin.*shop/cni-x"},
		"a crash has a log":                {down, []runtime.Object{unready, waitingPod("cilium-x", "CrashLoopBackOff", private)}, "(?s)code 2.*kubectl logs -n shop cilium-x -c main --previous"},
		"a container cannot start":         {down, []runtime.Object{unready, waitingPod("cilium-x", "RunContainerError", private), podEvent("cilium-x", "Error: "+private)}, "kubectl describe pod"},
		"only an Event has the error":      {down, []runtime.Object{unready, backOff, podEvent(backOff.Name, "Failed to pull image a: no such host")}, "cause: .*does not resolve"},
		"a crash follows a failed pull":    {down, []runtime.Object{unready, crashing, backOff}, "cause: .*kube-proxy-x"},
		"an unrelated pod is a note":       {down, []runtime.Object{unready, waitingPod("exporter-x", "ErrImagePull", "denied")}, "(?s)cause: the Node of m .*notes: .*exporter-x.*denied"},
		"the CSI driver is down":           {leaving(hour, "WaitingForVolumeDetach").objects(), append(guarded(nil), waitingPod("ebs-csi-node-x", "ErrImagePull", "")), "cause: .*CSI driver.*ebs-csi-node-x"},
		"an update's pod is down":          {inPlace, append(guarded(map[string]string{machineConfig + "desiredConfig": "12345678"}), waitingPod("machine-config-daemon-x", "ErrImagePull", "")), "cause: .*machine-config-daemon-x"},
		"the cloud controller is down":     {booting.objects(), append(guarded(nil), waitingPod("vsphere-cpi-x", "ErrImagePull", "")), "cause: .*cloud controller manager.*vsphere-cpi-x"},
	} {
		builder := workloadcluster.NewBuilder()
		builder.Add(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "shop"}})
		for _, o := range test.workload {
			builder.Add(o)
		}
		cluster, err := health.NewWorkloadCluster(builder.Cluster())
		require.NoError(t, err)

		r, _ := explainPool(t, health.Clock{}, test.objects...)
		assert.Equal(t, r.Assessment.Health != health.Progressing, r.Assessment.NeedsWorkloadCluster, name)
		unavailable := health.Refine(r, cluster, pods.Find)

		a := r.Assessment
		got := fmt.Sprintf("cause: %s\n%v\nadvice: %v\nnotes: %v\nunavailable: %v", a.CauseSummary.Sentence, a.Chain, a.Advice, a.Notes, unavailable)
		assert.Regexp(t, test.says, got, name)
		assert.NotContains(t, got, private, name)
		assert.False(t, a.NeedsWorkloadCluster, name)
	}
}
