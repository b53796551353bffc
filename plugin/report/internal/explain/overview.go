package explain

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// Assessments point at the answers of the pools, which no exported field leads to.
func Assessments(d *Explain) []health.Texts {
	var out []health.Texts
	for _, p := range d.Pools {
		out = append(out, health.TextsOf(&p.Health().Assessment))
	}
	for _, p := range d.ClusterPools {
		out = append(out, health.TextsOf(&p.Health().Assessment))
	}
	return out
}
