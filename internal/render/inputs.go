package render

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// Read records files that the unit applies, such as the resources of a kustomization. An edit of one of
// them makes the unit count as changed, and they are no longer checked as separate manifests.
func (r *Recipe) Read(s *Source, names ...string) { r.ReadAs((*revision.Tree).ID, s, names) }

// ReadAs is Read with a function that computes the digest by which a file counts as changed.
func (r *Recipe) ReadAs(id func(*revision.Tree, string) string, s *Source, names []string) {
	r.recordFiles(id, s, names)
	r.ListFiles(s, names, names)
}

// Consult is Read for files that the unit does not deliver. They are still checked as manifests.
func (r *Recipe) Consult(s *Source, names ...string) {
	r.recordFiles((*revision.Tree).ID, s, names)
	r.ListFiles(s, names, nil)
}

// recordFiles identifies a file by its base name and content, so that moving a folder is no change. The
// cache key gets the whole path, which the positions in the output show.
func (r *Recipe) recordFiles(id func(*revision.Tree, string) string, s *Source, names []string) {
	r.inputs.reserve(2 * len(names))
	for _, name := range names {
		if !r.Graph.IsApproval(s.Tree, name) {
			r.RecordSourceContent(s, path.Base(name), id(s.Tree, name))
		}
		r.RecordInCacheKey(name, s.Tree.ID(name))
	}
}

// ListFiles names files whose content has been recorded, for Unit.InputFiles and Unit.Delivers.
func (r *Recipe) ListFiles(s *Source, read, delivered []string) {
	if s.Own {
		r.deliveredFiles = append(r.deliveredFiles, delivered...)
	}
	if s.IsRenderedRevision() {
		r.inputFiles = append(r.inputFiles, read...)
	}
}

// MayAffectOutput reports whether a file near an unrendered unit may change its output.
// Documentation and hidden files do not.
func MayAffectOutput(name string) bool {
	fileName := path.Base(name)
	switch {
	case fileName == ".helmignore", strings.HasPrefix(fileName, ".argocd-source"):
		return true
	case strings.HasPrefix(fileName, "."), strings.HasPrefix(name, ".git"):
		return false
	case strings.HasPrefix(fileName, "README"), fileName == "LICENSE", fileName == "NOTES.txt":
		return false
	case slices.Contains([]string{".md", ".png", ".svg", ".jpg"}, path.Ext(name)):
		return false
	}
	return !strings.Contains(name, "rollout-approvals/")
}

// MayRead is MayAffectOutput, but also true for Flux's .sourceignore.
func MayRead(name string) bool { return MayAffectOutput(name) || path.Base(name) == ".sourceignore" }
