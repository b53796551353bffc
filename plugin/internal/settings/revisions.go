package settings

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Revisions reads the settings file of the work tree and of git revisions. A pull request is checked with
// the settings of its base revision, or it could remove "noRollout: true" and pass. Whatever is invalid
// there is skipped with a warning, because an error would also block the pull request that repairs it.
type Revisions struct {
	// Current holds the settings of the work tree, or the configuration of the KRM function.
	Current *config.Loaded
	// FromConfigFlag is true if --config names the settings file.
	FromConfigFlag bool
	// Inputs are the paths whose revisions are compared. Without any, the working directory stands for them.
	Inputs []string
	// Log receives warnings.
	Log io.Writer

	// cachedRef and cached hold the last result of committedAt, which runs git.
	cachedRef string
	cached    committedSettings
	// warned has the warnings that were written, since a run reads its input several times.
	warned sync.Map
}

// committedSettings is the result of reading the settings file of a revision.
type committedSettings struct {
	usable *config.Loaded
	// invalid are the entries that parse but cannot be used, such as a malformed glob.
	invalid []invalidValue
	// problem is the warning about a file that does not parse, for example because of an unknown key.
	problem string
	// skippedKeys are the settings that were skipped or replaced for either reason, in whole or in part.
	skippedKeys []string
}

// At returns the settings at the git revision ref, which a change cannot have edited. It returns the
// current settings without a revision, outside a repository, or if the revision lacks the file of --config.
func (r *Revisions) At(ctx context.Context, ref string) (*config.Loaded, error) {
	committed, applies, err := r.committedAt(ctx, ref)
	if err != nil {
		return nil, err
	}
	if !applies {
		return r.Current, nil
	}
	return committed.usable, nil
}

// committedAt reads the settings at ref. applies is false where the current settings are used instead.
func (r *Revisions) committedAt(ctx context.Context, ref string) (committed committedSettings, applies bool, err error) {
	root, inRepository := workdir.RepositoryRoot()
	switch {
	case ref == "":
		return committedSettings{}, false, nil
	case ref == r.cachedRef:
		return r.cached, true, nil
	case r.FromConfigFlag && !r.isBesideInputs():
		return committedSettings{}, false, nil
	case r.FromConfigFlag:
		data, err := source.ReadFile(ctx, ref, r.Current.File)
		if err != nil { // A file that the revision lacks, such as a download, comes from the CI job.
			return committedSettings{}, false, ctx.Err()
		}
		committed = r.parseCommitted(data, r.Current.File)
	case !inRepository:
		return committedSettings{}, false, nil
	default:
		if committed, err = r.findAtRevision(ctx, ref, root); err != nil {
			return committedSettings{}, false, err
		}
	}

	r.cachedRef = ref
	r.cached = committed
	return committed, true, nil
}

// isBesideInputs reports whether the settings file is in the repository of an input. Another repository, such as a
// submodule of shared settings, may have a branch "main" too, but that is not the base of the change.
func (r *Revisions) isBesideInputs() bool {
	own, _ := workdir.RepositoryOf(filepath.Dir(r.Current.File))
	hasSettings := func(input string) bool {
		root, found := workdir.RepositoryOf(input)
		return found && root == own
	}
	return slices.ContainsFunc(r.Inputs, hasSettings) || len(r.Inputs) == 0 && hasSettings(".")
}

// CheckAddedValues returns an error about the first invalid value of the current settings that the
// revision ref does not have yet.
func (r *Revisions) CheckAddedValues(ctx context.Context, ref string) error {
	base, applies, err := r.committedAt(ctx, ref)
	if err != nil || !applies {
		return err
	}

	for _, value := range invalidValues(r.Current) {
		if !slices.ContainsFunc(base.invalid, value.isSameAs) {
			return value.err
		}
	}
	return nil
}

// IsSkippedAt reports whether the revision ref has an invalid value of a setting, which At has skipped
// or replaced.
func (r *Revisions) IsSkippedAt(ctx context.Context, ref, setting string) bool {
	base, applies, err := r.committedAt(ctx, ref)
	if err != nil || !applies {
		return false
	}
	return slices.Contains(base.skippedKeys, setting)
}

// ProblemAt says why the settings file of the revision ref does not parse as settings, for example
// because of an unknown key, and what At has ignored. It returns "" if the file parses.
func (r *Revisions) ProblemAt(ctx context.Context, ref string) string {
	base, applies, err := r.committedAt(ctx, ref)
	if err != nil || !applies {
		return ""
	}
	return base.problem
}

