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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// judgePools explains the pools of the items and the base. Of an object that both have,
// the copy from a cluster counts, because only that one has a status.
func (o *fnOptions) judgePools(ctx context.Context, _ *checkrun.Request, call *fnCall) (model.Result, error) {
	entry := call.record.Open(coverage.PoolStates, model.NotEvaluated{
		ID: "input", Because: "the items and the base have no pool to explain", How: "give a dump of the management cluster as spec.base.files",
	})

	doc, err := o.explainReport(ctx, call)
	if err != nil {
		return model.Result{}, err
	}
	result := model.Result{NotEvaluated: doc.NotEvaluated()}
	for _, f := range doc.Findings() {
		result.Findings = append(result.Findings, *f)
	}
	entry.Examined(doc.Count())
	for _, p := range doc.Pools {
		state := newPoolState(p.Object, pool.New(p.Object, p.ClusterName, string(p.State), p.Health().Assessment), p.Candidates)
		// kustomize shows only the message, not the tags.
		state.message = strings.TrimSuffix(state.message, ".") + ". Secrets: " + secretstate.Of(p).String() + "."
		call.states = append(call.states, state)

		for _, secret := range p.Verdicts {
			call.states = append(call.states, newSecretState(p.Object, secret))
		}
	}
	for _, p := range doc.ClusterPools {
		call.states = append(call.states, newPoolState(p.Object, pool.New(p.Object, p.Cluster, string(p.State), p.Health().Assessment), p.Candidates))
	}
	return result, nil
}

// explainReport runs `explain -f - -f BASE`.
func (o *fnOptions) explainReport(ctx context.Context, call *fnCall) (*report.Explain, error) {
	baseNames, baseObjects, err := call.baseInput()
	if err != nil {
		return nil, err
	}
	sh := *o.Shared
	sh.In = bytes.NewReader(slices.Concat(call.manifests, []byte("\n---\n"), baseObjects))
	if len(call.settings.Set)+len(call.settings.SetFrom) == 0 {
		sh.Variables = nil // as in the command, which fills in no placeholders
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

// poolState is what a result says about a pool, or about one of its Secrets.
type poolState struct {
	pool *model.ObjectRef
	// about is "state" or "secret".
	about   string
	message string
	tags    map[string]string
}

func newPoolState[State ~string](o *model.Object, status pool.Status, candidates []State) poolState {
	names := lists.Map(candidates, func(s State) string { return string(s) })
	s := poolState{
		pool: o.Ref(), about: "state", message: string(status.Health) + ": " + status.Summary,
		tags: map[string]string{"health": string(status.Health), "state": status.State, "candidates": strings.Join(names, ",")},
	}
	if cause := status.Cause; cause != nil && cause.Reason != health.Manifest {
		s.message += " Cause: " + cause.Line
		s.tags["reason"] = cause.Reason
	}
	return s
}

func newSecretState(o *model.Object, secret nodepool.Verdict) poolState {
	s := poolState{
		pool: o.Ref(), about: "secret", message: secret.Name + " " + string(secret.Fate) + ": " + strings.Join(secret.Because, "; "),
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
	return s.about + " " + s.pool.Kind + " " + s.pool.Namespace + "/" + s.pool.Name + ": " + s.message
}
