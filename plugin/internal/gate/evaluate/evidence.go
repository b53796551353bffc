package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
)

// With --base live, RBAC may forbid listing a kind. If that is MachineDeployment, every pool would look new,
// and the gate would pass by mistake. If it is Node, no verdict changes. This file tells the two apart.

// statusKinds only describe progress and health, so no verdict depends on them. A comparison of two git
// revisions has none of them either.
var statusKinds = []string{"Node", "Machine", "MachineSet", "CustomResourceDefinition", "ExtensionConfig", "IgnitionPayload"}

// optionalEvidence are the purposes of the reads whose refusal gives only a note.
var optionalEvidence = []string{capacity.NoteID, install.ReleaseEvidence, evidence.OptionalRead}

// blockingReadFailures lists the kinds that a verdict depends on and that the cluster refused to list. The
// live snapshot may be nil.
func blockingReadFailures(desired, live *model.Snapshot, machineKinds kinds.Set) []model.Problem {
	if live == nil || len(live.Problems()) == 0 {
		return nil
	}

	inProviderGroup := kindsInProviderGroups(desired, live)
	var out []model.Problem
	for _, p := range live.Problems() {
		if inProviderGroup[p.Kind] && !kinds.AnyHasKind(machineKinds, p.Kind) {
			continue // our RBAC roles cannot name this API group, so the refusal does not fail the gate
		}
		if p.Kind.Kind != "" && verdictNeeds(p, desired, live) {
			out = append(out, model.Problem{
				Kind: p.Kind, Evidence: evidence.LiveRead, How: p.How,
				Message: "the change was not compared with the live " + p.Kind.Kind + " objects, which could not be read",
			})
		}
	}
	return lists.Distinct(out)
}

// refusedReads lists all reads that RBAC refused, whether or not they block the gate. base may be nil.
func refusedReads(base *model.Snapshot, others []model.Problem) []model.Problem {
	if base == nil {
		return nil
	}
	return lists.Filter(slices.Concat(base.Problems(), others), func(p model.Problem) bool { return p.Refusal.Verb != "" })
}

// verdictNeeds reports whether a verdict depends on the kind that could not be listed. A problem's
// Evidence names the purpose of the read, such as counting hosts and IP addresses (capacity).
func verdictNeeds(p model.Problem, desired, live *model.Snapshot) bool {
	switch {
	case slices.Contains(statusKinds, p.Kind.Kind), slices.Contains(optionalEvidence, p.Evidence):
		return false
	case len(desired.List(p.Kind, "")) > 0:
		return true
	case p.Kind.Kind == "ClusterClass":
		clusters := model.GroupKind{Group: p.Kind.Group, Kind: "Cluster"}
		return slices.ContainsFunc(slices.Concat(desired.List(clusters, ""), live.List(clusters, "")), func(c *model.Object) bool {
			return c.Get("spec", "topology").Exists()
		})
	}
	// The MachineDeployment behind a HyperShift NodePool only shows its progress.
	return p.Evidence != "workload"
}
