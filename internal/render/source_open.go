package render

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// Open finds the files of the git source that a Flux or Argo CD object names, and records the source as
// an input of the unit. Usually that is a branch of the repository that is being checked, for which the
// revision itself is read. But it may also be a tag of this repository, or another repository.
//
// neededPath is a path that the unit reads. If it exists here, the source may be this repository.
func (r *Recipe) Open(src GitSource, neededPath string) (*Source, error) {
	g, url := r.Graph, fetch.NormalizeURL(src.URL)
	if slices.Contains([]string{"", "HEAD", "main", "master"}, src.Ref) {
		src.Branch = true
	}
	g.NoteURL(src.URL)
	s, err := r.locate(src.withFullTag(), url, neededPath)
	if s == nil || !s.Own {
		r.RecordRemote(src, neededPath) // An approval of the unit then covers the URL, the ref and the path.
	}
	if s != nil {
		isBranchOfOtherRepository := src.Branch && !s.IsRenderedRevision() && !s.Own
		r.revisions = append(r.revisions, Revision{
			Name:  src.Name,
			URL:   url,
			Ref:   src.Revision(),
			Exact: s.Exact(), // false if the work tree stands in for the ref
			Given: isBranchOfOtherRepository,
		})
		r.RecordInCacheKey(s.Label) // The label, such as "v1.0.0:", precedes the file names in the output.
		if !src.SkipsSubmodules {
			r.watchSubmodules(s)
		}
	}
	return s, err
}

// locate finds the files of a source. url is src.URL in its normalized form.
func (r *Recipe) locate(src GitSource, url, neededPath string) (*Source, error) {
	g := r.Graph
	// --source URL=PATH gives a local copy. If PATH is this repository, it declares the URL to be ours.
	localCopy, hasLocalCopy := cmp.Or(g.Remote, new(Remote)).Local[url]
	if hasLocalCopy && localCopy != g.GitDir {
		return g.openLocalCopy(localCopy, src), nil
	}

	root, pathExists := r.rootInSource(url, neededPath)
	isCertainlyOwn := g.isDeclaredOwn(url)
	mayBeOwn := isCertainlyOwn || g.pathIsEvidence(src, url, neededPath)
	if mayBeOwn {
		r.openedPaths = append(r.openedPaths, r.useOf(neededPath))
	}
	if isCertainlyOwn || mayBeOwn && pathExists {
		return r.openOwnRepository(src, url, root), nil
	}

	t, err := r.downloadOtherRepository(src)
	if err != nil {
		missing := &RemoteError{What: "its source " + cmp.Or(url, src.Name) + " is not in this repository", Name: url, URL: src.URL, Err: err}
		if mayBeOwn {
			if folder := g.unnamedRootOf(r.useOf(neededPath)); folder != "" {
				missing.Remedy = shell.Command("run with -f %s", g.Display(folder)) + " if that folder is the root of the source; otherwise " + missing.advice()
			}
		}
		return nil, missing
	}
	return &Source{Tree: t, Root: ".", Label: url + "@" + src.Ref + ":"}, nil
}

// openLocalCopy reads a folder that the user gave with --source. It takes the work tree for a branch, and
// for a ref that the copy lacks.
func (g *Graph) openLocalCopy(dir string, src GitSource) *Source {
	if !src.Branch {
		if t := g.treeAtCommit(dir, src.Ref); t != nil {
			return &Source{Tree: t, Root: ".", Label: dir + "@" + src.Ref + ":"}
		}
	}
	const workTree = "/" // no ref has this name
	t := g.commits.Get([2]string{dir, workTree}, func() *revision.Tree { return revision.Checkout(g.ctx, dir) })
	return &Source{Tree: t, Root: ".", Label: dir + "/"}
}

// pathIsEvidence reports whether finding neededPath here suggests that the source is this repository.
func (g *Graph) pathIsEvidence(src GitSource, url, neededPath string) bool {
	if isGitURL(src.URL) && g.isForeign(url) {
		return false
	}
	isRoot := path.Join("/", neededPath) == "/" // every repository has that
	return !isRoot || g.mayBeOwnRepository(src)
}

// openOwnRepository takes a tag or commit from the clone, or else downloads it. For a branch, or if both
// fail, it takes the revision that is being rendered.
func (r *Recipe) openOwnRepository(src GitSource, url, root string) *Source {
	g := r.Graph
	if !src.Branch && g.GitDir != "" {
		ref := src.Ref
		if !commitID.MatchString(ref) {
			ref = "refs/tags/" + strings.TrimPrefix(ref, "refs/tags/")
		}
		if t := g.treeAtCommit(g.GitDir, ref); t != nil {
			return &Source{Tree: t, Root: root, Label: src.Ref + ":", Own: true}
		}
	}
	if src.isPinned() && !r.IsExcluded() {
		if t, err := g.DownloadSource(src); err == nil {
			return &Source{Tree: t, Root: ".", Label: url + "@" + src.Ref + ":", Own: true}
		}
	}
	return &Source{Tree: g.Tree, Root: root, Own: true}
}

func (r *Recipe) downloadOtherRepository(src GitSource) (*revision.Tree, error) {
	if r.IsExcluded() { // The user has declined the download.
		return nil, fetch.ErrDisabled
	}
	if r.postpone(src) {
		return nil, errPostponed // A comparison of two revisions may turn out not to need it.
	}
	return r.Graph.DownloadSource(src)
}

// isPinned reports whether the ref looks like a version or commit. Any other may be a branch.
func (src GitSource) isPinned() bool {
	if IsOCI(src.URL) && strings.HasPrefix(src.Ref, "semver:") {
		return false // a range also selects the next artifact that is built from this repository
	}
	return !src.Branch && pinnedRef.MatchString(src.Ref)
}

// MayBeOtherBranch reports whether the ref was not read, and looks like a branch of this repository other than the default one.
func (r Revision) MayBeOtherBranch() bool {
	looksPinned := pinnedRef.MatchString(r.Ref) || commitID.MatchString(r.Ref)
	return !r.Exact && !r.Given && r.Ref != "HEAD" && !looksPinned
}

var pinnedRef = regexp.MustCompile(`^([0-9a-f]{40,64}$|v?\d+\.\d+\.\d|semver:|sha256:|refs/tags/)`)

var commitID = regexp.MustCompile(`^[0-9a-f]{7,64}$`)

func (g *Graph) treeAtCommit(dir, ref string) *revision.Tree {
	return g.commits.Get([2]string{dir, ref}, func() *revision.Tree { return revision.OptionalCommit(g.ctx, dir, ref) })
}
