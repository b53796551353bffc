package explain

import (
	"slices"
	"time"

	utilduration "k8s.io/apimachinery/pkg/util/duration"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

// withTimeLeft adds the estimate to what happens next. Only the text report calls it, because the other
// formats are stored or read by programs.
func (p poolPage) withTimeLeft() poolPage {
	if estimate := health.EstimateTimeLeft(p.report); estimate.HoldsAt(p.now) {
		p.next = append(slices.Clone(p.next), timeLeftWithPace(estimate))
	}
	return p
}

func timeLeftText(e health.Estimate) string {
	return "about " + roughDuration(e.Left) + " left if the recent pace holds"
}

func timeLeftWithPace(e health.Estimate) string {
	return timeLeftText(e) + " (one machine every " + roughDuration(e.PerMachine) + ")"
}

// roughDuration gives seconds only below two minutes, and never for a whole minute.
func roughDuration(d time.Duration) string {
	switch {
	case d == time.Minute:
		return "1m"
	case d < 2*time.Minute:
		return utilduration.HumanDuration(max(d, time.Second))
	}
	return utilduration.HumanDuration(d.Round(time.Minute))
}
