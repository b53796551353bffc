package evaluate

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Argo CD deletes the Application of a cluster that a generator no longer returns, and with it that Application's
// pools. So a change can delete pools without touching their ApplicationSet:
//
//	set.yaml         generators: [{clusterDecisionResource: {configMapRef: acm-placement, labelSelector: ...}}]
//	placement.yaml   the change edits the Placement's clusterSets: [all] to [eu]
//
// Only the hub knows which clusters remain, so such a change needs an approval. The sets of all management clusters
// count, because the folder of a Placement does not prove which hub gets it.

// poolSet is an ApplicationSet of the base that may deliver pools, and that the change keeps.
type poolSet struct {
	// unit is from the base, unless that is a cluster or a dump. next is from the head.
	unit, next *target.Unit
	// hasDecisionGenerator is for a Cluster Decision Resource generator, and hasClusterGenerator for a Cluster generator.
	hasDecisionGenerator, hasClusterGenerator bool
}

func findPoolSets(change *pipeline.Change) (sets []poolSet) {
	units := change.Units.Base
	if change.BaseIsPlain() { // A cluster or dump does not show what a set delivers, so those of the input stand in.
		units = change.Units.Head
	}
	for _, u := range units {
		next := u
		if !change.BaseIsPlain() {
			next = u.HeadVersion()
		}
		isKeptSet := u.Kind == manifest.ApplicationSet.Kind && u.IsControllerManaged() && next != nil
		if isKeptSet && !target.IsFullyExcluded(u) && target.MayDeliverPools(u, target.OwnsMachines) {
			sets = append(sets, newPoolSet(u, next))
		}
	}
	return sets
}

func newPoolSet(u, next *target.Unit) poolSet {
	has := func(generator string) bool { return len(argocd.Generators(u.Definition.Find("spec"), generator)) > 0 }
	return poolSet{
		unit: u, next: next,
		hasDecisionGenerator: has("clusterDecisionResource"), hasClusterGenerator: has("clusters"),
	}
}

// title names the set in a message. It includes the file, since several management clusters may have a set of this
// name.
func (s poolSet) title() string {
	return s.unit.String() + " (" + s.next.Position().File + ")"
}

func (s poolSet) usesClusters() bool { return s.hasDecisionGenerator || s.hasClusterGenerator }

// skippedSelectionKinds lists the kinds that clusterSelectionHazard needs, if the parser has left some of them out.
func skippedSelectionKinds(change *pipeline.Change) []model.GroupKind {
	if slices.ContainsFunc(findPoolSets(change), poolSet.usesClusters) && change.MayEditSkippedObjects(kinds.SelectsClusters) {
		return kinds.ClusterSelectionKinds
	}
	return nil
}

// clusterSelectionHazard says how a change may take clusters from one of the sets, or returns "".
func clusterSelectionHazard(c *objectChange, sets []poolSet) string {
	baseIsPlain := len(sets) > 0 && sets[0].unit == sets[0].next
	if c.action == kept || c.mayEqualStored() || c.mayBeMissingFromBase(baseIsPlain) {
		return ""
	}
	endangered := lists.Filter(sets, func(set poolSet) bool {
		return set.mayRead(cmp.Or(c.old, c.new)) && set.isEndangeredBy(c) || set.isEndangeredByWrapper(c)
	})
	if len(endangered) == 0 {
		return ""
	}
	return "the Applications of " + lists.JoinAtMost(lists.Map(endangered, poolSet.title), 3) +
		" may depend on this object, so the change may edit or delete them, and any pools in them"
}

func (s poolSet) mayLosePools() bool {
	return !apply.PreservesResources(s.unit) || !apply.PreservesResources(s.next)
}

// isEndangeredByWrapper judges the change of a Policy or the like. What it adds may overwrite an object that exists.
func (s poolSet) isEndangeredByWrapper(c *objectChange) bool {
	if !manifest.IsWrapper(c.object().GroupKind()) || c.base == clusterBase { // A stored one has defaults, and so may only look edited.
		return false
	}
	return s.mayLosePools() && !slices.Equal(s.inputsInWrapper(c.old), s.inputsInWrapper(c.new))
}

// isEndangeredBy judges the change of an object that the set may read.
func (s poolSet) isEndangeredBy(c *objectChange) bool {
	mayLosePools := s.mayLosePools()
	switch {
	case c.action == created: // The cluster may exist already, and a taint makes Placements drop it.
		return mayLosePools && c.new.GroupKind() == kinds.ManagedCluster && len(c.new.Find("spec", "taints").Items()) > 0
	case c.action == deleted:
		return mayLosePools
	case render.IsClusterSecret(c.old):
		return mayLosePools && unregistersCluster(c)
	case c.mayChangeInvisibly() && mayLosePools:
		return true
	}
	// The labels of a ManagedCluster are copied to its cluster Secret, from which they may supply values of the pools.
	suppliesValues := s.hasClusterGenerator && c.old.GroupKind() == kinds.ManagedCluster
	if len(editedSelectionLabels(c)) > 0 && (mayLosePools || suppliesValues) {
		return true
	}
	return mayLosePools && slices.ContainsFunc(c.fields, func(f field) bool { return f.path[0] != "metadata" && !f.within(harmlessInManagedCluster) })
}

// editedSelectionLabels lists the edited labels by which a selector may find an object. It omits those that every
// upgrade of a chart edits.
func editedSelectionLabels(c *objectChange) []string {
	return lists.FilterMap(c.fields, func(f field) (string, bool) {
		key, isLabel := f.labelKey()
		isFilledInByHub := c.base == clusterBase && f.new.Text() == "auto-detect"
		return key, isLabel && !isFilledInByHub && kinds.SelectsClusters(c.old.GroupKind()) && key != "helm.sh/chart" && key != wellknown.AppVersionLabel
	})
}

// harmlessInManagedCluster only says how often the cluster's agent reports to the hub.
var harmlessInManagedCluster = patterns("spec.leaseDurationSeconds")

// unregistersCluster reports whether an edit of a cluster Secret may take its cluster from Argo CD. New credentials do
// not.
func unregistersCluster(c *objectChange) bool {
	editsIdentity := slices.ContainsFunc(c.fields, func(f field) bool { return f.within(clusterIdentityFields) })
	return editsIdentity || !render.IsClusterSecret(c.new) || argocd.MayNameAnotherCluster(c.old, c.new)
}

var clusterIdentityFields = lists.FlatMap([]string{"data.", "stringData.", "spec.template.data.", "spec.target.template.data."},
	func(prefix string) []pattern { return patternsBelow(prefix, []string{"name", "server"}) })
