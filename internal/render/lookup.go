package render

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// pool holds the ConfigMaps, Secrets and Flux sources that units have rendered so far.
type pool map[checks.Reference][]provided

// provided is an object with the unit that rendered it.
type provided struct {
	*Object
	by *node
}

// clusterSecrets is the key of all cluster Secrets of Argo CD.
var clusterSecrets = checks.Reference{GroupKind: manifest.Secret}

func newPool(g *Graph) pool {
	p := pool{}
	for _, n := range slices.Concat(g.delivered, g.layout) {
		for _, o := range n.objects() {
			if o.Group() == manifest.FluxSource || manifest.ContentOf(o.GroupKind()) == manifest.Values {
				ref := o.Reference()
				if manifest.MakesSecret(ref.GroupKind) {
					ref.GroupKind, ref.Name = manifest.Secret, cmp.Or(o.Find("spec", "target", "name").Text(), o.Name)
				}
				p[ref] = append(p[ref], provided{o, n})
			}
			if o.GroupKind() == manifest.ArtifactGenerator {
				for _, key := range generatorKeys(o) {
					p[key] = append(p[key], provided{o, n})
				}
			}
			if o.Group() == manifest.FluxSource {
				g.NoteURL(o.Find("spec", "url").Text())
			}
			if kind, _ := o.Label("argocd.argoproj.io/secret-type"); kind == "cluster" && o.GroupKind() == manifest.Secret {
				p[clusterSecrets] = append(p[clusterSecrets], provided{o, n})
			}
		}
	}
	return p
}

// lookup is what a unit found under a name.
type lookup struct {
	ref   checks.Reference
	found []provided
}

func (n *node) looksUpValues() bool {
	return slices.ContainsFunc(n.lookups, func(l lookup) bool { return l.ref.Group == "" })
}

// stale reports whether a unit has to be planned: it is new, or it would find other objects.
func (g *Graph) stale(n *node) bool {
	return n.recipe == nil || slices.ContainsFunc(n.lookups, func(l lookup) bool {
		return !slices.EqualFunc(l.found, g.find(n, l.ref), func(a, b provided) bool { return manifest.Equal(a.Object.Object, b.Object.Object) })
	})
}

// find returns the objects that a unit may mean by a name. There are several if they
// differ and none is nearer to the unit than the others.
func (g *Graph) find(n *node, ref checks.Reference) []provided {
	var best []provided
	most := 0
	for _, p := range g.pool[ref] {
		score := g.nearness(n, p)
		if ref == clusterSecrets {
			score = min(score, 1)
		}
		if score > most {
			best, most = nil, score
		}
		if score == most && score > 0 && !slices.ContainsFunc(best, func(b provided) bool { return b.Name == p.Name && manifest.Equal(b.Object.Object, p.Object.Object) }) {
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

// reference is the result of looking up a name.
type reference struct {
	// object is nil if it is absent or unknown.
	object *Object
	// absent is true if the object is known not to exist.
	absent bool
	// token stands for the content, also where that is unknown.
	token string
}

// lookUp finds an object for a unit, and records it as an input: the named keys, or all.
func (r *recipe) lookUp(ref checks.Reference, keys ...string) reference {
	found := r.graph.find(r.node, ref)
	r.lookups = append(r.lookups, lookup{ref, found})
	var out reference
	if len(found) == 1 && found[0].GroupKind() == ref.GroupKind {
		out.object = found[0].Object
	}
	objects := lists.Map(found, func(p provided) *Object { return p.Object })
	if live := r.graph.Live; live != nil && (out.object == nil || out.object.Mentions(manifest.Ciphertext)) {
		o, err := live.Get(ref)
		if out.absent = err == nil && o == nil && out.object == nil; o != nil {
			out.object = &Object{Object: o}
		}
		if err != nil && ref.Group == "" {
			r.gap(Gap{Reason: ref.Kind + " " + ref.Name + " cannot be read: " + err.Error(), How: "allow the hook to get it"})
		}
	}
	out.token = fmt.Sprint(ref)
	for _, o := range objects {
		r.sourceSuspended = r.sourceSuspended || manifest.True(o.Find("spec", "suspend"))
		data := manifest.Data(o.Object)
		unused := lists.Filter(slices.Collect(maps.Keys(data)), func(key string) bool { return len(keys) > 0 && !slices.Contains(keys, key) })
		for _, key := range unused {
			delete(data, key)
		}
		content := manifest.Hash(fmt.Sprintf("%q", data), manifest.Canonical(o.Find("spec"), scheduling...))
		if out.token += content + o.tokens(); ref.GroupKind == manifest.ConfigMap {
			r.depend(o.public(o.Find("data"), unused...))
		} else if manifest.MakesSecret(o.GroupKind()) {
			r.depend(o.public(o.Find("spec"), scheduling...))
		}
		// Ciphertext reveals nothing, and a hook sees the same.
		r.depend(lists.Pick(o.Opaque, func(field Opaque) (string, bool) { return field.Token, field.Masked })...)
	}
	if ref.Group == "" || len(found) > 1 {
		r.dependSecretly(out.token)
	}
	return out
}
