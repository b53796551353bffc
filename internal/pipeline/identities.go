package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ClusterOfOutput returns the management cluster to which a unit, such as a HelmRelease, applies its objects.
func ClusterOfOutput(u *target.Unit) identity.Cluster {
	return identity.Cluster{Folder: u.Environment, Destination: u.Destination, Path: u.ManagementClusterPath}
}

// ClusterOfDefinition returns the management cluster that has the unit's own Flux or Argo CD object.
func ClusterOfDefinition(u *target.Unit) identity.Cluster {
	cluster := identity.Cluster{Folder: u.Environment, Path: u.ManagementClusterPath}
	if u.Parent != nil {
		cluster.Destination = u.Parent.Destination
	}
	return cluster
}

// Identities lists the objects of a change with their management clusters. It is empty for plain input,
// which is for one cluster.
func Identities(c *Change) []identity.Object {
	objects := c.definitionsWithSameNames()
	isListed := map[model.Reference]bool{}
	for _, o := range objects {
		isListed[o.Latest().Reference()] = true
	}

	isReported := map[*apply.Outcome]bool{}
	for _, s := range c.Scopes {
		for _, o := range s.orderedOutcomes {
			isReported[o] = isReported[o] || !s.unreported[o.Reference]
		}
	}

	for _, o := range c.outcomes {
		delivered := slices.Concat(o.RenderedInHead, o.RenderedInBase)
		if isListed[o.Reference] || len(delivered) == 0 || len(o.Desired)+len(o.Old) == 0 {
			continue
		}
		objects = append(objects, identity.Object{
			Cluster: ClusterOfOutput(delivered[0].Unit), New: firstOrNil(o.Desired), Old: firstOrNil(o.Old), Reported: isReported[o],
		})
	}
	return objects
}

// definitionsWithSameNames lists the Flux and Argo CD objects whose name occurs more than once. Unlike
// two pools, two HelmReleases of one name do not make their folders separate targets, so they may share
// one outcome.
func (c *Change) definitionsWithSameNames() []identity.Object {
	var all []identity.Object
	for _, u := range c.Units.Head {
		if u.Definition == nil {
			continue
		}
		o := identity.Object{Cluster: ClusterOfDefinition(u), New: u.Definition.Object}
		o.Reported = u.SelectedOnEitherSide() && (!c.ChangedOnly || unitOrDeliveryChanges(u))
		if old := u.OtherSide; old != nil && old.Definition != nil {
			o.Old = old.Definition.Object
		}
		all = append(all, o)
	}
	for _, u := range c.Units.Base {
		if u.Definition != nil && u.OtherSide == nil {
			all = append(all, identity.Object{Cluster: ClusterOfDefinition(u), Old: u.Definition.Object, Reported: u.Selected})
		}
	}

	byName := lists.GroupBy(all, func(o identity.Object) model.Reference { return o.Latest().Reference() })
	return slices.Concat(lists.Filter(byName, func(sameName []identity.Object) bool { return len(sameName) > 1 })...)
}

func firstOrNil(objects []*model.Object) *model.Object {
	if len(objects) == 0 {
		return nil
	}
	return objects[0]
}
