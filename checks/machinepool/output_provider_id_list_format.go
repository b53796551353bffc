package machinepool

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// shown quotes a text of an output, which the controller publishes anyway.
func shown(text string) string {
	return fmt.Sprintf("%.200q", strings.ReplaceAll(text, trial.Gap, "..."))
}
