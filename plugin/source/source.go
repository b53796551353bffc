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
// Text passes through package inputfile, unless it is a render. Inputs are classified once, by their
// content, and plain input is streamed. Kinds that cannot matter are dropped without being parsed. A fault is a
// manifest.Error with a position; Error remains because it is exported.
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
	// Limits bound what input may cost, so that a hostile or a mistaken file ends in a clear
	// error instead of an exhausted machine. A zero field stands for its default.
	Limits = input.Limits
	// Error says which place of the input cannot be used and why. Its text never holds
	// content of the file: that could be a secret.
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
	// Kinds, when not nil, says which kinds matter; documents of other kinds
	// are counted and dropped, if possible without parsing them: then they are
	// not checked for errors either.
	Kinds func(model.GroupKind) bool
	// Tolerant lists unreadable files below directories and in archives as
	// problems of the snapshot instead of failing.
	Tolerant bool
	// Workers bounds parallel decoding; 0 means GOMAXPROCS.
	Workers int
	// Variables, when not nil, fill placeholders such as ${NAME} in.
	Variables *Variables
	// Follow takes the rest of the git repository into account, whose Flux and Argo CD
	// objects may deliver the input.
	Follow bool
	// Retarget has no effect of its own: whatever a Flux Kustomization builds is put into
	// its targetNamespace.
	Retarget bool
	// Limits bound what the input may cost.
	Limits Limits
	// Inputs, unless nil, is told what the named files hold. It is for the commands of this module.
	Inputs *coverage.Inputs

	// recordings, unless nil, keep what comes from pipes.
	recordings files.Recordings
}

// Load reads everything that the options name. The first thing in input order
// that cannot be read is the error, usually an *Error.
func Load(ctx context.Context, o Options) (*model.Snapshot, error) {
	s, err := o.rendered(ctx)
	return s, input.PublicError(err)
}

// stream reads the files as plain manifests. It leaves out folders that have to be
// rendered, and reports whether there are any.
func (o Options) stream(ctx context.Context) (pipeline.Streamed, error) {
	if o.Variables == nil {
		return loadOnce(ctx, o)
	}
	o.Variables, o.recordings = o.Variables.forStream(), files.Recordings{}
	streamed, err := loadOnce(ctx, o)
	switch {
	case err != nil, !o.recordings.Replayable():
		return streamed, err
	case o.Variables.assume(streamed.Objects):
		return loadOnce(ctx, o)
	case o.Follow:
		return o.withTrackedObject(ctx, streamed), nil
	}
	return streamed, nil
}

// withTrackedObject adds one object of a dropped kind, if only its tracking labels can name the
// unit that was piped. Otherwise a unit with nothing left but workloads would lose its last pool unseen.
func (o Options) withTrackedObject(ctx context.Context, streamed pipeline.Streamed) pipeline.Streamed {
	mayBeMarked := func(gk model.GroupKind) bool { return gk != manifest.CRD } // Argo CD does not mark CRDs
	if slices.ContainsFunc(streamed.Objects.Kinds(), mayBeMarked) {
		return streamed
	}
	o.Kinds = nil
	whole, err := loadOnce(ctx, o)
	if err != nil {
		return streamed // dropped kinds are not checked for errors
	}
	for _, tracked := range whole.Objects.Every() {
		if inventory.MayNameUnit([]*model.Object{tracked}) {
			whole.Objects = whole.Objects.Without(func(other *model.Object) bool { return other != tracked && other.GroupKind() != manifest.CRD })
			return whole
		}
	}
	return streamed
}

func loadOnce(ctx context.Context, o Options) (pipeline.Streamed, error) {
	if o.Kinds != nil {
		o.Kinds = askedOnce(o.Kinds)
	}
	b, shapes := model.NewBuilder(), new(tree.Shapes)
	m := &yamlscan.Merger{
		Document: func(file string, index int, d yamlscan.Document) error {
			c := collector{namespace: o.Namespace, kinds: o.Kinds, variables: o.Variables, shapes: shapes, origin: model.Origin{File: file, Document: index, Template: d.Template}}
			c.document(d)
			c.out.add(b)
			return c.err
		},
		Problem: func(e *Error) {
			b.Problem(model.Problem{Position: e.Position, Message: e.Problem, How: cmp.Or(e.How, "repair the file, or leave it out with --ignore"), Idle: e.Idle})
		},
	}
	summary, err := read(ctx, o, m, true)
	if err != nil {
		for _, source := range summary.Sources {
			if source.Fault != nil && !source.Unrendered {
				return pipeline.Streamed{}, source.Fault // it came first
			}
		}
		return pipeline.Streamed{}, err
	}
	m.Stats.SkippedFiles += summary.Skipped
	b.Count(m.Stats)
	s := b.Snapshot()
	if s.Objects() == 0 && m.Beside != nil && !o.Tolerant && !summary.Unrendered {
		return pipeline.Streamed{}, m.Beside // a gate that gets nothing but this must not open
	}
	return pipeline.Streamed{Objects: s, Unrendered: summary.Unrendered, Sources: summary.Sources}, nil
}

// read runs the reader of the options against a merger. Objects says that
// documents matter only as objects: then unwanted kinds are dropped and long
// lists come in parts.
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
