package evaluate

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestZeroValueFailsTheGate(t *testing.T) {
	assert.True(t, Gap{}.Blocks())
	assert.Equal(t, "unaccounted", Change{}.Disposition.String())
}

func TestFileDispositions(t *testing.T) {
	for name, c := range map[string]struct {
		facts fileChange
		want  Disposition
	}{
		"rendered":           {fileChange{inherited: &inheritedDisposition{disposition: Evaluated}}, Evaluated},
		"ignored, but read":  {fileChange{inherited: &inheritedDisposition{disposition: Evaluated}, ignored: true}, Evaluated},
		"of a blocking unit": {fileChange{inherited: &inheritedDisposition{}}, Unaccounted},
		"ignored":            {fileChange{ignored: true}, Excluded},
		"stray pool":         {fileChange{risk: &fileRisk{reason: "this file changes MachineDeployment a"}, hasObjects: true}, Unaccounted},
		"undelivered pool":   {fileChange{hasUnappliedPools: true, hasObjects: true}, NoEffect},
		"other objects":      {fileChange{hasObjects: true}, Outside},
		"input of a script":  {fileChange{}, Outside},
	} {
		got, because := c.facts.disposition()
		assert.Equal(t, c.want, got, "%s: %s", name, because)
	}
}
