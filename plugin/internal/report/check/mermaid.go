package check

import (
	"fmt"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Mermaid draws a flowchart of what rolls in each Cluster: the steps of an upgrade, with one node for
// each batch of pools, and one node for each other cause.
func (d *Check) Mermaid() string {
	g := &planGraph{}
	g.WriteString("flowchart TD\n")
	for _, reason := range d.absentAPIs() {
		g.addNode(reason, nil, dashedNode)
	}
	all, groups := d.groupByClass(ClusterSummaries(d))
	for i, s := range all {
		fmt.Fprintf(g, "  subgraph cluster%d[%s]\n", i, display.MermaidLabel(strings.TrimSpace(s.Title()+" "+s.changeText(" "))))
		g.addCluster(s)
		g.WriteString("  end\n")
	}
	for _, s := range groups {
		g.addNode(s.String(), nil, plainNode)
	}
	g.WriteString("  classDef held stroke-dasharray: 5 5\n  classDef refused stroke:#c00,color:#c00\n")
	return g.String()
}

// planGraph builds the text of a Mermaid flowchart. Its nodes are named n1, n2 and so on.
type planGraph struct {
	strings.Builder
	nodeCount int
}

// These suffixes give a node one of the classes that are defined at the end of the chart.
const (
	plainNode  = ""
	dashedNode = ":::held" // for what is unknown or held back
	redNode    = ":::refused"
)

func (g *planGraph) addCluster(s ClusterSummary) {
	if s.isRefused() {
		g.addNode(s.WhyNotPlanned(), nil, redNode)
		g.addPoolsOutsidePlan(s) // An edit of the ClusterClass still reaches them.
		return
	}
	nodesBefore := g.nodeCount
	if s.Change != nil {
		if text := s.WhyNotPlanned(); text != "" {
			g.addNode(text, nil, dashedNode)
		}
		g.addSteps(*s.Change, s.PoolsWithAnswer(rollout.Yes))
	}
	g.addPoolsOutsidePlan(s)
	if g.nodeCount == nodesBefore {
		g.addNode("nothing rolls"+s.Proviso, nil, plainNode)
	}
	if s.Change != nil {
		for _, stay := range s.Change.Stays { // the pools that keep their version during the upgrade
			g.addNode(s.stayText(stay), nil, dashedNode)
		}
	}
}

// addPoolsOutsidePlan adds the pools that roll, or may roll, for another cause than a step of the upgrade.
func (g *planGraph) addPoolsOutsidePlan(s ClusterSummary) {
	for _, cause := range s.sharedCauses() {
		if s.isShownInPlan(cause) { // The steps already show a new version.
			continue
		}
		verb := "roll "
		if AnswerOf(cause.pools[0]) == Deleted {
			verb = "delete "
		}
		g.addNode(verb+PoolList(cause.pools, false)+PaceSuffix(cause.pools)+": "+cause.edit.summary, nil, plainNode)
	}
	if unknown := s.PoolsWithAnswer(rollout.Unknown); len(unknown) > 0 {
		g.addNode("unknown whether it rolls: "+PoolList(unknown, false), nil, dashedNode)
	}
}

// addSteps connects the steps of the upgrade plan. A parallel step has the same predecessors as the
// step before it.
func (g *planGraph) addSteps(c CheckedCluster, rolling []rollout.Rollout) {
	var predecessors, lastNodes []string
	controlPlaneVersion := c.Present()
	for _, s := range c.Steps() {
		if !s.Parallel {
			predecessors, lastNodes = lastNodes, nil
		}
		if s.Target == plan.ControlPlane {
			lastNodes = append(lastNodes, g.addNode(stepText(s, controlPlaneVersion), predecessors, plainNode))
			controlPlaneVersion = controlPlaneVersionAfter(s, controlPlaneVersion)
			continue
		}
		prefix, suffix := actionText(s)
		if len(s.MachineDeployments) > 0 {
			lastNodes = append(lastNodes, g.addBatches(prefix, suffix, s.MachineDeployments, rolling, predecessors))
		}
		if len(s.MachinePools) > 0 { // Their providers decide the pace.
			lastNodes = append(lastNodes, g.addBatches(prefix, suffix, s.MachinePools, nil, predecessors))
		}
	}
	if c.stalled() != "" {
		g.addNode("the upgrade stops: "+c.stalled(), lastNodes, dashedNode)
	}
}

// actionText returns the words before and after the pool names of a step.
func actionText(s plan.Step) (prefix, suffix string) {
	switch {
	case s.Target == plan.Delete:
		return "delete ", ""
	case s.Create:
		return "create ", " at " + s.To
	}
	return "roll ", " to " + s.To
}

// addBatches adds a chain of nodes, one for each batch of pools, and returns the name of the last node.
func (g *planGraph) addBatches(prefix, suffix string, batches [][]string, rolling []rollout.Rollout, from []string) string {
	omitted := 0
	if len(batches) > maxListed+1 {
		batches, omitted = batches[:maxListed], len(batches)-maxListed
	}
	for _, batch := range batches {
		from = []string{g.addNode(prefix+batchText(batch)+suffix+PaceSuffix(deploymentsNamed(batch, rolling)), from, plainNode)}
	}
	if omitted > 0 {
		from = []string{g.addNode(prefix+strconv.Itoa(omitted)+" more, one after the other"+suffix, from, plainNode)}
	}
	return from[0]
}

func deploymentsNamed(names []string, pools []rollout.Rollout) []rollout.Rollout {
	named := sets.New(names...)
	return lists.Filter(pools, func(r rollout.Rollout) bool { return r.Kind == "MachineDeployment" && named.Has(r.Pool) })
}

// addNode adds a node with an arrow from each node in from, and returns its name.
func (g *planGraph) addNode(text string, from []string, class string) string {
	g.nodeCount++
	name := "n" + strconv.Itoa(g.nodeCount)
	fmt.Fprintf(g, "    %s[%s]%s\n", name, display.MermaidLabel(text), class)
	for _, f := range from {
		fmt.Fprintf(g, "    %s --> %s\n", f, name)
	}
	return name
}
