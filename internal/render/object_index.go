package render

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// objectIndex holds the ConfigMaps, Secrets and Flux sources that units have rendered so far, so that
// other units can look them up by name.
type objectIndex map[model.Reference][]providedObject

// providedObject is an object with the unit that rendered it.
type providedObject struct {
	*Object
	provider *node
}

// secretTypeLabel says what Argo CD uses a Secret for.
const secretTypeLabel = "argocd.argoproj.io/secret-type"

// ClusterSecrets is the index key under which all cluster Secrets of Argo CD are found.
var ClusterSecrets = model.Reference{GroupKind: manifest.Secret}

// IsClusterSecret reports whether an object is a cluster Secret of Argo CD, or makes one.
func IsClusterSecret(o *model.Object) bool {
	return manifest.SecretMetadata(o).Find("labels", secretTypeLabel).Text() == "cluster"
}

func newObjectIndex(g *Graph) objectIndex {
	index := objectIndex{}
	for _, n := range slices.Concat(g.defined, g.layout) {
		for _, o := range n.unbuiltSources() {
			key := UnbuiltKey(o.Reference())
			index[key] = append(index[key], providedObject{o, n})
			g.NoteURL(o.Find("spec", "url").Text())
		}
		for _, o := range n.objects() {
			if o.Group() == wellknown.FluxSourceGroup || manifest.ContentOf(o.GroupKind()) == manifest.Values {
				ref := o.Reference()
				if manifest.MakesSecret(ref.GroupKind) {
					ref.GroupKind, ref.Name = manifest.Secret, cmp.Or(o.Find("spec", "target", "name").Text(), o.Name)
				}
				index[ref] = append(index[ref], providedObject{o, n})
			}
			if o.GroupKind() == manifest.ClusterTemplate {
				index[o.Reference()] = append(index[o.Reference()], providedObject{o, n})
			}
			if o.GroupKind() == manifest.ArtifactGenerator {
				for _, key := range generatorKeys(o) {
					index[key] = append(index[key], providedObject{o, n})
				}
			}
			if o.Group() == wellknown.FluxSourceGroup {
				g.NoteURL(o.Find("spec", "url").Text())
			}
			if IsClusterSecret(o.Object) {
				index[ClusterSecrets] = append(index[ClusterSecrets], providedObject{o, n})
			}
		}
	}
	return index
}

// UnbuiltKey is the index key for a Flux source in the files of a unit that does not build. It has no
// namespace, since the build may set one.
func UnbuiltKey(source model.Reference) model.Reference {
	return model.Reference{GroupKind: model.GroupKind{Group: "unbuilt." + source.Group, Kind: source.Kind}, Name: source.Name}
}

// unbuiltSources lists the Flux sources in the files of a unit that does not build. The cluster
// keeps what the unit delivered last, so other units can still use them.
func (n *node) unbuiltSources() (sources []*Object) {
	isBroken := func(gap Gap) bool { return gap.Cause == Broken }
	if n.Job == nil || n.output == nil || len(n.output.Objects) > 0 || !slices.ContainsFunc(n.output.Gaps, isBroken) {
		return nil
	}
	for _, name := range lists.Filter(n.inputFiles, discover.IsManifest) {
		for _, o := range n.Graph.store.File(n.Graph.Tree, name).Objects {
			if o.Group() == wellknown.FluxSourceGroup && o.Find("spec", "url").Exists() {
				sources = append(sources, &Object{Object: o})
			}
		}
	}
	return sources
}

// lookup is a name that a unit looked up, with the objects found.
type lookup struct {
	ref   model.Reference
	found []providedObject
}

// looksUpValues reports whether the unit looks up a ConfigMap or Secret.
func (n *node) looksUpValues() bool {
	return slices.ContainsFunc(n.lookups, func(l lookup) bool { return l.ref.Group == "" })
}

// needsPlanning reports whether a unit has to be planned: it is new, or it would find other objects.
func (g *Graph) needsPlanning(n *node) bool {
	return n.Job == nil || slices.ContainsFunc(n.lookups, func(l lookup) bool {
		return !slices.EqualFunc(l.found, g.findNearest(n, l.ref), func(a, b providedObject) bool { return manifest.Equal(a.Object.Object, b.Object.Object) })
	})
}

// findNearest returns the objects that a unit may mean by a name. There are several if they differ and
// their providers rank equally.
func (g *Graph) findNearest(n *node, ref model.Reference) []providedObject {
	var best []providedObject
	bestScore := 0
	for _, p := range g.index[ref] {
		score := g.rankProvider(n, p)
		if ref == ClusterSecrets {
			score = min(score, 1) // all cluster Secrets count, not only the nearest
		}
		if score > bestScore {
			best, bestScore = nil, score
		}
		if score == 0 || score < bestScore {
			continue
		}
		same := func(b providedObject) bool {
			return b.Name == p.Name && manifest.Equal(b.Object.Object, p.Object.Object)
		}
		if !slices.ContainsFunc(best, same) {
			best = append(best, p)
		}
	}
	return best
}

// rankProvider scores how likely it is that the unit n means the object p, since a repository may
// define the same name for several clusters. 0 rules p out. The constants are in rising order of
// weight, and each shared parent folder adds 1. A top unit is a Flux or Argo CD object that no other
// one delivers.
func (g *Graph) rankProvider(n *node, p providedObject) int {
	const (
		deliveredByUnit = 1 << (iota + 10)
		sameTopUnit
		sameCluster
		sameFile
	)
	score := 1
	switch {
	case p.provider == n.parent && n.top == n:
		return sameFile // a bootstrap source exists before anything is delivered
	case p.provider.definition == nil && len(g.claims.byFile[p.provider.candidate.File]) > 0:
		return 0 // a defined unit delivers this file, and that version of the object counts
	case p.provider.top == n.top:
		score += sameTopUnit
	case g.claims.isBootstrap(p.provider.top) && g.claims.isBootstrap(n.top) && p.provider.top.id == n.top.id:
		return 0 // it is in another management cluster
	}
	if p.provider.destination == n.parent.destination {
		score += sameCluster
	}
	if p.provider.definition != nil {
		score += deliveredByUnit
	}
	for dir := range revision.Ancestors(n.layoutRoot.candidate.File) {
		if revision.Within(p.provider.layoutRoot.candidate.File, dir) {
			score++
		}
	}
	return score
}

// GeneratorKey is the index key for the Flux ArtifactGenerator that makes an artifact. Generators whose
// artifact names are templates are found under "".
func GeneratorKey(namespace, artifact string) model.Reference {
	return model.Reference{GroupKind: manifest.ArtifactGenerator, Namespace: namespace, Name: artifact}
}

func generatorKeys(generator *Object) []model.Reference {
	if generator.Find("spec", "pathPattern").Exists() {
		return []model.Reference{GeneratorKey(generator.Namespace, "")}
	}
	return lists.Map(generator.Find("spec", "artifacts").Items(), func(artifact model.Value) model.Reference {
		return GeneratorKey(generator.Namespace, artifact.Find("name").Text())
	})
}

// Provided lists all objects of a name that have been rendered so far, by whichever unit.
func (g *Graph) Provided(ref model.Reference) []*Object { return objectsIn(g.index[ref]) }

func objectsIn(found []providedObject) []*Object {
	return lists.Map(found, func(p providedObject) *Object { return p.Object })
}
