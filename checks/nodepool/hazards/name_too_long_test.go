package hazards

import "testing"

func TestNameTooLong(t *testing.T) {
	testRule(t, nameTooLong, []hazardCase{
		{name: "63", manifest: samplePool, edits: []string{"name: workers", "name: wwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwww"}},
		{name: "64", manifest: samplePool, edits: []string{"name: workers", "name: wwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwwww"}, want: []string{"warning"}},
	})
}
