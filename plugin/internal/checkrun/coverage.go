package checkrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// coverageRecord says what each requested check examined, so that one which found no input is not mistaken for
// a pass. For example, `--checks lint` in a repository without Terraform modules gets its IfNoSubject note.
// groups has the results of --checks, by the name of the group.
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

// unreadInput lists what the rollout check could not read or render. Each entry says whether it puts the Whole
// answer in doubt, or only the Part that is missing.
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
		coverage.NewGaps(coverage.Part, gapNotes(unrendered, c.change)...),
	)
}

// dryRunCoverage names the objects for which the API server's dry run was inconclusive. Unchanged
// objects need no dry run, so an input without changes counts as examined too.
func dryRunCoverage(evaluation *evaluate.Result) coverage.Result {
	inconclusive := lists.Filter(evaluation.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == "server-dry-run" })
	return coverage.Result{Examined: 1, Gaps: coverage.NewGaps(coverage.Subject, inconclusive...)}
}

// LacksBase reports whether a note says that the KRM function has no base to compare with.
func LacksBase(n model.NotEvaluated) bool { return n.ID == noBaseNote.ID && n.Object == nil }

// The "not evaluated" notes of checks that find nothing to examine.
var (
	noPoolsNote = model.NotEvaluated{
		ID: "input", Because: "the input has no pool", How: "name the manifests with --filename or --kustomize",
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
		How:     GiveBase + ", or pipe the output of the build to `check -f - --base BASE --prune`",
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
		How:     "create a RenderPin with `kubectl rollout-pin render-version init --chart DIR`, or take render out of --checks",
	}
	noModulesNote = model.NotEvaluated{
		ID: "lint-check", Because: "no Terraform module for a MachinePool was found to lint", How: "list the module's folder in the setting modules, or take lint out of --checks",
	}
	noPoolStatesNote = model.NotEvaluated{
		ID: "explain-check", Because: "the input has no pool to explain", How: "name the manifests of the pools, or take explain out of --checks",
	}
)
