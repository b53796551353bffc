package pipeline

import (
	"cmp"
	"context"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// location is a git work tree, or the whole file system, with the paths that the user named in it.
type location struct {
	// root is absolute, and cwd is the working directory relative to it.
	root, cwd string
	isGit     bool
	named     []namedPath
}

// namedPath is a path as the user typed it, and relative to the location's root.
type namedPath struct{ typed, fromRoot string }

// locate groups paths by repository. They need not exist.
func locate(names []string) ([]*location, error) {
	cwd, err := realPath(".")
	if err != nil {
		return nil, err
	}
	var out []*location
	for _, name := range names {
		abs, err := realPath(name)
		if err != nil {
			return nil, err
		}
		root, isGit := findRoot(abs)
		i := slices.IndexFunc(out, func(l *location) bool { return l.root == root })
		if i < 0 {
			i = len(out)
			out = append(out, &location{root: root, cwd: relative(root, cwd), isGit: isGit})
		}
		out[i].named = append(out[i].named, namedPath{path.Clean(filepath.ToSlash(name)), relative(root, abs)})
	}
	return out, nil
}

// SameRepository reports whether all paths are in one git work tree.
func SameRepository(names ...string) bool {
	locations, err := locate(names)
	return err == nil && len(locations) == 1 && locations[0].isGit
}

func relative(from, to string) string {
	if rel, err := filepath.Rel(from, to); err == nil {
		to = rel
	}
	return filepath.ToSlash(to)
}

// realPath resolves the links in the part of a path that exists.
func realPath(name string) (string, error) {
	abs, err := filepath.Abs(name)
	resolved, resolveErr := filepath.EvalSymlinks(abs)
	if err != nil || resolveErr == nil || filepath.Dir(abs) == abs {
		return cmp.Or(resolved, abs), err
	}
	dir, err := realPath(filepath.Dir(abs))
	return filepath.Join(dir, filepath.Base(abs)), err
}

func findRoot(dir string) (root string, isGit bool) {
	for ; ; dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, ".git")); err == nil || filepath.Dir(dir) == dir {
			return dir, err == nil
		}
	}
}

func (l *location) paths() []string {
	return lists.Map(l.named, func(p namedPath) string { return p.fromRoot })
}

func (l *location) expandGlobs(trees ...*revision.Tree) error {
	var named []namedPath
	for _, p := range l.named {
		if slices.ContainsFunc(trees, func(t *revision.Tree) bool { return t.Exists(p.fromRoot) }) || isDir(p.typed) {
			named = append(named, p)
			continue
		}
		typed, _ := doublestar.SplitPattern(p.typed)
		fromRoot, _ := doublestar.SplitPattern(p.fromRoot)
		matches := lists.SortedUnique(lists.FlatMap(trees, func(t *revision.Tree) []string {
			found, _ := doublestar.Glob(t, p.fromRoot, doublestar.WithNoHidden()) // a bad pattern matches nothing
			return found
		}))
		if len(matches) == 0 {
			return &manifest.Error{Position: model.Position{File: p.typed}, Problem: "no such file or directory", Err: fs.ErrNotExist}
		}
		for _, match := range matches {
			named = append(named, namedPath{path.Join(typed, relative(fromRoot, match)), match})
		}
	}
	l.named = named
	return nil
}

func isDir(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// revisionInput is renderInput for one of two compared revisions. It adds each submodule that is not
// checked out, which becomes selected as soon as another unit reads from it.
func (l *location) revisionInput(in Input, t *revision.Tree) render.Input {
	out := l.renderInput(in, t)
	out.Paths = append(out.Paths, slices.DeleteFunc(t.Submodules(), out.Ignored)...)
	named := out.Selected
	out.Selected = func(name string) bool { return t.Needed(name) || named(name) }
	return out
}

// renderInput returns the renderer's input for a tree. The renderer names files relative to the root,
// while selection, --ignore and messages use the paths as the user typed them.
func (l *location) renderInput(in Input, t *revision.Tree) render.Input {
	typed := map[string]string{}
	for _, p := range l.named {
		typed[p.fromRoot] = p.typed
	}
	// splitAtNamedPath returns the nearest named path above name, as typed, and the rest of name.
	splitAtNamedPath := func(name string) (prefix, rest string, ok bool) {
		for end := len(name); end > 0; end = strings.LastIndexByte(name[:end], '/') {
			if prefix, ok = typed[name[:end]]; ok {
				return prefix, cmp.Or(strings.TrimPrefix(name[end:], "/"), "."), true
			}
		}
		prefix, ok = typed["."]
		return prefix, name, ok
	}

	out := in.commonRenderInput(t)
	out.Paths = l.paths()
	out.Roots = l.sourceRoots(t)
	out.Releases = l.releasesInside(in.Releases)
	out.Selected = func(name string) bool {
		_, rest, ok := splitAtNamedPath(name)
		// Without Recursive, only a named path and the files directly in it are selected.
		return ok && (in.Recursive || !strings.Contains(rest, "/") && (rest == "." || !t.IsDir(name)))
	}
	out.Ignored = func(name string) bool {
		_, rest, _ := splitAtNamedPath(name)
		return in.Ignored(rest)
	}
	out.Display = func(name string) string {
		switch prefix, rest, ok := splitAtNamedPath(name); {
		case ok && prefix == "." || name == "":
			return rest
		case ok:
			return path.Join(prefix, rest)
		case filepath.IsAbs(l.named[0].typed):
			return filepath.ToSlash(filepath.Join(l.root, name))
		}
		return relative(filepath.Join(l.root, l.cwd), filepath.Join(l.root, name))
	}
	if in.Kustomize != "" {
		out.Kustomization = l.named[0].fromRoot
	} else if l.isGit && in.readsWholeRepository() {
		out.Paths = append(out.Paths, ".")
	}
	return out
}

func (in Input) commonRenderInput(t *revision.Tree) render.Input {
	return render.Input{Tree: t, Variables: in.Variables, Secret: in.Secret, Values: in.Values, Lookup: in.Lookup, NoteURL: in.NoteURL, Ignored: in.Ignored}
}

// sourceRoots are the folders that may be the root of the repository that Flux or Argo CD reads.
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

func (l *location) newRenderer(ctx context.Context, o Options) *render.Renderer {
	r := o.Renderer()
	if l.isGit {
		r.GitDir = l.root
		remotes, _ := git.Run(ctx, l.root, "config", "--get-regexp", `^remote\..*\.url$`) // it fails if there is none
		for line := range strings.Lines(remotes) {
			if _, url, _ := strings.Cut(strings.TrimSpace(line), " "); fetch.Host(url) != "" {
				r.RemoteURLs = append(r.RemoteURLs, fetch.NormalizeURL(url))
			}
		}
	}
	return r
}

// takeArchives removes the archives from the named paths and returns them, as they are rendered separately.
func (l *location) takeArchives() []namedPath {
	var archives, others []namedPath
	for _, p := range l.named {
		switch {
		case isDir(p.typed):
			others = append(others, p)
		case revision.IsArchive(p.fromRoot), revision.HoldsArchive(p.typed):
			archives = append(archives, p)
		default:
			others = append(others, p)
		}
	}
	l.named = others
	return archives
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

func (in Input) unpackedInput(content *revision.Tree, archive string) render.Input {
	out := in.commonRenderInput(content)
	out.Paths, out.Roots = []string{"."}, []string{"."}
	if entries, err := content.ReadDir("."); err == nil && len(entries) == 1 && entries[0].IsDir() {
		out.Roots = []string{entries[0].Name(), "."}
	}
	out.Display = func(name string) string { return archive + "!/" + name }
	return out
}
