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

// location is a git work tree, or the disk, with the paths that the user named in it.
type location struct {
	// top is the absolute root, and cwd the working directory as a path from it.
	top, cwd string
	git      bool
	named    []namedPath
}

// namedPath is a path as the user typed it, and as the tree has it.
type namedPath struct{ typed, inside string }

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
		top, git := findTop(abs)
		i := slices.IndexFunc(out, func(l *location) bool { return l.top == top })
		if i < 0 {
			i, out = len(out), append(out, &location{top: top, cwd: relative(top, cwd), git: git})
		}
		out[i].named = append(out[i].named, namedPath{path.Clean(filepath.ToSlash(name)), relative(top, abs)})
	}
	return out, nil
}

// SameRepository reports whether all paths are in one git work tree.
func SameRepository(names ...string) bool {
	locations, err := locate(names)
	return err == nil && len(locations) == 1 && locations[0].git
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
	if resolved, missing := filepath.EvalSymlinks(abs); err != nil || missing == nil || filepath.Dir(abs) == abs {
		return cmp.Or(resolved, abs), err
	}
	dir, err := realPath(filepath.Dir(abs))
	return filepath.Join(dir, filepath.Base(abs)), err
}

func findTop(dir string) (top string, git bool) {
	for ; ; dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, ".git")); err == nil || filepath.Dir(dir) == dir {
			return dir, err == nil
		}
	}
}

func (l *location) paths() []string {
	return lists.Map(l.named, func(p namedPath) string { return p.inside })
}

// expand replaces globs with what they match in any of the trees.
func (l *location) expand(trees ...*revision.Tree) error {
	var named []namedPath
	for _, p := range l.named {
		if slices.ContainsFunc(trees, func(t *revision.Tree) bool { return t.Exists(p.inside) }) || isDir(p.typed) {
			named = append(named, p)
			continue
		}
		typed, _ := doublestar.SplitPattern(p.typed)
		inside, _ := doublestar.SplitPattern(p.inside)
		matches := lists.Set(lists.Concat(trees, func(t *revision.Tree) []string {
			found, _ := doublestar.Glob(t, p.inside, doublestar.WithNoHidden()) // a bad pattern matches nothing
			return found
		}))
		if len(matches) == 0 {
			return &manifest.Error{Position: model.Position{File: p.typed}, Problem: "no such file or directory", Err: fs.ErrNotExist}
		}
		for _, match := range matches {
			named = append(named, namedPath{path.Join(typed, relative(inside, match)), match})
		}
	}
	l.named = named
	return nil
}

func isDir(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}

// input describes one of two revisions to the renderer. A submodule that is not checked out
// is a unit wherever it lies, and is selected as soon as another unit looks into it.
func (l *location) input(in Input, t *revision.Tree) render.Input {
	out := l.describe(in, t)
	out.Paths = append(out.Paths, slices.DeleteFunc(t.Submodules(), out.Ignored)...)
	named := out.Selected
	out.Selected = func(name string) bool { return t.Needed(name) || named(name) }
	return out
}

// describe describes a tree of this location to the renderer.
func (l *location) describe(in Input, t *revision.Tree) render.Input {
	typed := map[string]string{}
	for _, p := range l.named {
		typed[p.inside] = p.typed
	}
	// below finds the nearest named path around a name, and the rest of the name.
	below := func(name string) (around, rest string, ok bool) {
		for end := len(name); end > 0; end = strings.LastIndexByte(name[:end], '/') {
			if around, ok = typed[name[:end]]; ok {
				return around, cmp.Or(strings.TrimPrefix(name[end:], "/"), "."), true
			}
		}
		around, ok = typed["."]
		return around, name, ok
	}
	out := in.render(t)
	out.Paths, out.Roots, out.Releases = l.paths(), l.roots(t), l.releases(in.Releases)
	out.Selected = func(name string) bool {
		_, rest, ok := below(name)
		return ok && (in.Recursive || !strings.Contains(rest, "/") && (rest == "." || !t.IsDir(name)))
	}
	out.Ignored = func(name string) bool {
		_, rest, _ := below(name)
		return in.Ignored(rest)
	}
	out.Display = func(name string) string {
		switch around, rest, ok := below(name); {
		case ok && around == "." || name == "":
			return rest
		case ok:
			return path.Join(around, rest)
		case filepath.IsAbs(l.named[0].typed):
			return filepath.ToSlash(filepath.Join(l.top, name))
		}
		return relative(filepath.Join(l.top, l.cwd), filepath.Join(l.top, name))
	}
	if in.Kustomize != "" {
		out.Kustomization = l.named[0].inside
	} else if l.git && in.Context {
		out.Paths = append(out.Paths, ".")
	}
	return out
}

func (in Input) render(t *revision.Tree) render.Input {
	return render.Input{Tree: t, Variables: in.Variables, Secret: in.Secret, Values: in.Values, Lookup: in.Lookup, NoteURL: in.NoteURL, Ignored: in.Ignored}
}

// roots are the folders that may be the root of the repository that Flux or Argo CD reads.
func (l *location) roots(t *revision.Tree) []string {
	dirs := append([]string{}, lists.Filter(l.paths(), t.IsDir)...)
	if slices.ContainsFunc(dirs, func(dir string) bool { return revision.Within(dir, l.cwd) }) && l.cwd != "." {
		dirs = append(dirs, l.cwd)
	}
	if l.git {
		dirs = append([]string{"."}, dirs...)
	}
	return slices.Compact(dirs)
}

func (l *location) renderer(ctx context.Context, o Options) *render.Renderer {
	r := o.Renderer()
	if l.git {
		r.GitDir = l.top
		remotes, _ := git.Run(ctx, l.top, "config", "--get-regexp", `^remote\..*\.url$`) // it fails if there is none
		for line := range strings.Lines(remotes) {
			if _, url, _ := strings.Cut(strings.TrimSpace(line), " "); fetch.Host(url) != "" {
				r.RemoteURLs = append(r.RemoteURLs, fetch.NormalizeURL(url))
			}
		}
	}
	return r
}

// takeArchives removes the named archives, each of which is a revision of its own.
func (l *location) takeArchives() []namedPath {
	var archives, others []namedPath
	for _, p := range l.named {
		switch {
		case isDir(p.typed):
			others = append(others, p)
		case revision.IsArchive(p.inside), revision.HoldsArchive(p.typed):
			archives = append(archives, p)
		default:
			others = append(others, p)
		}
	}
	l.named = others
	return archives
}

// archive describes an archive in a tree to the renderer. One that the tree lacks is empty.
func (in Input) archive(t *revision.Tree, p namedPath) (render.Input, error) {
	content := revision.FromFiles(nil)
	if t.Exists(p.inside) {
		data, err := t.ReadFile(p.inside)
		if err == nil {
			content, err = revision.Archive(data)
		}
		if err != nil {
			return render.Input{}, manifest.Errorf(model.Position{File: p.typed}, "%v", err)
		}
	}
	return in.unpacked(content, p.typed), nil
}

func (in Input) unpacked(content *revision.Tree, archive string) render.Input {
	out := in.render(content)
	out.Paths, out.Roots = []string{"."}, []string{"."}
	if entries, err := content.ReadDir("."); err == nil && len(entries) == 1 && entries[0].IsDir() {
		out.Roots = []string{entries[0].Name(), "."}
	}
	out.Display = func(name string) string { return archive + "!/" + name }
	return out
}
