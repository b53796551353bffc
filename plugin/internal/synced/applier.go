package synced

import (
	"cmp"
	"net"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
)

// applier is a Flux Kustomization, HelmRelease or HelmChart, or an Argo CD Application: an object that takes
// content from a source and passes it on towards the cluster. The fields say what its status shows.
type applier struct {
	*model.Object
	sources []source
	// upstreamObjects are the other objects whose edits change what the applier applies: its source, its
	// HelmChart, its ApplicationSet or the ConfigMaps with its values.
	upstreamObjects []model.Reference
	// whyPending is set while the applier's own latest spec is not applied.
	whyPending string
	// whyUnverifiable is set if the status does not show whether some input is applied.
	whyUnverifiable string
	// awaitsFirstAttempt is true until an attempt to apply has ended, and neverApplied until one has succeeded.
	awaitsFirstAttempt, neverApplied bool
	suspended, failed                bool
	// problem is the controller's message about what blocks the applier.
	problem string
}

func displayName(ref model.Reference) string { return ref.Kind + " " + ref.Namespace + "/" + ref.Name }

func (a *applier) String() string { return displayName(a.Reference()) }

func (a *applier) problemSuffix() string {
	if a.problem == "" {
		return ""
	}
	return ": " + a.problem
}

// source is a repository with the branch or tag that an applier follows.
type source struct {
	// ref is "" for the default branch.
	repository, ref string
	// pinned is true if only an edit of the ref brings other content.
	pinned bool
	// lacksCommitID is true if its revisions name no commit, as for a Helm repository.
	lacksCommitID bool
	// applied are the revisions that were applied from it, the latest first.
	applied []string

	// The remaining fields describe the Flux object of the source, such as a GitRepository.

	object     model.Reference
	unreadable bool
	// latestRevision is that of the artifact which source-controller has fetched.
	latestRevision   string
	latestNotApplied bool
	// whyStale is set if that artifact may not match the spec: the fetch has failed, or specIsNew.
	whyStale string
	// specIsNew is true until source-controller has observed the latest generation.
	specIsNew bool
}

func (s source) refName() string { return cmp.Or(s.ref, "the default branch") }

// repositoryOf normalizes a URL. It also drops the port, since a server has one for each protocol.
func repositoryOf(url string) string {
	key, host := fetch.NormalizeURL(url), fetch.Host(url)
	if name, _, err := net.SplitHostPort(host); err == nil {
		return name + strings.TrimPrefix(key, host)
	}
	return key
}

// refOf normalizes a branch. No status says which is the default one, so main and master count as that.
func refOf(ref string) string {
	switch ref = strings.TrimPrefix(ref, "refs/heads/"); ref {
	case "HEAD", "main", "master":
		return ""
	}
	return ref
}

// fixedRef matches a tag, a full version or a commit ID, in a field that can also have a branch or a range.
var fixedRef = regexp.MustCompile(`^(refs/tags/.*|([\w.-]+[-/])?v?\d+\.\d+\.\d+([-+_][\w.+-]+)?|[0-9a-f]{7,64})$`)

func nonEmpty(revisions ...string) []string {
	return slices.DeleteFunc(revisions, func(r string) bool { return r == "" })
}

// graph knows which applier applies what.
type graph struct {
	snapshot *model.Snapshot
	appliers []*applier
	byName   map[model.Reference]*applier
	// listedBy has the Applications whose status lists an object.
	listedBy map[model.Reference][]*applier
}

func newGraph(s *model.Snapshot) *graph {
	g := &graph{snapshot: s, appliers: append(fluxAppliers(s), argoAppliers(s)...), byName: map[model.Reference]*applier{}, listedBy: map[model.Reference][]*applier{}}
	for _, a := range g.appliers {
		g.byName[a.Reference()] = a
		for _, ref := range argoResources(a.Object) {
			g.listedBy[ref] = append(g.listedBy[ref], a)
		}
	}
	return g
}

// deliveryChain finds every applier that a commit may have to pass through to reach the objects. For a pool from
// a chart, those are its HelmRelease, the Kustomization that applies the HelmRelease, and the HelmChart.
func (g *graph) deliveryChain(objects ...*model.Object) []*applier {
	var out []*applier
	seen := map[*applier]bool{nil: true} // nil stands for a name that is no applier in the snapshot
	var queue []*applier
	for _, o := range objects {
		queue = append(queue, g.directAppliers(o.Reference(), o)...)
		if a := g.byName[o.Reference()]; a != nil {
			queue = append(queue, g.upstreamAppliers(a)...)
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		if a := queue[0]; !seen[a] {
			seen[a] = true
			out = append(out, a)
			queue = append(append(queue, g.directAppliers(a.Reference(), a.Object)...), g.upstreamAppliers(a)...)
		}
	}
	return out
}

// directAppliers returns what applies an object, by Argo CD's status and Flux's labels. If only its name is known, o is nil.
func (g *graph) directAppliers(ref model.Reference, o *model.Object) []*applier {
	out := slices.Clone(g.listedBy[ref])
	if o != nil {
		for _, owner := range fluxOwners(o) {
			out = append(out, g.byName[owner])
		}
	}
	return out
}

func (g *graph) upstreamAppliers(a *applier) []*applier {
	var out []*applier
	for _, ref := range a.upstreamObjects {
		o := g.snapshot.Find(ref)
		out = append(append(out, g.byName[ref]), g.directAppliers(ref, o)...)
	}
	return out
}

func (a *applier) addSource(s source) {
	a.sources = append(a.sources, s)
	a.upstreamObjects = append(a.upstreamObjects, s.object)
}
