package gaps

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestGapDispositions(t *testing.T) {
	for name, c := range map[string]struct {
		facts gapChange
		want  disposition
	}{
		"changed":                    {gapChange{changed: true}, unaccounted},
		"unchanged":                  {gapChange{}, noEffect},
		"reached by a class":         {gapChange{classChanges: true}, unaccounted},
		"unrelated":                  {gapChange{changed: true, excluded: true}, excluded},
		"unrelated, pools visible":   {gapChange{changed: true, excluded: true, hidesVisiblePools: true}, unaccounted},
		"nothing exists":             {gapChange{changed: true, firstApply: true}, noEffect},
		"new cluster of a product":   {gapChange{changed: true, newCluster: true}, noEffect},
		"objects stay":               {gapChange{changed: true, whyObjectsStay: "it is suspended"}, noEffect},
		"not delivered":              {gapChange{changed: true, content: undeliveredContent}, noEffect},
		"chart without machines":     {gapChange{changed: true, content: noMachineOutput}, noEffect},
		"class, but no machines":     {gapChange{classChanges: true, content: noMachineOutput}, noEffect},
		"broken, without machines":   {gapChange{changed: true, content: noMachineFiles}, noEffect},
		"objects stay, class edited": {gapChange{changed: true, whyObjectsStay: "it is suspended", classChanges: true}, unaccounted},
	} {
		got, because := c.facts.disposition()
		assert.Equal(t, c.want, got, "%s: %s", name, because)
	}
}
