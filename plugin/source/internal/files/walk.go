package files

import (
	"cmp"
	"context"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// readFS reads the files of a directory, and names them with the prefix. fsys must not allow paths
// outside it. A directory with a kustomization or chart is left to the renderer.
func (r *Reader) readFS(ctx context.Context, prefix string, fsys fs.FS) error {
	w := &walker{fsys: fsys, recursive: r.Recursive, ignore: r.Ignore}
	w.walk()
	r.Skipped += w.skipped
	if r.Objects && slices.ContainsFunc(w.found, func(f foundFile) bool { return discover.IsMarker(f.path) }) {
		r.Unrendered = true
		return nil
	}
	for _, linkError := range w.outsideLinkErrors(prefix) {
		if err := r.out.Fail(ctx, &yamlscan.File{Name: linkError.File, Tolerated: true}, linkError); err != nil {
			return err
		}
	}
	for _, found := range w.found {
		e := entry{name: path.Clean(prefix + found.path), baseName: found.path}
		err := r.readEntry(ctx, e, func() (io.ReadCloser, error) {
			if found.err != nil {
				return nil, found.err
			}
			return fsys.Open(found.path)
		}, r.meterFile)
		if err != nil {
			return err
		}
	}
	return nil
}

func folderPrefix(name string) string {
	if name = path.Clean(filepath.ToSlash(name)); name == "." {
		return ""
	}
	return name + "/"
}

// walker lists the files of a directory that are to be read, in stable order.
type walker struct {
	fsys      fs.FS
	recursive bool
	ignore    []string

	found []foundFile
	// outside are links that lead out of the directory, which are not followed.
	outside []string
	skipped int
	dirs    []string
	links   []string
}

// foundFile is a file, or a directory that could not be listed.
type foundFile struct {
	path string
	err  error
}

func (w *walker) walk() {
	w.walkDir(".")
	for len(w.links) > 0 {
		link := w.links[0]
		w.links = w.links[1:]
		w.followLink(link)
	}
	slices.SortFunc(w.found, func(a, b foundFile) int { return cmp.Compare(a.path, b.path) })
}

func (w *walker) walkDir(dir string) {
	w.dirs = append(w.dirs, dir)
	list, err := fs.ReadDir(w.fsys, dir)
	if err != nil {
		w.found = append(w.found, foundFile{dir, err})
		return
	}
	for _, d := range list {
		name := path.Join(dir, d.Name())
		switch {
		case discover.Hidden(d.Name()), Ignored(w.ignore, name):
			w.skipped++
		case d.IsDir():
			if w.recursive {
				w.walkDir(name)
			}
		case d.Type()&fs.ModeSymlink != 0:
			w.links = append(w.links, name)
		case d.Type().IsRegular() && hasInputExtension(name):
			w.found = append(w.found, foundFile{path: name})
		default:
			w.skipped++
		}
	}
}

// followLink follows a symlink. The file system refuses those that lead outside. A target that is
// already listed is not read again.
func (w *walker) followLink(name string) {
	info, err := fs.Stat(w.fsys, name)
	switch {
	case err != nil && strings.Contains(err.Error(), pathEscapesText) && (hasInputExtension(name) || path.Ext(name) == ""):
		w.outside = append(w.outside, name)
	case err != nil:
		w.skipped++
	case info.IsDir():
		if w.recursive && !w.containsSameFile(info, w.dirs) {
			w.walkDir(name)
		}
	case !info.Mode().IsRegular() || !hasInputExtension(name):
		w.skipped++
	case !w.containsSameFile(info, w.files()):
		w.found = append(w.found, foundFile{path: name})
	}
}

// pathEscapesText is in the error for a path outside an os.Root. Package os does not export that error.
const pathEscapesText = "escapes from parent"

func (w *walker) outsideLinkErrors(prefix string) []*input.Error {
	return lists.Map(w.outside, func(name string) *input.Error {
		return &input.Error{
			Position: model.Position{File: path.Clean(prefix + name)}, Problem: "a symlink that points outside the folder is not followed",
			How: "add its target with another -f",
		}
	})
}

func (w *walker) files() []string {
	return lists.Map(w.found, func(f foundFile) string { return f.path })
}

func (w *walker) containsSameFile(info fs.FileInfo, paths []string) bool {
	return slices.ContainsFunc(paths, func(p string) bool {
		other, err := fs.Stat(w.fsys, p)
		return err == nil && sameFile(info, other)
	})
}

func hasInputExtension(name string) bool { return input.ManifestName(name) || input.ArchiveName(name) }

// Ignored reports whether a path, or a directory above it, matches a glob.
func Ignored(globs []string, name string) bool {
	for ; len(globs) > 0 && name != "." && name != "/"; name = path.Dir(name) {
		for _, glob := range globs {
			glob = strings.TrimSuffix(filepath.ToSlash(glob), "/")
			subject := name
			if !strings.Contains(glob, "/") {
				subject = path.Base(name)
			}
			if doublestar.MatchUnvalidated(strings.TrimPrefix(glob, "./"), subject) {
				return true
			}
		}
	}
	return false
}
