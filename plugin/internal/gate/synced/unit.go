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

// unit is a Flux or Argo CD object that applies sources.
type unit struct {
	*model.Object
	sources []source
	// upstreamObjects are the other objects whose edits change what the unit applies: its source, its
	// HelmChart, its ApplicationSet or the ConfigMaps with its values.
	upstreamObjects []model.Reference
	// whyBusy is set while the unit's own latest spec is not applied.
	whyBusy string
	// whyUnverifiable is set if the status does not show whether some input is applied.
	whyUnverifiable string
	// awaitsFirstAttempt is true until an attempt to apply has ended, and neverApplied until one has succeeded.
	awaitsFirstAttempt, neverApplied bool
	suspended, failed                bool
	// problem is the controller's message about what blocks the unit.
	problem string
}

func displayName(ref model.Reference) string { return ref.Kind + " " + ref.Namespace + "/" + ref.Name }

func (u *unit) String() string { return displayName(u.Reference()) }

func (u *unit) problemSuffix() string {
	if u.problem == "" {
		return ""
	}
	return ": " + u.problem
}

// source is a repository with the branch or tag that a unit follows.
type source struct {
	// ref is "" for the default branch.
	repository, ref string
	// pinned is true if only an edit of the ref brings other content.
	pinned bool
	// lacksCommitID is true if its revisions name no commit, as for a Helm repository.
	lacksCommitID bool
	// applied are the revisions that the unit has applied, the latest first.
	applied []string

	// The remaining fields describe the Flux object of the source, such as a GitRepository.
	object     model.Reference
	unreadable bool
	// latestRevision is that of its artifact. unitIsBehind is true if the unit has applied another.
	latestRevision string
	unitIsBehind   bool
	// whyBusy is set if the artifact may not match the spec. specIsNew is true if that is because of an edit.
	whyBusy   string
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

// graph knows which unit applies what.
type graph struct {
	snapshot *model.Snapshot
	units    []*unit
	byName   map[model.Reference]*unit
	// listedBy has the Applications whose status lists an object.
	listedBy map[model.Reference][]*unit
}

func newGraph(s *model.Snapshot) *graph {
	g := &graph{snapshot: s, units: append(fluxUnits(s), argoUnits(s)...), byName: map[model.Reference]*unit{}, listedBy: map[model.Reference][]*unit{}}
	for _, u := range g.units {
		g.byName[u.Reference()] = u
		for _, ref := range argoResources(u.Object) {
			g.listedBy[ref] = append(g.listedBy[ref], u)
		}
	}
	return g
}

// unitsDelivering finds the units that apply the objects, and those that apply these units or their sources.
func (g *graph) unitsDelivering(objects ...*model.Object) []*unit {
	var out []*unit
	seen := map[*unit]bool{nil: true}
	var queue []*unit
	for _, o := range objects {
		queue = append(queue, g.appliers(o.Reference(), o)...)
		if u := g.byName[o.Reference()]; u != nil {
			queue = append(queue, g.upstreamUnits(u)...)
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		if u := queue[0]; !seen[u] {
			seen[u] = true
			out = append(out, u)
			queue = append(append(queue, g.appliers(u.Reference(), u.Object)...), g.upstreamUnits(u)...)
		}
	}
	return out
}

// appliers returns the units that apply an object. If only its name is known, o is nil.
func (g *graph) appliers(ref model.Reference, o *model.Object) []*unit {
	out := slices.Clone(g.listedBy[ref])
	if o != nil {
		for _, owner := range fluxOwners(o) {
			out = append(out, g.byName[owner])
		}
	}
	return out
}

func (g *graph) upstreamUnits(u *unit) []*unit {
	var out []*unit
	for _, ref := range u.upstreamObjects {
		o, _ := g.snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name)
		out = append(append(out, g.byName[ref]), g.appliers(ref, o)...)
	}
	return out
}
