package drains

import (
	"slices"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// syncPods starts and ends an app's pods, and reports whether it had anything to do.
func (c *cluster) syncPods(a app, pods []corev1.Pod, nodes []corev1.Node) (acted bool) {
	for i := range pods {
		pod := &pods[i]
		switch {
		case slices.Contains(pod.Finalizers, heldFinalizer):
			continue
		case pod.DeletionTimestamp != nil, lostItsNode(pod, nodes):
			c.remove(pod)
		case pod.Spec.NodeName == "", pod.Status.Phase == corev1.PodRunning:
			continue
		case a.trait == neverReady:
			c.setRunning(pod, corev1.ConditionFalse)
		default:
			c.setRunning(pod, corev1.ConditionTrue)
		}
		acted = true
	}
	return acted
}

func lostItsNode(pod *corev1.Pod, nodes []corev1.Node) bool {
	exists := slices.ContainsFunc(nodes, func(node corev1.Node) bool { return node.Name == pod.Spec.NodeName })
	return pod.Spec.NodeName != "" && !exists
}

// remove may find the pod gone, or replaced by one of the same name.
func (c *cluster) remove(pod *corev1.Pod) {
	_ = c.api.Delete(c.t.Context(), pod, client.GracePeriodSeconds(0), client.Preconditions{UID: &pod.UID})
}

func (c *cluster) setRunning(pod *corev1.Pod, ready corev1.ConditionStatus) {
	patch := mergePatch(`{"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": %q}]}}`, ready)
	require.NoError(c.t, client.IgnoreNotFound(c.api.Status().Patch(c.t.Context(), pod, patch)))
}
