package explain

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// ForGate returns the group explain of --checks. The gate applies the suppressions.
func ForGate(sh *cli.Shared) checkrun.Explainer {
	return func(ctx context.Context, now time.Time, manifests []*model.Object, dump *model.Snapshot) (model.Result, error) {
		o := &Options{InputOptions: cli.InputOptions{Shared: sh, Clock: now}, OutputOptions: cli.OutputOptions{Shared: sh}, Generation: "auto"}
		return o.explainClustersOf(ctx, manifests, dump)
	}
}

func (o *Options) explainClustersOf(ctx context.Context, manifests []*model.Object, dump *model.Snapshot) (model.Result, error) {
	if err := o.CompleteParameters(); err != nil {
		return model.Result{}, err
	}
	owners := lists.Filter(manifests, func(m *model.Object) bool { return kinds.OwnsMachines(m.GroupKind()) })
	if len(owners) == 0 {
		return model.Result{}, nil
	}

	// A control plane's manifest may name no cluster, so a pool also counts by its own name.
	named := map[model.Reference]bool{}
	clusters := map[types.NamespacedName]bool{}
	for _, m := range owners {
		named[m.Reference()] = true
		clusters[types.NamespacedName{Namespace: m.Namespace, Name: clusterNameOf(m)}] = true
	}
	v := &view{Options: o}
	v.holds = func(p *model.Object) bool {
		return named[p.Reference()] || clusters[types.NamespacedName{Namespace: p.Namespace, Name: clusterNameOf(p)}]
	}

	if dump != nil {
		v.judge(dump)
	} else if err := v.lookInto(ctx, lists.Set(lists.Map(owners, func(m *model.Object) string { return m.Namespace }))); err != nil {
		return model.Result{}, err
	}

	doc := v.document()
	report.Conceal(doc, func() *mask.Secrets { return o.InputOptions.SecretsOf(v.snapshot) })
	result := model.Result{NotEvaluated: doc.NotEvaluated()}
	for _, f := range doc.Findings() {
		result.Findings = append(result.Findings, *f)
	}
	return result, nil
}

// lookInto explains the pools in some namespaces of the live cluster.
func (v *view) lookInto(ctx context.Context, namespaces []string) error {
	c, err := live.Open(v.InputOptions.Config)
	if err != nil {
		return err
	}
	s, err := live.Pools(ctx, c, namespaces, nil)
	if err != nil {
		return err
	}
	v.judge(s)
	v.addTrustBundles(ctx, c)
	return v.addDetails(ctx, c)
}
