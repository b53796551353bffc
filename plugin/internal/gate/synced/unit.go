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
	// above are the other objects whose edits change what it applies: its source, its
	// HelmChart, its ApplicationSet or the ConfigMaps with its values.
	above []model.Reference
	// busy says why the unit's own latest spec is not applied yet, "" if it is.
	busy string
	// unrecorded names an input of which the status does not say whether it is applied.
	unrecorded string
	// fresh is true until the first attempt to apply it has ended, neverApplied until one has succeeded.
	fresh, neverApplied bool
	suspended, failed   bool
	// trouble is the controller's message about what holds it.
	trouble string
}

func title(ref model.Reference) string { return ref.Kind + " " + ref.Namespace + "/" + ref.Name }

func (u *unit) String() string { return title(u.Reference()) }

func (u *unit) troubleSuffix() string {
	if u.trouble == "" {
		return ""
	}
	return ": " + u.trouble
}

// source is a repository with the branch or tag that a unit follows.
type source struct {
	// ref is "" for the default branch.
	repository, ref string
	// pinned is true if only an edit of the ref brings other content.
	pinned bool
	// commitless is true if its revisions name no commit.
	commitless bool
	// applied are the revisions that the unit has applied, the latest first.
	applied []string

	// The rest is about the object of a Flux source.
	object     model.Reference
	unreadable bool
	// latest is the revision of its artifact. Behind is true if the unit has applied another.
	latest string
	behind bool
	// busy says why the artifact may not be that of its spec. Edited is true if that is
	// because the spec is new.
	busy   string
	edited bool
}

func (s source) followed() string { return cmp.Or(s.ref, "the default branch") }

// repositoryOf also drops a port that is not the default: a server has one for each protocol.
func repositoryOf(url string) string {
	key, host := fetch.NormalizeURL(url), fetch.Host(url)
	if name, _, err := net.SplitHostPort(host); err == nil {
		return name + strings.TrimPrefix(key, host)
	}
	return key
}

// refOf is equal for the spellings of a branch. No status tells which is the default one.
func refOf(ref string) string {
	switch ref = strings.TrimPrefix(ref, "refs/heads/"); ref {
	case "HEAD", "main", "master":
		return ""
	}
	return ref
}

// fixedRef matches a tag, a whole version or a commit id, where a field can also hold a branch or a range.
var fixedRef = regexp.MustCompile(`^(refs/tags/.*|([\w.-]+[-/])?v?\d+\.\d+\.\d+([-+_][\w.+-]+)?|[0-9a-f]{7,64})$`)

func present(revisions ...string) []string {
	return slices.DeleteFunc(revisions, func(r string) bool { return r == "" })
}

// graph knows which unit applies what.
type graph struct {
	snapshot *model.Snapshot
	units    []*unit
	byName   map[model.Reference]*unit
	// listing has the Applications that list an object.
	listing map[model.Reference][]*unit
}

func newGraph(s *model.Snapshot) *graph {
	g := &graph{snapshot: s, units: append(fluxUnits(s), argoUnits(s)...), byName: map[model.Reference]*unit{}, listing: map[model.Reference][]*unit{}}
	for _, u := range g.units {
		g.byName[u.Reference()] = u
		for _, ref := range argoResources(u.Object) {
			g.listing[ref] = append(g.listing[ref], u)
		}
	}
	return g
}

// delivering finds the units that apply the objects, and those that apply these units or their sources.
func (g *graph) delivering(objects ...*model.Object) []*unit {
	var out []*unit
	taken := map[*unit]bool{nil: true}
	var queue []*unit
	for _, o := range objects {
		queue = append(queue, g.appliers(o.Reference(), o)...)
		if u := g.byName[o.Reference()]; u != nil {
			queue = append(queue, g.aboveOf(u)...)
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		if u := queue[0]; !taken[u] {
			taken[u] = true
			out = append(out, u)
			queue = append(append(queue, g.appliers(u.Reference(), u.Object)...), g.aboveOf(u)...)
		}
	}
	return out
}

// appliers are the units that apply an object, which is nil if only its name is known.
func (g *graph) appliers(ref model.Reference, o *model.Object) []*unit {
	out := slices.Clone(g.listing[ref])
	if o != nil {
		for _, owner := range fluxOwners(o) {
			out = append(out, g.byName[owner])
		}
	}
	return out
}

func (g *graph) aboveOf(u *unit) []*unit {
	var out []*unit
	for _, ref := range u.above {
		o, _ := g.snapshot.Get(ref.GroupKind, ref.Namespace, ref.Name)
		out = append(append(out, g.byName[ref]), g.appliers(ref, o)...)
	}
	return out
}
