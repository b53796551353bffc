package display

import (
	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden" // all report packages take -update
	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
)
