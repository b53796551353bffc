package propagation

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A TerraformCluster stays Ready while a Job applies its edit, and even after that Job has failed. The edit
// reaches the pools only afterwards, through the module's exports, so they look healthy meanwhile.

// traceClusterApplies records a delay for each Cluster whose infrastructure has an apply left, if the user waits
// for the whole Cluster, or for a change that edits its infrastructure.
func (t *poll) traceClusterApplies(ctx context.Context) error {
	clusters := slices.Clone(t.input.FullySelected)
	if len(t.input.Edited) > 0 {
		clusters = append(clusters, lists.Map(t.input.Pools, func(p Pool) *model.Object { return t.find(clusterOf(p)) })...)
	}
	clusters = lists.Filter(lists.Distinct(clusters), func(cluster *model.Object) bool {
		return cluster != nil && provider.ReportsApplies(infrastructureOf(cluster).Kind) && !conditions.IsDeleting(cluster)
	})
	if err := t.fetchMissing(ctx, lists.Map(clusters, infrastructureOf)); err != nil {
		return err
	}

	isFullySelected := lists.Set(t.input.FullySelected)
	for _, cluster := range clusters {
		infrastructure := t.find(infrastructureOf(cluster))
		if infrastructure == nil || !isFullySelected[cluster] && !t.changeEditsInputsOf(infrastructure) {
			continue
		}
		// Nothing is applied during a pause, which the pools report.
		if d := applyDelay(infrastructure); d.Stage != Arrived && !poolspec.ClusterPause(cluster).Active() {
			t.result.Clusters[cluster.Reference()] = d
		}
	}
	return nil
}

func (t *poll) changeEditsInputsOf(o *model.Object) bool {
	isEdited := func(source provider.VariableSource) bool { return t.input.Edited[source.Holder(o.Namespace)] }
	return t.input.Edited[o.Reference()] || slices.ContainsFunc(provider.AppliedVariableSources(o), isEdited)
}

// applyDelay says why the latest edit of an object is not applied.
func applyDelay(o *model.Object) Delay {
	if d := observedGenerationDelay(o); d.Stage != Arrived {
		return d
	}
	reported := conditions.Of(o)
	switch c := reported.WorstApply(); {
	case c.ApplyState() == provider.NoApplyLeft:
		return Delay{}
	case reported.ShowsRunningApply():
		return newDelay(Underway, o, "ApplyRunning", "a Job is applying its module")
	case c.ApplyState() == provider.ApplyFailed:
		return newDelay(Failed, o, c.Reason, "%s", conditions.Quote(c))
	default:
		return newDelay(Underway, o, c.Reason, "%s", conditions.Quote(c))
	}
}

func infrastructureOf(cluster *model.Object) model.Reference {
	return referenceIn(cluster.Namespace, cluster.Get("spec", "infrastructureRef"))
}
