package files

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
	"k8s.io/klog/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// readAtRevision reads the named paths at a git revision. A path that the revision lacks counts as
// empty.
func (r *Reader) readAtRevision(ctx context.Context) error {
	ctx, done := context.WithCancel(ctx)
	defer done()
	revs := &revisions{ref: r.Revision, open: map[string]*revision.Tree{}}
	for _, name := range r.Filenames {
		if err := r.readPathAt(ctx, revs, name); err != nil {
			return err
		}
	}
	return nil
}

func (r *Reader) readPathAt(ctx context.Context, revs *revisions, name string) error {
	if name == input.Stdin {
		return r.sendError(ctx, entry{name: name, namedByUser: true}, errors.New("has no revisions"))
	}
	rev, repoPath, err := revs.locate(ctx, name)
	if err != nil {
		return r.sendError(ctx, entry{name: name, namedByUser: true}, err)
	}
	displayName := path.Clean(filepath.ToSlash(name))
	_, err = rev.Stat(cmp.Or(repoPath, "."))
	if errors.Is(err, fs.ErrNotExist) && strings.ContainsAny(repoPath, "*?[{") {
		return r.readGlobAt(ctx, rev, displayName, repoPath)
	}
	return r.readTreePath(ctx, rev, displayName, repoPath)
}

// readTreePath reads a file or folder of a revision. displayName is the path as the user wrote it.
func (r *Reader) readTreePath(ctx context.Context, rev *revision.Tree, displayName, repoPath string) error {
	e := entry{name: r.Revision + ":" + displayName, baseName: repoPath, namedByUser: true}
	info, err := rev.Stat(cmp.Or(repoPath, "."))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		klog.V(1).InfoS("not in the revision", "path", displayName, "revision", r.Revision)
		return nil
	case err != nil:
		return r.sendError(ctx, e, err)
	case info.IsDir():
		return r.readFS(ctx, r.Revision+":"+folderPrefix(displayName), subtree{rev.Confine(cmp.Or(repoPath, ".")), repoPath})
	}
	return r.readEntry(ctx, e, func() (io.ReadCloser, error) { return rev.Open(repoPath) }, r.meterFile)
}

// readGlobAt reads the matches of a pattern in a revision. Their names keep the prefix that the user
// wrote.
func (r *Reader) readGlobAt(ctx context.Context, rev *revision.Tree, displayName, pattern string) error {
	matches, err := doublestar.Glob(rev, pattern, doublestar.WithNoHidden())
	if err != nil {
		return r.sendError(ctx, entry{name: displayName, namedByUser: true}, err)
	}
	slices.Sort(matches)
	written, _ := doublestar.SplitPattern(displayName)
	base, _ := doublestar.SplitPattern(pattern)
	for _, m := range matches {
		name := path.Join(written, strings.TrimPrefix(strings.TrimPrefix(m, base), "/"))
		if err := r.readTreePath(ctx, rev, name, m); err != nil {
			return err
		}
	}
	return nil
}

// subtree is a folder of a revision.
type subtree struct {
	tree *revision.Tree
	dir  string
}

func (s subtree) Open(name string) (fs.File, error) { return s.tree.Open(path.Join(s.dir, name)) }

func (s subtree) ReadDir(name string) ([]fs.DirEntry, error) {
	return s.tree.ReadDir(path.Join(s.dir, name))
}
