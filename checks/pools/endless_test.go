package pools

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEndlessRolloutNeedsAMachineNewerThanTheSpec(t *testing.T) {
	for edited, want := range map[string][]string{"09:00": {endless.ID}, "10:20": nil} {
		p := explained(t, sampleControlPlane, newer("2026-03-01T08", "2026-09-20T10", "generation: 2}",
			"generation: 2, managedFields: [{manager: flux, time: '2026-09-20T"+edited+":00Z', fieldsV1: {'f:spec': {}}}]}")...)
		assert.ElementsMatch(t, want, rulesOf(p), edited)
	}
}
