package workloadcluster

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Node is a Node with its pods.
type Node struct {
	Name    string
	Created time.Time
	Labels  map[string]string
	// Annotations are only those of Cluster API and of OpenShift's machine configuration.
	Annotations   map[string]string
	ProviderID    string
	Unschedulable bool
	Taints        []corev1.Taint
	Conditions    []corev1.NodeCondition
	Addresses     []corev1.NodeAddress
	attached      []corev1.AttachedVolume

	Pods []*Pod
	// Warnings are the Node's Warning Events, the latest first.
	Warnings []Event
}

// Ready returns the Ready condition. Its status is empty if the Node has none.
func (n *Node) Ready() corev1.NodeCondition {
	for _, condition := range n.Conditions {
		if condition.Type == corev1.NodeReady {
			return condition
		}
	}
	return corev1.NodeCondition{}
}

func trimNode(node *corev1.Node) *Node {
	annotations := map[string]string{}
	for key, value := range node.Annotations {
		domain, _, _ := strings.Cut(key, "/")
		if domain == wellknown.ClusterAPIGroup || domain == wellknown.MachineConfigGroup {
			annotations[key] = value
		}
	}

	return &Node{
		Name:          node.Name,
		Created:       node.CreationTimestamp.Time,
		Labels:        node.Labels,
		Annotations:   annotations,
		ProviderID:    node.Spec.ProviderID,
		Unschedulable: node.Spec.Unschedulable,
		Taints:        node.Spec.Taints,
		Conditions:    node.Status.Conditions,
		Addresses:     node.Status.Addresses,
		attached:      node.Status.VolumesAttached,
	}
}
