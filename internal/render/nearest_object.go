package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// findNearest returns the objects that a unit may mean by a name.
//
// A repository for several clusters often has one name several times. If clusters/east and clusters/west
// each have a ConfigMap "sizes", a Kustomization from clusters/east means the first. So the objects are
// ranked by how near their provider, the unit that outputs them, is to the requester. The result has
// several objects if the nearest ones differ.
func (g *Graph) findNearest(requester *node, ref model.Reference) []providedObject {
	var found []providedObject
	for _, definitions := range g.definitionsByName(requester, ref) {
		found = append(found, g.usedOf(requester, ref, definitions)...)
	}
	return g.withoutDuplicates(found)
}

// definitionsByName returns the definitions of each object that a unit reads under a key. Only ClusterSecrets stands
// for several objects.
func (g *Graph) definitionsByName(requester *node, ref model.Reference) [][]providedObject {
	switch {
	case len(g.index[ref]) == 0:
		return nil
	case ref == ClusterSecrets:
		return g.clusterSecretsByName(requester)
	}
	return [][]providedObject{g.index[ref]}
}

// nameOf returns the name that one list of definitionsByName defines.
func nameOf(ref model.Reference, definitions []providedObject) model.Reference {
	if ref != ClusterSecrets {
		return ref
	}
	explicit := slices.IndexFunc(definitions, hasOwnNamespace)
	return kinds.SecretOf(definitions[max(explicit, 0)].Object.Object)
}

// usedOf returns the nearest definitions of one name, unless UseCandidates has chosen another, or none.
func (g *Graph) usedOf(requester *node, ref model.Reference, definitions []providedObject) []providedObject {
	if len(g.chosen) > 0 {
		content, isChosen := g.chosen[choice{placeOf(requester), ref, nameOf(ref, definitions)}]
		chosen := lists.Filter(definitions, func(p providedObject) bool { return isChosen && g.contentOf(p) == content })
		if isRemoved := isChosen && content == ""; isRemoved || len(chosen) > 0 {
			return g.nearestOf(requester, chosen)
		}
	}
	return g.nearestOf(requester, definitions)
}

// nearestOf returns the definitions of the highest rank.
func (g *Graph) nearestOf(requester *node, definitions []providedObject) []providedObject {
	var best []providedObject
	bestScore := ruledOut
	for _, p := range definitions {
		score := g.rankProvider(requester, p)
		if score == ruledOut || score < bestScore {
			continue
		}
		if score > bestScore {
			best, bestScore = nil, score
		}
		best = append(best, p)
	}
	return best
}

type contentKey struct{ model.Value }

// contentOf returns the canonical text of a definition, or "" for the zero value.
func (g *Graph) contentOf(p providedObject) string {
	if p.Object == nil {
		return ""
	}
	return OncePerGraph(g, contentKey{p.Value}, func() string { return manifest.Canonical(p.Value) })
}

// withoutDuplicates keeps the first of the objects that have the same name and content.
func (g *Graph) withoutDuplicates(objects []providedObject) []providedObject {
	if len(objects) < 2 {
		return objects
	}
	type identity struct{ name, content string }
	seen := map[identity]bool{}
	return lists.Filter(objects, func(p providedObject) bool {
		id := identity{p.Name, g.contentOf(p)}
		isFirst := !seen[id]
		seen[id] = true
		return isFirst
	})
}

func haveSameContent(a, b providedObject) bool {
	return manifest.Equal(a.Object.Object, b.Object.Object)
}

const (
	ruledOut   = 0
	lowestRank = 1
)

// Each of these parts of a rank outweighs all before it. Shared parent folders add 1 each, and only break ties.
const (
	appliedByController = 1 << (iota + 10)
	sameTopUnit
	sameCluster
	sameFile
)

// withoutDistance drops the part of a rank that counts shared parent folders.
func withoutDistance(rank int) int { return rank - rank%appliedByController }

// rankProvider scores how likely it is that the requester means the object p.
//
// Units form trees. A root is a file or folder that was discovered in the repository. Below it are the units
// that Flux or Argo CD objects define. The highest of those, such as flux-system, is the top unit of its subtree.
func (g *Graph) rankProvider(requester *node, p providedObject) int {
	provider := p.provider
	score := lowestRank
	isBesideRequester := provider == requester.parent && requester.isTopUnit()
	switch {
	case isBesideRequester:
		return sameFile // as for the GitRepository that `flux bootstrap` writes beside its Kustomization
	case provider.isDiscovered() && g.claims.isApplied(provider.candidate.File):
		return ruledOut // this is the raw file, and the index also has the object as Flux or Argo CD applies it
	case provider.topUnit == requester.topUnit:
		score += sameTopUnit
	case g.areSeparateInstallations(provider.topUnit, requester.topUnit):
		return ruledOut
	}

	// The requester's own object lives in the cluster to which its parent applies it.
	if provider.destination == requester.parent.destination {
		score += sameCluster
	}
	if provider.isDefined() {
		score += appliedByController
	}
	return score + sharedAncestors(requester.rootFile(), provider.rootFile())
}

// sharedAncestors counts the paths at or above a that contain b. For eu/a.yaml and eu/b.yaml, those are eu and the root.
func sharedAncestors(a, b string) int {
	count := 1 // the root
	if a == "." {
		return count
	}
	for end := len(a); end >= 0; end = strings.LastIndexByte(a[:end], '/') {
		if revision.Within(b, a[:end]) {
			count++
		}
	}
	return count
}

// areSeparateInstallations reports whether two distinct units each bootstrap Flux under the same name,
// which they can do only in different management clusters.
func (g *Graph) areSeparateInstallations(a, b *node) bool {
	return g.claims.isBootstrap(a) && g.claims.isBootstrap(b) && a.id == b.id
}

// needsPlanning reports whether a unit is new, or would now find other objects than when it was planned.
func (g *Graph) needsPlanning(n *node) bool {
	isOutdated := func(l lookup) bool { return !slices.EqualFunc(l.found, g.findNearest(n, l.ref), haveSameContent) }
	return !n.isPlanned() || slices.ContainsFunc(n.lookups, isOutdated)
}
