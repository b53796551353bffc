package fn

import (
	"bytes"
	"context"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/fn/framework"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

var noPoolToExplain = model.NotEvaluated{
	ID: "input", Because: "the items and the base have no pool to explain", How: "give a dump of the management cluster as spec.base.files",
}

// explainPools runs `explain` on the items (the function's input) and the base (the previous state),
// and adds the state of each pool to call.poolStates. If both have an object, the copy from a cluster is
// used, because only that has a status.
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
	for _, p := range doc.Pools { // These are HyperShift NodePools.
		state := newPoolState(p.Object, pool.New(p.Object, p.ClusterName, string(p.State), p.Health().Assessment), p.Candidates)
		// kustomize shows only the message, not the tags.
		state.message = strings.TrimSuffix(state.message, ".") + ". Secrets: " + secretstate.Of(p).String() + "."
		call.poolStates = append(call.poolStates, state)

		for _, secret := range p.Verdicts {
			call.poolStates = append(call.poolStates, newSecretState(p.Object, secret))
		}
	}
	for _, p := range doc.ClusterPools { // These are Cluster API pools.
		call.poolStates = append(call.poolStates, newPoolState(p.Object, pool.New(p.Object, p.Cluster, string(p.State), p.Health().Assessment), p.Candidates))
	}
	return groupResult{found: result, coverage: entry}, nil
}

// explainReport runs `explain -f - -f BASE`.
func (o *fnOptions) explainReport(ctx context.Context, call *invocation) (*report.Explain, error) {
	baseNames, baseObjects, err := call.baseInput()
	if err != nil {
		return nil, err
	}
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

// poolState is an informational result about a pool or one of its Secrets.
type poolState struct {
	pool *model.ObjectRef
	// topic is "state" or "secret".
	topic   string
	message string
	tags    map[string]string
}

// newPoolState describes a pool's health. candidates are the states that the evidence leaves possible.
func newPoolState[State ~string](o *model.Object, status pool.Status, candidates []State) poolState {
	names := lists.Map(candidates, func(s State) string { return string(s) })
	s := poolState{
		pool: o.Ref(), topic: "state", message: string(status.Health) + ": " + status.Summary,
		tags: map[string]string{"health": string(status.Health), "state": status.State, "candidates": strings.Join(names, ",")},
	}
	if cause := status.Cause; cause != nil && cause.Reason != health.Manifest {
		s.message += " Cause: " + cause.Line
		s.tags["reason"] = cause.Reason
	}
	return s
}

// newSecretState describes what will happen to a NodePool's Secret (its Fate), and why.
func newSecretState(o *model.Object, secret nodepool.Verdict) poolState {
	fate := wording.SecretFate(string(secret.Fate), secret.Observed)
	s := poolState{
		pool: o.Ref(), topic: "secret", message: secret.Name + " " + fate + ": " + strings.Join(secret.Because, "; "),
		tags: map[string]string{"secret": secret.Name, "verdict": string(secret.Fate)},
	}
	if secret.At != "" {
		s.tags["at"] = secret.At
	}
	return s
}

func (s poolState) result() *framework.Result {
	return &framework.Result{Message: s.message, Severity: framework.Info, ResourceRef: resourceRef(s.pool), Tags: s.tags}
}

func (s poolState) line() string {
	return s.topic + " " + s.pool.Kind + " " + s.pool.Namespace + "/" + s.pool.Name + ": " + s.message
}
