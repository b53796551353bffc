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

// Builder trims objects as they are read. Of two objects with one name, the later counts.
type Builder struct {
	cluster  *Cluster
	pods     map[types.NamespacedName]*Pod
	budgets  map[types.NamespacedName]*Budget
	warnings map[string][]Event
	named    map[Kind]bool
	previous *Pod
}

// NewBuilder returns a builder of an empty cluster.
func NewBuilder() *Builder {
	return &Builder{
		cluster: &Cluster{
			nodes:      map[string]*Node{},
			namespaces: map[string]map[string]string{},
			daemonSets: map[types.NamespacedName]bool{},
			volumes:    map[string]*Volume{},
			claims:     map[types.NamespacedName]string{},
			warnings:   map[Ref]Event{},
			read:       map[Kind]bool{},
		},
		pods:     map[types.NamespacedName]*Pod{},
		budgets:  map[types.NamespacedName]*Budget{},
		warnings: map[string][]Event{},
		named:    map[Kind]bool{},
		previous: &Pod{},
	}
}

// MarkRead records that a kind was listed, even if it has no objects.
func (b *Builder) MarkRead(kind Kind) { b.cluster.read[kind] = true }

// PodsName reports whether a pod so far refers to an object of the kind.
func (b *Builder) PodsName(kind Kind) bool { return b.named[kind] }

// Add takes what matters of an object, and ignores other kinds. The caller must not change the object afterwards.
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
	// Replicas are listed next to each other, and these fields are most of their memory.
	if maps.Equal(pod.Labels, b.previous.Labels) {
		pod.Labels = b.previous.Labels
	}
	if maps.Equal(pod.NodeSelector, b.previous.NodeSelector) {
		pod.NodeSelector = b.previous.NodeSelector
	}
	if reflect.DeepEqual(pod.Tolerations, b.previous.Tolerations) {
		pod.Tolerations = b.previous.Tolerations
	}
	if reflect.DeepEqual(pod.AntiAffinity, b.previous.AntiAffinity) {
		pod.AntiAffinity = b.previous.AntiAffinity
	}
	if reflect.DeepEqual(pod.Spread, b.previous.Spread) {
		pod.Spread = b.previous.Spread
	}
	b.previous = pod

	for _, kind := range pod.namedKinds() {
		b.named[kind] = true
	}
	b.pods[types.NamespacedName{Namespace: pod.Namespace, Name: pod.Name}] = pod
}

// Cluster links the objects. The builder must not be used afterwards.
func (b *Builder) Cluster() *Cluster {
	c := b.cluster
	c.Pods = sortedByName(b.pods)
	c.Budgets = sortedByName(b.budgets)
	linkBudgets(c.Budgets, c.Pods)

	for _, name := range slices.Sorted(maps.Keys(c.nodes)) {
		node := c.nodes[name]
		node.Warnings = b.warnings[name]
		slices.SortStableFunc(node.Warnings, func(x, y Event) int { return y.Last.Compare(x.Last) })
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
