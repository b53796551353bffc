package render

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// An ApplicationSet reads all cluster Secrets of its own Argo CD, but a repository may serve several:
//
//	prod/argocd/      root Application root, ApplicationSet clusters, Secrets in-cluster and edge-1
//	staging/argocd/   root Application root, ApplicationSet clusters, Secrets in-cluster and edge-2
//
// The set of prod reads neither Secret of staging. If it did, it would keep an Application that Argo CD deletes.

// clusterSecretsByName returns the cluster Secrets that a set may read, with one list for the definitions of each name.
func (g *Graph) clusterSecretsByName(set *node) [][]providedObject {
	namesakes := lists.Filter(g.applicationSets[set.id], func(other *node) bool {
		mayBeUnusedCopy := other.isTopUnit() && !set.isTopUnit()
		return other != set && !mayBeUnusedCopy
	})
	secrets := lists.Filter(g.index[ClusterSecrets], func(p providedObject) bool { return !g.isOfAnotherArgoCD(p, set, namesakes) })

	byName := lists.GroupBy(secrets, func(p providedObject) string { return kinds.SecretOf(p.Object.Object).Name })
	return lists.FlatMap(byName, func(sameName []providedObject) [][]providedObject {
		lacksNamespace := func(p providedObject) bool { return !hasOwnNamespace(p) }
		if len(sameName) == 1 || slices.ContainsFunc(sameName, lacksNamespace) { // One without a namespace may be a copy of any.
			return [][]providedObject{sameName}
		}
		return lists.GroupBy(sameName, func(p providedObject) string { return p.Namespace })
	})
}

func hasOwnNamespace(p providedObject) bool { return p.Find("metadata", "namespace").Exists() }

// isOfAnotherArgoCD reports whether a Secret belongs to another definition of the set, or of the set's root. One
// Argo CD cannot have two objects of a name. A nearer folder counts only if the Secret is in it, and if that definition
// applies something else. Otherwise it may be a saved copy.
func (g *Graph) isOfAnotherArgoCD(secret providedObject, set *node, namesakes []*node) bool {
	if root := secret.provider.topUnit; root != nil && root != set.topUnit && root.id == set.topUnit.id {
		return true
	}
	rank := g.rankProvider(set, secret)
	sourcesOf := func(n *node) string {
		spec := n.definition.Find("spec", "template", "spec")
		return manifest.Canonical(spec.Find("source", "path")) + manifest.Canonical(spec.Find("sources"))
	}
	return slices.ContainsFunc(namesakes, func(other *node) bool {
		otherRank := g.rankProvider(other, secret)
		isInOtherHub := revision.Within(secret.provider.rootFile(), path.Dir(other.rootFile())) && sourcesOf(other) != sourcesOf(set)
		return withoutDistance(otherRank) > withoutDistance(rank) || otherRank > rank && isInOtherHub
	})
}

// applicationSetsByID indexes the ApplicationSets that have been found so far.
func (g *Graph) applicationSetsByID() map[ID][]*node {
	sets := map[ID][]*node{}
	for _, n := range g.defined {
		if n.id.Kind == manifest.ApplicationSet.Kind {
			sets[n.id] = append(sets[n.id], n)
		}
	}
	return sets
}

// ClusterSecretsOfAllHubs lists the cluster Secrets that stored approvals of an ApplicationSet cover. They include
// those of other Argo CD instances.
func ClusterSecretsOfAllHubs(set *UnitInfo) []*Object {
	g := set.Graph
	return objectsIn(lists.Filter(g.index[ClusterSecrets], func(p providedObject) bool { return g.rankProvider(set.node, p) != ruledOut }))
}
