package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Identities lists the objects of a change with their management clusters. Suppressions and baselines need
// that, so that one for the pool workers in test does not match the pool workers in prod. The list is empty
// for input that needed no rendering, which is for one cluster.
func (c *Change) Identities() []identity.Object {
	objects := c.definitionsWithSameNames()
	isListed := map[model.Reference]bool{}
	for _, o := range objects {
		isListed[o.Latest().Reference()] = true
	}

	// Each outcome is one object in one management cluster, with its manifests before and after the change.
	isReported, listings := c.reportedOutcomes(), c.listingsByOriginal()
	for _, o := range c.outcomes {
		rendered := slices.Concat(o.RenderedInHead, o.RenderedInBase)
		neverExists := len(o.Desired) == 0 && len(o.Old) == 0
		if isListed[o.Reference] || len(rendered) == 0 || neverExists {
			continue
		}
		object := identity.Object{Cluster: ClusterOfOutput(rendered[0].Unit), New: lists.First(o.Desired), Old: lists.First(o.Old), Reported: isReported[o]}
		objects = append(objects, identity.WithAliases(object, listings[o.Entry]))
	}
	return objects
}

// listingsByOriginal names, for an object that Flux or Argo CD delivers, the kustomizations that only repeat it.
// A baseline may have recorded its findings under such a name.
func (c *Change) listingsByOriginal() map[*target.Entry][]string {
	names := map[*target.Entry][]string{}
	for _, o := range c.outcomes {
		if o.CopyOf != nil {
			names[o.CopyOf] = append(names[o.CopyOf], ClusterOfOutput(slices.Concat(o.RenderedInHead, o.RenderedInBase)[0].Unit).Name())
		}
	}
	return names
}

// reportedOutcomes has the objects that can get a verdict or finding. The others are only context.
func (c *Change) reportedOutcomes() map[*apply.Outcome]bool {
	reported := map[*apply.Outcome]bool{}
	for _, managementCluster := range c.Scopes {
		for _, o := range managementCluster.orderedOutcomes {
			if managementCluster.unreported[o.Reference] {
				continue
			}
			reported[o] = true
		}
	}
	return reported
}

// ClusterOfOutput returns the management cluster to which a unit, such as a HelmRelease, applies its objects.
func ClusterOfOutput(u *target.Unit) identity.Cluster {
	return identity.Cluster{Folder: u.Environment, Destination: u.Destination, Path: u.ManagementClusterPath}
}

// ClusterOfDefinition returns the management cluster that has the unit's own Flux or Argo CD object.
// An Application may deploy to another cluster, but is itself stored where its parent deploys to.
func ClusterOfDefinition(u *target.Unit) identity.Cluster {
	cluster := identity.Cluster{Folder: u.Environment, Path: u.ManagementClusterPath}
	if u.Parent != nil {
		cluster.Destination = u.Parent.Destination
	}
	return cluster
}

// definitionsWithSameNames lists the Flux and Argo CD objects whose name occurs more than once, such as a
// HelmRelease cni in both eu and us. That alone does not prove two clusters, so c.outcomes may have one
// entry for both. They are therefore taken from c.Units, which has one for each.
func (c *Change) definitionsWithSameNames() []identity.Object {
	var all []identity.Object
	for _, u := range c.Units.Head {
		if u.Definition == nil {
			continue
		}
		o := identity.Object{Cluster: ClusterOfDefinition(u), New: u.Definition.Object}
		if u.SelectedOnEitherSide() { // It is named by --filename.
			o.Reported = !c.ChangedOnly || unitOrDeliveryChanges(u)
		}
		if old := u.OtherSide; old != nil && old.Definition != nil {
			o.Old = old.Definition.Object
		}
		all = append(all, o)
	}
	for _, u := range c.Units.Base {
		if u.OtherSide == nil && u.Definition != nil { // A unit without another side is removed.
			all = append(all, identity.Object{Cluster: ClusterOfDefinition(u), Old: u.Definition.Object, Reported: u.Selected})
		}
	}

	byName := lists.GroupBy(all, func(o identity.Object) model.Reference { return o.Latest().Reference() })
	return slices.Concat(lists.Filter(byName, func(sameName []identity.Object) bool { return len(sameName) > 1 })...)
}
