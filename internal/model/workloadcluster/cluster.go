// Package workloadcluster holds the objects of one workload cluster, trimmed to the needed fields. They
// stay out of model.Snapshot, because names repeat between clusters. The types have no place for a
// Pod's environment, commands or annotations, so no report can show those.
package workloadcluster

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// Kind is a kind of object that is read from a workload cluster.
type Kind string

// The kinds.
const (
	NodeKind      Kind = "Node"
	NamespaceKind Kind = "Namespace"
	PodKind       Kind = "Pod"
	BudgetKind    Kind = "PodDisruptionBudget"
	DaemonSetKind Kind = "DaemonSet"
	VolumeKind    Kind = "PersistentVolume"
	ClaimKind     Kind = "PersistentVolumeClaim"
	EventKind     Kind = "Event"
)

// DumpCommand prints everything that a drain forecast needs.
const DumpCommand = "kubectl get nodes,namespaces,pods,pdb,daemonsets,pv,pvc -A -o yaml"

// Cluster is what was read from one workload cluster. It does not change once it is built.
type Cluster struct {
	// Nodes, Pods and Budgets are sorted by namespace and name.
	Nodes   []*Node
	Pods    []*Pod
	Budgets []*Budget
	// Dumped is true if a user wrote the objects to a file, and may have left some out.
	Dumped bool

	nodes      map[string]*Node
	namespaces map[string]map[string]string
	daemonSets map[types.NamespacedName]bool
	warnings   map[Ref]Event
	volumes    map[string]*Volume
	// claims has the name of each claim's volume, which is empty until it is bound.
	claims    map[types.NamespacedName]string
	readKinds map[Kind]bool
}

// HasRead reports whether the kind was read. For a dump, that takes at least one object of the kind.
func (c *Cluster) HasRead(kind Kind) bool { return c.readKinds[kind] }

// Node returns the Node of that name, or nil.
func (c *Cluster) Node(name string) *Node { return c.nodes[name] }

// NamespaceLabels returns the labels of a Namespace.
func (c *Cluster) NamespaceLabels(name string) (labels map[string]string, found bool) {
	labels, found = c.namespaces[name]
	return labels, found
}

// SignOfPartialDump returns a reason to believe that the dump is incomplete, or "".
func (c *Cluster) SignOfPartialDump() string {
	if !c.Dumped {
		return ""
	}
	for _, pod := range c.Pods {
		if pod.Healthy() && c.Node(pod.NodeName) == nil {
			return "the Node of pod " + pod.String() + " was not seen"
		}
	}

	if _, listed := c.namespaces[metav1.NamespaceSystem]; !listed {
		return "" // an example, not the dump of a real cluster
	}
	switch c.countSystemPods() {
	case 0:
		return "it has no pod of kube-system, as when it is made without -A"
	case len(c.Pods):
		return "it has only pods of kube-system, as when it is made without -A"
	}
	return ""
}

func (c *Cluster) countSystemPods() int {
	count := 0
	for _, pod := range c.Pods {
		if pod.Namespace == metav1.NamespaceSystem {
			count++
		}
	}
	return count
}

// HasDaemonSet reports whether the DaemonSet exists.
func (c *Cluster) HasDaemonSet(name types.NamespacedName) bool { return c.daemonSets[name] }

// Volumes returns the volumes that are bound to the claims of a pod.
func (c *Cluster) Volumes(pod *Pod) []*Volume {
	var volumes []*Volume
	for _, claim := range pod.Claims {
		name := c.claims[types.NamespacedName{Namespace: pod.Namespace, Name: claim}]
		if volume, found := c.volumes[name]; found {
			volumes = append(volumes, volume)
		}
	}
	return volumes
}

// MissingKinds lists the kinds that a drain of the Nodes depends on, and that were not read.
func (c *Cluster) MissingKinds(nodes []*Node) []Kind {
	needed := map[Kind]bool{NodeKind: true, NamespaceKind: true, PodKind: true}
	for _, node := range nodes {
		for _, pod := range node.Pods {
			for _, kind := range pod.referencedKinds() {
				needed[kind] = true
			}
		}
	}

	var lacking []Kind
	for _, kind := range []Kind{NodeKind, NamespaceKind, PodKind, DaemonSetKind, VolumeKind, ClaimKind} {
		if needed[kind] && !c.readKinds[kind] {
			lacking = append(lacking, kind)
		}
	}
	return lacking
}
