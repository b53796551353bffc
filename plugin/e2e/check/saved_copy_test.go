package check

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestASavedCopyHidesNoEditOfAMovedApplication(t *testing.T) {
	old := appliesMill["app.yaml"]
	for _, file := range []string{"hub/mill.yaml", "apps/renamed.yaml"} {
		t.Run(file, func(t *testing.T) {
			enterHistory(t, edits{
				"apps/mill.yaml": old, "archive/mill.yaml": old,
				"mill/pool.yaml": poolAt("v1.32.0"), "next/pool.yaml": poolAt("v1.32.5"),
			})
			edits{"apps/mill.yaml": "", file: textedit.First(old, "path: mill", "path: next")}.write(t)
			gateBothWays(t, program.ExitFindings, poolRolls, ownRepository)
		})
	}
}
