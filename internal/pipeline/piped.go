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

// UnitsForCluster lists the Kustomizations, Applications and other units to compare with a cluster. The
// cluster is nil until it has been read.
//
// A user may pipe in the output of `flux build kustomization`. That lacks the Kustomization itself, but
// each manifest has labels that name it. The unit is rebuilt from them, so that a pool which it applied
// earlier, and which the pipe lacks, is seen to be pruned. Other plain manifests give no units.
func (s *Side) UnitsForCluster(cluster *model.Snapshot) []*render.Unit {
	units := s.Selected()
	if len(s.trackedPipes) == 0 {
		return units
	}
	hasOnlyPlainManifests := s.Plain != nil
	if hasOnlyPlainManifests { // Wrap them in one unit, from which the labeled ones are moved out below.
		units = []*render.Unit{render.Plain(s.Plain.Every())}
	}

	var rebuilt []*render.Unit
	for _, u := range units {
		if u.Definition == nil { // These are plain manifests.
			rebuilt = append(rebuilt, s.extractLabeledUnits(u, cluster)...)
		}
	}
	if hasOnlyPlainManifests && len(rebuilt) == 0 {
		return nil
	}
	return append(rebuilt, units...)
}

// extractLabeledUnits moves the piped objects of plain into the units that their labels name.
func (s *Side) extractLabeledUnits(plain *render.Unit, cluster *model.Snapshot) []*render.Unit {
	isPiped := func(o *render.Object) bool { return slices.Contains(s.trackedPipes, o.Origin.File) }
	labeledUnits, unlabeled := inventory.GroupByTrackingLabel(lists.Filter(plain.Objects, isPiped), cluster)
	if len(labeledUnits) > 0 {
		plain.Objects = append(slices.DeleteFunc(slices.Clone(plain.Objects), isPiped), unlabeled...)
	}
	return labeledUnits
}

// trackedPipes names the pipes whose manifests have tracking labels of Flux or Argo CD, as the output
// of `flux build` has.
func (s Streamed) trackedPipes(pipes []*Source) []string {
	return lists.FilterMap(pipes, func(pipe *Source) (string, bool) { return pipe.Name, inventory.MayNameUnit(s.objectsOf(pipe)) })
}

// mayMissDeletions reports whether a removed pool could go unnoticed. If plain manifests are compared with
// a cluster, a pool that only the cluster has may have been removed from them, or may come from elsewhere.
func (c *Change) mayMissDeletions(units []*render.Unit) bool {
	switch {
	case !c.BaseIsPlain():
		return false // the base is no cluster or dump
	case c.Prune:
		return false // whatever the input lacks counts as deleted
	case len(c.head.Extra) > 0:
		return false // the caller has supplied units, and says what they have applied
	case slices.ContainsFunc(units, inventory.TracksItsObjects):
		return false // the cluster tracks what a Flux, Argo CD or Helm unit has applied
	case c.Live:
		return true // a pool may be in a namespace that was not read
	}
	return c.dumpHasPoolsThatHeadLacks()
}

// dumpHasPoolsThatHeadLacks looks at the pools and Clusters that no controller has generated.
func (c *Change) dumpHasPoolsThatHeadLacks() bool {
	var desired *model.Snapshot // built on first use
	for _, o := range c.base.Plain.All() {
		isPoolOrCluster := kinds.HasVerdict(o.GroupKind())
		if !isPoolOrCluster || !ownership.IsFromCluster(o) || inventory.Generated(o) {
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
