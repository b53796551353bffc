package render

import (
	"path"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/kustomize"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// Source is the files of a git source.
type Source struct {
	Tree *revision.Tree
	// Root is the folder of the tree at which the source's paths start.
	Root string
	// Label is shown before the source's file names. It is "" for the revision being rendered, ends in a
	// colon for a commit or artifact ("v1.0.0:"), and in a slash for a folder from --source ("../charts/").
	Label string
	// Own is true for this repository, at whatever revision.
	Own bool
	// Partial is true if the real source has more files.
	Partial bool

	// submodules is nil unless the source is another revision or repository, and lacks submodules.
	submodules *missingSubmodules
}

// WorkTree is the revision itself as a source.
func (g *Graph) WorkTree() *Source { return &Source{Tree: g.Tree, Root: ".", Own: true} }

// Path resolves a path of the source. It never leads above the root.
func (s *Source) Path(parts ...string) string {
	return path.Join(s.Root, path.Join("/", path.Join(parts...)))
}

// IsRenderedRevision is false for another repository, and for a tag or commit of this one.
func (s *Source) IsRenderedRevision() bool { return s.Label == "" }

// Exact reports whether Tree is the requested commit, and not a work tree in its place.
func (s *Source) Exact() bool { return s.Label != "" && !strings.HasSuffix(s.Label, "/") }

// Show returns the name of a file as positions show it.
func (s *Source) Show(name string) string {
	if s.IsRenderedRevision() || name == "" || strings.HasPrefix(name, External) {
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
	// SkipsSubmodules is true if the controller does not check out submodules, as in Flux by default.
	SkipsSubmodules bool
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

// Revisions lists the git sources that the unit has opened.
func (r *Recipe) Revisions() []Revision { return r.revisions }

func (g *Graph) otherRevisionHas(name string) bool { return g.Other != nil && g.Other.Exists(name) }

// Folder resolves the path of a Flux or Argo CD object, and records that the unit is built from there. If
// the folder does not exist, ok is false, and the unit gets a gap (a part that is not rendered).
func (r *Recipe) Folder(s *Source, name string) (dir string, ok bool) {
	g := r.Graph
	dir = s.Path(name)
	r.Names = append(r.Names, dir) // --unrelated can name the unit by its folder.
	r.BuildsFrom(s, dir)
	r.node.partialSource = r.node.partialSource || s.Partial
	if s.Own && g.Ignored(dir) {
		r.isIgnored = true
	}
	if kustomize.File(s.Tree, dir) == "" { // The folder has no kustomization.
		s.Tree.NeedAll(dir) // Helm or the controller reads the whole folder, so every submodule in it is needed.
		s.noteSubmodulesIn(dir)
	}
	if s.Tree.Exists(dir) {
		return dir, true
	}

	if s.IsRenderedRevision() {
		r.node.missingFolder = dir
	}
	// A folder that the change adds is not an error in the base: it had no objects yet.
	isBase := g.Prefix != "" && s.IsRenderedRevision() // positions in the base start with its ref, such as "main:"
	if !isBase || !g.otherRevisionHas(dir) {
		r.addMissingFolderToApproval(dir)
		r.AddGap(r.missingFolderGap(s, name, dir))
	}
	return dir, false
}

func (r *Recipe) missingFolderGap(s *Source, name, dir string) Gap {
	remedy := "correct the path, or remove the " + kindName(r.node.id) + ", which may delete everything that it has applied"
	if !s.IsRenderedRevision() && !s.Exact() { // It is a local copy.
		remedy = "check out that folder in the copy that --source names, or correct the path"
	}
	gap := NewGap("its path "+name+" does not exist", remedy)
	if s.IsRenderedRevision() && r.Graph.otherRevisionHas(dir) {
		gap.Kind = FolderRemoved
	}
	return gap
}

// ClaimFolder records that the unit decides which files of a folder are applied. It ignores the root of
// a repository, which also holds unrelated files.
func (r *Recipe) ClaimFolder(s *Source, dir string) {
	if s.Own && dir != s.Root {
		r.claimedFolders = append(r.claimedFolders, dir)
	}
}
