package evaluate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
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
// Only the hub knows which clusters remain, so such a change needs an approval.

// lastingPoolSets lists the base's ApplicationSets that may deliver pools, and that the change keeps.
func lastingPoolSets(change *pipeline.Change) []*target.Unit {
	if change.BaseIsPlain() {
		return nil
	}
	return lists.Filter(change.Units.Base, func(u *target.Unit) bool {
		isLastingSet := u.Kind == manifest.ApplicationSet.Kind && isControllerManaged(u) && inBothRevisions(u)
		return isLastingSet && !target.IsFullyExcluded(u) && target.MayDeliverPools(u, target.OwnsMachines)
	})
}

// skippedSelectionKinds lists the kinds that clusterSelectionHazard needs, if the parser has left some of them out.
func skippedSelectionKinds(change *pipeline.Change) []model.GroupKind {
	usesClusters := func(set *target.Unit) bool { return selectionOf(set, nil).usesClusters() }
	if slices.ContainsFunc(lastingPoolSets(change), usesClusters) && change.MayEditSkippedObjects(kinds.SelectsClusters) {
		return kinds.ClusterSelectionKinds
	}
	return nil
}

// clusterSelectionHazard says how a change may take clusters from one of the sets, or returns "".
func clusterSelectionHazard(c *objectChange, sets []*target.Unit, selectors func() []*model.Object) string {
	if c.action != updated && c.action != deleted {
		return ""
	}
	for _, set := range sets {
		if selectionOf(set, selectors).isEndangeredBy(c) {
			return "the Applications of " + set.String() + " depend on this object, so the change may edit or delete them, and any pools in them"
		}
	}
	return ""
}

// clusterSelection is how an ApplicationSet finds its clusters.
type clusterSelection struct {
	set *target.Unit
	// decisions are its Cluster Decision Resource generators.
	decisions           []model.Value
	hasClusterGenerator bool
	// selectors lists the objects of both revisions that have one of kinds.ClusterSelectionKinds.
	selectors func() []*model.Object
}

func selectionOf(set *target.Unit, selectors func() []*model.Object) clusterSelection {
	spec := set.Definition.Find("spec")
	return clusterSelection{
		set: set, selectors: selectors,
		decisions:           argocd.Generators(spec, "clusterDecisionResource"),
		hasClusterGenerator: len(argocd.Generators(spec, "clusters")) > 0,
	}
}

func (s clusterSelection) usesClusters() bool { return s.hasClusterGenerator || len(s.decisions) > 0 }

func (s clusterSelection) isEndangeredBy(c *objectChange) bool {
	if !s.mayRead(c.old) {
		return false
	}
	mayLosePools := !apply.PreservesResources(s.set)
	if c.action == deleted || c.mayChangeInvisibly() && !render.IsClusterSecret(c.old) {
		return mayLosePools
	}
	return slices.ContainsFunc(c.fields, func(f field) bool {
		return s.isParameter(c.old, f) || mayLosePools && s.mayDeselect(c.old, f)
	})
}

// mayRead reports whether an object may decide which clusters the set finds.
func (s clusterSelection) mayRead(o *model.Object) bool {
	switch o.GroupKind() {
	case kinds.ManagedCluster, kinds.GitOpsCluster: // Argo CD's cluster Secrets are made from them.
		return s.usesClusters()
	case kinds.ManagedClusterSet:
		return s.usesPlacements()
	case kinds.ManagedClusterSetBinding:
		return s.mayUsePlacement(o.Namespace, anyName)
	case kinds.Placement, kinds.PlacementRule:
		return s.mayUsePlacement(o.Namespace, o.Name)
	case manifest.ConfigMap:
		link := kinds.Link{Kind: o.Kind, Name: o.Name}
		return mayBeSameName(o.Namespace, s.set.Namespace) && slices.Contains(generatorConfigMaps(s.set.Definition.Find("spec")), link)
	}
	// The Secrets of a Cluster generator need no rule here, because rendering shows their effect.
	return len(s.decisions) > 0 && mayBeSameName(o.Namespace, s.set.Namespace) && render.IsClusterSecret(o)
}

func (s clusterSelection) usesPlacements() bool { return s.mayUsePlacement(anyName, anyName) }

// mayUsePlacement reports whether a generator reads the decisions of a Placement, or a GitOpsCluster registers
// the clusters of that Placement with Argo CD.
func (s clusterSelection) mayUsePlacement(namespace, name string) bool {
	readsIt := func(generator model.Value) bool {
		return mayBeSameName(namespace, s.set.Namespace) && mayBeSameName(name, placementOf(generator))
	}
	registersIt := func(o *model.Object) bool {
		ref := o.Find("spec", "placementRef")
		return o.GroupKind() == kinds.GitOpsCluster && mayBeSameName(namespace, o.Namespace) && mayBeSameName(name, ref.Find("name").Text())
	}
	return slices.ContainsFunc(s.decisions, readsIt) || s.usesClusters() && slices.ContainsFunc(s.selectors(), registersIt)
}

// placementOf returns anyName unless a generator names one Placement. The decisions of the Placement sites have
// that name in a label, and are themselves named sites-decision-1 and so on.
func placementOf(generator model.Value) string {
	name, _, _ := strings.Cut(generator.Find("name").Text(), "-decision-")
	return cmp.Or(name, generator.Find("labelSelector", "matchLabels", kinds.PlacementLabel).Text())
}

func mayBeSameName(a, b string) bool {
	isUnknown := func(name string) bool {
		return name == anyName || manifest.IsComputed(name) || strings.Contains(name, "{{")
	}
	return a == b || isUnknown(a) || isUnknown(b)
}

// isParameter reports whether the set may select by a field, or put it into its template. The labels of a
// ManagedCluster are copied to its cluster Secret, which the Cluster generator reads.
func (s clusterSelection) isParameter(o *model.Object, f field) bool {
	key, isLabel := f.labelKey()
	return isLabel && o.GroupKind() == kinds.ManagedCluster && s.hasClusterGenerator && s.set.Definition.Mentions(key)
}

// mayDeselect reports whether an edit of an object that the set reads may take a cluster from it.
func (s clusterSelection) mayDeselect(o *model.Object, f field) bool {
	key, isLabel := f.labelKey()
	switch {
	case render.IsClusterSecret(o): // Its credentials select nothing.
		return isLabel && key == render.SecretTypeLabel || f.within(clusterIdentityFields)
	case !isLabel:
		return f.path[0] != "metadata"
	case o.GroupKind() != kinds.ManagedCluster, !s.usesPlacements():
		return false
	case f.old.Exists(), key == kinds.ClusterSetLabel: // The Placement that needs the label may be outside the input.
		return true
	}
	// A new label deselects a cluster only through an operator such as NotIn.
	return slices.ContainsFunc(s.selectors(), func(other *model.Object) bool {
		return other.GroupKind() != kinds.ManagedCluster && other.Mentions(key)
	})
}

var clusterIdentityFields = patterns("data.name", "data.server", "stringData.name", "stringData.server")

func (f field) labelKey() (key string, isLabel bool) {
	if len(f.path) != 3 || f.path[0] != "metadata" || f.path[1] != "labels" {
		return "", false
	}
	return f.path[2], true
}

func findClusterSelectors(units []*target.Unit) []*model.Object {
	return lists.FlatMap(units, func(u *target.Unit) []*model.Object {
		return lists.FilterMap(u.Objects, func(o *render.Object) (*model.Object, bool) {
			return o.Object, kinds.SelectsClusters(o.GroupKind())
		})
	})
}
