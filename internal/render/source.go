package render

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// Source is the files of a git source.
type Source struct {
	Tree *revision.Tree
	// Root is the folder of the tree at which the source's paths start.
	Root string
	// Label is shown before the source's file names. It is "" for the revision being rendered.
	Label string
	// Own is true for this repository, at whatever revision.
	Own bool
	// Partial is true if the real source has more files.
	Partial bool
}

// WorkTree is the revision itself as a source.
func (g *Graph) WorkTree() *Source { return &Source{Tree: g.Tree, Root: ".", Own: true} }

// Path resolves a path of the source. It never leads above the root.
func (s *Source) Path(parts ...string) string {
	return path.Join(s.Root, path.Join("/", path.Join(parts...)))
}

// Exact reports whether Tree is the requested commit, and not a work tree in its place.
func (s *Source) Exact() bool { return s.Label != "" && !strings.HasSuffix(s.Label, "/") }

// Show returns the name of a file as positions show it.
func (s *Source) Show(name string) string {
	if s.Label == "" || name == "" || strings.HasPrefix(name, External) {
		return name
	}
	return External + s.Label + name
}

// GitSource is a repository at a revision, as a definition names it.
type GitSource struct {
	// Name is the name of the Flux source. URL is empty if that object is not found.
	Name, URL, Ref string
	// TagPrefix stands before Ref in the name of the tag.
	TagPrefix string
	// Branch is true if Ref is known to be a branch.
	Branch bool
	// Layer applies to an OCIRepository.
	Layer LayerSelection
}

// Revision returns Ref, with "HEAD" for the usual names of the default branch.
func (src GitSource) Revision() string {
	if src.Ref == "" || src.Ref == "main" || src.Ref == "master" {
		return "HEAD"
	}
	return src.Ref
}

// withFullTag prepends TagPrefix to Ref. A version range with a prefix then matches no tag, and stays
// unresolved.
func (src GitSource) withFullTag() GitSource {
	if src.TagPrefix != "" && !src.Branch {
		src.Ref = src.TagPrefix + src.Ref
	}
	return src
}

var commitID = regexp.MustCompile(`^[0-9a-f]{7,64}$`)

// Open finds the files of a git source, and records the source as an input. neededPath is a path that
// the unit reads; if it exists here, the source may be this repository.
func (r *Recipe) Open(src GitSource, neededPath string) (*Source, error) {
	g, url := r.Graph, fetch.NormalizeURL(src.URL)
	if slices.Contains([]string{"", "HEAD", "main", "master"}, src.Ref) {
		src.Branch = true
	}
	g.NoteURL(src.URL)
	s, err := r.locate(src.withFullTag(), url, neededPath)
	if s == nil || !s.Own {
		r.RecordRemote(src, neededPath)
	}
	if s != nil {
		r.revisions = append(r.revisions, Revision{Name: src.Name, URL: url, Ref: src.Revision(), Exact: s.Exact(), Given: src.Branch && s.Label != "" && !s.Own})
		r.RecordInCacheKey(s.Label)
	}
	return s, err
}

