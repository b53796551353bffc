package ci

import (
	"fmt"
	"io"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/metrics"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// Prometheus writes the metrics of explained pools.
func Prometheus(w io.Writer, doc document.Document, _ document.Context) error {
	d, ok := doc.(*explain.Explain)
	if !ok {
		return fmt.Errorf("%s has no metrics", doc.Command())
	}
	r := metrics.Poll{At: d.At, Pools: explain.Statuses(d), Unreadable: d.Unreadable, Findings: map[metrics.FindingClass]int{}}
	r.Failed = slices.ContainsFunc(d.Result.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == document.UnreachableContext })
	for i := range r.Pools {
		p := &r.Pools[i]
		p.Context = display.Clean(p.Context)
		p.Namespace = display.Clean(p.Namespace)
		p.Name = display.Clean(p.Name)
		p.Cluster = display.Clean(p.Cluster)
	}
	for _, f := range d.Findings() {
		if f.Suppressed == nil {
			r.Findings[metrics.FindingClass{Rule: f.Rule, Severity: string(f.Severity)}]++
		}
	}
	return metrics.Write(w, r)
}
