package tree

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// MachineConfigPrefix begins the annotations in which OpenShift reports the update of a Node.
const MachineConfigPrefix = "machineconfiguration.openshift.io/"

var nodeKind = model.GroupKind{Kind: "Node"}

// nodeIndex finds the Node of a Machine. Names and private addresses repeat between clusters, and
// a dump can have the Nodes of any of them, so neither is enough.
type nodeIndex struct {
	byName    map[string]*model.Object
	byAddress map[string][]*model.Object
	// claims are the Machines that name a Node or, without naming any, have its address.
	claims map[*model.Object][]*model.Object
}

func indexNodes(nodes, machines []*model.Object) nodeIndex {
	if len(nodes) == 0 {
		return nodeIndex{}
	}

	x := nodeIndex{
		byName:    map[string]*model.Object{},
		byAddress: map[string][]*model.Object{},
		claims:    map[*model.Object][]*model.Object{},
	}
	for _, node := range nodes {
		x.byName[node.Name] = node
		for _, address := range addresses(node) {
			x.byAddress[address] = append(x.byAddress[address], node)
		}
	}

	for _, m := range machines {
		for _, node := range x.candidates(m) {
			x.claims[node] = append(x.claims[node], m)
		}
	}
	return x
}

// nodeOf returns the Node that can only be this Machine's, or nil.
func (x nodeIndex) nodeOf(m *Object) *model.Object {
	if len(x.byName) == 0 {
		return nil
	}

	for _, node := range x.candidates(m.Object) {
		if !slices.ContainsFunc(x.claims[node], func(other *model.Object) bool { return hasCompetingClaim(other, m) }) {
			return node
		}
	}
	return nil
}

// hasCompetingClaim reports whether other has as good a claim to a Node as m. A Machine whose
// status.nodeRef names the Node beats one that only has its address. If two are equal, neither gets it.
func hasCompetingClaim(other *model.Object, m *Object) bool {
	if other == m.Object {
		return false
	}
	onlyThisNamesNode := m.HasNode() && nodeName(other) == ""
	return !onlyThisNamesNode
}

// candidates returns the Nodes that match a Machine by name or address, with nothing to contradict it.
func (x nodeIndex) candidates(m *model.Object) []*model.Object {
	if name := nodeName(m); name != "" {
		node := x.byName[name]
		if node == nil || annotatedForAnother(node, m) {
			return nil
		}
		if contradicts(ProviderID(node), ProviderID(m)) {
			return nil
		}
		return []*model.Object{node}
	}

	var found []*model.Object
	for _, address := range addresses(m) {
		for _, node := range x.byAddress[address] {
			if !annotatedForAnother(node, m) && !predates(node, m) {
				found = append(found, node)
			}
		}
	}
	return lists.Distinct(found)
}

// annotatedForAnother reports whether Cluster API's annotations assign the Node to another Machine.
func annotatedForAnother(node, m *model.Object) bool {
	expected := map[string]string{
		"cluster-name":      m.Find("spec", "clusterName").Text(),
		"cluster-namespace": m.Namespace,
		"machine":           m.Name,
	}
	for key, value := range expected {
		if written, _ := node.Annotation(wellknown.ClusterAPIGroup + "/" + key); contradicts(written, value) {
			return true
		}
	}
	return false
}

// contradicts reports whether two values are known, and differ. Azure varies the case of a provider ID.
func contradicts(a, b string) bool {
	if a == "" || b == "" {
		return false
	}
	return !strings.EqualFold(a, b)
}

// predates reports whether the Node is older than the Machine, whose address was then reused.
func predates(node, m *model.Object) bool {
	registered := node.Find("metadata", "creationTimestamp").Time()
	return !registered.IsZero() && registered.Before(m.Find("metadata", "creationTimestamp").Time())
}

func nodeName(m *model.Object) string { return m.Find("status", "nodeRef", "name").Text() }

// ProviderID returns spec.providerID of a Machine or Node.
func ProviderID(o *model.Object) string { return o.Find("spec", "providerID").Text() }

func addresses(o *model.Object) []string {
	var all []string
	for _, item := range o.Find("status", "addresses").Items() {
		if address := item.Find("address").Text(); address != "" {
			all = append(all, address)
		}
	}
	return all
}

func (b builder) addNodes(index nodeIndex) {
	for _, m := range b.tree.Machines {
		m.Node = b.addWithChildren(index.nodeOf(m))
		if m.Node != nil {
			b.tree.Nodes = append(b.tree.Nodes, m.Node)
		}
	}
}
