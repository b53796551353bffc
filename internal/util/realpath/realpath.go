// Package realpath finds files where git and the kernel find them, even behind a symbolic link:
//
//	ln -s ~/src/fleet/clusters ~/c; cd ~/c
//
// os.Getwd and filepath.Abs now answer with the shell's $PWD, ~/c, whose parent is not the repository.
package realpath

import (
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
)

// Abs is like filepath.Abs, but ignores $PWD.
func Abs(name string) (string, error) {
	if filepath.IsAbs(name) || runtime.GOOS == "windows" { // Windows has no $PWD, and itself treats ".." as text.
		return filepath.Abs(name)
	}
	dir, err := syscall.Getwd()
	return filepath.Join(dir, name), os.NewSyscallError("getwd", err)
}

// Resolve returns an absolute path without links. The end of the path need not exist.
func Resolve(name string) (string, error) {
	abs, err := Abs(name)
	if err != nil {
		return "", err
	}
	if resolved, err := filepath.EvalSymlinks(abs); err == nil {
		return resolved, nil
	}
	if isRoot(abs) {
		return abs, nil
	}
	dir, err := Resolve(filepath.Dir(abs))
	return filepath.Join(dir, filepath.Base(abs)), err
}

// Canonical returns an absolute path, in which the links to folders are resolved until it reaches a git
// work tree. A link inside the work tree keeps its name, because a pull request can point it elsewhere.
func Canonical(name string) (string, error) {
	abs, err := Abs(name)
	if err != nil {
		return "", err
	}
	return canonical(abs), nil
}

func canonical(abs string) string {
	if isRoot(abs) {
		return abs
	}
	dir := canonical(filepath.Dir(abs))
	abs = filepath.Join(dir, filepath.Base(abs))
	if !isLinkToFolder(abs) {
		return abs
	}
	if _, inWorkTree := WorkTreeOf(dir); inWorkTree {
		return abs
	}
	if resolved, err := filepath.EvalSymlinks(abs); err == nil {
		return resolved
	}
	return abs
}

// Relative returns the path from the working directory to abs, or abs itself if that is on another drive.
func Relative(abs string) string {
	dir, dirErr := Abs(".")
	relative, err := filepath.Rel(dir, abs)
	if dirErr != nil || err != nil {
		return abs
	}
	return relative
}

// WorkTreeOf returns the top of the git work tree around an absolute path, or else the root of the file system.
func WorkTreeOf(abs string) (top string, found bool) {
	for ; ; abs = filepath.Dir(abs) {
		if _, err := os.Stat(filepath.Join(abs, ".git")); err == nil {
			return abs, true
		}
		if isRoot(abs) {
			return abs, false
		}
	}
}

func isRoot(abs string) bool { return filepath.Dir(abs) == abs }

func isLinkToFolder(name string) bool {
	link, err := os.Lstat(name)
	return err == nil && link.Mode()&fs.ModeSymlink != 0 && IsDir(name)
}

// IsDir reports whether a name is that of a folder, or of a link to one.
func IsDir(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.IsDir()
}
