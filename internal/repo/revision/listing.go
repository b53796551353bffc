package revision

import (
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
)

// listedFile is a file or link of a tree.
type listedFile struct {
	path, id string
	mode     fs.FileMode
	read     func(*entry) ([]byte, error)
}

// listing has the files of a tree. Those of each folder are adjacent.
type listing []listedFile

// tree returns a Tree that builds the entries of each folder on first use, since callers read few
// folders of a large repository.
func (files listing) tree() *Tree {
	t := &Tree{root: files.folder(".", 0)}
	for _, f := range files {
		if f.mode != Submodule {
			continue
		}
		if e, err := t.find(f.path, 0); err == nil {
			t.submodules = append(t.submodules, e)
		}
	}
	slices.SortFunc(t.submodules, func(a, b *entry) int { return strings.Compare(a.path, b.path) })
	return t
}

// folder returns the entry for dir, which holds all the files. prefixLength is that of "dir/".
func (files listing) folder(dir string, prefixLength int) *entry {
	load := func(*entry) ([]*entry, error) { return files.children(prefixLength), nil }
	return &entry{path: dir, name: path.Base(dir), mode: fs.ModeDir, folder: &folder{load: load}}
}

func (files listing) children(prefixLength int) (children []*entry) {
	for len(files) > 0 {
		f := files[0]
		name, _, isNested := strings.Cut(f.path[prefixLength:], "/")
		if !isNested {
			children = append(children, &entry{path: f.path, name: name, mode: f.mode, id: f.id, read: f.read})
			files = files[1:]
			continue
		}

		subfolder := f.path[:prefixLength+len(name)+1]
		count := 1
		for count < len(files) && strings.HasPrefix(files[count].path, subfolder) {
			count++
		}
		children = append(children, files[:count].folder(strings.TrimSuffix(subfolder, "/"), len(subfolder)))
		files = files[count:]
	}
	return children
}

// fileIndex collects the files of a tree by path, in any order.
type fileIndex map[string]listedFile

func (x fileIndex) add(name string, mode fs.FileMode, id string, read func(*entry) ([]byte, error)) {
	x[name] = listedFile{path: name, mode: mode, id: id, read: read}
}

func (x fileIndex) tree() *Tree {
	return listing(slices.SortedFunc(maps.Values(x), func(a, b listedFile) int { return strings.Compare(a.path, b.path) })).tree()
}
