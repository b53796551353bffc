package explainrun

import (
	"context"

	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report"
)

// ClustersOf explains the clusters that some manifests belong to, for the gate of check. It reads their
// state from the dump, or from the live cluster if that is nil. The caller applies the suppressions.
func ClustersOf(ctx context.Context, request Request, manifests []*model.Object, dump *model.Snapshot) (model.Result, error) {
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

	req := request.withDefaults()
	q := newQuery(req)
	q.namespace = "" // The manifests decide which namespaces matter.
	q.isCandidate = func(p *model.Object) bool {
		return inManifests[p.Reference()] || clusters[types.NamespacedName{Namespace: p.Namespace, Name: clusterNameOf(p)}]
	}

	namespaces := lists.SortedUnique(lists.Map(owners, func(m *model.Object) string { return m.Namespace }))
	explained, err := explainDumpOrNamespaces(ctx, req, q, dump, namespaces)
	if err != nil {
		return model.Result{}, err
	}

	doc := buildReport(req, explained)
	report.Conceal(doc, func() *mask.Secrets { return secretsOf(req, explained.scope.snapshot) })
	result := model.Result{NotEvaluated: doc.NotEvaluated()}
	for _, f := range doc.Findings() {
		result.Findings = append(result.Findings, *f)
	}
	return result, nil
}

// explainDumpOrNamespaces explains the pools of the dump or, if that is nil, of the live cluster's namespaces.
func explainDumpOrNamespaces(ctx context.Context, req *Request, q query, dump *model.Snapshot, namespaces []string) (explanation, error) {
	if dump != nil {
		return explainPools(req, selectPools(req, q, dump)), nil
	}

	c, err := live.Open(req.Config)
	if err != nil {
		return explanation{}, err
	}
	snapshot, err := live.Pools(ctx, c, namespaces, nil)
	if err != nil {
		return explanation{}, err
	}
	return explainWithDetails(ctx, req, selectPools(req, q, snapshot), newDetailReader(req, c))
}
