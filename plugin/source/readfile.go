package source

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/files"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

// ErrAbsent means that a git revision does not have the file.
var ErrAbsent = errors.New("the revision has no such file")

// ReadFile returns the content of a file at the git revision ref, or in the working tree if ref is "".
// Errors name the file as "ref:name".
func ReadFile(ctx context.Context, ref, name string) ([]byte, error) {
	limits := input.WithDefaults(Limits{})
	if ref == "" {
		f, err := os.Open(name)
		if err != nil {
			return nil, input.FileError(name, err)
		}
		defer f.Close()
		return readLimited(f, name, limits.ParseBytes)
	}
	shown := ref + ":" + name
	if filepath.Dir(name) == "." {
		// Most repositories have no settings file, and listing a large revision takes a while.
		if listed, err := git.Run(ctx, ".", "--literal-pathspecs", "ls-tree", "--end-of-options", ref, name); err == nil && listed == "" {
			return nil, fmt.Errorf("%s: %w", shown, ErrAbsent)
		}
	}
	ctx, done := context.WithCancel(ctx)
	defer done()
	rev, inside, err := files.InRevision(ctx, ref, name)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", shown, err)
	}
	f, err := rev.Open(inside)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s: %w", shown, ErrAbsent)
	}
	if err != nil {
		return nil, input.FileError(shown, err)
	}
	defer f.Close()
	return readLimited(f, shown, limits.ParseBytes)
}

func readLimited(r io.Reader, name string, limit int64) ([]byte, error) {
	data, err := inputfile.ReadAtMost(r, limit)
	if err != nil {
		return nil, input.FileError(name, err)
	}
	return data, nil
}
