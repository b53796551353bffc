package flowchart

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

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

// label is the text of a node or an arrow.
type label struct {
	text        string
	highlighted bool
}

func (g *decisionGraph) line(format string, args ...any) {
	fmt.Fprintf(g, "  "+g.indent+format+"\n", args...)
}

// drawNode draws a question as a diamond, and a state as a rounded box. The prefix keeps the ids of several
// trees in one diagram apart.
func (g *decisionGraph) drawNode(prefix string, n flowNode, l label) {
	class := ""
	if l.highlighted {
		class = ":::taken"
	}
	if n.isLeaf() {
		g.line("%s%s([%s])%s", prefix, n.sharedID(), display.MermaidLabel(l.text), class)
	} else {
		g.line("%s%s{%s}%s", prefix, n.id, display.MermaidLabel(l.text), class)
	}
}

func (g *decisionGraph) drawEdge(prefix string, f flow, e edge, l label) {
	g.arrow(prefix+e.from, prefix+f.target(e).sharedID(), l)
}

func (g *decisionGraph) arrow(from, to string, l label) {
	g.line("%s -->|%s| %s", from, display.MermaidLabel(l.text), to)
	if l.highlighted {
		g.highlighted = append(g.highlighted, strconv.Itoa(g.edges))
	}
	g.edges++
}

func (g *decisionGraph) plainArrow(from, to string) {
	g.line("%s --> %s", from, to)
	g.edges++
}

// finish defines how highlighted nodes and arrows look.
func (g *decisionGraph) finish() {
	g.line("classDef taken fill:#dbeafe,stroke:#1d4ed8,color:#0b2a6b,stroke-width:2px")
	if len(g.highlighted) > 0 {
		g.line("linkStyle %s stroke:#1d4ed8,stroke-width:3px", strings.Join(g.highlighted, ","))
	}
}
