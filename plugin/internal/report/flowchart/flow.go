package flowchart

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

// flow is a decision tree by which the HyperShift operator picks the state of a NodePool. One route through
// it reads:
//
//	Was a change requested?                                 yes
//	Does the deployed payload differ from the current one?  no
//	NewRollout: creates the current payload
//
// The payload is the nodes' ignition configuration. The current one is what the operator would generate now,
// the deployed one is what new machines boot with, and the completed one is the last that reached all nodes.
type flow struct {
	name string
	// nodes are in the order of drawing, the first one is the root.
	nodes []flowNode
}

// flowNode is a question, with the ids of the next nodes in yes and no, or a leaf with a state.
type flowNode struct {
	id       string
	question nodepool.Question
	yes, no  string
	state    nodepool.State
	// column and level place the node: columns count from the left, levels are half rows from the top.
	column, level int
}

// sharedID is like id, but the same for all leaves of one state, such as new1 to new4. Mermaid draws those as
// one node.
func (n flowNode) sharedID() string {
	if n.isLeaf() {
		return string(n.state)
	}
	return n.id
}

func (n flowNode) isLeaf() bool { return n.state != "" }

func (f flow) index(id string) int {
	return slices.IndexFunc(f.nodes, func(n flowNode) bool { return n.id == id })
}

func (f flow) node(id string) flowNode {
	if i := f.index(id); i >= 0 {
		return f.nodes[i]
	}
	return flowNode{}
}

// deferringFlow is the tree of newer operators, which can defer a payload change that the user did not request.
var deferringFlow = flow{"dual", []flowNode{
	{id: "asked", question: nodepool.AskOutdated, yes: "differs", no: "drifts", column: rootColumn},
	{id: "drifts", question: nodepool.AskDeployedDiffers, yes: "management", no: "completed", column: 1, level: 3},
	{id: "management", state: nodepool.ManagementDrift, column: 0, level: 3},
	{id: "completed", question: nodepool.AskCompletedDiffers, yes: "completedDrift", no: "steady", column: 1, level: 6},
	{id: "completedDrift", state: nodepool.CompletedDrift, column: 0, level: 5},
	{id: "steady", state: nodepool.Steady, column: 0, level: 7},
	{id: "differs", question: nodepool.AskDeployedDiffers, yes: "release", no: "new1", column: 2, level: 3},
	{id: "new1", state: nodepool.NewRollout, column: 4, level: 3},
	{id: "release", question: nodepool.AskVersionDiffers, yes: "overtaken", no: "running", column: 2, level: 6},
	{id: "overtaken", question: nodepool.AskDeployedAhead, yes: "superseded1", no: "new2", column: 3, level: 6},
	{id: "superseded1", state: nodepool.SupersededRollout, column: 4, level: 5},
	{id: "new2", state: nodepool.NewRollout, column: 4, level: 7},
	{id: "running", question: nodepool.AskRolloutInProgress, yes: "recorded", no: "new3", column: 2, level: 9},
	{id: "new3", state: nodepool.NewRollout, column: 4, level: 9},
	{id: "recorded", question: nodepool.AskRequestRecorded, yes: "same", no: "legacy", column: 2, level: 12},
	{id: "legacy", question: nodepool.AskDeployedAhead, yes: "adopted", no: "new4", column: 3, level: 12},
	{id: "adopted", state: nodepool.AdoptedRollout, column: 4, level: 11},
	{id: "new4", state: nodepool.NewRollout, column: 4, level: 13},
	{id: "same", question: nodepool.AskRequestMatches, yes: "continued", no: "superseded2", column: 2, level: 15},
	{id: "continued", state: nodepool.ContinuedRollout, column: 4, level: 15},
	{id: "superseded2", state: nodepool.SupersededRollout, column: 4, level: 17},
}}

// immediateFlow is the tree of older operators, which roll out every payload change.
var immediateFlow = flow{"single", []flowNode{
	{id: "deployed", question: nodepool.AskTargetDeployed, yes: "running", no: "willRoll", column: 1},
	{id: "willRoll", state: nodepool.WillRoll, column: 0},
	{id: "running", question: nodepool.AskRolloutInProgress, yes: "rolling", no: "settled", column: 2},
	{id: "rolling", state: nodepool.Rolling, column: 3, level: -1},
	{id: "settled", state: nodepool.Settled, column: 3, level: 1},
}}

// edge is the answer yes or no to the question of a node.
type edge struct {
	from string
	yes  bool
}

// edges returns the two answers to each question, in the order of drawing.
func (f flow) edges() []edge {
	var edges []edge
	for _, n := range f.nodes {
		if !n.isLeaf() {
			edges = append(edges, edge{from: n.id, yes: true}, edge{from: n.id, yes: false})
		}
	}
	return edges
}

// target returns the node that an answer leads to.
func (f flow) target(e edge) flowNode {
	if e.yes {
		return f.node(f.node(e.from).yes)
	}
	return f.node(f.node(e.from).no)
}

func (f flow) root() flowNode { return f.nodes[0] }

func (f flow) has(s nodepool.State) bool {
	return slices.ContainsFunc(f.nodes, func(n flowNode) bool { return n.state == s })
}

// payloadActionText says which payload the operator maintains in each state.
var payloadActionText = map[nodepool.State]string{
	nodepool.Steady: "keeps the current payload", nodepool.ManagementDrift: "keeps the deployed payload",
	nodepool.CompletedDrift: "keeps the completed payload", nodepool.NewRollout: "creates the current payload",
	nodepool.AdoptedRollout: "keeps the deployed payload", nodepool.ContinuedRollout: "keeps the deployed payload",
	nodepool.SupersededRollout: "creates the current payload",
	nodepool.Settled:           "keeps the current payload", nodepool.Rolling: "keeps the current payload",
	nodepool.WillRoll: "creates the current payload",
}

// QuestionOutsideCharts returns the question and answer for a state that is in no chart.
func QuestionOutsideCharts(s nodepool.State) (question, answer string) {
	switch s {
	case nodepool.Deleting:
		return "Is the pool or its HostedCluster being deleted?", "Yes"
	case nodepool.Unsupported:
		return "Is the design of the HyperShift operator known?", "No"
	}
	return "Can the pool's objects be read?", "No"
}

// QuestionText has the text of each question.
var QuestionText = map[nodepool.Question]string{
	nodepool.AskOutdated:          "Was a change requested?",
	nodepool.AskDeployedDiffers:   "Does the deployed payload differ from the current one?",
	nodepool.AskCompletedDiffers:  "Does the completed payload differ from the current one?",
	nodepool.AskVersionDiffers:    "Does the deployed release differ from the requested one?",
	nodepool.AskRolloutInProgress: "Is a rollout in progress?",
	nodepool.AskRequestRecorded:   "Is that rollout's target recorded?",
	nodepool.AskRequestMatches:    "Is that target still requested?",
	nodepool.AskDeployedAhead:     "Is the deployed payload ahead of the completed one?",
	nodepool.AskTargetDeployed:    "Is the current payload deployed?",
}
