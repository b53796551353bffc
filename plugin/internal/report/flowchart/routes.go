package flowchart

import "github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"

// visitedFlow is a decision tree of the HyperShift operator, with the parts of it that a NodePool can reach.
type visitedFlow struct {
	flow    flow
	reached *visits
}

// visitedFlows finds what to highlight for a pool. p.Routes has each series of answers, from the root of a
// tree to a state, that the input allows. The result omits a tree in which the pool has no route.
func visitedFlows(p *nodepool.Pool) []visitedFlow {
	var visited []visitedFlow
	for _, f := range []flow{deferringFlow, immediateFlow} {
		if reached := f.visitRoutes(p.Routes); reached != nil {
			visited = append(visited, visitedFlow{flow: f, reached: reached})
		}
	}
	return visited
}

// visits counts the pools that can reach each node and edge of a tree. One pool counts once, however many of
// its routes pass there. A leaf is counted under its id, and also under the name of its state.
type visits struct {
	nodes map[string]int
	edges map[edge]int
}

func newVisits() *visits { return &visits{nodes: map[string]int{}, edges: map[edge]int{}} }

// merge adds the counts of other.
func (counts *visits) merge(other *visits) {
	for id, n := range other.nodes {
		counts.nodes[id] += n
	}
	for e, n := range other.edges {
		counts.edges[e] += n
	}
}

// visitRoutes walks the possible routes of a pool. It returns nil if none belongs to this chart.
func (f flow) visitRoutes(routes []nodepool.Route) *visits {
	counts := newVisits()
	for _, r := range routes {
		f.walk(r, counts)
	}
	if len(counts.nodes) == 0 {
		return nil
	}
	return counts
}

// walk marks one route, and returns the leaf where it ends. It ignores a route through the other tree.
func (f flow) walk(r nodepool.Route, counts *visits) flowNode {
	if !f.has(r.State) {
		return flowNode{}
	}

	n := f.root()
	for _, asked := range r.Path {
		// Some operator releases never compare the versions. Their routes pass that node with the answer no.
		if n.question == nodepool.AskVersionDiffers && asked.Question != n.question {
			n = f.follow(edge{from: n.id, yes: false}, counts)
		}
		n = f.follow(edge{from: n.id, yes: asked.Yes}, counts)
	}
	counts.nodes[n.id] = 1
	counts.nodes[n.sharedID()] = 1
	return n
}

// follow marks a question with its answer, and returns the next node.
func (f flow) follow(e edge, counts *visits) flowNode {
	counts.nodes[e.from] = 1
	counts.edges[e] = 1
	return f.target(e)
}
