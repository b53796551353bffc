package pipeline

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// renderInput returns the renderer's input for a tree. The renderer names files relative to the root of
// the repository, while selection, --ignore and messages use the paths as the user typed them. After
// `cd clusters` and `-f east`:
//
//	the renderer's name       selected   --ignore matches    shown as
//	clusters/east/pool.yaml   yes        pool.yaml           east/pool.yaml
//	base/pool.yaml            no         base/pool.yaml      ../base/pool.yaml
func (l *location) renderInput(in Input, t *revision.Tree) render.Input {
	typed := typedPaths{}
	for _, p := range l.named {
		typed[p.fromRoot] = p.typed
	}

	out := in.commonRenderInput(t)
	out.Paths = l.paths()
	out.Roots = l.sourceRoots(t)
	out.Releases = l.releasesInside(in.Releases)
	out.Selected = func(name string) bool { return typed.selects(t, name, in.Recursive) }
	out.Ignored = func(name string) bool {
		_, rest, _ := typed.split(name)
		return in.Ignored(rest)
	}
	out.Display = func(name string) string { return l.displayName(typed, name) }
	if in.Kustomize != "" {
		out.Kustomization = l.named[0].fromRoot // -k names a single folder.
	} else if l.isGit && in.readsWholeRepository() {
		out.Paths = append(out.Paths, ".") // Flux or Argo CD objects anywhere may apply the selected files.
	}
	return out
}

// typedPaths maps each path of the command line, relative to the root, to what the user typed.
type typedPaths map[string]string

// split returns the nearest typed path at or above name, and the rest of name, which is "." for that path
// itself. If there is none, the rest is the whole name.
func (typed typedPaths) split(name string) (prefix, rest string, found bool) {
	for end := len(name); end > 0; end = strings.LastIndexByte(name[:end], '/') {
		if prefix, found = typed[name[:end]]; found {
			return prefix, cmp.Or(strings.TrimPrefix(name[end:], "/"), "."), true
		}
	}
	prefix, found = typed["."]
	return prefix, name, found
}

// selects reports whether name is a typed path or a file directly in one, or, if recursive, below one.
func (typed typedPaths) selects(t *revision.Tree, name string, recursive bool) bool {
	_, rest, found := typed.split(name)
	switch {
	case !found:
		return false
	case recursive, rest == ".":
		return true
	}
	return !strings.Contains(rest, "/") && !t.IsDir(name)
}

// displayName spells a file as the user would. One outside all typed paths is absolute if the first of
// those is, and otherwise relative to the working directory.
func (l *location) displayName(typed typedPaths, name string) string {
	prefix, rest, found := typed.split(name)
	switch {
	case name == "", found && prefix == ".":
		return rest
	case found:
		return path.Join(prefix, rest)
	case filepath.IsAbs(l.named[0].typed):
		return filepath.ToSlash(filepath.Join(l.root, name))
	}
	return relative(filepath.Join(l.root, l.cwd), filepath.Join(l.root, name))
}

// revisionInput is renderInput for one of two compared revisions. A git submodule that is not checked
// out cannot be read. That matters even outside the typed paths, if a kustomization or chart needs its files.
func (l *location) revisionInput(in Input, t *revision.Tree) render.Input {
	out := l.renderInput(in, t)
	missingSubmodules := slices.DeleteFunc(t.Submodules(), out.Ignored)
	out.Paths = append(out.Paths, missingSubmodules...)

	selectedByUser := out.Selected
	out.Selected = func(name string) bool {
		isNeededSubmodule := t.Needed(name)
		return isNeededSubmodule || selectedByUser(name)
	}
	return out
}

func (in Input) commonRenderInput(t *revision.Tree) render.Input {
	return render.Input{Tree: t, Variables: in.Variables, Secret: in.Secret, Values: in.Values, Lookup: in.Lookup, NoteURL: in.NoteURL, Ignored: in.Ignored}
}

// sourceRoots are the folders from which the spec.path of a Flux or Argo CD object may start: the top of
// the git repository, each named folder, and the working directory if it contains one of those.
func (l *location) sourceRoots(t *revision.Tree) []string {
	dirs := append([]string{}, lists.Filter(l.paths(), t.IsDir)...)
	if slices.ContainsFunc(dirs, func(dir string) bool { return revision.Within(dir, l.cwd) }) && l.cwd != "." {
		dirs = append(dirs, l.cwd)
	}
	if l.isGit {
		dirs = append([]string{"."}, dirs...)
	}
	return slices.Compact(dirs)
}

// archiveInput returns the renderer's input for an archive in a tree. A missing archive counts as empty.
func (in Input) archiveInput(t *revision.Tree, p namedPath) (render.Input, error) {
	content := revision.FromFiles(nil)
	if t.Exists(p.fromRoot) {
		data, err := t.ReadFile(p.fromRoot)
		if err == nil {
			content, err = revision.Archive(data)
		}
		if err != nil {
			return render.Input{}, manifest.Errorf(model.Position{File: p.typed}, "%v", err)
		}
	}
	return in.unpackedInput(content, p.typed), nil
}

// unpackedInput returns the renderer's input for the files of an archive. If they are all in one folder, as
// in a download from GitHub, that folder may be the root of the repository.
func (in Input) unpackedInput(content *revision.Tree, archive string) render.Input {
	out := in.commonRenderInput(content)
	out.Paths, out.Roots = []string{"."}, []string{"."}
	if entries, err := content.ReadDir("."); err == nil && len(entries) == 1 && entries[0].IsDir() {
		out.Roots = []string{entries[0].Name(), "."}
	}
	out.Display = func(name string) string { return archive + "!/" + name }
	return out
}
