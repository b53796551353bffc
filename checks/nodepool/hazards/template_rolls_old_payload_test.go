package hazards

import (
	"slices"
	"testing"
)

func TestTemplateRollsOldPayload(t *testing.T) {
	changing := []string{"  - {type: UpdatingVersion", updatingTemplateCondition + "  - {type: UpdatingVersion"}
	recorded := []string{"nodePoolCurrentConfigVersion: c3481e6f", "nodePoolCurrentConfigVersion: c3481e6f\n    hypershift.openshift.io/nodePoolPlatformMachineTemplate: workers-00000000"}
	testRule(t, templateRollsOldPayload, []hazardCase{
		{name: "drift alone", manifest: samplePool + sampleWorkload, edits: drift},
		{name: "during drift", manifest: samplePool + sampleWorkload, edits: append(slices.Clone(changing), drift...), want: []string{"warning"}},
		{name: "during drift, without the condition", manifest: samplePool + sampleWorkload, edits: append(slices.Clone(recorded), drift...), want: []string{"warning"}},
		{name: "settled", manifest: samplePool + sampleWorkload, edits: changing},
	})
}
