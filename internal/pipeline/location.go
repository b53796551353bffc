package pipeline

import (
	"context"
	"io/fs"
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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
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
	cwd, err := realpath.Resolve(".")
	if err != nil {
		return nil, err
	}
	var out []*location
	for _, name := range names {
		abs, err := realpath.Resolve(name)
		if err != nil {
			return nil, err
		}
		root, isGit := realpath.WorkTreeOf(abs)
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

func (l *location) paths() []string {
	return lists.Map(l.named, func(p namedPath) string { return p.fromRoot })
}

// expandGlobs replaces each named path that exists in none of the trees by the paths that it matches as a
// glob. A match in one tree is enough, so that pools/*.yaml also covers a file that the change deletes.
func (l *location) expandGlobs(trees ...*revision.Tree) error {
	var named []namedPath
	for _, p := range l.named {
		if slices.ContainsFunc(trees, func(t *revision.Tree) bool { return t.Exists(p.fromRoot) }) {
			named = append(named, p)
			continue
		}
		if realpath.IsDir(p.typed) { // macOS opens "Clusters" for "clusters", but the trees would show nothing in it.
			return manifest.Errorf(model.Position{File: p.typed}, "its parent folder lists no such name: check the letter case, and the permissions of the folders above it")
		}
		typedFolder, _ := doublestar.SplitPattern(p.typed)
		folderFromRoot, _ := doublestar.SplitPattern(p.fromRoot)
		matches := lists.SortedUnique(lists.FlatMap(trees, func(t *revision.Tree) []string {
			found, _ := doublestar.Glob(t, p.fromRoot, doublestar.WithNoHidden()) // a bad pattern matches nothing
			return found
		}))
		if len(matches) == 0 {
			return &manifest.Error{Position: model.Position{File: p.typed}, Problem: "no such file or directory", Err: fs.ErrNotExist}
		}
		for _, match := range matches {
			named = append(named, namedPath{typed: path.Join(typedFolder, relative(folderFromRoot, match)), fromRoot: match})
		}
	}
	l.named = named
	return nil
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
		case realpath.IsDir(p.typed):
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
