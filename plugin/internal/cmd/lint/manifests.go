package lint

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// lintManifests checks the manifests of --filename or --kustomize. Without them it returns nil.
func (o *Options) lintManifests(ctx context.Context, doc *report.Lint) (*model.Snapshot, coverage.Record, error) {
	if !o.FromFiles() {
		return nil, nil, nil
	}
	opts := o.FileOptions()
	opts.Kinds = manifest.Reads
	opts.Inputs = new(coverage.Inputs)
	snapshot, err := source.Load(ctx, opts)
	if err != nil {
		return nil, nil, err
	}
	snapshot = model.MapObjects(snapshot, model.WithoutEmptyStatus)
	hasPools := slices.ContainsFunc(snapshot.Kinds(), checkrun.IsMachinePoolKind)
	unlintedModules, err := o.unreadModules(hasPools)
	if err != nil {
		return nil, nil, err
	}
	doc.Result.Merge(manifest.Evaluate(&manifest.Input{New: snapshot, Clock: o.Clock, ClockKnown: o.Now != ""}))
	doc.Result.Merge(model.Result{Findings: model.DuplicateKeyFindings(snapshot.All())})
	doc.Result.Findings = model.WithoutPlaceholders(doc.Result.Findings, snapshot.All())
	doc.Result.Merge(model.PlaceholderFindings(snapshot.All()))

	entry := coverage.Entry{
		Check:       coverage.Manifests,
		IfNoSubject: model.NotEvaluated{ID: "input", Because: "the manifests have no MachinePool", How: "pass them with --filename or --kustomize"},
	}
	entry.Result.Gaps = slices.Concat(
		coverage.NewGaps(coverage.Part, unlintedModules...),
		coverage.NewGaps(coverage.Part, opts.Inputs.Lost().Notes()...),
		coverage.NewGaps(coverage.Subject, checkrun.UnreadFileNotes(snapshot.Problems())...),
	)
	if hasPools {
		entry.Result.Examined = snapshot.Objects()
	}

	stats := snapshot.Stats()
	doc.Summary.Read = &stats
	doc.Summary.Objects = snapshot.Objects()
	return snapshot, coverage.Record{entry}, nil
}
