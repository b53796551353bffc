package lint

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	lintreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/lint"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// lintManifests checks the MachinePools in --filename or --kustomize, and adds the findings to doc. It
// returns the objects, and a record of what was and was not examined. Without those flags, both are nil.
func (o *Options) lintManifests(ctx context.Context, doc *lintreport.Lint) (*model.Snapshot, coverage.Record, error) {
	if !o.FromFiles() {
		return nil, nil, nil
	}
	opts := o.FileOptions()
	opts.Kinds = manifest.Reads
	opts.Inputs = new(coverage.Inputs) // Load records here which files gave no object.
	snapshot, err := source.Load(ctx, opts)
	if err != nil {
		return nil, nil, err
	}
	snapshot = model.MapObjects(snapshot, (*model.Object).WithoutEmptyStatus)
	hasPools := slices.ContainsFunc(snapshot.Kinds(), checkrun.IsMachinePoolKind)
	unlintedModules, err := o.unreadModules(hasPools)
	if err != nil {
		return nil, nil, err
	}
	doc.Result.Merge(manifest.Evaluate(&manifest.Input{New: snapshot, Clock: o.Clock, ClockKnown: o.Now != ""}))
	doc.Result.Merge(model.Result{Findings: model.DuplicateKeyFindings(snapshot.All())})
	// A field with a ${VARIABLE} that has no value cannot be judged, so report the variable instead.
	doc.Result.Findings = model.WithoutPlaceholders(doc.Result.Findings, snapshot.All())
	doc.Result.Merge(model.PlaceholderFindings(snapshot.All()))

	entry := coverage.Entry{
		Check:       coverage.Manifests,
		IfNoSubject: model.NotEvaluated{ID: "input", Because: "the manifests have no MachinePool", How: "pass them with --filename or --kustomize"},
	}
	// After a skipped Part of the input, the result holds for the rest. An unreadable file is worse, since
	// it may hide a Subject of this check: a MachinePool.
	skippedInputs := coverage.NewGaps(coverage.Part, slices.Concat(unlintedModules, opts.Inputs.Lost().Notes())...)
	unreadableFiles := coverage.NewGaps(coverage.Subject, checkrun.UnreadFileNotes(snapshot.Problems())...)
	entry.Result.Gaps = slices.Concat(skippedInputs, unreadableFiles)
	if hasPools || slices.ContainsFunc(snapshot.All(), declaresMachinePools) {
		entry.Result.Examined = snapshot.Objects()
	}

	stats := snapshot.Stats()
	doc.Summary.Read = &stats
	doc.Summary.Objects = snapshot.Objects()
	return snapshot, coverage.Record{entry}, nil
}

// declaresMachinePools reports whether an object is a Cluster or ClusterClass with MachinePools among its workers.
func declaresMachinePools(o *model.Object) bool {
	return !o.Find("spec", "topology", "workers", "machinePools").Blank() || !o.Find("spec", "workers", "machinePools").Blank()
}
