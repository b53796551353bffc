package render

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A GitRepository or Application names its repository by a URL. If that means the repository that is being
// checked, its files are read from the revision; otherwise they need a download. The git remotes often
// cannot decide this, because CI may check a fork, a mirror or a plain folder. So there are two lists:
//
//   - Certain: the URL is that of a remote or of --source URL=., or an object uses it to apply its own file.
//   - Probable: a path that is read from the URL exists here. Repositories often share a layout, so this
//     does not count for a git URL once a different one is certain.

// bootstrapName is the name of the source and the Kustomization that `flux bootstrap` creates.
const bootstrapName = "flux-system"

// namedPath is a path that a definition, such as a Kustomization or Application, reads from a source.
type namedPath struct {
	// url is normalized.
	url, path string
	// isGit is false for an OCI artifact or a bucket, which may be built from this repository.
	isGit      bool
	definition *Object
	// rootFile is the manifest, kustomization or Chart.yaml that gives the definition.
	rootFile string
}

func (p namedPath) use() pathUse {
	return pathUse{path: p.path, definition: p.definition.Object, rootFile: p.rootFile}
}

// findOwnURLs collects the URLs that certainly, and those that probably, mean this repository.
func (g *Graph) findOwnURLs() {
	named := lists.FlatMap(g.discovered, g.pathsNamedBy)
	g.certainOwnURLs = g.findCertainOwnURLs(lists.Filter(named, func(p namedPath) bool { return p.isGit }))
	g.probableOwnURLs = slices.Concat(g.RemoteURLs, lists.Filter(g.certainOwnURLs, g.isDeclaredOwn))
	for _, p := range named {
		foreign := p.isGit && g.isForeign(p.url)
		if !foreign && !slices.Contains(g.probableOwnURLs, p.url) && g.suggestsOwnRepository(p) {
			g.probableOwnURLs = append(g.probableOwnURLs, p.url)
		}
	}
}

// pathsNamedBy lists the paths of the definitions in the output of a discovered unit.
func (g *Graph) pathsNamedBy(n *node) []namedPath {
	var named []namedPath
	for _, o := range n.objects() {
		if paths := g.Planner.Kind(o.GroupKind()).Paths; paths != nil {
			for _, p := range lists.Distinct(paths(g, o)) { // Many clusters may repeat one source.
				named = append(named, namedPath{url: fetch.NormalizeURL(p.URL), path: p.Path, isGit: isGitURL(p.URL), definition: o, rootFile: n.rootFile()})
			}
		}
	}
	return named
}

// findCertainOwnURLs lists the URLs that certainly mean this repository: those of its git remotes or
// their forks, and the URL from which a Flux or Argo CD object delivers its own file.
func (g *Graph) findCertainOwnURLs(named []namedPath) []string {
	var remotes, forks []string
	for _, p := range named {
		switch {
		case g.isDeclaredOwn(p.url):
			remotes = append(remotes, p.url)
		case g.isFork(p.url):
			forks = append(forks, p.url)
		}
	}

	// An object such as the Kustomization of `flux bootstrap` applies the folder that holds its own manifest.
	var bootstrap, selfDelivered []string
	for _, p := range named {
		root, pathExistsHere := g.rootOf(p.use())
		dir := path.Join(root, path.Join("/", p.path))
		appliesOwnFile := pathExistsHere && revision.Within(p.definition.Origin.File, dir)
		if !appliesOwnFile {
			continue
		}
		switch {
		case p.definition.Name == bootstrapName && p.definition.GroupKind() == manifest.Kustomization:
			bootstrap = append(bootstrap, p.url)
		case dir != root: // the root contains every file, so it proves nothing
			selfDelivered = append(selfDelivered, p.url)
		}
	}

	// Weaker evidence counts only in the absence of stronger evidence.
	if len(remotes) == 0 {
		remotes = forks
	}
	if known := slices.Concat(remotes, bootstrap); len(known) > 0 {
		return lists.SortedUnique(known)
	}
	return lists.SortedUnique(selfDelivered)
}

// isDeclaredOwn reports whether a git remote has a normalized URL, or --source gives this clone as its copy.
func (g *Graph) isDeclaredOwn(url string) bool {
	return g.isGivenAsOwn(url) || slices.Contains(g.RemoteURLs, url)
}

func (g *Graph) isGivenAsOwn(url string) bool {
	return g.Remote != nil && g.GitDir != "" && g.Remote.Local[url] == g.GitDir
}

// IsGivenAsOwn reports whether --source URL=. declares the URL of one of a unit's revisions to be this repository.
// Revision has no field for that, because the digests of approvals hash all its fields.
func IsGivenAsOwn(u *Unit, r Revision) bool { return u.node != nil && u.node.Graph.isGivenAsOwn(r.URL) }

// isForeign reports whether a normalized git URL is known to be that of another repository.
func (g *Graph) isForeign(url string) bool {
	if len(g.certainOwnURLs) == 0 || g.isDeclaredOwn(url) {
		return false
	}
	for _, known := range g.certainOwnURLs {
		mirror := path.Base(known) == path.Base(url) && hostOf(known) != hostOf(url)
		if known == url || mirror {
			return false
		}
	}
	return true
}

func hostOf(normalized string) string {
	host, _, _ := strings.Cut(normalized, "/")
	return host
}

// isGitURL reports whether a URL names a git repository and contains no variable.
func isGitURL(url string) bool {
	return fetch.Host(url) != "" && !IsOCI(url) && !strings.ContainsAny(url, "${")
}

// isFork reports whether a URL has the same repository name as a git remote.
func (g *Graph) isFork(url string) bool {
	return slices.ContainsFunc(g.RemoteURLs, func(remote string) bool { return path.Base(remote) == path.Base(url) })
}

// suggestsOwnRepository reports whether a URL is a fork's, or its path exists here and is not the root.
func (g *Graph) suggestsOwnRepository(p namedPath) bool {
	if g.isFork(p.url) {
		return true
	}
	_, found := g.rootOf(p.use())
	return found && path.Join("/", p.path) != "/"
}

// mayBeOwnRepository reports whether a source may be this repository, judging by its name and URL alone.
func (g *Graph) mayBeOwnRepository(src GitSource) bool {
	switch {
	case g.IsOwnURL(src.URL), src.Name == bootstrapName:
		return true
	case IsOCI(src.URL):
		return false
	}
	return len(g.probableOwnURLs) == 0 // With no URL to compare, any git source may be this repository.
}

// IsOwnURL reports whether a URL probably means this repository.
func (g *Graph) IsOwnURL(url string) bool {
	return slices.Contains(g.probableOwnURLs, fetch.NormalizeURL(url))
}
