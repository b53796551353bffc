package drain

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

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

// newSimNodes lists every Node on which an evicted pod might start: today's Nodes, their replacements,
// those that the change adds, and those that an autoscaler could add.
func newSimNodes(nodes []*workloadcluster.Node, change Change) *simNodes {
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
			// One sample for each existing Node or zone of the pool stands for any number of them.
			addition.Count = max(1, len(addition.Like), len(addition.Edit.Zones))
			all.addNewNodes(onDemandNode, addition)
		}
	}

	// Karpenter can add a Node of any kind on demand.
	if slices.ContainsFunc(nodes, func(n *workloadcluster.Node) bool { return n.Labels[karpenterLabel] != "" }) {
		all.addNewNodes(onDemandNode, Addition{Count: 1})
	}
	return all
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

// isInDrainedPool reports whether the Node is an old or a replacement Node of a pool that has a Plan.
func (node *simNode) isInDrainedPool() bool { return node.plan != nil }

func (node *simNode) isLabelUnknown(key string) bool {
	if _, found := node.object.Labels[key]; found {
		return false
	}
	if state := node.labelStates[key]; state != labelNotMentioned {
		return state == labelUnknown
	}
	return node.mayHaveOtherLabels
}

const karpenterLabel = "karpenter.sh/nodepool"

var cordonTaint = corev1.Taint{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule}

// hostProviders are the schemes in the provider IDs of machines that come from an inventory of hosts.
var hostProviders = []string{"agent", "byoh", "maas", "metal3", "sidero", "tinkerbell"}

func (nodes *simNodes) addExisting(n *workloadcluster.Node) {
	node := nodes.add(existingNode, n.Name, n.Labels)
	nodes.byName[n.Name] = node
	node.object.Spec.Taints = n.Taints
	if n.Unschedulable {
		node.object.Spec.Taints = append(slices.Clip(n.Taints), cordonTaint)
	}

	scheme, _, _ := strings.Cut(n.ProviderID, "://")
	node.namedAfterReusableHost = slices.Contains(hostProviders, scheme) && n.Name != n.Annotations[clusterv1.MachineAnnotation]
	nodes.learnTopologyKeys(n)
}

// learnTopologyKeys finds the labels that repeat a Node's name or zone. They must change with that name
// or zone, or a new Node would seem to reach the volumes of the one that it replaces.
func (nodes *simNodes) learnTopologyKeys(n *workloadcluster.Node) {
	for key, value := range n.Labels {
		switch value {
		case "":
			continue // it would match a label that the Node lacks
		case n.Name, n.Labels[corev1.LabelHostname]:
			nodes.hostKeys.Insert(key)
		case n.Labels[corev1.LabelTopologyZone]:
			if isZoneKey(key) {
				nodes.zoneKeys.Insert(key)
			}
		}
	}
}

func isZoneKey(key string) bool { return strings.Contains(key, "zone") }

func (nodes *simNodes) add(from origin, name string, labels map[string]string) *simNode {
	node := &simNode{index: len(nodes.all), origin: from, object: &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: labels}}}
	nodes.all = append(nodes.all, node)
	return node
}

// addPlan links the Nodes of a pool to the plan that drains them, and adds their replacements.
func (nodes *simNodes) addPlan(plan *Plan) {
	for _, n := range plan.Nodes {
		nodes.byName[n.Name].plan = plan
	}
	if plan.Outcome != Replaced {
		return
	}

	count := len(plan.Nodes) + max(0, plan.Growth)
	for i, node := range nodes.addNewNodes(replacementNode, Addition{Like: plan.Nodes, Edit: plan.Edit, Count: count}) {
		node.plan = plan
		if i < len(plan.Nodes) {
			nodes.byName[plan.Nodes[i].Name].successor = node
		} else {
			nodes.scaleUpNodesByPlan[plan] = append(nodes.scaleUpNodesByPlan[plan], node)
		}
	}
}

// finalSize returns how many Nodes the plan's pool has after the change.
func (nodes *simNodes) finalSize(plan *Plan) int {
	if plan.Outcome == Removed {
		return plan.KeptNodes
	}
	return max(0, len(plan.Nodes)+min(plan.Growth, len(nodes.scaleUpNodesByPlan[plan])))
}
