package workloadcluster

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
)

// Builder builds a Cluster, and keeps only the needed fields of each object. Of two objects with one
// name, the later wins.
type Builder struct {
	cluster         *Cluster
	pods            map[types.NamespacedName]*Pod
	budgets         map[types.NamespacedName]*Budget
	nodeWarnings    map[string][]Event
	referencedKinds map[Kind]bool
	previousPod     *Pod
}

// NewBuilder returns an empty Builder.
func NewBuilder() *Builder {
	return &Builder{
		cluster: &Cluster{
			nodes:      map[string]*Node{},
			namespaces: map[string]map[string]string{},
			daemonSets: map[types.NamespacedName]bool{},
			volumes:    map[string]*Volume{},
			claims:     map[types.NamespacedName]string{},
			warnings:   map[Ref]Event{},
			readKinds:  map[Kind]bool{},
		},
		pods:            map[types.NamespacedName]*Pod{},
		budgets:         map[types.NamespacedName]*Budget{},
		nodeWarnings:    map[string][]Event{},
		referencedKinds: map[Kind]bool{},
		previousPod:     &Pod{},
	}
}

// MarkRead records that a kind was listed, even if it has no objects.
func (b *Builder) MarkRead(kind Kind) { b.cluster.readKinds[kind] = true }

// PodsReferTo reports whether any pod added so far refers to an object of the kind.
func (b *Builder) PodsReferTo(kind Kind) bool { return b.referencedKinds[kind] }

// Add records an object of a known kind, and ignores others. The caller must not change the object afterwards.
func (b *Builder) Add(object runtime.Object) {
	c := b.cluster
	switch o := object.(type) {
	case *corev1.Node:
		b.MarkRead(NodeKind)
		c.nodes[o.Name] = trimNode(o)
	case *corev1.Namespace:
		b.MarkRead(NamespaceKind)
		c.namespaces[o.Name] = o.Labels
	case *corev1.Pod:
		b.MarkRead(PodKind)
		b.addPod(trimPod(o))
	case *policyv1.PodDisruptionBudget:
		b.MarkRead(BudgetKind)
		b.budgets[types.NamespacedName{Namespace: o.Namespace, Name: o.Name}] = trimBudget(o)
	case *appsv1.DaemonSet:
		b.MarkRead(DaemonSetKind)
		c.daemonSets[types.NamespacedName{Namespace: o.Namespace, Name: o.Name}] = true
	case *corev1.PersistentVolume:
		b.MarkRead(VolumeKind)
		c.volumes[o.Name] = trimVolume(o)
	case *corev1.PersistentVolumeClaim:
		b.MarkRead(ClaimKind)
		c.claims[types.NamespacedName{Namespace: o.Namespace, Name: o.Name}] = o.Spec.VolumeName
	case *corev1.Event:
		b.MarkRead(EventKind)
		b.addEvent(o)
	}
}

func (b *Builder) addPod(pod *Pod) {
	// Share equal values with the previous pod to save memory: replicas are listed next to each other.
	if maps.Equal(pod.Labels, b.previousPod.Labels) {
		pod.Labels = b.previousPod.Labels
	}
	if maps.Equal(pod.NodeSelector, b.previousPod.NodeSelector) {
		pod.NodeSelector = b.previousPod.NodeSelector
	}
	if reflect.DeepEqual(pod.Tolerations, b.previousPod.Tolerations) {
		pod.Tolerations = b.previousPod.Tolerations
	}
	if reflect.DeepEqual(pod.AntiAffinity, b.previousPod.AntiAffinity) {
		pod.AntiAffinity = b.previousPod.AntiAffinity
	}
	if reflect.DeepEqual(pod.Spread, b.previousPod.Spread) {
		pod.Spread = b.previousPod.Spread
	}
	b.previousPod = pod

	for _, kind := range pod.referencedKinds() {
		b.referencedKinds[kind] = true
	}
	b.pods[types.NamespacedName{Namespace: pod.Namespace, Name: pod.Name}] = pod
}

// Cluster links the objects and returns the result. The builder must not be used afterwards.
func (b *Builder) Cluster() *Cluster {
	c := b.cluster
	c.Pods = sortedByName(b.pods)
	c.Budgets = sortedByName(b.budgets)
	linkBudgets(c.Budgets, c.Pods)

	for _, name := range slices.Sorted(maps.Keys(c.nodes)) {
		node := c.nodes[name]
		node.Warnings = b.nodeWarnings[name]
		slices.SortStableFunc(node.Warnings, func(x, y Event) int { return y.LastSeen.Compare(x.LastSeen) })
		c.Nodes = append(c.Nodes, node)
	}

	for _, pod := range c.Pods {
		if node, found := c.nodes[pod.NodeName]; found {
			node.Pods = append(node.Pods, pod)
		}
	}
	return c
}

func sortedByName[T any](objects map[types.NamespacedName]T) []T {
	names := slices.SortedFunc(maps.Keys(objects), func(x, y types.NamespacedName) int {
		return cmp.Or(cmp.Compare(x.Namespace, y.Namespace), cmp.Compare(x.Name, y.Name))
	})

	sorted := make([]T, len(names))
	for i, name := range names {
		sorted[i] = objects[name]
	}
	return sorted
}
