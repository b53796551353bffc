// Package settings reads the settings file and the values of variables at a git revision.
package settings

import (
	"context"
	"fmt"
	"io"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Revisions reads the settings of the work tree and of git revisions.
type Revisions struct {
	// Current holds the settings of the work tree, or the configuration of the KRM function.
	Current *config.Loaded
	// FromConfigFlag is true if --config names the settings file.
	FromConfigFlag bool
	// Log receives warnings.
	Log io.Writer

	// cachedRef and cached hold the last result of At, which runs git.
	cachedRef string
	cached    *config.Loaded
}

// At returns the settings at the git revision ref, which a change cannot have edited. It returns the
// current settings with --config, without a revision, or outside a repository.
func (r *Revisions) At(ctx context.Context, ref string) (*config.Loaded, error) {
	root, inRepository := workdir.RepositoryRoot()
	if ref == "" || r.FromConfigFlag || !inRepository {
		return r.Current, nil
	}
	if ref == r.cachedRef {
		return r.cached, nil
	}
	settings, err := r.findAtRevision(ctx, ref, root)
	if err == nil {
		r.cachedRef = ref
		r.cached = settings
	}
	return settings, err
}

// InputAt is like At, for settings that are part of a revision's input, such as "set". It differs in
// two ways: it reads the file of --config from the revision too, and it falls back to the current
// settings if the revision has none.
func (r *Revisions) InputAt(ctx context.Context, ref string) (*config.Loaded, error) {
	current := r.Current
	if ref == "" {
		return current, nil
	}
	if r.FromConfigFlag {
		data, readErr := source.ReadFile(ctx, ref, current.File)
		before, parseErr := config.Parse(data, current.File)
		if readErr == nil && parseErr == nil {
			return before, nil
		}
		return current, nil
	}
	before, err := r.At(ctx, ref)
	if err != nil || before.File != "" {
		return before, err
	}
	return current, nil
}

// FileIn returns the settings file in dir, or "" if there is none.
func FileIn(dir string) string {
	for _, base := range FileNames {
		if name := filepath.Join(dir, base); workdir.IsRegularFile(name) {
			return name
		}
	}
	return ""
}

// findAtRevision searches for the settings file at ref, from the working directory up to root. The
// current path cannot be reused, because the change may have added, moved or deleted the file.
func (r *Revisions) findAtRevision(ctx context.Context, ref, root string) (*config.Loaded, error) {
	for dir := "."; ; dir = filepath.Join(dir, "..") {
		for _, base := range FileNames {
			name := filepath.Join(dir, base)
			data, err := source.ReadFile(ctx, ref, name)
			if err != nil {
				continue
			}
			if settings, err := config.Parse(data, name); err == nil {
				return settings, nil
			}
			// A change that repairs the settings must be able to pass, but broken settings must not
			// switch the gate off.
			fmt.Fprintf(r.Log, "%s is not valid in the base revision; only its valid settings apply.\n", name)
			return salvageSettings(data, name), nil
		}
		if dir == root {
			return &config.Loaded{}, ctx.Err()
		}
	}
}

// FileNames are the names of a settings file, in the order in which they are tried.
var FileNames = []string{config.FileName, ".rollout-pin.yml"}

// Enabled reports whether a setting is set and true.
func Enabled(setting *bool) bool { return setting != nil && *setting }
