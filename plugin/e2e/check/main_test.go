package check

import (
	"testing"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
)

func TestMain(m *testing.M) {
	// A preflight then uses up its attempts at once, so no test needs a timeout to end it.
	hooks.RetryDelay = time.Microsecond
	program.TestMain(m)
}
