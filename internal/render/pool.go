package render

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// pool holds the ConfigMaps, Secrets and Flux sources that units have rendered so far.
type pool map[model.Reference][]provided

// provided is an object with the unit that rendered it.
type provided struct {
	*Object
	by *node
}

// ClusterSecrets is the key of all cluster Secrets of Argo CD.
var ClusterSecrets = model.Reference{GroupKind: manifest.Secret}

// IsClusterSecret reports whether an object is a cluster Secret of Argo CD, or makes one.
func IsClusterSecret(o *model.Object) bool {
	return manifest.SecretMetadata(o).Find("labels", "argocd.argoproj.io/secret-type").Text() == "cluster"
}

func newPool(g *Graph) pool {
	p := pool{}
	for _, n := range slices.Concat(g.delivered, g.layout) {
		for _, o := range n.unbuiltSources() {
			key := UnbuiltKey(o.Reference())
			p[key] = append(p[key], provided{o, n})
			g.NoteURL(o.Find("spec", "url").Text())
		}
		for _, o := range n.objects() {
			if o.Group() == manifest.FluxSource || manifest.ContentOf(o.GroupKind()) == manifest.Values {
				ref := o.Reference()
				if manifest.MakesSecret(ref.GroupKind) {
					ref.GroupKind, ref.Name = manifest.Secret, cmp.Or(o.Find("spec", "target", "name").Text(), o.Name)
				}
				p[ref] = append(p[ref], provided{o, n})
			}
			if o.GroupKind() == manifest.ClusterTemplate {
				p[o.Reference()] = append(p[o.Reference()], provided{o, n})
			}
			if o.GroupKind() == manifest.ArtifactGenerator {
				for _, key := range generatorKeys(o) {
					p[key] = append(p[key], provided{o, n})
				}
			}
			if o.Group() == manifest.FluxSource {
				g.NoteURL(o.Find("spec", "url").Text())
			}
			if IsClusterSecret(o.Object) {
				p[ClusterSecrets] = append(p[ClusterSecrets], provided{o, n})
			}
		}
	}
	return p
}

// UnbuiltKey is the key in the pool for a Flux source in the files of a unit that does not build.
// Its namespace is not known, since the build may set it.
func UnbuiltKey(source model.Reference) model.Reference {
	return model.Reference{GroupKind: model.GroupKind{Group: "unbuilt." + source.Group, Kind: source.Kind}, Name: source.Name}
}

// unbuiltSources lists the Flux sources in the files of a unit that does not build. The cluster
// keeps what the unit delivered last, so other units can still use them.
func (n *node) unbuiltSources() (sources []*Object) {
	isBroken := func(gap Gap) bool { return gap.Cause == Broken }
	if n.Recipe == nil || n.output == nil || len(n.output.Objects) > 0 || !slices.ContainsFunc(n.output.Gaps, isBroken) {
		return nil
	}
	for _, name := range lists.Filter(n.inputs, discover.IsManifest) {
		for _, o := range n.Graph.store.File(n.Graph.Tree, name).Objects {
			if o.Group() == manifest.FluxSource && o.Find("spec", "url").Exists() {
				sources = append(sources, &Object{Object: o})
			}
		}
	}
	return sources
}

// lookup is what a unit found under a name.
type lookup struct {
	ref   model.Reference
	found []provided
}

func (n *node) looksUpValues() bool {
	return slices.ContainsFunc(n.lookups, func(l lookup) bool { return l.ref.Group == "" })
}

// stale reports whether a unit has to be planned: it is new, or it would find other objects.
func (g *Graph) stale(n *node) bool {
	return n.Recipe == nil || slices.ContainsFunc(n.lookups, func(l lookup) bool {
		return !slices.EqualFunc(l.found, g.find(n, l.ref), func(a, b provided) bool { return manifest.Equal(a.Object.Object, b.Object.Object) })
	})
}

// find returns the objects that a unit may mean by a name. There are several if they
// differ and none is nearer to the unit than the others.
func (g *Graph) find(n *node, ref model.Reference) []provided {
	var best []provided
	most := 0
	for _, p := range g.pool[ref] {
		score := g.nearness(n, p)
		if ref == ClusterSecrets {
			score = min(score, 1)
		}
		if score > most {
			best, most = nil, score
		}
		if score == 0 || score < most {
			continue
		}
		same := func(b provided) bool { return b.Name == p.Name && manifest.Equal(b.Object.Object, p.Object.Object) }
		if !slices.ContainsFunc(best, same) {
			best = append(best, p)
		}
	}
	return best
}

// nearness ranks the provider of an object for a unit; 0 rules it out.
func (g *Graph) nearness(n *node, p provided) int {
	const (
		delivered = 1 << (iota + 10)
		sameSeed
		sameCluster
		sameFile
	)
	score := 1
	switch {
	case p.by == n.parent && n.seed == n:
		return sameFile // a bootstrap source exists before anything is delivered
	case p.by.def == nil && len(g.claims.readers[p.by.candidate.File]) > 0:
		return 0 // it counts as it is delivered
	case p.by.seed == n.seed:
		score += sameSeed
	case g.claims.bootstrap(p.by.seed) && g.claims.bootstrap(n.seed) && p.by.seed.id == n.seed.id:
		return 0 // it is in another management cluster
	}
	if p.by.destination == n.parent.destination {
		score += sameCluster
	}
	if p.by.def != nil {
		score += delivered
	}
	for dir := range revision.Ancestors(n.root.candidate.File) {
		if revision.Within(p.by.root.candidate.File, dir) {
			score++
		}
	}
	return score
}

// GeneratorKey is the key in the pool for the generator of an artifact. Generators whose
// artifacts have templates as names are found under "".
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
func (g *Graph) Provided(ref model.Reference) []*Object { return objectsIn(g.pool[ref]) }

func objectsIn(found []provided) []*Object {
	return lists.Map(found, func(p provided) *Object { return p.Object })
}
