package checkrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// LacksBase reports whether a note says that the KRM function has no base to compare with.
func LacksBase(n model.NotEvaluated) bool { return n.ID == noBaseNote.ID && n.Object == nil }

// The "not evaluated" notes of checks that find nothing to examine.
var (
	noPoolsNote = model.NotEvaluated{
		ID: "input", Because: "the input has no Cluster with a topology, no NodePool and no MachinePool", How: "name the manifests with --filename or --kustomize",
	}
	noPoolsInItemsNote = model.NotEvaluated{
		ID: "input", Because: "the function's input has no Cluster, pool or control plane", How: "add the function to the kustomization that builds the pools",
	}
	noPoolsInSyncNote = model.NotEvaluated{
		ID: "input", Because: "the revision has no pools", How: "run the preflight for the Kustomization or Application that applies the pools",
	}
	noBaseNote = model.NotEvaluated{
		ID:      "persisted-is-live",
		Because: "the function has no base, so rules that compare with the previous state are not evaluated",
		How:     GiveBase + ", or pipe the output of the build to `check -f - --base BASE`",
	}
	nothingSelectedNote = model.NotEvaluated{
		ID: "input", Because: "the filters match no object in the input", How: "check --namespace, --selector and --field-selector",
	}
	unusedTemplatesNote = model.NotEvaluated{
		ID:      "input",
		Because: "no Cluster in the input or the base uses these ClusterClasses and templates, so their effect is unknown",
		How:     "use --base live, or add the folder of the Clusters with --filename",
	}
	noForecastNote = model.NotEvaluated{
		ID: "workload-cluster", Because: "no drain was forecast for any pool", How: "check that the cluster names in --workload match your Clusters",
	}
	noVersionsNote = model.NotEvaluated{
		ID:      "render-check",
		Because: "there is no RenderPin, and no object with a render version",
		How:     "create a RenderPin with `kubectl rollout-pin render-version init`, or take render out of --checks",
	}
	noModulesNote = model.NotEvaluated{
		ID: "lint-check", Because: "no Terraform module for a MachinePool was found to lint", How: "list the module's folder in the setting modules, or take lint out of --checks",
	}
	noPoolStatesNote = model.NotEvaluated{
		ID: "explain-check", Because: "the input has no pool to explain", How: "name the manifests of the pools, or take explain out of --checks",
	}
)

// newCoverageRecord opens an entry for each requested check, so that no check can pass by examining
// nothing. The check must then call Examined, NotNeeded (the change does not concern it) or Missed
// (input is lacking) on its entry. If it calls none, the report shows the note that was given to Open.
func (req *Request) newCoverageRecord() *coverage.Record {
	record := new(coverage.Record)
	switch req.Source.(type) {
	case Items:
		record.Open(coverage.Rollouts, noPoolsInItemsNote)
	case *Sync:
		record.Open(coverage.Rollouts, noPoolsInSyncNote)
	default:
		record.Open(coverage.Rollouts, noPoolsNote)
	}

	if req.Schemas.ServerDryRun {
		record.Open(coverage.DryRuns, model.NotEvaluated{}) // recordDryRunCoverage always fills the entry
	}
	if req.Workloads != nil {
		record.Open(coverage.Drains, noForecastNote)
	}
	if req.runsGroup(RenderGroup) {
		record.Open(coverage.RenderVersions, noVersionsNote)
	}
	if req.runsGroup(LintGroup) {
		record.Open(coverage.Modules, noModulesNote)
	}
	if req.runsGroup(ExplainGroup) {
		record.Open(coverage.PoolStates, noPoolStatesNote)
	}
	return record
}

// recordRolloutCoverage records whether the rollout check examined pools, was not needed or lacked
// input. It also records the gaps (parts that could not be read or rendered).
func (req *Request) recordRolloutCoverage(doc *report.Check, input *wholeInput, evaluation *evaluate.Result, entry *coverage.Entry) {
	c := input.first
	switch {
	case !entry.HasNoReport(): // checkSelectors has recorded that a selector matches nothing
	case req.PoolsOptional && doc.Empty():
		entry.NotNeeded()
	case c.baseUnknown:
		entry.Missed(noBaseNote)
	case !doc.Empty(): // even an unknown verdict counts, since it names what it lacks
		entry.Examined(1)
	case c.poolsElsewhere: // another Kustomization or Application applies the pools
		entry.NotNeeded()
	case changesOtherFolders(c.change) && !input.isKnownToHavePools(req.Policy.options.Fetch):
		// Probably the wrong folder was named, even if an unrendered add-on might hide pools.
		req.recordCoverageByObjects(c.change, entry)
	case slices.ContainsFunc(evaluation.Gaps, mayHidePools), input.maySkipPools():
		entry.NotNeeded() // the input may have pools, in parts that were not rendered
	default:
		req.recordCoverageByObjects(c.change, entry)
	}

	// Whole means that any pool may be affected, and Part that only a part of the input is missing.
	entry.AddGaps(coverage.Whole, evaluation.MissingEvidence...)
	entry.AddGaps(coverage.Part, c.emptyInputNotes...)

	unreadScope := coverage.Part
	if req.Policy.IsGated() && c.change.HasBase() {
		unreadScope = coverage.Whole // a gate assumes that an unreadable file may hold any pool
	}
	entry.AddGaps(unreadScope, UnreadFileNotes(c.change.Problems())...)

	for _, g := range evaluation.Gaps {
		if req.needsGapNote(g, c.change) {
			entry.AddGaps(coverage.Part, gapNote(g))
		}
	}
}

// recordDryRunCoverage records the objects for which the API server's dry run was inconclusive. The entry is
// nil without --server-dry-run.
func recordDryRunCoverage(evaluation *evaluate.Result, entry *coverage.Entry) {
	if entry == nil {
		return
	}
	entry.Examined(1) // unchanged objects need no dry run, so an input without changes is complete too
	entry.Missed(lists.Filter(evaluation.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == "server-dry-run" })...)
}

// changesOtherFolders reports whether files change outside the named paths, which may roll pools.
func changesOtherFolders(change *pipeline.Change) bool {
	for _, file := range change.Files {
		if file.Selected() || file.Ignored() {
			continue
		}
		if !file.IsDocumentation() && !file.IsSettings() {
			return true
		}
	}
	return false
}

// mayHidePools reports whether an unrendered part is changed, or belongs to a Flux or Argo CD object.
func mayHidePools(g evaluate.Gap) bool { return g.Changed || g.Unit.Definition != nil }

// recordCoverageByObjects fills the entry by the kinds in the input, for a report without verdicts. It
// leaves the entry empty if there is no pool, class or template.
func (req *Request) recordCoverageByObjects(change *pipeline.Change, entry *coverage.Entry) {
	objects := reportedObjects(change)
	selected := lists.Map(lists.Filter(objects, req.Selects), (*model.Object).GroupKind)
	switch {
	case len(objects) > 0 && len(selected) == 0:
		entry.Missed(nothingSelectedNote)
	case slices.ContainsFunc(selected, IsMachinePoolKind):
		entry.Examined(1)
	case slices.Contains(selected, manifest.ClusterClass), slices.ContainsFunc(selected, kinds.IsTemplate):
		entry.Missed(unusedTemplatesNote)
	}
}
