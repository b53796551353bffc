package drain

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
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
	Like  []*node
	Edit  NodeEdit
	Count int
	// Autoscaled is true if more Nodes may join on demand. That turns an error into a warning.
	Autoscaled bool
}

type origin int

const (
	existingNode origin = iota
	addedNode           // joins without replacing a Node
	replacementNode
	onDemandNode // joins only if an autoscaler needs it
)

// labelState is what is known about a label for which a new Node has no value.
type labelState uint8

const (
	labelNotMentioned labelState = iota // the Node's mayHaveOtherLabels decides
	labelAbsent
	labelUnknown // it may have any value, and so meets every selector
)

// simNode is a simulated Node, which exists before, during or after the change.
type simNode struct {
	// index is the position in simNodes.all.
	index  int
	origin origin
	// plan drains or creates the Node. It is nil if no plan does.
	plan *Plan
	// object has the name, the known labels and the taints.
	object *corev1.Node
	// labelStates describes the labels that object lacks.
	labelStates        map[string]labelState
	mayHaveOtherLabels bool

	// successor is the new Node that replaces this one, or nil.
	successor *simNode
	// namedAfterReusableHost is true if the Node is named after a host that a new Machine can take.
	namedAfterReusableHost bool
}

func (s *simNode) isLabelUnknown(key string) bool {
	if _, found := s.object.Labels[key]; found {
		return false
	}
	if state := s.labelStates[key]; state != labelNotMentioned {
		return state == labelUnknown
	}
	return s.mayHaveOtherLabels
}

// simNodes are the Nodes of one cluster before and after a change.
type simNodes struct {
	all    []*simNode
	byName map[string]*simNode
	// scaleUpNodesByPlan has the Nodes by which a pool grows while it is replaced.
	scaleUpNodesByPlan map[*Plan][]*simNode
	// hostKeys and zoneKeys are the label keys whose value is a Node's name or zone. Storage drivers add their own.
	hostKeys sets.Set[string]
	zoneKeys sets.Set[string]
}

// growthMargin bounds the work for huge replica counts: a pool grows by at most this plus the cluster's
// size.
const growthMargin = 100

const karpenterLabel = "karpenter.sh/nodepool"

var cordonTaint = corev1.Taint{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule}

func newSimNodes(nodes []*node, change Change) *simNodes {
	all := &simNodes{
		byName:             map[string]*simNode{},
		scaleUpNodesByPlan: map[*Plan][]*simNode{},
		hostKeys:           sets.New(corev1.LabelHostname),
		zoneKeys:           sets.New(corev1.LabelTopologyZone),
	}
	for _, n := range nodes {
		all.addExisting(n)
	}

	for i := range change.Plans {
		all.addPlan(&change.Plans[i])
	}
	for _, addition := range change.Additions {
		all.addNewNodes(addedNode, addition)
		if addition.Autoscaled {
			addition.Count = max(1, len(addition.Like), len(addition.Edit.Zones))
			all.addNewNodes(onDemandNode, addition)
		}
	}

	// Karpenter can add a Node of any kind on demand.
	if slices.ContainsFunc(nodes, func(n *node) bool { return n.Labels[karpenterLabel] != "" }) {
		all.addNewNodes(onDemandNode, Addition{Count: 1})
	}
	return all
}

// hostProviders are the schemes in the provider IDs of machines that come from an inventory of hosts.
var hostProviders = []string{"agent", "byoh", "maas", "metal3", "sidero", "tinkerbell"}

func (ss *simNodes) addExisting(n *node) {
	s := ss.add(existingNode, n.Name, n.Labels)
	ss.byName[n.Name] = s
	s.object.Spec.Taints = n.Taints
	if n.Unschedulable {
		s.object.Spec.Taints = append(slices.Clip(n.Taints), cordonTaint)
	}

	scheme, _, _ := strings.Cut(n.ProviderID, "://")
	s.namedAfterReusableHost = slices.Contains(hostProviders, scheme) && n.Name != n.Annotations[clusterv1.MachineAnnotation]
	ss.learnTopologyKeys(n)
}

// learnTopologyKeys finds the labels that repeat a Node's name or zone. They must change with that name
// or zone, or a new Node would seem to reach the volumes of the one that it replaces.
func (ss *simNodes) learnTopologyKeys(n *node) {
	for key, value := range n.Labels {
		switch value {
		case "":
			continue // it would match a label that the Node lacks
		case n.Name, n.Labels[corev1.LabelHostname]:
			ss.hostKeys.Insert(key)
		case n.Labels[corev1.LabelTopologyZone]:
			if isZoneKey(key) {
				ss.zoneKeys.Insert(key)
			}
		}
	}
}

