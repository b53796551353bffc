package html

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// A tone is the CSS class that gives an element its color.
const (
	toneTrouble  = "alert"
	toneChanging = "move"
	toneInactive = "gone"
	toneHealthy  = "rest"
)

// healthTone returns the CSS color class of a health.
func healthTone(h health.Health) string {
	switch h {
	case health.Healthy:
		return toneHealthy
	case health.Stuck, health.Degraded:
		return toneTrouble
	case health.Deleting, health.Unknown:
		return toneInactive
	}
	return toneChanging
}

// fateTone returns the CSS color class for what the operator does with a Secret.
func fateTone(f nodepool.Fate) string {
	switch f {
	case nodepool.Kept, nodepool.Created:
		return toneHealthy
	case nodepool.Missing:
		return toneTrouble
	case nodepool.Leftover:
		return toneInactive
	}
	return toneChanging
}

func issueTone(errors, warnings int) string {
	switch {
	case errors > 0:
		return toneTrouble
	case warnings > 0:
		return toneChanging
	}
	return ""
}

func severityTone(s model.Severity) string {
	return map[model.Severity]string{model.Error: toneTrouble, model.Warning: toneChanging}[s]
}
