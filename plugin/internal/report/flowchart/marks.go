package flowchart

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Marks are the parts of a chart to highlight for one pool.
type Marks struct {
	Chart Drawing
	// Parts are ids of arrows and boxes.
	Parts []string
	// Class is the CSS class: "on" if the route is certain, "may" if several are possible.
	Class string
	// Right is true if all routes end on the right side, which narrow screens should show first.
	Right bool
}

// Marked returns what to highlight in each chart that has a route (a possible path) of the pool.
func Marked(p *nodepool.Pool, drawn map[string]Drawing) []Marks {
	class := "on"
	if len(p.Routes) > 1 {
		class = "may"
	}

	return lists.Map(visitedFlows(p), func(v visitedFlow) Marks {
		leftBranch := edge{from: v.flow.root().id, yes: false}
		return Marks{Chart: drawn[v.flow.name], Parts: v.reachedIDs(), Class: class, Right: v.reached.edges[leftBranch] == 0}
	})
}

func (v visitedFlow) reachedIDs() []string {
	var ids []string
	for _, e := range v.flow.edges() {
		if v.reached.edges[e] > 0 {
			ids = append(ids, arrowID(v.flow.name, e))
		}
	}
	for _, n := range v.flow.nodes {
		if v.reached.nodes[n.id] > 0 {
			ids = append(ids, boxID(v.flow.name, n))
		}
	}
	return ids
}
