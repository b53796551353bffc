package drain

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// NodeEdit is how the new Nodes of a pool differ from its old ones.
type NodeEdit struct {
	Labels map[string]string
	// AbsentLabels are keys that the Nodes lack, and UnknownLabels those that may have any value.
	AbsentLabels  []string
	UnknownLabels []string
	// Partial is true if the Nodes may have further labels that the input does not show.
	Partial bool

	Taints        []corev1.Taint
	RemovedTaints []corev1.Taint
	// Zones are those of the pool, if they change. An empty name is an unknown zone.
	Zones []string
}

// Addition describes Nodes that join without replacing any.
type Addition struct {
	// Like are existing Nodes of the pool, which the new ones copy. Without any, only Edit is known.
	Like  []*workloadcluster.Node
	Edit  NodeEdit
	Count int
	// Autoscaled is true if more Nodes may join on demand. That turns an error into a warning.
	Autoscaled bool
}

// addNewNodes models Nodes that do not exist yet. No manifest shows all labels and taints of a Node, so
// each starts as a copy of an existing Node of its pool, in turn, and then gets the edits of the change.
// The Nodes of a new pool have nothing to copy, so most of their labels are unknown.
func (nodes *simNodes) addNewNodes(from origin, addition Addition) []*simNode {
	existing, edit := addition.Like, addition.Edit
	limit := len(existing) + len(nodes.byName) + growthMargin

	var added []*simNode
	for i := range min(addition.Count, limit) {
		node := nodes.add(from, fmt.Sprint("new Node ", len(nodes.all)), map[string]string{})
		node.labelStates = map[string]labelState{}
		node.mayHaveOtherLabels = edit.Partial || len(existing) == 0
		if len(existing) > 0 {
			node.inherit(existing[i%len(existing)])
		}

		keepsZone := len(edit.Zones) == 0 || slices.Contains(edit.Zones, node.object.Labels[corev1.LabelTopologyZone])
		if !keepsZone {
			node.moveToZone(edit.Zones[i%len(edit.Zones)], nodes.zoneKeys)
		}
		node.apply(edit)
		node.relabel(nodes.hostKeys, node.object.Name) // such as kubernetes.io/hostname
		added = append(added, node)
	}
	return added
}

// growthMargin bounds the work for huge replica counts: a pool grows by at most this plus the cluster's
// size.
const growthMargin = 100

func (node *simNode) inherit(old *workloadcluster.Node) {
	maps.Copy(node.object.Labels, old.Labels)
	for _, taint := range old.Taints {
		if !taintAddedAfterJoin(&taint, old) {
			node.object.Spec.Taints = append(node.object.Spec.Taints, taint)
		}
	}
}

// taintAddedAfterJoin reports whether a pod that does not tolerate the taint runs on the Node.
// That pod was scheduled before the taint was set, so a new Node would not start with it.
func taintAddedAfterJoin(taint *corev1.Taint, n *workloadcluster.Node) bool {
	return slices.ContainsFunc(n.Pods, func(p *pod) bool { return isRecreated(p) && !tolerates(p.Tolerations, taint) })
}

// moveToZone sets the labels that hold the zone's name. Other labels about the zone, such as its ID,
// become unknown. If zone is empty, all of them do.
func (node *simNode) moveToZone(zone string, zoneKeys sets.Set[string]) {
	for key := range node.object.Labels {
		if isZoneKey(key) {
			node.markLabelUnknown(key)
		}
	}
	if zone != "" {
		node.relabel(zoneKeys, zone)
	}
}

// relabel sets the value of those keys that the Node has, or may have.
func (node *simNode) relabel(keys sets.Set[string], value string) {
	for key := range keys {
		if _, found := node.object.Labels[key]; found || node.isLabelUnknown(key) {
			node.object.Labels[key] = value
		}
	}
}

func (node *simNode) markLabelUnknown(key string) {
	delete(node.object.Labels, key)
	node.labelStates[key] = labelUnknown
}

func (node *simNode) apply(edit NodeEdit) {
	for _, key := range edit.AbsentLabels {
		delete(node.object.Labels, key)
		node.labelStates[key] = labelAbsent
	}
	for _, key := range edit.UnknownLabels {
		node.markLabelUnknown(key)
	}
	maps.Copy(node.object.Labels, edit.Labels)

	taints := node.object.Spec.Taints
	for _, removed := range edit.RemovedTaints {
		taints = slices.DeleteFunc(taints, func(t corev1.Taint) bool { return t.MatchTaint(&removed) })
	}
	node.object.Spec.Taints = slices.DeleteFunc(append(taints, edit.Taints...), isTransient)
}

// transientTaints are substrings of taint keys that report a Node's state, or that an agent removes at startup.
var transientTaints = []string{
	"node.kubernetes.io/", "karpenter.sh/", "nidhogg.uswitch.com/", "clusterautoscaler", ".cluster-autoscaler.kubernetes.io/",
	"uninitialized", "not-ready", "notready", "unready", "readiness", "startup",
}

func isTransient(taint corev1.Taint) bool {
	key := strings.ToLower(taint.Key)
	return slices.ContainsFunc(transientTaints, func(part string) bool { return strings.Contains(key, part) })
}
