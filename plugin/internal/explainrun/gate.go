package explainrun

import (
	"context"

	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// ClustersOf explains the clusters that some manifests belong to. It reads their state from the
// dump, or from the cluster if that is nil. The gate applies the suppressions.
func ClustersOf(ctx context.Context, req Request, manifests []*model.Object, dump *model.Snapshot) (model.Result, error) {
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
	v := &view{run: newRun(req)}
	v.holds = func(p *model.Object) bool {
		return named[p.Reference()] || clusters[types.NamespacedName{Namespace: p.Namespace, Name: clusterNameOf(p)}]
	}

	if dump != nil {
		v.judge(dump)
	} else if err := v.lookInto(ctx, lists.Set(lists.Map(owners, func(m *model.Object) string { return m.Namespace }))); err != nil {
		return model.Result{}, err
	}

	doc := v.document()
	report.Conceal(doc, v.secrets)
	result := model.Result{NotEvaluated: doc.NotEvaluated()}
	for _, f := range doc.Findings() {
		result.Findings = append(result.Findings, *f)
	}
	return result, nil
}

// lookInto explains the pools in some namespaces of the live cluster.
func (v *view) lookInto(ctx context.Context, namespaces []string) error {
	c, err := live.Open(v.Config)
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
