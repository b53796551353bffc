package checkrun

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// The notes of checks that find no subject.
var (
	noPools = checks.NotEvaluated{
		ID: "input", Because: "the input has no Cluster with a topology, no NodePool and no MachinePool", How: "name the manifests with --filename or --kustomize",
	}
	nothingSelected = checks.NotEvaluated{
		ID: "input", Because: "the filters match no object in the input", How: "check --namespace, --selector and --field-selector",
	}
	unusedTemplates = checks.NotEvaluated{
		ID:      "input",
		Because: "no Cluster in the input or the base uses these ClusterClasses and templates, so their effect is unknown",
		How:     "use --base live, or add the folder of the Clusters with --filename",
	}
	noForecast = checks.NotEvaluated{
		ID: "workload-cluster", Because: "no drain is forecast", How: "check the names in --workload",
	}
	noVersions = checks.NotEvaluated{
		ID:      "render-check",
		Because: "there is no RenderPin, and no object with a render version",
		How:     "create a pin with `kubectl rollout-pin render-version init`, or take render out of --checks",
	}
	noModules = checks.NotEvaluated{
		ID: "lint-check", Because: "there is no pool module to lint", How: "list its folder in the setting modules, or take lint out of --checks",
	}
	noStates = checks.NotEvaluated{
		ID: "explain-check", Because: "the input has no pool to explain", How: "name the manifests of the pools, or take explain out of --checks",
	}
)

// openRecord has an entry for each check of the request.
func (req *Request) openRecord() *coverage.Record {
	record := new(coverage.Record)
	record.Open(coverage.Rollouts, noPools)
	if req.Workloads != nil {
		record.Open(coverage.Drains, noForecast)
	}
	if req.runs(RenderGroup) {
		record.Open(coverage.RenderVersions, noVersions)
	}
	if req.runs(LintGroup) {
		record.Open(coverage.Modules, noModules)
	}
	if req.runs(ExplainGroup) {
		record.Open(coverage.PoolStates, noStates)
	}
	return record
}

// coverRollouts records whether the rules about machines had a subject. An unknown verdict is an
// answer too, and says itself what it lacks.
func (req *Request) coverRollouts(doc *report.Check, change *pipeline.Change, gaps []evaluate.Gap, entry *coverage.Entry) {
	if !entry.Silent() {
		return
	}
	if hasAnswer(doc) {
		entry.Examined(1)
		return
	}
	if !req.expectsPools(change, gaps) {
		entry.NotNeeded()
		return
	}

	objects := lists.Concat(change.Scopes, func(s *pipeline.Scope) []*checks.Object { return lists.Filter(s.Desired.All(), s.Reports) })
	present := lists.Map(objects, (*checks.Object).GroupKind)
	switch {
	case len(objects) > 0 && !slices.ContainsFunc(objects, req.Selects):
		entry.Missed(nothingSelected)
		fmt.Fprintln(req.Log, "Nothing to check: "+nothingSelected.Because+".")
	case slices.ContainsFunc(present, PoolKind):
		entry.Examined(1)
	case slices.Contains(present, manifest.ClusterClass), slices.ContainsFunc(present, kinds.IsTemplate):
		entry.Missed(unusedTemplates)
	default:
		fmt.Fprintln(req.Log, "Nothing to check: "+noPools.Because+".")
	}
}

func hasAnswer(doc *report.Check) bool {
	if !doc.Empty() || slices.ContainsFunc(doc.Result.Findings, isAboutInput) {
		return true
	}
	return slices.ContainsFunc(doc.NotEvaluated(), func(n checks.NotEvaluated) bool { return n.ID == "empty-input" })
}

// isAboutInput is false for a finding about what the input lacks.
func isAboutInput(f checks.Finding) bool { return f.Rule != "rollout/only-in-base" }

// expectsPools is false where an input may have pools that were not rendered, and for a hook or
// function, which gets whatever is being delivered.
func (req *Request) expectsPools(change *pipeline.Change, gaps []evaluate.Gap) bool {
	switch req.Source.(type) {
	case Revisions, Files, Cluster:
		mayHidePools := func(g evaluate.Gap) bool { return g.Changed || g.Unit.Definition != nil }
		return !change.MaySkipPools() && !slices.ContainsFunc(gaps, mayHidePools)
	default:
		return false
	}
}
