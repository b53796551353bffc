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

// coverageRecord has an entry for each requested check, also for one that did not run. groups has the
// results of --checks, by the name of the group.
func (req *Request) coverageRecord(rollouts, dryRuns, drains coverage.Result, groups map[string]coverage.Result) coverage.Record {
	record := coverage.Record{{Check: coverage.Rollouts, Result: rollouts, IfNoSubject: noPoolsNoteFor(req.Source)}}
	if req.Schemas.ServerDryRun {
		record = append(record, coverage.Entry{Check: coverage.DryRuns, Result: dryRuns})
	}
	if req.Workloads != nil {
		record = append(record, coverage.Entry{Check: coverage.Drains, Result: drains, IfNoSubject: noForecastNote})
	}
	if req.runsGroup(RenderGroup) {
		record = append(record, coverage.Entry{Check: coverage.RenderVersions, Result: groups[RenderGroup], IfNoSubject: noVersionsNote})
	}
	if req.runsGroup(LintGroup) {
		record = append(record, coverage.Entry{Check: coverage.Modules, Result: groups[LintGroup], IfNoSubject: noModulesNote})
	}
	if req.runsGroup(ExplainGroup) {
		record = append(record, coverage.Entry{Check: coverage.PoolStates, Result: groups[ExplainGroup], IfNoSubject: noPoolStatesNote})
	}
	return record
}

func noPoolsNoteFor(from Source) model.NotEvaluated {
	switch from.(type) {
	case Items:
		return noPoolsInItemsNote
	case *Sync:
		return noPoolsInSyncNote
	}
	return noPoolsNote
}

// rolloutCoverage says whether the rollout check examined pools. A report without verdicts may mean that
// the change concerns no pool, which is a pass, or that the user named the wrong folder, which is not.
// selectorNotes are about the selectors that match nothing.
func (req *Request) rolloutCoverage(doc *report.Check, input *wholeInput, evaluation *evaluate.Result, selectorNotes []model.NotEvaluated) coverage.Result {
	c := input.first
	switch {
	case len(selectorNotes) > 0:
		return coverage.Missed(selectorNotes...)
	case req.PoolsOptional && doc.Empty():
		return coverage.Result{NotNeeded: true}
	case c.baseUnknown:
		return coverage.Missed(noBaseNote)
	case !doc.Empty(): // even an unknown verdict counts, since it names what it lacks
		return coverage.Result{Examined: 1}
	case c.poolsElsewhere: // another Kustomization or Application applies the pools
		return coverage.Result{NotNeeded: true}
	case changesOtherFolders(c.change) && !input.isKnownToHavePools(req.Policy.options.Fetch):
		// Probably the wrong folder was named, even if an unrendered add-on might hide pools.
		return req.coverageByKinds(c.change)
	case slices.ContainsFunc(evaluation.Gaps, mayHidePools), input.maySkipPools():
		return coverage.Result{NotNeeded: true} // the input may have pools, in parts that were not rendered
	}
	return req.coverageByKinds(c.change)
}

// unreadInput lists what the rollout check could not read or render. The extent is Whole if the verdict
// of any pool may depend on it.
func (req *Request) unreadInput(c *comparison, evaluation *evaluate.Result) []coverage.Gap {
	unreadFileExtent := coverage.Part
	if req.Policy.IsGated() && c.change.HasBase() {
		unreadFileExtent = coverage.Whole // a gate assumes that an unreadable file may hold any pool
	}
	unrendered := lists.Filter(evaluation.Gaps, func(g evaluate.Gap) bool { return req.needsGapNote(g, c.change) })

	return slices.Concat(
		coverage.NewGaps(coverage.Whole, evaluation.MissingEvidence...),
		coverage.NewGaps(coverage.Part, c.emptyInputNotes...),
		coverage.NewGaps(unreadFileExtent, UnreadFileNotes(c.change.Problems())...),
		coverage.NewGaps(coverage.Part, lists.Map(unrendered, gapNote)...),
	)
}

// dryRunCoverage names the objects for which the API server's dry run was inconclusive. Unchanged
// objects need no dry run, so an input without changes counts as examined too.
func dryRunCoverage(evaluation *evaluate.Result) coverage.Result {
	inconclusive := lists.Filter(evaluation.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == "server-dry-run" })
	return coverage.Result{Examined: 1, Gaps: coverage.NewGaps(coverage.Subject, inconclusive...)}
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

// coverageByKinds decides by the kinds in the input, for a report without verdicts. The result is empty
// if there is no pool, class or template.
func (req *Request) coverageByKinds(change *pipeline.Change) coverage.Result {
	objects := reportedObjects(change)
	selected := lists.Map(lists.Filter(objects, req.Selects), (*model.Object).GroupKind)
	switch {
	case len(objects) > 0 && len(selected) == 0:
		return coverage.Missed(nothingSelectedNote)
	case slices.ContainsFunc(selected, IsMachinePoolKind):
		return coverage.Result{Examined: 1}
	case slices.Contains(selected, manifest.ClusterClass), slices.ContainsFunc(selected, kinds.IsTemplate):
		return coverage.Missed(unusedTemplatesNote)
	}
	return coverage.Result{}
}
