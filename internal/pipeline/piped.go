package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// trackedPipes names the pipes whose manifests have tracking labels of Flux or Argo CD, as the output
// of `flux build` has.
func (s Streamed) trackedPipes(pipes []*Source) []string {
	return lists.FilterMap(pipes, func(pipe *Source) (string, bool) { return pipe.Name, inventory.MayNameUnit(s.objectsOf(pipe)) })
}

// UnitsForCluster lists the selected units for a comparison with a cluster, which is nil until it has
// been read. Piped manifests are grouped into the units that their tracking labels name. The result is
// empty for other plain input.
func (s *Side) UnitsForCluster(cluster *model.Snapshot) []*render.Unit {
	units := s.Selected()
	if len(s.trackedPipes) == 0 {
		return units
	}
	if s.Plain != nil {
		units = []*render.Unit{render.Plain(s.Plain.Every())}
	}
	piped := func(o *render.Object) bool { return slices.Contains(s.trackedPipes, o.Origin.File) }
	var tracked []*render.Unit
	for _, u := range units {
		if u.Definition != nil {
			continue
		}
		labeledUnits, unlabeled := inventory.GroupByTrackingLabel(lists.Filter(u.Objects, piped), cluster)
		if len(labeledUnits) > 0 {
			u.Objects = append(slices.DeleteFunc(slices.Clone(u.Objects), piped), unlabeled...)
			tracked = append(tracked, labeledUnits...)
		}
	}
	if s.Plain != nil && len(tracked) == 0 {
		return nil
	}
	return append(tracked, units...)
}

// mayMissDeletions reports whether the cluster may have pools that the input no longer delivers, while
// no unit shows which pools belong to the input.
func (c *Change) mayMissDeletions(units []*render.Unit) bool {
	switch {
	case c.base == nil, c.base.Plain == nil, len(c.head.Extra) > 0, c.Prune:
		return false
	case slices.ContainsFunc(units, inventory.IsOwner):
		return false
	case c.Live:
		return true // only the namespaces of the input are read
	}
	var desired *model.Snapshot
	for _, o := range c.base.Plain.All() {
		if !kinds.HasVerdict(o.GroupKind()) || !ownership.IsFromCluster(o) || inventory.Generated(o) {
			continue
		}
		if desired == nil {
			desired = c.head.Snapshot()
		}
		if _, stays := desired.Get(o.GroupKind(), o.Namespace, o.Name); !stays {
			return true
		}
	}
	return false
}
