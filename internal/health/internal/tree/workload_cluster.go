package tree

import (
	"fmt"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

// WorkloadCluster is the cluster of a pool's Nodes. The Nodes are converted to model.Object, so that
// the same code reads them and the Nodes of a dump.
type WorkloadCluster struct {
	*workloadcluster.Cluster
	// DrainRules are the MachineDrainRules of a live management cluster. Those of files are in the snapshot.
	DrainRules []*model.Object

	nodes []*model.Object
}

// NewWorkloadCluster prepares a cluster for all its pools.
func NewWorkloadCluster(c *workloadcluster.Cluster) (*WorkloadCluster, error) {
	w := &WorkloadCluster{Cluster: c}
	for _, n := range c.Nodes {
		document, err := model.NodeFromPlain(nodeFields(n))
		if err != nil {
			return nil, fmt.Errorf("reading Node %s: %w", n.Name, err)
		}
		w.nodes = append(w.nodes, model.NewObject(document, model.Origin{}))
	}
	return w, nil
}

func nodeFields(n *workloadcluster.Node) map[string]any {
	var list []map[string]string
	for _, c := range n.Conditions {
		// Skip other types unless they are True: a problem detector adds types that are healthy when False.
		if c.Type != "Ready" && c.Status != "True" {
			continue
		}
		list = append(list, map[string]string{
			"type":               string(c.Type),
			"status":             string(c.Status),
			"reason":             c.Reason,
			"message":            c.Message,
			"lastTransitionTime": c.LastTransitionTime.UTC().Format(time.RFC3339),
		})
	}

	return map[string]any{
		"apiVersion": "v1",
		"kind":       nodeKind.Kind,
		"metadata": map[string]any{
			"name":              n.Name,
			"creationTimestamp": n.Created.UTC().Format(time.RFC3339),
			"annotations":       n.Annotations,
		},
		"spec":   map[string]string{"providerID": n.ProviderID},
		"status": map[string]any{"conditions": list, "addresses": n.Addresses},
	}
}

// WorkloadCluster returns the workload cluster, or nil if it was not read.
func (t *Tree) WorkloadCluster() *WorkloadCluster { return t.in.WorkloadCluster }

// addWorkloadNodes finds the pool's Nodes by its Machines or, without those, by their own metadata.
func (b builder) addWorkloadNodes(w *WorkloadCluster) {
	b.addNodes(indexNodes(w.nodes, b.in.Machines))
	if len(b.tree.Machines) == 0 {
		for _, node := range w.nodes {
			if b.tree.ownsNode(w.Node(node.Name)) {
				b.tree.Nodes = append(b.tree.Nodes, b.add(node))
			}
		}
	}

	for _, node := range b.tree.Nodes {
		node.Warnings = nil
		if node.Condition("Ready").True() && len(node.AbnormalConditions()) == 0 {
			continue // a working Node has warnings too
		}
		for _, e := range w.Node(node.Name).Warnings {
			node.Warnings = append(node.Warnings, Event{Reason: e.Reason, Message: e.Message, FirstSeen: e.LastSeen, LastSeen: e.LastSeen})
		}
	}
}

func (t *Tree) ownsNode(n *workloadcluster.Node) bool {
	kind := n.Annotations[wellknown.ClusterAPIGroup+"/owner-kind"]
	owner := n.Annotations[wellknown.ClusterAPIGroup+"/owner-name"]

	switch {
	case t.IsNodePool():
		return n.Labels[wellknown.NodePoolAnnotation] == t.Pool.Name
	case t.Manager == ManagedByMachineSets && kind == "MachineSet":
		return isGeneratedFrom(owner, t.Pool.Name+"-")
	}
	return kind == t.Pool.Kind && owner == t.Pool.Name
}

// isGeneratedFrom reports whether a name is the prefix plus a random suffix, as generateName makes it.
func isGeneratedFrom(name, prefix string) bool {
	random, found := strings.CutPrefix(name, prefix[:min(len(prefix), longestPrefix)])
	return found && len(random) == randomLength
}
