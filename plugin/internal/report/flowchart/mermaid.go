package flowchart

import (
	"fmt"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxSubgraphs is the number of pools up to which each has its own subgraph. Common tools refuse
// diagrams of 500 arrows or 50,000 characters.
const maxSubgraphs = 40

// Mermaid draws the questions by which the HyperShift operator decides the state of NodePools. For one
// pool, it draws the whole chart and highlights the possible routes through it. For several, it draws
// only the routes, in a subgraph each. For many, it draws one chart that counts the pools on each
// route.
//
// There are two charts, each a value of type flow: deferringFlow for newer operators, and immediateFlow for
// older ones. If the input leaves questions open, a pool has several routes, perhaps in both charts.
// Cluster API's pools have no chart. states gives the order in which states are counted.
func Mermaid(nodePools []*nodepool.Pool, clusterPools []*pools.Pool, states []nodepool.State) string {
	g := &decisionGraph{states: states}
	g.WriteString("flowchart TD\n")
	switch {
	case len(nodePools) == 0: // only Cluster API pools
	case len(nodePools) == 1:
		g.drawWholeChart(nodePools[0])
	case len(nodePools) <= maxSubgraphs:
		for i, p := range nodePools {
			g.drawSubgraph(i, p)
		}
	default:
		g.drawCounts(nodePools)
	}
	g.drawClusterPools(clusterPools)
	g.finish()
	return g.String()
}

// drawWholeChart draws each chart in which the pool has a route, and highlights what it can reach.
func (g *decisionGraph) drawWholeChart(p *nodepool.Pool) {
	g.line("about[%s]", display.MermaidLabel("NodePool "+p.ID()+": "+p.Headline()))
	visited := visitedFlows(p)
	if len(visited) == 0 {
		g.plainArrow("about", "pool_q")
		g.drawOutsideCharts("pool", p)
		return
	}

	for _, v := range visited {
		prefix := v.flow.name + "_"
		g.plainArrow("about", prefix+v.flow.root().id)
		for _, n := range oneLeafPerState(v.flow.nodes) {
			text, reached := nodeText(n), v.reached.nodes[n.sharedID()] > 0
			if reached {
				text = nodeTextWithHash(p, n)
			}
			g.drawNode(prefix, n, label{text: text, highlighted: reached})
		}
		for _, e := range v.flow.edges() {
			g.drawEdge(prefix, v.flow, e, label{text: yesNo(e.yes), highlighted: v.reached.edges[e] > 0})
		}
	}
}

// drawSubgraph draws only the nodes that the i-th pool reaches, and highlights its states.
func (g *decisionGraph) drawSubgraph(i int, p *nodepool.Pool) {
	name := "pool" + strconv.Itoa(i+1)
	g.line("subgraph %s[%s]", name, display.MermaidLabel("NodePool "+p.ID()))
	g.indent = "  "

	visited := visitedFlows(p)
	for _, v := range visited {
		prefix := name + "_" + v.flow.name + "_"
		isReached := func(n flowNode) bool { return v.reached.nodes[n.id] > 0 }
		for _, n := range oneLeafPerState(lists.Filter(v.flow.nodes, isReached)) {
			g.drawNode(prefix, n, label{text: nodeTextWithHash(p, n), highlighted: n.isLeaf()})
		}
		for _, e := range v.flow.edges() {
			if isReached(v.flow.node(e.from)) && isReached(v.flow.target(e)) {
				g.drawEdge(prefix, v.flow, e, label{text: yesNo(e.yes)})
			}
		}
	}
	if len(visited) == 0 {
		g.drawOutsideCharts(name, p)
	}

	g.indent = ""
	g.line("end")
}

// drawCounts draws one chart with the number of pools at each node and arrow.
func (g *decisionGraph) drawCounts(nodePools []*nodepool.Pool) {
	outsideCharts := map[nodepool.State]int{}
	sums := map[string]*visits{}
	for _, p := range nodePools {
		visited := visitedFlows(p)
		if len(visited) == 0 {
			outsideCharts[p.State]++
		}
		for _, v := range visited {
			if sums[v.flow.name] == nil {
				sums[v.flow.name] = newVisits()
			}
			sums[v.flow.name].merge(v.reached)
		}
	}

	fmt.Fprintf(g, "  %%%% %d pools; a pool whose state is not certain counts on every way that it can take\n", len(nodePools))
	for _, f := range []flow{deferringFlow, immediateFlow} {
		if counts := sums[f.name]; counts != nil {
			g.drawChartWithCounts(f, counts)
		}
	}
	for _, s := range g.states {
		if outsideCharts[s] > 0 {
			g.line("other_%s([%s]):::taken", s, display.MermaidLabel(string(s)+" ("+display.Count(outsideCharts[s], "pool")+")"))
		}
	}
}

func (g *decisionGraph) drawChartWithCounts(f flow, counts *visits) {
	prefix := f.name + "_"
	for _, n := range oneLeafPerState(f.nodes) {
		count := counts.nodes[n.sharedID()]
		g.drawNode(prefix, n, label{text: nodeText(n) + " (" + display.Count(count, "pool") + ")", highlighted: count > 0})
	}
	for _, e := range f.edges() {
		count := counts.edges[e]
		g.drawEdge(prefix, f, e, label{text: yesNo(e.yes) + " (" + strconv.Itoa(count) + ")", highlighted: count > 0})
	}
}

// oneLeafPerState drops repeated leaves. Mermaid lays out the chart itself, so all arrows to a state can end
// at one node, which is named by sharedID.
func oneLeafPerState(nodes []flowNode) []flowNode {
	return lists.Map(lists.GroupBy(nodes, flowNode.sharedID), func(same []flowNode) flowNode { return same[0] })
}

// nodeTextWithHash adds to a state the hash of the ignition payload that the operator maintains, if it is known.
func nodeTextWithHash(p *nodepool.Pool, n flowNode) string {
	if n.isLeaf() && p.EffectiveHash != "" {
		return nodeText(n) + " " + p.EffectiveHash
	}
	return nodeText(n)
}

// drawOutsideCharts draws one question and one state for a pool that no chart applies to, such as one that is
// being deleted. Their node IDs are NAME_q and NAME_s, and the Mermaid class "taken" highlights them.
func (g *decisionGraph) drawOutsideCharts(name string, p *nodepool.Pool) {
	question, answer := QuestionOutsideCharts(p.State)
	g.line("%s_q{%s}:::taken", name, display.MermaidLabel(question))
	g.line("%s_s([%s]):::taken", name, display.MermaidLabel(string(p.State)))
	g.arrow(name+"_q", name+"_s", label{text: answer, highlighted: true})
}

func nodeText(n flowNode) string {
	if n.isLeaf() {
		return string(n.state) + ": " + payloadActionText[n.state]
	}
	return QuestionText[n.question]
}

func yesNo(yes bool) string {
	if yes {
		return "Yes"
	}
	return "No"
}

// drawClusterPools draws each Cluster API pool with its state and first cause. Many pools are only
// counted by state.
func (g *decisionGraph) drawClusterPools(list []*pools.Pool) {
	if len(list) > maxSubgraphs {
		g.drawClusterPoolCounts(list)
		return
	}
	for i, p := range list {
		name := fmt.Sprintf("own%d", i+1)
		g.line("%s[%s]", name, display.MermaidLabel(p.Kind+" "+p.Namespace+"/"+p.Name))
		g.line("%s_s([%s]):::taken", name, display.MermaidLabel(string(p.State)+": "+p.Headline()))
		cause := "nothing differs"
		if len(p.Why) > 0 {
			cause = p.Why[0].String()
		}
		g.arrow(name, name+"_s", label{text: cause, highlighted: true})
	}
}

func (g *decisionGraph) drawClusterPoolCounts(list []*pools.Pool) {
	counts := map[nodepool.State]int{}
	for _, p := range list {
		counts[nodepool.State(p.State)]++
	}
	for _, s := range g.states {
		if counts[s] > 0 {
			g.line("own_%s([%s]):::taken", s, display.MermaidLabel(string(s)+" ("+display.Count(counts[s], "pool")+")"))
		}
	}
}
