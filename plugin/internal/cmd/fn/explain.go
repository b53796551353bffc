package fn

import (
	"bytes"
	"context"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/fn/framework"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	explainreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

var noPoolToExplain = model.NotEvaluated{
	ID: "input", Because: "the items and the base have no pool to explain", How: "give a dump of the management cluster as spec.base.files",
}

// explainPools runs `explain` inside the KRM function. Manifests have no status, so the user supplies
// objects saved from the cluster as spec.base, and those take precedence over items of the same name.
// It returns the findings, and adds the health of every pool to call.infoResults.
func (o *fnOptions) explainPools(ctx context.Context, _ *checkrun.Request, call *invocation) (groupResult, error) {
	doc, err := o.explainReport(ctx, call)
	if err != nil {
		return groupResult{}, err
	}
	result := model.Result{NotEvaluated: doc.NotEvaluated()}
	for _, f := range doc.Findings() {
		result.Findings = append(result.Findings, *f)
	}
	entry := coverage.Entry{Check: coverage.PoolStates, Result: coverage.Result{Examined: doc.Count()}, IfNoSubject: noPoolToExplain}
	call.infoResults = append(call.infoResults, infoResultsOf(doc)...)
	return groupResult{found: result, coverage: entry}, nil
}

// infoResultsOf describes each HyperShift NodePool and its ignition Secrets, and each Cluster API pool.
func infoResultsOf(doc *explainreport.Explain) []infoResult {
	var results []infoResult
	for _, nodePool := range doc.Pools {
		status := pool.New(nodePool.Object, nodePool.ClusterName, string(nodePool.State), nodePool.Health().Assessment)
		info := poolHealthInfo(nodePool.Object, status, nodePool.Candidates)
		// kustomize shows only the message, not the tags.
		info.message = strings.TrimSuffix(info.message, ".") + ". Secrets: " + secretstate.Of(nodePool).String() + "."
		results = append(results, info)

		for _, secret := range nodePool.Verdicts {
			results = append(results, secretInfo(nodePool.Object, secret))
		}
	}
	for _, capiPool := range doc.ClusterPools {
		status := pool.New(capiPool.Object, capiPool.Cluster, string(capiPool.State), capiPool.Health().Assessment)
		results = append(results, poolHealthInfo(capiPool.Object, status, capiPool.Candidates))
	}
	return results
}

// explainReport runs `explain -f - -f BASE`.
func (o *fnOptions) explainReport(ctx context.Context, call *invocation) (*explainreport.Explain, error) {
	baseNames, baseObjects, err := call.baseInput()
	if err != nil {
		return nil, err
	}
	// The real standard input is consumed, so explain gets its own, with the items and any inline base.
	sh := *o.Shared
	sh.In = bytes.NewReader(slices.Concat(call.builtListYAML, []byte("\n---\n"), baseObjects))
	if len(call.settings.Set)+len(call.settings.SetFrom) == 0 {
		sh.Variables = nil // Like the explain command, do not substitute variables.
	}
	explain := &o.explain
	explain.InputOptions = cli.InputOptions{Shared: &sh, Filenames: lists.Distinct(append([]string{"-"}, baseNames...)), Recursive: true, Now: o.now}
	if err := explain.Complete(); err != nil {
		return nil, err
	}
	if err := explain.CompleteParameters(); err != nil {
		return nil, err
	}

	output := cli.OutputOptions{Shared: &sh, SuppressOptions: o.output.SuppressOptions}
	req := explain.Request()
	req.Suppressions = output.Suppressions()
	answer, err := explainrun.Run(ctx, req)
	return answer.Report, err
}

// infoResult is an informational result about a pool or one of its Secrets.
type infoResult struct {
	pool *model.ObjectRef
	// topic is "state" or "secret".
	topic   string
	message string
	tags    map[string]string
}

// poolHealthInfo describes a pool's health. candidates are the states that the evidence leaves possible.
func poolHealthInfo[State ~string](o *model.Object, status pool.Status, candidates []State) infoResult {
	names := lists.Map(candidates, func(s State) string { return string(s) })
	s := infoResult{
		pool: o.Ref(), topic: "state", message: string(status.Health) + ": " + status.Summary,
		tags: map[string]string{"health": string(status.Health), "state": status.State, "candidates": strings.Join(names, ",")},
	}
	// health.Manifest only says that the object has no status.
	if cause := status.Cause; cause != nil && cause.Reason != health.Manifest {
		s.message += " Cause: " + cause.Line
		s.tags["reason"] = cause.Reason
	}
	return s
}

// secretInfo says whether HyperShift keeps or removes a NodePool's Secret, and why.
func secretInfo(o *model.Object, secret nodepool.Verdict) infoResult {
	fate := wording.SecretFate(string(secret.Fate), secret.Observed)
	s := infoResult{
		pool: o.Ref(), topic: "secret", message: secret.Name + " " + fate + ": " + strings.Join(secret.Because, "; "),
		tags: map[string]string{"secret": secret.Name, "verdict": string(secret.Fate)},
	}
	if secret.At != "" {
		s.tags["at"] = secret.At
	}
	return s
}

func (s infoResult) result() *framework.Result {
	return &framework.Result{Message: s.message, Severity: framework.Info, ResourceRef: resourceRef(s.pool), Tags: s.tags}
}

func (s infoResult) line() string {
	return s.topic + " " + s.pool.Kind + " " + s.pool.Namespace + "/" + s.pool.Name + ": " + s.message
}
