// Package workdir reads and writes files that are named from the working directory.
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

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// WriteFile writes data as StreamFile does.
func WriteFile(name string, data []byte) error {
	return StreamFile(name, func(w io.Writer) error {
		_, err := w.Write(data)
		return err
	})
}

// StreamFile writes beside the target and renames, so that a report is there
// whole or not at all.
// What is there and no regular file, a pipe for example, is written to directly.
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
			err = path.Err // the name is one that nobody chose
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

// Buffered spares the system many small writes.
func Buffered(w io.Writer, write func(io.Writer) error) error {
	b := bufio.NewWriterSize(w, 1<<16)
	if err := write(b); err != nil {
		return err
	}
	return b.Flush()
}

// ReadMost reads all that there is, unless it is more than that.
func ReadMost(in io.Reader, most int64) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(in, most+1))
	if err == nil && int64(len(data)) > most {
		err = fmt.Errorf("more than %d bytes", most)
	}
	return data, err
}

// IsRegularFile follows symbolic links.
func IsRegularFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}

// RelativePath gives each file one name.
func RelativePath(name string) string {
	abs, absErr := filepath.Abs(name)
	dir, dirErr := os.Getwd()
	if rel, err := filepath.Rel(dir, abs); cmp.Or(absErr, dirErr, err) == nil {
		return rel
	}
	return filepath.Clean(name)
}

// ReadNow reads a file of the work tree.
func ReadNow(name string) ([]byte, error) { return source.ReadFile(context.Background(), "", name) }

// ReadText is ReadNow for a file that the user has named, and whose bytes enter no digest.
func ReadText(name string) ([]byte, error) {
	content, err := ReadNow(name)
	if err != nil {
		return nil, err
	}
	return inputfile.Text(name, content)
}

// RepositoryRoot is the top of the git repository relative to the working directory, or
// "." when there is no repository.
func RepositoryRoot() (root string, found bool) { return RepositoryOf(".") }

// RepositoryOf is RepositoryRoot for a path, which need not exist.
func RepositoryOf(name string) (root string, found bool) {
	dir, err := filepath.Abs(name)
	if err != nil {
		return ".", false
	}
	for ; ; dir = filepath.Dir(dir) {
		if _, err := os.Lstat(filepath.Join(dir, ".git")); err == nil {
			return RelativePath(dir), true
		}
		if dir == filepath.Dir(dir) {
			return ".", false
		}
	}
}

// Below returns the path of name inside of dir, with slashes, if it is there.
func Below(dir, name string) (rest string, ok bool) {
	absoluteDir, dirErr := filepath.Abs(dir)
	absolute, nameErr := filepath.Abs(name)
	rest, err := filepath.Rel(absoluteDir, absolute)
	return filepath.ToSlash(rest), cmp.Or(dirErr, nameErr, err) == nil && filepath.IsLocal(rest)
}
