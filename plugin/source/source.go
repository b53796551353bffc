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
// are a manifest.Error internally, and are converted to the public Error.
//
// This package is kept for compatibility. New programs should use package plugin.
package source

import (
	"cmp"
	"context"
	"io"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/files"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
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
	// Retarget has no effect. A Flux Kustomization's targetNamespace is always applied.
	Retarget bool
	// Limits bound what the input may cost.
	Limits Limits
	// Inputs, if not nil, receives what sort of content each named file has. It is for this module's
	// commands.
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

// stream reads the files as plain manifests, and reports whether it skipped folders that need
// rendering. Piped input is read a second time if a Flux Kustomization in it defines postBuild
// variables.
func (o Options) stream(ctx context.Context) (pipeline.Streamed, error) {
	if o.Variables == nil {
		return loadOnce(ctx, o)
	}
	o.Variables = o.Variables.forStream()
	o.recordings = files.Recordings{}
	streamed, err := loadOnce(ctx, o)
	switch {
	case err != nil, !o.recordings.Replayable():
		return streamed, err
	case o.Variables.adoptPostBuildValues(streamed.Objects):
		return loadOnce(ctx, o)
	case o.Follow:
		return o.withTrackedObject(ctx, streamed), nil
	}
	return streamed, nil
}

// withTrackedObject handles piped output that has none of the wanted kinds. It adds one object whose
// Flux or Argo CD labels show which unit (such as an Application) the output belongs to. Otherwise the
// deletion of that unit's last pool would go unnoticed.
func (o Options) withTrackedObject(ctx context.Context, streamed pipeline.Streamed) pipeline.Streamed {
	mayBeTracked := func(gk model.GroupKind) bool { return gk != manifest.CRD } // Argo CD does not mark CRDs
	if slices.ContainsFunc(streamed.Objects.Kinds(), mayBeTracked) {
		return streamed
	}
	o.Kinds = nil
	unfiltered, err := loadOnce(ctx, o)
	if err != nil {
		return streamed // dropped kinds are not checked for errors
	}
	for _, tracked := range unfiltered.Objects.Every() {
		if inventory.MayNameUnit([]*model.Object{tracked}) {
			unfiltered.Objects = unfiltered.Objects.Without(func(other *model.Object) bool { return other != tracked && other.GroupKind() != manifest.CRD })
			return unfiltered
		}
	}
	return streamed
}

func loadOnce(ctx context.Context, o Options) (pipeline.Streamed, error) {
	if o.Kinds != nil {
		o.Kinds = memoizeKinds(o.Kinds)
	}
	b, shapes := model.NewBuilder(), new(tree.Shapes)
	m := &yamlscan.Merger{
		Document: func(file string, index int, d yamlscan.Document) error {
			c := collector{namespace: o.Namespace, kinds: o.Kinds, variables: o.Variables, shapes: shapes, origin: model.Origin{File: file, Document: index, Template: d.Template}}
			c.addDocument(d)
			c.out.addTo(b)
			return c.err
		},
		Problem: func(e *Error) {
			b.Problem(model.Problem{Position: e.Position, Message: e.Problem, How: cmp.Or(e.How, "repair the file, or leave it out with --ignore if it affects no machines"), Idle: e.Idle})
		},
	}
	summary, err := read(ctx, o, m, asObjects)
	if err != nil {
		// An error in an archive is only recorded at first, since the archive may need rendering.
		for _, source := range summary.Sources {
			if source.Fault != nil && !source.Unrendered {
				return pipeline.Streamed{}, source.Fault // the earlier error
			}
		}
		return pipeline.Streamed{}, err
	}
	m.Stats.SkippedFiles += summary.Skipped
	b.Count(m.Stats)
	s := b.Snapshot()
	if s.Objects() == 0 && m.IgnoredError != nil && !o.Tolerant && !summary.Unrendered {
		return pipeline.Streamed{}, m.IgnoredError // a check must not pass if its only input is broken
	}
	return pipeline.Streamed{Objects: s, Unrendered: summary.Unrendered, Sources: summary.Sources}, nil
}

// Values for the last parameter of read.
const asObjects, asDocuments = true, false

// read sends the documents that the options name to m. If objects is set, unwanted
// kinds are dropped and long lists are parsed item by item.
func read(ctx context.Context, o Options, m *yamlscan.Merger, objects bool) (files.Summary, error) {
	o.Limits = input.WithDefaults(o.Limits)
	scanning := yamlscan.Options{Limits: o.Limits, Workers: o.Workers, Objects: objects}
	if objects {
		scanning.Drop = input.Unwanted(o.Kinds)
	}
	stream := yamlscan.NewStream(scanning)

	if o.Kustomize != "" {
		send := func(ctx context.Context) error { return o.sendKustomization(ctx, stream) }
		return files.Summary{}, stream.Run(ctx, send, m)
	}

	r := files.NewReader(files.Options{
		Filenames:  o.Filenames,
		Revision:   o.Revision,
		Recursive:  o.Recursive,
		Ignore:     o.Ignore,
		Stdin:      o.Stdin,
		Tolerant:   o.Tolerant,
		Limits:     o.Limits,
		Objects:    objects,
		Verbatim:   !objects && o.Inputs == nil,
		Recordings: o.recordings,
	}, stream)
	err := stream.Run(ctx, r.Read, m)
	if o.Inputs != nil {
		*o.Inputs = r.Inputs
	}
	return r.Summary, err
}

// Ignored reports whether a path below a directory, or a directory on the way to
// it, matches one of the globs.
func Ignored(globs []string, name string) bool {
	return files.Ignored(globs, path.Clean(name))
}
