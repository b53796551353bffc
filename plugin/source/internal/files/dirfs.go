package files

import (
	"io/fs"
	"os"
	"path"
	"syscall"
)

// dirFS is a directory that no path or symlink can escape. It keeps the directory of the last file
// open, because os.Root checks each part of a path and files are read in sorted order.
type dirFS struct {
	fs.FS
	root     *os.Root
	lastPath string
	lastRoot *os.Root
}

func openDir(name string) (*dirFS, error) {
	root, err := os.OpenRoot(name)
	if err != nil {
		return nil, err
	}
	return &dirFS{FS: root.FS(), root: root}, nil
}

// Open implements fs.FS. If the cached directory refuses a file, the root is tried, since a symlink may
// point elsewhere inside the root.
func (d *dirFS) Open(name string) (fs.File, error) {
	dir, base := path.Split(name)
	if dir != d.lastPath {
		d.closeLast()
		if last, err := d.root.OpenRoot(path.Clean(dir)); err == nil {
			d.lastPath, d.lastRoot = dir, last
		}
	}
	if d.lastRoot != nil {
		// O_NONBLOCK means nothing for a regular file, and saves the four system calls with which os sets and clears it.
		if f, err := d.lastRoot.OpenFile(base, os.O_RDONLY|syscall.O_NONBLOCK, 0); err == nil {
			return f, nil
		}
	}
	return d.FS.Open(name)
}

// ReadDir implements fs.ReadDirFS. os.Root is slow because it stats every entry, so it only checks here
// that the directory is inside. Files are still opened through it.
func (d *dirFS) ReadDir(name string) ([]fs.DirEntry, error) {
	if _, err := d.Stat(name); err == nil {
		if entries, err := os.ReadDir(d.root.Name() + "/" + name); err == nil {
			return entries, nil
		}
	}
	return fs.ReadDir(d.FS, name)
}

// Stat implements fs.StatFS.
func (d *dirFS) Stat(name string) (fs.FileInfo, error) { return fs.Stat(d.FS, name) }

func (d *dirFS) closeLast() {
	if d.lastRoot != nil {
		d.lastRoot.Close()
	}
	d.lastPath, d.lastRoot = "", nil
}

// Close releases the directories.
func (d *dirFS) Close() error {
	d.closeLast()
	return d.root.Close()
}

// sameFile is like os.SameFile, but also handles files of a git revision, which have one FileInfo each.
func sameFile(a, b fs.FileInfo) bool { return a == b || os.SameFile(a, b) }