// locate finds the files of a source. It tries, in order: a local copy from --source, a tag or commit
// of this repository, a download, and the work tree.
func (r *Recipe) locate(src GitSource, url, neededPath string) (*Source, error) {
	g := r.Graph
	remote := cmp.Or(g.Remote, new(Remote))
	local, hasLocalCopy := remote.Local[url]
	if hasLocalCopy && local != g.GitDir {
		if !src.Branch { // for a branch, the copy's work tree is read
			if t := g.treeAtCommit(local, src.Ref); t != nil {
				return &Source{Tree: t, Root: ".", Label: local + "@" + src.Ref + ":"}, nil
			}
		}
		t := g.commits.Get([2]string{local, "/"}, func() *revision.Tree { return revision.Directory(local) })
		return &Source{Tree: t, Root: ".", Label: local + "/"}, nil
	}

	// Decide whether the source is this repository ("own"): its URL is a git remote, or the needed path
	// exists here.
	root, found := g.RootOf(neededPath)
	isCertainlyOwn := hasLocalCopy || slices.Contains(g.RemoteURLs, url)
	if path.Join("/", neededPath) == "/" && !g.mayBeOwnRepository(src) {
		found = false // every repository has a root, so that proves nothing
	}
	if isGitURL(src.URL) && g.isForeign(url) {
		found = false
	}
	isOwn := isCertainlyOwn || found
	if isOwn && !src.Branch && g.GitDir != "" {
		ref := src.Ref
		if !commitID.MatchString(ref) {
			ref = "refs/tags/" + strings.TrimPrefix(ref, "refs/tags/")
		}
		if t := g.treeAtCommit(g.GitDir, ref); t != nil {
			return &Source{Tree: t, Root: root, Label: src.Ref + ":", Own: true}, nil
		}
	}

	// For this repository, download only a ref that looks like a version or commit. Any other may be a
	// branch, for which the work tree is read.
	err := fetch.ErrDisabled
	isPinned := !src.Branch && pinnedRef.MatchString(src.Ref)
	if IsOCI(src.URL) && strings.HasPrefix(src.Ref, "semver:") {
		isPinned = false // a range also selects the next artifact that is built from this repository
	}
	switch {
	case isOwn && !isPinned, r.IsExcluded(): // no download
	case !isOwn && r.postpone(src):
		err = errPostponed
	default:
		var t *revision.Tree
		t, err = g.DownloadSource(src)
		if err == nil {
			return &Source{Tree: t, Root: ".", Label: url + "@" + src.Ref + ":", Own: isOwn}, nil
		}
	}
	if isOwn {
		return &Source{Tree: g.Tree, Root: root, Own: true}, nil
	}
	return nil, &RemoteError{What: "its source " + cmp.Or(url, src.Name) + " is not in this repository", Name: url, Err: err}
}

// Revisions lists the git sources that the unit has opened.
func (r *Recipe) Revisions() []Revision { return r.revisions }

var pinnedRef = regexp.MustCompile(`^([0-9a-f]{40,64}$|v?\d+\.\d+\.\d|semver:|sha256:|refs/tags/)`)

func (g *Graph) treeAtCommit(dir, ref string) *revision.Tree {
	return g.commits.Get([2]string{dir, ref}, func() *revision.Tree { return revision.OptionalCommit(g.ctx, dir, ref) })
}

// RootOf finds the root folder under which a path exists, in either of the compared revisions.
func (g *Graph) RootOf(neededPath string) (root string, found bool) {
	neededPath, _, _ = strings.Cut(neededPath, "*")
	for _, root := range g.Roots {
		name := path.Join(root, path.Join("/", neededPath))
		if g.Tree.Exists(name) || g.otherRevisionHas(name) {
			return root, true
		}
	}
	return ".", false
}

func (g *Graph) otherRevisionHas(name string) bool { return g.Other != nil && g.Other.Exists(name) }

// Folder resolves the folder that a definition names. If it does not exist, ok is false, and the unit
// gets a gap (a part that is not rendered).
func (r *Recipe) Folder(s *Source, name string) (dir string, ok bool) {
	g := r.Graph
	dir = s.Path(name)
	r.Names = append(r.Names, dir)
	r.BuildsFrom(s, dir)
	r.node.partialSource = r.node.partialSource || s.Partial
	if s.Own && g.Ignored(dir) {
		r.isIgnored = true
	}
	if kustomize.File(s.Tree, dir) == "" {
		s.Tree.NeedAll(dir) // a chart, or a folder that the controller scans
	}
	if s.Tree.Exists(dir) {
		return dir, true
	}

	if s.Label == "" {
		r.node.missingFolder = dir
	}
	// In the base revision, a folder that the change adds is not an error: it had no objects yet.
	isBase := g.Prefix != "" && s.Label == ""
	if !isBase || !g.otherRevisionHas(dir) {
		r.addMissingFolderToApproval(dir)
		how := "correct the path, or remove the " + kindName(r.node.id) + ", which may delete everything that it has applied"
		if s.Label != "" && !s.Exact() {
			how = "check out that folder in the copy that --source names, or correct the path"
		}
		gap := NewGap("its path "+name+" does not exist", how)
		if s.Label == "" && g.otherRevisionHas(dir) {
			gap.Kind = FolderRemoved
		}
		r.AddGap(gap)
	}
	return dir, false
}

// ClaimFolder records that the unit decides which files of a folder are applied. It ignores the root of
// a repository, which also holds unrelated files.
func (r *Recipe) ClaimFolder(s *Source, dir string) {
	if s.Own && dir != s.Root {
		r.claimedFolders = append(r.claimedFolders, dir)
	}
}
