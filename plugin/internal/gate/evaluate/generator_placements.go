package evaluate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file finds the objects whose selectors choose the clusters of an ApplicationSet:
//
//	generator or GitOpsCluster  ->  Placement  ->  the ManagedClusterSets that it lists, or else all that are bound
//
// If the input has all of them, a label that none of them uses cannot take a cluster from the set.

// selectionIndex has the objects of both revisions for which kinds.SelectsClusters is true.
type selectionIndex struct {
	// placements, which include PlacementRules, and clusterSets are indexed by name.
	placements, clusterSets  map[string][]*render.Object
	bindings, gitOpsClusters []*render.Object
	// hasExpressionOn caches whether any Placement or ManagedClusterSet has an expression on a label.
	hasExpressionOn manifest.Memo[string, bool]
}

func newSelectionIndex(units []*target.Unit) *selectionIndex {
	index := &selectionIndex{placements: map[string][]*render.Object{}, clusterSets: map[string][]*render.Object{}}
	for _, u := range units {
		for _, o := range u.Objects {
			switch o.GroupKind() {
			case kinds.Placement, kinds.PlacementRule:
				index.placements[o.Name] = append(index.placements[o.Name], o)
			case kinds.ManagedClusterSet:
				index.clusterSets[o.Name] = append(index.clusterSets[o.Name], o)
			case kinds.ManagedClusterSetBinding:
				index.bindings = append(index.bindings, o)
			case kinds.GitOpsCluster:
				index.gitOpsClusters = append(index.gitOpsClusters, o)
			}
		}
	}
	return index
}

func (x *selectionIndex) anyHasExpressionOn(key string) bool {
	return x.hasExpressionOn.Get(key, func() bool {
		for _, byName := range []map[string][]*render.Object{x.placements, x.clusterSets} {
			for _, objects := range byName {
				if anyHasExpressionOnLabel(objects, key) {
					return true
				}
			}
		}
		return false
	})
}

func anyHasExpressionOnLabel(objects []*render.Object, key string) bool {
	return slices.ContainsFunc(objects, func(o *render.Object) bool { return hasExpressionOnLabel(o.Object, key) })
}

// selectors are the Placements and ManagedClusterSets that choose the clusters of one ApplicationSet.
type selectors struct {
	objects []*render.Object
	// useClusterSetLabel is true if a ManagedClusterSet finds its members by kinds.ClusterSetLabel.
	useClusterSetLabel bool
	// areIncomplete is true if one of them is missing from the input, or has a field that cannot be read.
	areIncomplete bool
}

func (s *selectors) add(other selectors) {
	s.objects = append(s.objects, other.objects...)
	s.useClusterSetLabel = s.useClusterSetLabel || other.useClusterSetLabel
	s.areIncomplete = s.areIncomplete || other.areIncomplete
}

// findSelectors follows the references of a set that uses Placements.
func (s poolSet) findSelectors() selectors {
	index := s.selection()
	var found selectors
	for _, generator := range s.decisionGenerators {
		placements := lists.Filter(index.placements[placementOf(generator)], func(o *render.Object) bool { return s.mayReadIn(o.Namespace) })
		found.add(index.selectorsOf(placements))
		// A Placement of this name in an unlikely namespace does not show that the input has the generator's own.
		hasOwn := slices.ContainsFunc(placements, func(o *render.Object) bool { return s.likelyReadsIn(o.Namespace) })
		found.areIncomplete = found.areIncomplete || !hasOwn
	}
	for _, registration := range index.gitOpsClusters {
		placements := inNamespace(index.placements[registeredPlacement(registration)], registration.Namespace)
		found.add(index.selectorsOf(placements))
	}
	found.objects = lists.Distinct(found.objects)
	return found
}

func registeredPlacement(gitOpsCluster *render.Object) string {
	return gitOpsCluster.Find("spec", "placementRef", "name").Text()
}

func inNamespace(objects []*render.Object, namespace string) []*render.Object {
	return lists.Filter(objects, func(o *render.Object) bool { return mayBeSameNamespace(o.Namespace, namespace) })
}

// selectorsOf returns the definitions of one Placement, with those of its ManagedClusterSets.
func (x *selectionIndex) selectorsOf(placements []*render.Object) selectors {
	found := selectorsIn(placements)
	for _, placement := range placements {
		if placement.GroupKind() == kinds.PlacementRule {
			continue // It selects among all clusters.
		}
		names := manifest.StringItems(placement.Find("spec", "clusterSets"))
		if len(names) == 0 {
			names = lists.Map(inNamespace(x.bindings, placement.Namespace), func(o *render.Object) string { return o.Find("spec", "clusterSet").Text() })
		}
		found.areIncomplete = found.areIncomplete || len(names) == 0
		for _, name := range lists.Distinct(names) {
			found.add(x.selectorsOfClusterSet(name))
		}
	}
	return found
}

func (x *selectionIndex) selectorsOfClusterSet(name string) selectors {
	definitions := x.clusterSets[name]
	// The hub creates these two sets itself. The set global has every cluster.
	if len(definitions) == 0 && (name == "global" || name == "default") {
		return selectors{useClusterSetLabel: name == "default"}
	}
	found := selectorsIn(definitions)
	found.useClusterSetLabel = slices.ContainsFunc(definitions, func(o *render.Object) bool {
		return o.Find("spec", "clusterSelector", "selectorType").Text() != "LabelSelector"
	})
	return found
}

func selectorsIn(definitions []*render.Object) selectors {
	return selectors{objects: definitions, areIncomplete: len(definitions) == 0 || slices.ContainsFunc(definitions, hasUnreadableSpec)}
}

func hasUnreadableSpec(o *render.Object) bool {
	isInSpec := func(field render.Opaque) bool { return !strings.HasPrefix(field.Field, "metadata.") }
	return slices.ContainsFunc(o.Opaque, isInSpec) || model.ContainsVariable(manifest.Canonical(o.Find("spec")))
}

// labelUse says which edits of a ManagedCluster's label may take the cluster from a set.
type labelUse int

const (
	labelUnused labelUse = iota
	// labelRequired may be needed by a selector, so it can be added, but not edited or removed.
	labelRequired
	// labelDecisive may also deselect a cluster by being added, as through the operator NotIn.
	labelDecisive
)

// placementUseOf says how the Placements and ManagedClusterSets of a set may use a label.
func (s poolSet) placementUseOf(key string) labelUse {
	if !s.usesPlacements() {
		return labelUnused
	}
	used := s.selectors()
	switch {
	case key == kinds.ClusterSetLabel && (used.useClusterSetLabel || used.areIncomplete):
		return labelDecisive
	case anyHasExpressionOnLabel(used.objects, key), used.areIncomplete && s.selection().anyHasExpressionOn(key):
		return labelDecisive
	case used.areIncomplete, slices.ContainsFunc(used.objects, func(o *render.Object) bool { return matchesLabel(o.Find("spec"), key) }):
		return labelRequired
	}
	return labelUnused
}

// matchesLabel reports whether any matchLabels at or below v has the key.
func matchesLabel(v model.Value, key string) bool {
	for name, field := range v.Fields() {
		if name == "matchLabels" && field.Find(key).Present() || matchesLabel(field, key) {
			return true
		}
	}
	return slices.ContainsFunc(v.Items(), func(item model.Value) bool { return matchesLabel(item, key) })
}
