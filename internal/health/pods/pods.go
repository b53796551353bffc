package pods

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxNotes keeps a page short.
const maxNotes = 2

// Find returns what the workload cluster adds to the diagnosis of a pool. The management cluster shows only
// that a drain hangs, or that a Node is not ready. The workload cluster shows the pod that uses up the
// PodDisruptionBudget, or the network plugin that does not start. Find is a health.EvidenceFinder.
func Find(r *health.Report, analysis cause.Analysis, diagnosis cause.Diagnosis) health.Evidence {
	workload := analysis.Tree.WorkloadCluster()
	missingInput := drain.MissingInput(workload.Cluster, nil)
	if !workload.HasRead(workloadcluster.NodeKind) {
		return health.Evidence{Unavailable: missingInput}
	}

	// MachineDrainRules come from a dump, or were read along with the workload cluster.
	drainRules := slices.Concat(r.Snapshot.List(drain.RuleKind, health.MachineNamespace(r)), workload.DrainRules)
	evidence := drainEvidence(analysis, diagnosis, drainRules)

	// This is the step of a machine's life at which the pool fails or waits, such as joining or draining.
	stalled := diagnosis.Blamed
	explainedByOtherObject := diagnosis.ExternalCause != nil
	if stalled != nil && !explainedByOtherObject {
		evidence = withSystemPods(evidence, analysis, diagnosis)
	}

	if diagnosis.MayBeCausedInWorkloadCluster() && takesTooLong(stalled) {
		if stalled.Step != steps.Drain { // drainEvidence has written the notes for a drain.
			evidence.Notes = append(notesAboutNode(analysis, diagnosis), evidence.Notes...)
		}
		if lacksNode(analysis, stalled) {
			evidence.Unavailable = &workloadcluster.UnavailableError{
				Because: "none of the cluster's Nodes belongs to " + stalled.Object.Subject(),
				How:     "check that --workload names the right cluster, and that its dump is current",
			}
		}
	}

	evidence.Unavailable = cmp.Or(evidence.Unavailable, missingInput)
	evidence.Cause = chain.Sanitize(evidence.Cause)
	evidence.Notes = lists.Map(evidence.Notes[:min(len(evidence.Notes), maxNotes)], chain.Sanitize)
	return evidence
}

// takesTooLong reports whether a step has passed its usual time limit, even if a longer timeout will still end it.
func takesTooLong(unmet *steps.Unmet) bool { return unmet.IsOverdue() || unmet.AwaitsTimeout() }

// lacksNode reports whether a step needs an existing Node, and the workload cluster has none for it.
func lacksNode(analysis cause.Analysis, unmet *steps.Unmet) bool {
	switch {
	case unmet.Step == steps.JoinNode:
		return false // A Machine that has not joined is expected to have none.
	case unmet.Object.IsMachine():
		return unmet.Object.Node == nil
	}
	nodesOfPool := analysis.Tree.Nodes
	return len(nodesOfPool) == 0
}

// notesAboutNode says whether the workload cluster has a Node for the diagnosed Machine.
func notesAboutNode(analysis cause.Analysis, diagnosis cause.Diagnosis) []string {
	c := analysis.Tree.WorkloadCluster()
	if diagnosis.StepCause.Object.Kind == "Node" {
		return nil // the diagnosis already quotes the Node
	}

	m := diagnosis.Blamed.Object
	if !m.IsMachine() {
		return nil
	}

	id := tree.ProviderID(m.Object)
	for _, n := range c.Nodes {
		if id != "" && n.ProviderID == id {
			return []string{"Node " + n.Name + " has the provider ID of " + m.Name + "; if the Machine still reports no Node, check that Cluster API reaches the workload cluster"}
		}
	}
	if m.Node == nil {
		return []string{"the workload cluster has no Node for " + m.Name}
	}
	return nil
}
