package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestStepPromisesNoRolloutThatIsUnknown(t *testing.T) {
	t.Chdir("../../../testdata/cases/check-topology/v01-minor-bump")
	report := program.RunPiped(t, "", "check -f new.yaml --base base").Stdout

	assert.Contains(t, report, "unknown whether it rolls: mp-0")
	assert.Contains(t, report, "MachinePool mp-0 (mp-0 may get the version without rolling)")
}
