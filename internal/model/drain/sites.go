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
	// Partial is true if the Nodes may have labels that nobody has seen.
	Partial bool

	Taints        []corev1.Taint
	RemovedTaints []corev1.Taint
	// Zones are those of the pool, if they change. An empty name is an unknown zone.
	Zones []string
}

// Addition describes Nodes that join without replacing any.
type Addition struct {
	// Like are the Nodes that the pool has. Without any, only Edit is known.
	Like  []*node
	Edit  NodeEdit
	Count int
	// Autoscaled is true if more may join on demand. That rules out an error, but no warning.
	Autoscaled bool
}

// origin says when a site exists.
type origin int

const (
	existing origin = iota
	added
	replacement
	onDemand
)

// site is a Node that exists before, during or after the change.
type site struct {
	// index is the site's place in sites.all.
	index  int
	origin origin
	// plan drains or creates the site, and is nil for others.
	plan *Plan
	// object has the name, the known labels and the taints.
	object *corev1.Node
	// unknown says for some keys whether the label may have any value. For other missing keys, partial does.
	unknown map[string]bool
	partial bool

	successor *site
	// mayRejoin is true if the Node is named after a host that a new Machine can take.
	mayRejoin bool
}

func (s *site) isUnknown(key string) bool {
	if _, found := s.object.Labels[key]; found {
		return false
	}
	if unknown, listed := s.unknown[key]; listed {
		return unknown
	}
	return s.partial
}

// sites are the Nodes of one cluster before and after a change.
type sites struct {
	all    []*site
	byName map[string]*site
	// extra has the Nodes by which a pool grows while it is replaced.
	extra map[*Plan][]*site
	// hostKeys and zoneKeys are the labels with a Node's name or zone. Storage drivers have their own.
	hostKeys sets.Set[string]
	zoneKeys sets.Set[string]
}

// growthMargin bounds the work for a huge number of replicas: a pool grows by at most this and the cluster's size.
const growthMargin = 100

const karpenterLabel = "karpenter.sh/nodepool"

var cordon = corev1.Taint{Key: corev1.TaintNodeUnschedulable, Effect: corev1.TaintEffectNoSchedule}

func newSites(nodes []*node, change Change) *sites {
	all := &sites{
		byName:   map[string]*site{},
		extra:    map[*Plan][]*site{},
		hostKeys: sets.New(corev1.LabelHostname),
		zoneKeys: sets.New(corev1.LabelTopologyZone),
	}
	for _, n := range nodes {
		all.addExisting(n)
	}

	for i := range change.Plans {
		all.addPlan(&change.Plans[i])
	}
	for _, addition := range change.Additions {
		all.grow(added, addition)
		if addition.Autoscaled {
			addition.Count = max(1, len(addition.Like), len(addition.Edit.Zones))
			all.grow(onDemand, addition)
		}
	}

	if slices.ContainsFunc(nodes, func(n *node) bool { return n.Labels[karpenterLabel] != "" }) {
		all.grow(onDemand, Addition{Count: 1})
	}
	return all
}

// hostProviders are the schemes in the provider IDs of machines that come from an inventory of hosts.
var hostProviders = []string{"agent", "byoh", "maas", "metal3", "sidero", "tinkerbell"}

func (ss *sites) addExisting(n *node) {
	s := ss.add(existing, n.Name, n.Labels)
	ss.byName[n.Name] = s
	s.object.Spec.Taints = n.Taints
	if n.Unschedulable {
		s.object.Spec.Taints = append(slices.Clip(n.Taints), cordon)
	}

	scheme, _, _ := strings.Cut(n.ProviderID, "://")
	s.mayRejoin = slices.Contains(hostProviders, scheme) && n.Name != n.Annotations[clusterv1.MachineAnnotation]

	for key, value := range n.Labels {
		switch value {
		case "":
		case n.Name, n.Labels[corev1.LabelHostname]:
			ss.hostKeys.Insert(key)
		case n.Labels[corev1.LabelTopologyZone]:
			if isAboutZone(key) {
				ss.zoneKeys.Insert(key)
			}
		}
	}
}

func isAboutZone(key string) bool { return strings.Contains(key, "zone") }

func (ss *sites) add(from origin, name string, labels map[string]string) *site {
	s := &site{index: len(ss.all), origin: from, object: &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: labels}}}
	ss.all = append(ss.all, s)
	return s
}

