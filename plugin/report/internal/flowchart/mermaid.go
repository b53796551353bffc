package flowchart

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// maxSubgraphs is the number of pools up to which each has its own subgraph. Common tools refuse
// diagrams of 500 arrows or 50,000 characters.
const maxSubgraphs = 40

// Mermaid draws the questions by which the HyperShift operator decides the state of NodePools. For one
// pool, it draws the whole chart and highlights the possible routes through it. For several, it draws
// only the routes, in a subgraph each. For many, it draws one chart that counts the pools on each
// route.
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

// decisionGraph builds a Mermaid flowchart. It counts the arrows, because Mermaid styles them by
// number.
type decisionGraph struct {
	strings.Builder
	// states are in the order in which they are drawn.
	states []nodepool.State
	indent string
	edges  int
	// highlighted are the numbers of the arrows on a pool's route.
	highlighted []string
}

func (g *decisionGraph) line(format string, args ...any) {
	fmt.Fprintf(g, "  "+g.indent+format+"\n", args...)
}

// drawWholeChart draws the full chart of each operator generation that the pool may have.
func (g *decisionGraph) drawWholeChart(p *nodepool.Pool) {
	g.line("about[%s]", display.MermaidLabel("NodePool "+p.ID()+": "+p.Headline()))
	charts, visited := visitedFlows(p)
	if len(charts) == 0 {
		g.line("about --> pool_q")
		g.edges++
		g.drawOutsideCharts("pool", p)
		return
	}
	for i, f := range charts {
		counts := visited[i]
		g.line("about --> %s_%s", f.name, f.nodes[0].id)
		g.edges++
		labelNode := func(n flowNode) (string, bool) {
			reached := counts.nodes[n.sharedID()] > 0
			return g.nodeTextWithHash(p, n, reached), reached
		}
		labelEdge := func(e edge) (string, bool) { return yesNo(e.yes), counts.edges[e] > 0 }
		g.drawChart(f, f.name+"_", labelNode, labelEdge, showAll)
	}
}

func showAll(string) bool { return true }

// drawSubgraph draws only the nodes that a pool reaches.
func (g *decisionGraph) drawSubgraph(i int, p *nodepool.Pool) {
	name := "pool" + strconv.Itoa(i+1)
	g.line("subgraph %s[%s]", name, display.MermaidLabel("NodePool "+p.ID()))
	g.indent = "  "
	charts, visited := visitedFlows(p)
	for j, f := range charts {
		counts := visited[j]
		labelNode := func(n flowNode) (string, bool) { return g.nodeTextWithHash(p, n, true), n.state != "" }
		labelEdge := func(e edge) (string, bool) { return yesNo(e.yes), false }
		isReached := func(id string) bool { return counts.nodes[id] > 0 }
		g.drawChart(f, name+"_"+f.name+"_", labelNode, labelEdge, isReached)
	}
	if len(charts) == 0 {
		g.drawOutsideCharts(name, p)
	}
	g.indent = ""
	g.line("end")
}

// drawCounts draws one chart with the number of pools at each node and arrow.
func (g *decisionGraph) drawCounts(pools []*nodepool.Pool) {
	outsideCharts := map[nodepool.State]int{}
	sums := map[string]*visits{}
	for _, p := range pools {
		charts, visited := visitedFlows(p)
		if len(charts) == 0 {
			outsideCharts[p.State]++
		}
		for i, f := range charts {
			if sums[f.name] == nil {
				sums[f.name] = &visits{map[string]int{}, map[edge]int{}}
			}
			sums[f.name].merge(visited[i])
		}
	}
	fmt.Fprintf(g, "  %%%% %d pools; a pool whose state is not certain counts on every way that it can take\n", len(pools))
	for _, f := range []flow{deferringFlow, immediateFlow} {
		counts := sums[f.name]
		if counts == nil {
			continue
		}
		labelNode := func(n flowNode) (string, bool) {
			return nodeText(n) + " (" + display.Count(counts.nodes[n.sharedID()], "pool") + ")", counts.nodes[n.sharedID()] > 0
		}
		labelEdge := func(e edge) (string, bool) {
			return yesNo(e.yes) + " (" + strconv.Itoa(counts.edges[e]) + ")", counts.edges[e] > 0
		}
		g.drawChart(f, f.name+"_", labelNode, labelEdge, showAll)
	}
	for _, s := range g.states {
		if outsideCharts[s] > 0 {
			g.line("other_%s([%s]):::taken", s, display.MermaidLabel(string(s)+" ("+display.Count(outsideCharts[s], "pool")+")"))
		}
	}
}

