package explainrun

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

// finishedReport is the result of the reporting stage.
type finishedReport struct {
	doc *explain.Explain
	// undecidedStates counts the pools that --state has left out, although they may be in such a state.
	undecidedStates int
}

// finalReport turns an explanation into a report, with filters and suppressions applied. It does not
// read the cluster. The findings of the explained pools are extended and marked in place.
func finalReport(req *Request, explained explanation) (finishedReport, error) {
	// The findings of --upgrade come before the filter, because --rolls selects by them.
	addUpgradeFindings(req, explained)
	shown, undecidedStates := req.Filter.apply(explained)

	// A named Machine gets a section in its pool's report, but reports about Secrets replace the pools.
	assessNamedMachines(shown)
	secrets := judgeNamedSecrets(shown)
	if len(secrets) > 0 {
		shown = shown.keepPools(func(o *model.Object) bool { return o.GroupKind() != model.NodePoolKind })
	}

	doc := buildReport(req, shown)
	doc.Secrets = secrets
	assignFindings(shown, doc.Result.Findings)

	// Suppressions need all findings, and --issues needs the suppressions.
	inputs := suppression.RunInputs{
		Clock:      req.Now,
		Snapshots:  []*model.Snapshot{shown.scope.snapshot},
		Identities: identitiesOf(shown.scope.snapshot),
		Covers:     shown.scope.covers,
	}
	if err := req.Suppressions.Apply(doc, inputs); err != nil {
		return finishedReport{}, err
	}
	if req.Filter.Issues {
		doc.OnlyIssues()
	}
	return finishedReport{doc: doc, undecidedStates: undecidedStates}, nil
}

// buildReport returns the report of all explained pools, with notes about what was not examined.
func buildReport(req *Request, explained explanation) *explain.Explain {
	snapshot := explained.scope.snapshot
	doc := &explain.Explain{
		At:           req.Now,
		Table:        req.Table,
		Past:         req.History,
		Shard:        req.Shard,
		Pools:        explained.nodePools,
		ClusterPools: explained.clusterAPIPools,
		Rows:         explained.rows,
		Since:        explained.comparison,
		Read:         new(snapshot.Stats()),
		Unreadable:   unreadableKinds(snapshot),
	}
	doc.Clusters = explained.emptyClusters
	for _, r := range explained.stuckClusters {
		explain.AddStuckClusters(doc, explain.NewStuckCluster(r, explained.inputFlags))
	}
	doc.Others = explained.observationsOutsidePools

	result := &doc.Result
	result.Findings = lists.FlatMap(explained.emptyClusters, clusterFindings)
	result.NotEvaluated = append(result.NotEvaluated, coverageNotes(req, explained)...)
	result.NotEvaluated = append(result.NotEvaluated, explained.unread.workloadClusters...)
	result.NotEvaluated = append(result.NotEvaluated, explained.unread.trustBundles...)
	result.Merge(upgradeResult(req, explained.scope))
	result.NotEvaluated = append(result.NotEvaluated, newerControllerNotes(explained)...)
	result.NotEvaluated = append(result.NotEvaluated, explained.unread.machineObjects...)
	result.NotEvaluated = append(result.NotEvaluated, standaloneNotes(explained.scope)...)

	// A refused list matters only if there are pools, or if it may hide some.
	_, mayHidePools := poolRefusal(snapshot)
	if doc.Count() > 0 || mayHidePools || slices.ContainsFunc(snapshot.Problems(), live.IsManagedControlPlaneRefusal) {
		result.NotEvaluated = append(result.NotEvaluated, live.RefusedKinds(snapshot)...)
	}
	return doc
}

// clusterFindings returns the findings that a pool of the cluster would get, so that --fail-on treats both alike.
func clusterFindings(r *health.Report) []model.Finding {
	findings := model.Run(health.Rules(), r).Findings

	rule, _ := catalog.Lookup("rollout/topology-not-reconciled")
	for _, problem := range r.Ruled(health.ApplyClass, health.LifecycleHooks) {
		f := r.Finding(problem, "the Cluster's topology is not reconciled, so no pool is created")
		f.Rule = rule.ID
		f.Severity = rule.Severity
		findings = append(findings, f)
	}
	return findings
}

// secretsOf collects the values that must be hidden in all output about a snapshot.
func secretsOf(req *Request, s *model.Snapshot) *mask.Secrets {
	return suppression.SecretsOf(req.Suppressions.Variables, s)
}

// newRedactor returns a function that hides secrets in a text. It collects them on first use.
func newRedactor(req *Request, s *model.Snapshot) func(string) string {
	secrets := sync.OnceValue(func() *mask.Secrets { return secretsOf(req, s) })
	return func(text string) string {
		if text == "" {
			return ""
		}
		return secrets().Redact(mask.Report(text))
	}
}
