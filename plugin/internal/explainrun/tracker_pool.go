package explainrun

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/metrics"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// trackedPool is what a watch keeps of an explained pool until its next evaluation.
type trackedPool struct {
	Observed
	// shown is true if the filters select the pool.
	shown    bool
	findings []metrics.FindingClass
	// lease keeps watching the related objects that its evaluation read.
	lease *source.Lease
	// requested are the objects and lists that its diagnosis needed, in any namespace.
	requested []model.Reference
}

// mergePools adds newly evaluated pools to the kept ones, in the order of reports.
func mergePools(kept, evaluated []trackedPool) []trackedPool {
	kept = append(kept, evaluated...)
	slices.SortFunc(kept, inReportOrder)
	// A pool whose cluster is unknown is part of every evaluation.
	return slices.CompactFunc(kept, func(a, b trackedPool) bool { return a.Object == b.Object })
}

// inReportOrder puts NodePools first, by name, and then each Cluster's control plane before its workers.
func inReportOrder(a, b trackedPool) int {
	switch {
	case a.IsNodePool() && b.IsNodePool():
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	case a.IsNodePool():
		return -1
	case b.IsNodePool():
		return 1
	}
	// Any other kind is a control plane, and gets the rank -1.
	rank := func(id pool.ID) int { return slices.Index([]string{"MachineDeployment", "MachinePool"}, id.Kind) }
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(rank(a.ID), rank(b.ID)),
		cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
}

// findingMetrics returns the metric labels of each finding that is not suppressed.
func findingMetrics(findings []model.Finding) []metrics.FindingClass {
	return lists.FilterMap(findings, func(f model.Finding) (metrics.FindingClass, bool) {
		return metrics.FindingClass{Rule: f.Rule, Severity: string(f.Severity)}, f.Suppressed == nil
	})
}
