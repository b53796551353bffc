// Package source reads objects from files, archives, kustomizations, git
// revisions and clusters into snapshots.
//
// The packages below internal do the reading:
//
//   - files finds files in folders, archives, pipes and git revisions, and sends their text to a
//     yamlscan.Stream.
//   - yamlscan, jsonscan cut text into documents, and parse them in parallel with their positions.
//   - cluster lists and watches a cluster.
//   - input, trim hold what those share: limits, errors, and the kinds and fields that are left out.
//
// All text that is not rendered is decoded by package inputfile. Inputs are classified once, by their
// content, and plain manifests are streamed. Unwanted kinds are dropped without being parsed. Errors
// are a manifest.Error internally, and are converted to an Error.
package source

import (
	"context"
	"io"
	"path"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	machine "github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/files"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
)

type (
	// Limits bound the size of the input, so that a hostile or wrong file gives a clear error instead
	// of exhausting the machine. A zero field means its default.
	Limits = input.Limits
	// Error says where and why the input cannot be used. It never quotes the file, which could hold a
	// secret.
	Error = input.Error
)

// ErrLimit is in the chain of every error about a limit of the options.
var ErrLimit = tree.ErrLimit

// Options say what to read and how.
type Options struct {
	// Filenames are files, directories, globs, archives or "-".
	Filenames []string
	// Kustomize is a kustomization directory.
	Kustomize string
	// Revision is a git revision at which the paths are read instead of the
	// working tree; "" means the working tree.
	Revision string
	// Recursive reads subdirectories.
	Recursive bool
	// Ignore lists globs over paths below a directory; "**" stands for any
	// number of directories, and a glob without "/" for a name at any depth.
	Ignore []string
	// Namespace is given to namespaced objects that have none.
	Namespace string
	// Stdin is read for "-".
	Stdin io.Reader
	// Kinds, when not nil, says which kinds matter; documents of other kinds are counted and dropped,
	// if possible without parsing them: then they are not checked for errors either.
	Kinds func(model.GroupKind) bool
	// MachineKinds are the entries of that setting. A reader of wrappers also gets the objects that embed one.
	MachineKinds machine.Set
	// Tolerant lists unreadable files below directories and in archives as
	// problems of the snapshot instead of failing.
	Tolerant bool
	// Workers bounds parallel decoding; 0 means GOMAXPROCS.
	Workers int
	// Variables, if not nil, are substituted for placeholders such as ${NAME}.
	Variables *Variables
	// Follow also reads the rest of the git repository, whose Flux and Argo CD objects may apply the
	// input.
	Follow bool
	// Limits bound what the input may cost.
	Limits Limits
	// Inputs, if not nil, receives what sort of content each named file has.
	Inputs *coverage.Inputs

	// recordings, if not nil, keeps piped input, so that it can be read again.
	recordings files.Recordings
}

// Load reads everything that the options name. It returns the first error in input order, usually an
// *Error.
func Load(ctx context.Context, o Options) (*model.Snapshot, error) {
	s, err := o.renderSnapshot(ctx)
	return s, input.PublicError(err)
}

// Ignored reports whether a path below a directory, or a directory on the way to
// it, matches one of the globs.
func Ignored(globs []string, name string) bool {
	return files.Ignored(globs, path.Clean(name))
}
