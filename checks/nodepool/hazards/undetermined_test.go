package hazards

import "testing"

func TestUndetermined(t *testing.T) {
	testRule(t, undetermined, []hazardCase{
		{name: "certain", manifest: samplePool + sampleWorkload},
		{name: "no current conditions", manifest: samplePool + sampleWorkload, edits: []string{"generation: 4", "generation: 5"}, want: []string{"info"}},
	})
}
