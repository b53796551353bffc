package explain

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// reports returns the health report of each pool and cluster, except those in Rows.
func (d *Explain) reports() []*health.Report {
	return slices.Concat(lists.Map(d.Pools, (*nodepool.Pool).Health), lists.Map(d.ClusterPools, (*pools.Pool).Health), d.Clusters)
}

// Assessments returns the assessments of the health reports, so that secrets in them can be masked.
// No exported field leads to them.
func Assessments(d *Explain) []*health.Assessment {
	return lists.Map(d.reports(), func(r *health.Report) *health.Assessment { return &r.Assessment })
}

// QuotesControllers reports whether a page may show a controller's message, which can echo a secret.
func QuotesControllers(d *Explain) bool {
	for _, r := range d.reports() {
		a := r.Assessment
		if a.Health != health.Healthy || a.Wait.Sentence != "" {
			return true
		}
		if len(a.Observations)+len(a.RevertNotes) > 0 {
			return true
		}
	}

	observed := func(l *Line) bool { return len(l.Observations)+len(l.RevertNotes) > 0 || l.Obstacle != nil }
	return len(d.Others)+len(d.stuckClusters) > 0 || slices.ContainsFunc(d.Rows, observed)
}
