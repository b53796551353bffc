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

// ClustersOf explains the clusters that some manifests belong to, for the gate of check. It reads their
// state from the dump, or from the live cluster if that is nil. The caller applies the suppressions.
func ClustersOf(ctx context.Context, req Request, manifests []*model.Object, dump *model.Snapshot) (model.Result, error) {
	owners := lists.Filter(manifests, func(m *model.Object) bool { return kinds.OwnsMachines(m.GroupKind()) })
	if len(owners) == 0 {
		return model.Result{}, nil
	}

	// A control plane's manifest may name no cluster, so a pool also counts by its own name.
	inManifests := map[model.Reference]bool{}
	clusters := map[types.NamespacedName]bool{}
	for _, m := range owners {
		inManifests[m.Reference()] = true
		clusters[types.NamespacedName{Namespace: m.Namespace, Name: clusterNameOf(m)}] = true
	}

	v := &view{run: newRun(req)}
	v.inScope = func(p *model.Object) bool {
		return inManifests[p.Reference()] || clusters[types.NamespacedName{Namespace: p.Namespace, Name: clusterNameOf(p)}]
	}

	if dump != nil {
		v.explainSnapshot(dump)
	} else if err := v.explainNamespaces(ctx, lists.SortedUnique(lists.Map(owners, func(m *model.Object) string { return m.Namespace }))); err != nil {
		return model.Result{}, err
	}

	doc := v.buildReport()
	report.Conceal(doc, v.secrets)
	result := model.Result{NotEvaluated: doc.NotEvaluated()}
	for _, f := range doc.Findings() {
		result.Findings = append(result.Findings, *f)
	}
	return result, nil
}

func (v *view) explainNamespaces(ctx context.Context, namespaces []string) error {
	c, err := live.Open(v.Config)
	if err != nil {
		return err
	}
	s, err := live.Pools(ctx, c, namespaces, nil)
	if err != nil {
		return err
	}
	v.explainSnapshot(s)
	v.addTrustBundles(ctx, c)
	return v.addDetails(ctx, c)
}
