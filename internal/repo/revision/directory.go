package revision

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"syscall"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Directory returns the tree of a folder on disk. Subfolders are listed on first use.
func Directory(root string) *Tree { return directory(root, diskReader(root)) }

// FileSystem returns the tree of a whole file system, for paths that are in no repository. Any file can be
// read by its name, but a listing of the root has only the named paths, and links are followed only into those.
func FileSystem(root string, named []string) *Tree {
	t := Directory(root)
	t.confine, t.rootListing = named, named
	return t
}

func directory(root string, read func(*entry) ([]byte, error)) *Tree {
	var listFolder func(*entry) ([]*entry, error)
	listFolder = func(dir *entry) ([]*entry, error) {
		found, err := os.ReadDir(filepath.Join(root, filepath.FromSlash(dir.path)))
		return lists.FilterMap(found, func(d fs.DirEntry) (*entry, bool) {
			e := &entry{path: path.Join(dir.path, d.Name()), name: d.Name(), mode: d.Type(), read: read}
			if d.IsDir() {
				e.folder = &folder{load: listFolder}
			}
			return e, d.Name() != ".git" && d.Type()&^(fs.ModeDir|fs.ModeSymlink) == 0
		}), err
	}
	return &Tree{root: &entry{path: ".", name: ".", mode: fs.ModeDir, folder: &folder{load: listFolder}}}
}

func diskReader(root string) func(*entry) ([]byte, error) {
	return func(e *entry) ([]byte, error) {
		name := filepath.Join(root, filepath.FromSlash(e.path))
		if e.mode&fs.ModeSymlink != 0 {
			// Without core.symlinks git checks a link out as a file that holds its target.
			if link, err := os.Readlink(name); err == nil {
				return []byte(filepath.ToSlash(link)), nil
			}
		}
		// With O_NONBLOCK, Go skips the system calls that would set that flag.
		f, err := os.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0)
		if err != nil {
			return nil, errors.Unwrap(err)
		}
		defer f.Close()
		info, err := f.Stat()
		if err != nil {
			return nil, errors.Unwrap(err)
		}
		if info.Size() > MaxFileBytes {
			return nil, errTooLarge
		}
		data := make([]byte, info.Size())
		_, err = io.ReadFull(f, data)
		return data, err
	}
}