func isZoneKey(key string) bool { return strings.Contains(key, "zone") }

func (ss *simNodes) add(from origin, name string, labels map[string]string) *simNode {
	s := &simNode{index: len(ss.all), origin: from, object: &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: labels}}}
	ss.all = append(ss.all, s)
	return s
}

func (ss *simNodes) addPlan(plan *Plan) {
	for _, n := range plan.Nodes {
		ss.byName[n.Name].plan = plan
	}
	if plan.Outcome != Replaced {
		return
	}

	count := len(plan.Nodes) + max(0, plan.Growth)
	for i, s := range ss.addNewNodes(replacementNode, Addition{Like: plan.Nodes, Edit: plan.Edit, Count: count}) {
		s.plan = plan
		if i < len(plan.Nodes) {
			ss.byName[plan.Nodes[i].Name].successor = s
		} else {
			ss.scaleUpNodesByPlan[plan] = append(ss.scaleUpNodesByPlan[plan], s)
		}
	}
}

// finalSize returns how many Nodes the plan's pool has after the change.
func (ss *simNodes) finalSize(plan *Plan) int {
	if plan.Outcome == Removed {
		return plan.KeptNodes
	}
	return max(0, len(plan.Nodes)+min(plan.Growth, len(ss.scaleUpNodesByPlan[plan])))
}

// addNewNodes adds Nodes that copy those in a.Like, with a.Edit applied.
func (ss *simNodes) addNewNodes(from origin, a Addition) []*simNode {
	var added []*simNode
	for i := range min(a.Count, len(a.Like)+len(ss.byName)+growthMargin) {
		s := ss.add(from, fmt.Sprint("new Node ", len(ss.all)), map[string]string{})
		s.labelStates = map[string]labelState{}
		s.mayHaveOtherLabels = a.Edit.Partial || len(a.Like) == 0
		if len(a.Like) > 0 {
			s.inherit(a.Like[i%len(a.Like)])
		}

		if zones := a.Edit.Zones; len(zones) > 0 && !slices.Contains(zones, s.object.Labels[corev1.LabelTopologyZone]) {
			s.moveToZone(zones[i%len(zones)], ss.zoneKeys)
		}
		s.apply(a.Edit)
		s.relabel(ss.hostKeys, s.object.Name)
		added = append(added, s)
	}
	return added
}

func (s *simNode) inherit(old *node) {
	maps.Copy(s.object.Labels, old.Labels)
	for _, taint := range old.Taints {
		if !taintAddedAfterJoin(&taint, old) {
			s.object.Spec.Taints = append(s.object.Spec.Taints, taint)
		}
	}
}

// taintAddedAfterJoin reports whether a pod that does not tolerate the taint runs on the Node.
func taintAddedAfterJoin(taint *corev1.Taint, n *node) bool {
	return slices.ContainsFunc(n.Pods, func(p *pod) bool { return isRecreated(p) && !tolerates(p.Tolerations, taint) })
}

func (s *simNode) moveToZone(zone string, zoneKeys sets.Set[string]) {
	for key := range s.object.Labels {
		if isZoneKey(key) {
			s.markLabelUnknown(key)
		}
	}
	if zone != "" {
		s.relabel(zoneKeys, zone)
	}
}

// relabel sets the value of those keys that the Node has, or may have.
func (s *simNode) relabel(keys sets.Set[string], value string) {
	for key := range keys {
		if _, found := s.object.Labels[key]; found || s.isLabelUnknown(key) {
			s.object.Labels[key] = value
		}
	}
}

func (s *simNode) markLabelUnknown(key string) {
	delete(s.object.Labels, key)
	s.labelStates[key] = labelUnknown
}

func (s *simNode) apply(edit NodeEdit) {
	for _, key := range edit.AbsentLabels {
		delete(s.object.Labels, key)
		s.labelStates[key] = labelAbsent
	}
	for _, key := range edit.UnknownLabels {
		s.markLabelUnknown(key)
	}
	maps.Copy(s.object.Labels, edit.Labels)

	taints := s.object.Spec.Taints
	for _, removed := range edit.RemovedTaints {
		taints = slices.DeleteFunc(taints, func(t corev1.Taint) bool { return t.MatchTaint(&removed) })
	}
	s.object.Spec.Taints = slices.DeleteFunc(append(taints, edit.Taints...), isTransient)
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
