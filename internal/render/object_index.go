package render

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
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
	for _, n := range slices.Concat(g.defined, g.discovered) {
		for _, o := range n.unbuiltSources() {
			index.add(UnbuiltKey(o.Reference()), providedObject{o, n})
			g.NoteURL(o.Find("spec", "url").Text())
		}
		for _, o := range n.objects() {
			index.addUnderAllKeys(providedObject{o, n})
			if o.Group() == wellknown.FluxSourceGroup {
				g.NoteURL(o.Find("spec", "url").Text())
			}
		}
	}
	return index
}

func (index objectIndex) add(key model.Reference, p providedObject) {
	index[key] = append(index[key], p)
}

// addUnderAllKeys skips an object of a kind that no unit looks up.
func (index objectIndex) addUnderAllKeys(p providedObject) {
	o, kind := p.Object, p.GroupKind()
	if kind.Group == wellknown.FluxSourceGroup || manifest.ContentOf(kind) == manifest.ConfigMapsAndSecrets {
		ref := o.Reference()
		if kinds.MakesSecret(kind) { // a SealedSecret or ExternalSecret is found by the Secret that it makes
			ref.GroupKind, ref.Name = manifest.Secret, o.Link().Name
		}
		index.add(ref, p)
	}
	if kind == manifest.ClusterTemplate {
		index.add(o.Reference(), p)
	}
	if kind == manifest.ArtifactGenerator {
		for _, key := range generatorKeys(o) {
			index.add(key, p)
		}
	}
	if IsClusterSecret(o.Object) {
		index.add(ClusterSecrets, p)
	}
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
	if !n.isPlanned() || !n.hasGap(isBroken) || len(n.output.Objects) > 0 {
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
	return slices.ContainsFunc(n.lookups, func(l lookup) bool { return isConfigMapOrSecret(l.ref) })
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
