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

// QuotesControllers reports whether a page may show a controller's message, which can echo a secret.
func QuotesControllers(d *Explain) bool {
	for _, p := range d.Pools {
		if p.Health().Assessment.Health != health.Healthy {
			return true
		}
	}
	for _, p := range d.ClusterPools {
		if p.Health().Assessment.Health != health.Healthy {
			return true
		}
	}
	return false
}
