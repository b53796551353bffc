package delivered

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// appliedTwiceFindings warns if the change gives a cluster or pool a further Kustomization, HelmRelease or
// Application. Each pair of those gets one warning, which names the cluster if there is one.
func appliedTwiceFindings(mgmt management.Cluster, pools []verdict.Pool) []model.Finding {
	if mgmt.Change.Live || mgmt.Change.BaseIsPlain() { // A cluster does not show who else applies an object.
		return nil
	}
	clusters := lists.Map(pools, func(p verdict.Pool) model.Reference { return verdict.ClusterOf(p.Rollout) })
	definitions := lists.Map(pools, func(p verdict.Pool) model.Reference { return verdict.DefinitionOf(p.Rollout) })

	var findings []model.Finding
	reported := map[[2]*target.Unit]bool{}
	for _, ref := range lists.Distinct(slices.Concat(clusters, definitions)) {
		o := mgmt.Scope.Outcome(ref)
		if o == nil || len(o.RenderedInHead) < 2 || !isReported(mgmt, o) {
			continue
		}
		if added, other, ok := furtherApplier(o); ok && !reported[[2]*target.Unit{added, other}] {
			reported[[2]*target.Unit{added, other}] = true
			findings = append(findings, delivery.AppliedTwice(o.RenderedInHead[0].Object.Object, added.Definition.Object, other.Definition.Object))
		}
	}
	return findings
}

// furtherApplier returns a unit that begins to apply an object, and another that applies it too. ok is false
// unless the object has more such units than before, so a rename is not reported.
func furtherApplier(o *apply.Outcome) (added, other *target.Unit, ok bool) {
	before, after := appliers(o.RenderedInBase), appliers(o.RenderedInHead)
	if len(after) < 2 || len(after) <= len(before) {
		return nil, nil, false
	}
	i := slices.IndexFunc(after, func(u *target.Unit) bool {
		return !slices.ContainsFunc(before, func(old *target.Unit) bool { return old.ID == u.ID })
	})
	added = after[i]
	return added, slices.Delete(after, i, i+1)[0], true
}

// appliers returns the Kustomizations, HelmReleases and Applications that deliver the objects, each name once.
func appliers(objects []target.DeliveredObject) []*target.Unit {
	var units []*target.Unit
	for _, o := range objects {
		isListed := slices.ContainsFunc(units, func(u *target.Unit) bool { return u.ID == o.Unit.ID })
		if o.Unit.Definition != nil && !isListed {
			units = append(units, o.Unit)
		}
	}
	return units
}
