package source

import (
	"cmp"
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/files"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/yamlscan"
)

// stream reads the files as plain manifests, and reports whether it skipped folders that need
// rendering. Piped input, such as the output of `kustomize build`, is recorded, because it may need a second pass:
//
//   - It has both a pool with ${VERSION}, and the Flux Kustomization whose postBuild defines that.
//   - The kind filter has dropped every object; see withTrackedObject.
//
// A caller that substitutes no variables, such as explain, always gets a single pass.
func (o Options) stream(ctx context.Context) (pipeline.Streamed, error) {
	if o.Variables == nil {
		return loadPlainManifests(ctx, o)
	}

	o.Variables = o.Variables.forStream() // a copy, so that postBuild values do not leak into the next input
	o.recordings = files.Recordings{}     // filled by the first pass, and replayed by the second
	streamed, err := loadPlainManifests(ctx, o)
	if err != nil || !o.recordings.Replayable() {
		return streamed, err
	}

	if o.Variables.adoptPostBuildValues(streamed.Objects) { // It has found values.
		return loadPlainManifests(ctx, o)
	}
	if o.Follow { // The run looks for owners in Flux or Argo CD.
		return o.withTrackedObject(ctx, streamed), nil
	}
	return streamed, nil
}

// withTrackedObject handles piped manifests that have none of the wanted kinds:
//
//  1. A change deletes the last pool of an Argo CD Application.
//  2. CI pipes in the Application's remaining manifests, and the kind filter drops them all.
//  3. Nothing shows which Application they belong to, so the deletion would go unnoticed.
//
// So it reads the pipe again without the filter, and keeps one object that Flux or Argo CD has marked
// with the name of its owner.
func (o Options) withTrackedObject(ctx context.Context, streamed pipeline.Streamed) pipeline.Streamed {
	mayBeTracked := func(gk model.GroupKind) bool { return gk != model.CRDKind } // Argo CD does not mark CRDs
	if slices.ContainsFunc(streamed.Objects.Kinds(), mayBeTracked) {
		return streamed
	}
	o.Kinds = nil
	unfiltered, err := loadPlainManifests(ctx, o)
	if err != nil {
		return streamed // dropped kinds are not checked for errors
	}
	for _, tracked := range unfiltered.Objects.Every() {
		if inventory.MayNameUnit([]*model.Object{tracked}) {
			isRedundant := func(other *model.Object) bool { return other != tracked && other.GroupKind() != model.CRDKind }
			unfiltered.Objects = unfiltered.Objects.Without(isRedundant)
			return unfiltered
		}
	}
	return streamed
}

// loadPlainManifests makes one pass over the input, and collects the objects of the wanted kinds.
func loadPlainManifests(ctx context.Context, o Options) (pipeline.Streamed, error) {
	if o.Kinds != nil {
		o.Kinds = memoizeKinds(o.Kinds)
	}
	b, shapes := model.NewBuilder(), new(tree.Shapes)
	m := &yamlscan.Merger{
		Document: func(file string, index int, d yamlscan.Document) error {
			c := collector{namespace: o.Namespace, kinds: o.Kinds, machineKinds: o.MachineKinds, variables: o.Variables, shapes: shapes, hasYttCode: d.HasYttCode, origin: model.Origin{File: file, Document: index, Template: d.Template}}
			c.addDocument(d)
			c.out.addTo(b)
			return c.err
		},
		Problem: func(e *Error) {
			b.Problem(model.Problem{
				Position: e.Position,
				Message:  e.Problem,
				How:      cmp.Or(e.How, "repair the file, or leave it out with --ignore if it affects no machines"),
			})
		},
	}
	summary, err := read(ctx, o, m, asObjects)
	if err != nil {
		return pipeline.Streamed{}, cmp.Or(earlierArchiveError(summary.Sources), err)
	}
	m.Stats.SkippedFiles += summary.Skipped
	b.Count(m.Stats)
	s := b.Snapshot()

	// Broken YAML that mentions no wanted kind was ignored, but a check must not pass on that alone.
	hasFoldersToRender := summary.Unrendered
	nothingToCheck := s.Objects() == 0 && !hasFoldersToRender
	if nothingToCheck && m.IgnoredError != nil && !o.Tolerant {
		return pipeline.Streamed{}, m.IgnoredError
	}
	return pipeline.Streamed{Objects: s, Unrendered: summary.Unrendered, Sources: summary.Sources}, nil
}

// earlierArchiveError returns the first error in an archive of plain manifests. It did not end the run
// at once, because the archive might have been a chart, whose templates need not parse.
func earlierArchiveError(sources []*pipeline.Source) error {
	for _, source := range sources {
		if source.Fault != nil && !source.Unrendered {
			return source.Fault
		}
	}
	return nil
}

// Values for the last parameter of read.
const asObjects, asDocuments = true, false

// read sends the documents that the options name to m. If objects is set, unwanted
// kinds are dropped and long lists are parsed item by item.
func read(ctx context.Context, o Options, m *yamlscan.Merger, objects bool) (files.Summary, error) {
	o.Limits = input.WithDefaults(o.Limits)
	scanning := yamlscan.Options{Limits: o.Limits, Workers: o.Workers, Objects: objects}
	if objects {
		scanning.Drop = input.UnwantedUnlessWrapping(o.Kinds, o.MachineKinds)
	}
	stream := yamlscan.NewStream(scanning)

	if o.Kustomize != "" {
		send := func(ctx context.Context) error { return o.sendKustomization(ctx, stream) }
		return files.Summary{}, stream.Run(ctx, send, m)
	}

	// An input may hold the error message of the command that should have produced it. Such messages are
	// recognized, unless the caller wants only raw documents.
	wantsSummaryOfEachFile := o.Inputs != nil
	recognizesCommandErrors := objects || wantsSummaryOfEachFile
	r := files.NewReader(files.Options{
		Filenames:  o.Filenames,
		Revision:   o.Revision,
		Recursive:  o.Recursive,
		Ignore:     o.Ignore,
		Stdin:      o.Stdin,
		Tolerant:   o.Tolerant,
		Limits:     o.Limits,
		Objects:    objects,
		Verbatim:   !recognizesCommandErrors,
		Recordings: o.recordings,
	}, stream)
	err := stream.Run(ctx, r.Read, m)
	if wantsSummaryOfEachFile {
		*o.Inputs = r.Inputs
	}
	return r.Summary, err
}