// drawChart draws the nodes for which isShown is true, and the arrows between them. labelNode and
// labelEdge return a label and whether to highlight it.
func (g *decisionGraph) drawChart(f flow, prefix string, labelNode func(flowNode) (string, bool), labelEdge func(edge) (string, bool), isShown func(string) bool) {
	drawn := map[string]bool{}
	for _, n := range f.nodes {
		if !isShown(n.id) || drawn[n.sharedID()] {
			continue
		}
		drawn[n.sharedID()] = true
		text, marked := labelNode(n)
		class := ""
		if marked {
			class = ":::taken"
		}
		if n.state != "" {
			g.line("%s%s([%s])%s", prefix, n.sharedID(), display.MermaidLabel(text), class)
		} else {
			g.line("%s%s{%s}%s", prefix, n.id, display.MermaidLabel(text), class)
		}
	}
	for _, n := range f.nodes {
		for _, yes := range []bool{true, false} {
			to := f.next(n, yes)
			if to == "" || !isShown(n.id) || !isShown(to) {
				continue
			}
			text, marked := labelEdge(edge{n.id, yes})
			g.arrow(prefix+n.id, text, prefix+f.node(to).sharedID(), marked)
		}
	}
}

func (g *decisionGraph) arrow(from, text, to string, marked bool) {
	g.line("%s -->|%s| %s", from, display.MermaidLabel(text), to)
	if marked {
		g.highlighted = append(g.highlighted, strconv.Itoa(g.edges))
	}
	g.edges++
}

// drawOutsideCharts draws a pool whose state is in no chart.
func (g *decisionGraph) drawOutsideCharts(name string, p *nodepool.Pool) {
	question, answer := QuestionOutsideCharts(p.State)
	g.line("%s_q{%s}:::taken", name, display.MermaidLabel(question))
	g.line("%s_s([%s]):::taken", name, display.MermaidLabel(string(p.State)))
	g.arrow(name+"_q", answer, name+"_s", true)
}

// nodeTextWithHash adds the payload hash to a state that the pool reaches, if the hash is known.
func (g *decisionGraph) nodeTextWithHash(p *nodepool.Pool, n flowNode, reached bool) string {
	if n.state != "" && reached && p.EffectiveHash != "" {
		return nodeText(n) + " " + p.EffectiveHash
	}
	return nodeText(n)
}

func nodeText(n flowNode) string {
	if n.state != "" {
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

func (g *decisionGraph) finish() {
	g.line("classDef taken fill:#dbeafe,stroke:#1d4ed8,color:#0b2a6b,stroke-width:2px")
	if len(g.highlighted) > 0 {
		g.line("linkStyle %s stroke:#1d4ed8,stroke-width:3px", strings.Join(g.highlighted, ","))
	}
}

// drawClusterPools draws each Cluster API pool with its state and first cause. Many pools are only
// counted by state.
func (g *decisionGraph) drawClusterPools(list []*pools.Pool) {
	if len(list) > maxSubgraphs {
		counts := map[nodepool.State]int{}
		for _, p := range list {
			counts[nodepool.State(p.State)]++
		}
		for _, s := range g.states {
			if counts[s] > 0 {
				g.line("own_%s([%s]):::taken", s, display.MermaidLabel(string(s)+" ("+display.Count(counts[s], "pool")+")"))
			}
		}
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
		g.arrow(name, cause, name+"_s", true)
	}
}
