package report

import (
	"fmt"
	"io"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/metrics"
)

func writePrometheus(w io.Writer, doc Document, _ Context) error {
	d, ok := doc.(*Explain)
	if !ok {
		return fmt.Errorf("%s has no metrics", doc.Command())
	}
	r := metrics.Reading{At: d.At, Findings: map[metrics.Finding]int{}}
	r.Failed = slices.ContainsFunc(d.Result.NotEvaluated, func(n checks.NotEvaluated) bool { return n.ID == UnreachableContext })
	for _, p := range d.Pools {
		pool := poolMetric(p.Object.Origin.Context, nodePoolKind, p.Namespace, p.Name, p.ClusterName)
		pool.Assessment, pool.SecretState = p.Health().Assessment, string(p.State)
		r.Pools = append(r.Pools, pool)
	}
	for _, p := range d.ClusterPools {
		pool := poolMetric(p.Context, p.Kind, p.Namespace, p.Name, p.Cluster)
		pool.Assessment = p.Health().Assessment
		r.Pools = append(r.Pools, pool)
	}
	for _, f := range d.Findings() {
		if f.Suppressed == nil {
			r.Findings[metrics.Finding{Rule: f.Rule, Severity: string(f.Severity)}]++
		}
	}
	return metrics.Write(w, r)
}

// poolMetric has the labels of a pool. The user's names get no control characters.
func poolMetric(context, kind, namespace, name, cluster string) metrics.Pool {
	return metrics.Pool{Context: Clean(context), Kind: kind, Namespace: Clean(namespace), Name: Clean(name), Cluster: Clean(cluster)}
}
