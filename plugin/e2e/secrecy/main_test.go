package secrecy

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestMain(m *testing.M) { program.TestMain(m) }
