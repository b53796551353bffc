// Package workdir reads and writes files by paths relative to the working directory.
package workdir

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// WriteFile writes data atomically, as StreamFile does.
func WriteFile(name string, data []byte) error {
	return StreamFile(name, func(w io.Writer) error {
		_, err := w.Write(data)
		return err
	})
}

// StreamFile writes a file atomically, through a temporary file that it renames. A special file, such
// as a pipe, is written directly.
func StreamFile(name string, write func(io.Writer) error) (err error) {
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() && !info.IsDir() {
		f, err := os.OpenFile(name, os.O_WRONLY, 0)
		if err != nil {
			return fmt.Errorf("write %s: %w", name, err)
		}
		return errors.Join(Buffered(f, write), f.Close())
	}

	if resolved, err := filepath.EvalSymlinks(name); err == nil {
		name = resolved
	}
	tmp, err := os.CreateTemp(filepath.Dir(name), "."+filepath.Base(name)+".*")
	if err != nil {
		var path *fs.PathError
		if errors.As(err, &path) {
			err = path.Err // Leave out the temporary name, which means nothing to the user.
		}
		return fmt.Errorf("write %s: %w", name, err)
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, os.Remove(tmp.Name()))
		}
	}()

	if err = Buffered(tmp, write); err == nil {
		err = tmp.Chmod(0o644)
	}
	if err = errors.Join(err, tmp.Close()); err != nil {
		return fmt.Errorf("write %s: %w", name, err)
	}
	if err = os.Rename(tmp.Name(), name); err != nil {
		return fmt.Errorf("write %s: %w", name, err)
	}
	return nil
}

// Buffered calls write with a buffered w, and flushes it.
func Buffered(w io.Writer, write func(io.Writer) error) error {
	b := bufio.NewWriterSize(w, 1<<16)
	if err := write(b); err != nil {
		return err
	}
	return b.Flush()
}

// IsPipe reports whether name is a named pipe, or "-" for standard input.
func IsPipe(name string) bool {
	info, err := os.Stat(name)
	return name == "-" || err == nil && info.Mode()&os.ModeNamedPipe != 0
}

// IsRegularFile reports whether name is a regular file. It follows symbolic links.
func IsRegularFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}

// IsMissing reports whether an argument is a path that does not exist. It is false for "-" and for a glob.
func IsMissing(name string) bool {
	if name == "" || name == "-" || strings.ContainsAny(name, "*?[{") {
		return false
	}
	_, err := os.Stat(name)
	return errors.Is(err, fs.ErrNotExist)
}

// CheckFolderOf returns the error that WriteFile would, if the folder of a file does not exist.
func CheckFolderOf(name string) error {
	if _, err := os.Stat(filepath.Dir(name)); errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("write %s: %w", name, errors.Unwrap(err))
	}
	return nil
}

// RelativePath returns name relative to the working directory, so that different spellings of a path
// compare equal.
func RelativePath(name string) string {
	abs, err := realpath.Canonical(name)
	if err != nil {
		return filepath.Clean(name)
	}
	return realpath.Relative(abs)
}

// ReadWorkTree reads a file of the work tree.
func ReadWorkTree(name string) ([]byte, error) {
	return source.ReadFile(context.Background(), "", name)
}

// ReadText reads a file of the work tree and converts it to UTF-8. Do not use it for content that
// enters a digest.
func ReadText(name string) ([]byte, error) {
	content, err := ReadWorkTree(name)
	if err != nil {
		return nil, err
	}
	return inputfile.Text(name, content)
}

// RepositoryRoot returns the root of the git repository relative to the working directory, or "."
// outside a repository.
func RepositoryRoot() (root string, found bool) { return RepositoryOf(".") }

// RepositoryOf is like RepositoryRoot, for the repository that contains name. The path need not exist.
func RepositoryOf(name string) (root string, found bool) {
	abs, err := realpath.Canonical(name)
	top, found := realpath.WorkTreeOf(abs)
	if err != nil || !found {
		return ".", false
	}
	return realpath.Relative(top), true
}

// PathWithin returns name relative to dir, with slashes, and reports whether name is inside dir.
func PathWithin(dir, name string) (relative string, ok bool) {
	absoluteDir, dirErr := realpath.Canonical(dir)
	absolute, nameErr := realpath.Canonical(name)
	relative, err := filepath.Rel(absoluteDir, absolute)
	return filepath.ToSlash(relative), cmp.Or(dirErr, nameErr, err) == nil && filepath.IsLocal(relative)
}
