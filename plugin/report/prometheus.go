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
	r := metrics.Reading{At: d.At, Pools: d.statuses(), Unreadable: d.Unreadable, Findings: map[metrics.Finding]int{}}
	r.Failed = slices.ContainsFunc(d.Result.NotEvaluated, func(n checks.NotEvaluated) bool { return n.ID == UnreachableContext })
	for i := range r.Pools {
		p := &r.Pools[i]
		p.Context, p.Namespace, p.Name, p.Cluster = Clean(p.Context), Clean(p.Namespace), Clean(p.Name), Clean(p.Cluster)
	}
	for _, f := range d.Findings() {
		if f.Suppressed == nil {
			r.Findings[metrics.Finding{Rule: f.Rule, Severity: string(f.Severity)}]++
		}
	}
	return metrics.Write(w, r)
}