// WarnOfSkipped says, once, that something of the base revision is skipped because of a problem.
func (r *Revisions) WarnOfSkipped(what string, problem error) {
	r.warnOnce(fmt.Sprintf("warning: %s of the base revision is skipped: %v", what, problem))
}

func (r *Revisions) warnOnce(text string) {
	if _, seen := r.warned.LoadOrStore(text, true); !seen {
		fmt.Fprintln(r.Log, display.Clean(text))
	}
}

// parseCommitted returns what is usable of a settings file that the change cannot repair any more.
func (r *Revisions) parseCommitted(data []byte, name string) committedSettings {
	var skippedKeys []string
	var problem string
	loaded, err := config.Parse(data, name)
	if err != nil {
		loaded, skippedKeys = salvageSettings(data, name)
		problem = describeInvalidFile(name, loaded, skippedKeys, err)
		r.warnOnce(problem)
	}

	invalid := invalidValues(loaded)
	for _, value := range invalid {
		if value.removeFrom(loaded) {
			r.WarnOfSkipped("a value", value.err)
			skippedKeys = append(skippedKeys, value.setting)
		}
	}
	return committedSettings{usable: loaded, invalid: invalid, skippedKeys: skippedKeys, problem: problem}
}

// describeInvalidFile names all skipped keys, because err is only about the first.
func describeInvalidFile(name string, usable *config.Loaded, skippedKeys []string, err error) string {
	const maxKeys = 5

	var consequences, ignored []string
	for _, key := range lists.Distinct(skippedKeys) {
		if strictest, isLimit := strictestValues[key]; isLimit && usesStrictestValue(usable, key) {
			consequences = append(consequences, key+" has its strictest value, "+strictest)
		} else {
			ignored = append(ignored, key)
		}
	}
	if len(ignored) > 0 {
		consequences = append(consequences, "its invalid settings ("+lists.JoinAtMost(ignored, maxKeys)+") were ignored")
	}
	consequence := cmp.Or(strings.Join(consequences, ", and "), "only its valid settings apply")
	return display.Clean(fmt.Sprintf("%s is not valid in the base revision, so %s. The first problem is in %v", name, consequence, err))
}

// usesStrictestValue reports whether the limit with this key has its strictest value. A limit in broken YAML may have
// another, if its value could still be read.
func usesStrictestValue(s *config.Loaded, key string) bool {
	return map[string]bool{
		"noRollout":       Enabled(s.NoRollout),
		"requireApproval": Enabled(s.RequireApproval),
		"gateScaleDown":   Enabled(s.GateScaleDown),
		"maxMachines":     s.MaxMachines != nil && *s.MaxMachines == 0,
	}[key]
}

// InBaseFolder returns what is usable of the settings in a folder that holds a copy of the base. They
// are empty if it has no settings file.
func (r *Revisions) InBaseFolder(dir string) (*config.Loaded, error) {
	name := FileIn(dir)
	if name == "" {
		return &config.Loaded{}, nil
	}
	data, err := workdir.ReadWorkTree(name)
	if err != nil {
		return nil, fmt.Errorf("read settings: %w", err)
	}
	return r.parseCommitted(data, name).usable, nil
}

// InputAt returns the settings with which to render the manifests of a revision, such as the variables
// under "set". Unlike At, it returns the current settings if the revision has no settings file.
func (r *Revisions) InputAt(ctx context.Context, ref string) (*config.Loaded, error) {
	before, err := r.At(ctx, ref)
	if err != nil {
		return nil, err
	}
	if before.File != "" {
		return before, nil
	}
	return r.Current, nil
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
func (r *Revisions) findAtRevision(ctx context.Context, ref, root string) (committedSettings, error) {
	for dir := "."; ; dir = filepath.Join(dir, "..") {
		for _, base := range FileNames {
			name := filepath.Join(dir, base)
			if data, err := source.ReadFile(ctx, ref, name); err == nil {
				return r.parseCommitted(data, name), nil
			}
		}
		if dir == root {
			return committedSettings{usable: &config.Loaded{}}, ctx.Err()
		}
	}
}

// FileNames are the names of a settings file, in the order in which they are tried.
var FileNames = []string{config.FileName, ".rollout-pin.yml"}

// Enabled reports whether a setting is set and true.
func Enabled(setting *bool) bool { return setting != nil && *setting }
