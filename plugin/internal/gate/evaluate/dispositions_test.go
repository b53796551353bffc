package evaluate

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestZeroValueFailsTheGate(t *testing.T) {
	assert.True(t, Gap{}.Blocks())
	assert.Equal(t, "unaccounted", Change{}.Disposition.String())
}

func TestGapDispositions(t *testing.T) {
	for name, c := range map[string]struct {
		facts gapChange
		want  Disposition
	}{
		"changed":                    {gapChange{changed: true}, Unaccounted},
		"unchanged":                  {gapChange{}, NoEffect},
		"reached by a class":         {gapChange{classChanges: true}, Unaccounted},
		"unrelated":                  {gapChange{changed: true, excluded: true}, Excluded},
		"unrelated, pools visible":   {gapChange{changed: true, excluded: true, hidesVisiblePools: true}, Unaccounted},
		"nothing exists":             {gapChange{changed: true, firstApply: true}, NoEffect},
		"new cluster of a product":   {gapChange{changed: true, newCluster: true}, NoEffect},
		"objects stay":               {gapChange{changed: true, whyObjectsStay: "it is suspended"}, NoEffect},
		"not delivered":              {gapChange{changed: true, content: undeliveredContent}, NoEffect},
		"chart without machines":     {gapChange{changed: true, content: noMachineOutput}, NoEffect},
		"class, but no machines":     {gapChange{classChanges: true, content: noMachineOutput}, NoEffect},
		"broken, without machines":   {gapChange{changed: true, content: noMachineFiles}, NoEffect},
		"objects stay, class edited": {gapChange{changed: true, whyObjectsStay: "it is suspended", classChanges: true}, Unaccounted},
	} {
		got, because := c.facts.disposition()
		assert.Equal(t, c.want, got, "%s: %s", name, because)
	}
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