func (ss *sites) addPlan(plan *Plan) {
	for _, n := range plan.Nodes {
		ss.byName[n.Name].plan = plan
	}
	if plan.Fate != Replaced {
		return
	}

	count := len(plan.Nodes) + max(0, plan.Growth)
	for i, s := range ss.grow(replacement, Addition{Like: plan.Nodes, Edit: plan.Edit, Count: count}) {
		s.plan = plan
		if i < len(plan.Nodes) {
			ss.byName[plan.Nodes[i].Name].successor = s
		} else {
			ss.extra[plan] = append(ss.extra[plan], s)
		}
	}
}

// finalSize is how many Nodes of a plan there are in the end.
func (ss *sites) finalSize(plan *Plan) int {
	if plan.Fate == Removed {
		return plan.Kept
	}
	return max(0, len(plan.Nodes)+min(plan.Growth, len(ss.extra[plan])))
}

func (ss *sites) grow(from origin, a Addition) []*site {
	var grown []*site
	for i := range min(a.Count, len(a.Like)+len(ss.byName)+growthMargin) {
		s := ss.add(from, fmt.Sprint("new Node ", len(ss.all)), map[string]string{})
		s.unknown = map[string]bool{}
		s.partial = a.Edit.Partial || len(a.Like) == 0
		if len(a.Like) > 0 {
			s.inherit(a.Like[i%len(a.Like)])
		}

		if zones := a.Edit.Zones; len(zones) > 0 && !slices.Contains(zones, s.object.Labels[corev1.LabelTopologyZone]) {
			s.moveTo(zones[i%len(zones)], ss.zoneKeys)
		}
		s.apply(a.Edit)
		s.relabel(ss.hostKeys, s.object.Name)
		grown = append(grown, s)
	}
	return grown
}

func (s *site) inherit(old *node) {
	maps.Copy(s.object.Labels, old.Labels)
	for _, taint := range old.Taints {
		if !addedLater(&taint, old) {
			s.object.Spec.Taints = append(s.object.Spec.Taints, taint)
		}
	}
}

// addedLater reports whether a pod shows that its Node joined without the taint.
func addedLater(taint *corev1.Taint, n *node) bool {
	return slices.ContainsFunc(n.Pods, func(p *pod) bool { return isReplaced(p) && !tolerates(p.Tolerations, taint) })
}

func (s *site) moveTo(zone string, zoneKeys sets.Set[string]) {
	for key := range s.object.Labels {
		if isAboutZone(key) {
			s.forget(key)
		}
	}
	if zone != "" {
		s.relabel(zoneKeys, zone)
	}
}

// relabel sets those of the labels that the site has, or may have.
func (s *site) relabel(keys sets.Set[string], value string) {
	for key := range keys {
		if _, found := s.object.Labels[key]; found || s.isUnknown(key) {
			s.object.Labels[key] = value
		}
	}
}

func (s *site) forget(key string) {
	delete(s.object.Labels, key)
	s.unknown[key] = true
}

func (s *site) apply(edit NodeEdit) {
	for _, key := range edit.AbsentLabels {
		delete(s.object.Labels, key)
		s.unknown[key] = false
	}
	for _, key := range edit.UnknownLabels {
		s.forget(key)
	}
	maps.Copy(s.object.Labels, edit.Labels)

	taints := s.object.Spec.Taints
	for _, removed := range edit.RemovedTaints {
		taints = slices.DeleteFunc(taints, func(t corev1.Taint) bool { return t.MatchTaint(&removed) })
	}
	s.object.Spec.Taints = slices.DeleteFunc(append(taints, edit.Taints...), isTransient)
}

// transientTaints are parts of the keys that tell a Node's state, or that an agent removes once it runs.
var transientTaints = []string{
	"node.kubernetes.io/", "karpenter.sh/", "nidhogg.uswitch.com/", "clusterautoscaler", ".cluster-autoscaler.kubernetes.io/",
	"uninitialized", "not-ready", "notready", "unready", "readiness", "startup",
}

func isTransient(taint corev1.Taint) bool {
	key := strings.ToLower(taint.Key)
	return slices.ContainsFunc(transientTaints, func(part string) bool { return strings.Contains(key, part) })
}
