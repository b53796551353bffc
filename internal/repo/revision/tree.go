// Package revision presents a work tree, a commit, a directory or an archive as a
// read-only file system in which every file has a content id.
package revision

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Tree is one revision. Paths are relative to its root and use slashes. Symbolic links
// are followed while they stay inside. A Tree is safe for concurrent use.
type Tree struct {
	root *entry
	// submodules are the submodules whose content is not available.
	submodules []*entry
	// onSubmoduleRead is set by WatchSubmodules.
	onSubmoduleRead func(name string)
	// hide, if set, removes files from this view.
	hide func(name string, mode fs.FileMode) bool
	// confine, if set, lists the folders that links may lead to.
	confine []string
	// rootListing, if set, has the files and folders that stand for the root in Files.
	rootListing []string
}

// ErrOutside means that a symbolic link leads out of the revision.
var ErrOutside = fmt.Errorf("the link leads out of the input: %w", fs.ErrNotExist)

const maxLinks = 40

// Hide returns a view without the files and links for which hide returns true.
func (t *Tree) Hide(hide func(name string, mode fs.FileMode) bool) *Tree {
	view := *t
	view.hide = hide
	return &view
}

// Confine returns a view in which links are followed only within dir.
func (t *Tree) Confine(dir string) *Tree {
	view := *t
	view.confine = []string{dir}
	return &view
}

// Confines reports whether name is in the part of the tree that belongs to the input.
func (t *Tree) Confines(name string) bool { return t.confine == nil || WithinAny(name, t.confine) }

// Within reports whether name is dir or lies below it.
func Within(name, dir string) bool {
	return dir == "." || strings.HasPrefix(name, dir) && (len(name) == len(dir) || name[len(dir)] == '/')
}

// WithinAny reports whether name is within one of dirs.
func WithinAny(name string, dirs []string) bool {
	return slices.ContainsFunc(dirs, func(dir string) bool { return Within(name, dir) })
}

// Ancestors yields name and the folders above it, the root last.
func Ancestors(name string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for yield(name) && name != "." && name != "/" {
			name = path.Dir(name)
		}
	}
}

// find returns the entry at a path, following symbolic links. Callers pass 0 for linksFollowed.
func (t *Tree) find(name string, linksFollowed int) (*entry, error) {
	if name == ".." || strings.HasPrefix(name, "../") || path.IsAbs(name) {
		return nil, ErrOutside
	}
	at := t.root
	for rest := name; rest != "" && rest != "."; {
		var part string
		part, rest, _ = strings.Cut(rest, "/")
		t.noteRead(at)
		at = at.child(part)
		if at == nil || t.hidden(at) {
			return nil, fs.ErrNotExist
		}
		if at.mode&fs.ModeSymlink == 0 {
			continue
		}
		link, err := at.read(at)
		if err != nil || linksFollowed == maxLinks {
			return nil, fs.ErrNotExist
		}
		next := path.Join(path.Dir(at.path), string(link), rest)
		if path.IsAbs(string(link)) || !t.Confines(next) {
			return nil, ErrOutside
		}
		return t.find(next, linksFollowed+1)
	}
	return at, nil
}

func (t *Tree) hidden(e *entry) bool { return t.hide != nil && !e.IsDir() && t.hide(e.path, e.mode) }

// Resolve returns the path without symbolic links.
func (t *Tree) Resolve(name string) (string, error) {
	e, err := t.find(name, 0)
	if err != nil {
		return "", err
	}
	return e.path, nil
}

// IsDir reports whether name is a folder.
func (t *Tree) IsDir(name string) bool {
	e, err := t.findFolder(name)
	return err == nil && e.IsDir()
}

// IsFile reports whether name is a regular file.
func (t *Tree) IsFile(name string) bool {
	e, err := t.find(name, 0)
	return err == nil && e.mode.IsRegular()
}

// Exists reports whether name is a file or a folder.
func (t *Tree) Exists(name string) bool { return t.IsDir(name) || t.IsFile(name) }

// ID identifies the content of a file: it is git's blob id, or the commit of a submodule
// that is not checked out. It is empty if there is no such file.
func (t *Tree) ID(name string) string {
	e, err := t.find(name, 0)
	if err != nil {
		return ""
	}
	return e.contentID()
}

// Stat implements fs.StatFS.
func (t *Tree) Stat(name string) (fs.FileInfo, error) {
	e, err := t.find(name, 0)
	if err != nil {
		return nil, &fs.PathError{Op: "stat", Path: name, Err: err}
	}
	return e, nil
}

// ReadFile implements fs.ReadFileFS.
func (t *Tree) ReadFile(name string) (data []byte, err error) {
	e, err := t.find(name, 0)
	if err == nil && !e.mode.IsRegular() {
		err = errors.New("not a regular file")
	}
	if err == nil {
		data, err = e.content()
	}
	if err != nil {
		return nil, &fs.PathError{Op: "read", Path: name, Err: err}
	}
	return data, nil
}

// ReadDir implements fs.ReadDirFS.
func (t *Tree) ReadDir(name string) ([]fs.DirEntry, error) {
	e, err := t.findFolder(name)
	if err == nil && !e.IsDir() {
		err = fs.ErrInvalid
	}
	if err != nil {
		return nil, &fs.PathError{Op: "readdir", Path: name, Err: err}
	}
	list := lists.FilterMap(e.list(), func(c *entry) (fs.DirEntry, bool) { return c, !t.hidden(c) })
	return list, e.folder.err
}

// Open implements fs.FS.
func (t *Tree) Open(name string) (fs.File, error) {
	info, err := t.Stat(name)
	var data []byte
	if err == nil && !info.IsDir() {
		data, err = t.ReadFile(name)
	}
	if err != nil {
		return nil, err
	}
	return openFile{info, bytes.NewReader(data)}, nil
}

// Files lists everything below dir that is not a folder, in walk order. It does not
// follow links below dir.
func (t *Tree) Files(dir string) []string {
	if dir == "." && t.rootListing != nil && !slices.Contains(t.rootListing, ".") {
		return lists.SortedUnique(slices.Concat(lists.Filter(t.rootListing, t.IsFile), lists.FlatMap(t.rootListing, t.Files)))
	}

	var out []string
	if e, err := t.findFolder(dir); err == nil {
		e.walk(func(e *entry) {
			if !t.hidden(e) {
				out = append(out, e.path)
			}
		})
	}
	return out
}

// Diff lists the files that were added, edited or removed between two revisions.
//
// Afterwards, base reads its unchanged files from head. That saves a call to git, and checkout filters
// such as git-crypt then affect both revisions alike.
func Diff(base, head *Tree) []string {
	old := map[string]*entry{}
	base.root.walk(func(e *entry) { old[e.path] = e })
	var changed []string
	head.root.walk(func(e *entry) {
		if was := old[e.path]; was != nil && was.mode == e.mode && was.contentID() == e.contentID() {
			was.read = e.read
		} else {
			changed = append(changed, e.path)
		}
		delete(old, e.path)
	})
	return lists.SortedUnique(slices.AppendSeq(changed, maps.Keys(old)))
}

// WouldHide reports whether a view of a tree would lack a new regular file.
func WouldHide(t *Tree, name string) bool { return t.hide != nil && t.hide(name, 0) }
