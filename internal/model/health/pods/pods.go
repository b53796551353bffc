package pods

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxNotes keeps a page short.
const maxNotes = 2

// Find returns what the workload cluster's pods and Nodes add to the diagnosis d of an unhealthy pool,
// whose Unmet is the blamed step. It is a health.EvidenceFinder.
func Find(r *health.Report, in cause.Input, d cause.Diagnosis) health.Evidence {
	missingInput := drain.MissingInput(in.Tree.WorkloadCluster().Cluster, nil)
	if !in.Tree.WorkloadCluster().HasRead(workloadcluster.NodeKind) {
		return health.Evidence{Unavailable: missingInput}
	}

	rules := slices.Concat(r.Snapshot.List(drain.RuleKind, health.MachineNamespace(r)), in.Tree.WorkloadCluster().DrainRules)
	e := drainEvidence(in, d, rules)
	if d.Unmet != nil && d.ExternalCause == nil {
		addSystemPods(&e, in, d)
	}

	overdue := d.MayBeCausedInWorkloadCluster() && takesTooLong(d.Unmet)
	if overdue && d.Unmet.Step != steps.Drain {
		e.Notes = append(notesAboutNode(in, d), e.Notes...)
	}
	if overdue && lacksNode(in, d.Unmet) {
		e.Unavailable = &workloadcluster.UnavailableError{
			Because: "none of the cluster's Nodes belongs to " + d.Unmet.Object.Subject(),
			How:     "check that --workload names the right cluster, and that its dump is current",
		}
	}

	e.Unavailable = cmp.Or(e.Unavailable, missingInput)
	e.Cause = chain.Sanitize(e.Cause)
	e.Notes = lists.Map(e.Notes[:min(len(e.Notes), maxNotes)], chain.Sanitize)
	return e
}

// takesTooLong reports whether a step is overdue, or would be without its longer timeout.
func takesTooLong(u *steps.Unmet) bool { return u.IsOverdue() || u.AwaitsTimeout() }

// lacksNode reports whether a step needs an existing Node, and the workload cluster has none for it.
func lacksNode(in cause.Input, u *steps.Unmet) bool {
	switch {
	case u.Step == steps.JoinNode:
		return false
	case u.Object.IsMachine():
		return u.Object.Node == nil
	}
	return len(in.Tree.Nodes) == 0
}

// notesAboutNode says whether the workload cluster has a Node for the diagnosed Machine.
func notesAboutNode(in cause.Input, d cause.Diagnosis) []string {
	c := in.Tree.WorkloadCluster()
	if d.StepCause.Object.Kind == "Node" {
		return nil // the diagnosis already quotes the Node
	}

	m := d.Unmet.Object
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
