package hazards

import (
	"slices"
	"testing"
)

func TestTemplateOnlyRollout(t *testing.T) {
	changing := []string{"  - {type: UpdatingVersion", updatingTemplateCondition + "  - {type: UpdatingVersion"}
	testRule(t, templateOnlyRollout, []hazardCase{
		{name: "settled", manifest: samplePool + sampleWorkload, edits: changing, want: []string{"info"}},
		{name: "nothing changes", manifest: samplePool + sampleWorkload},
		{name: "during drift", manifest: samplePool + sampleWorkload, edits: append(slices.Clone(changing), drift...)},
		{name: "with another change", manifest: samplePool + sampleWorkload, edits: changing, assume: editAssumed},
	})
}
