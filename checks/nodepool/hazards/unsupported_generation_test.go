package hazards

import "testing"

func TestUnsupportedGeneration(t *testing.T) {
	ignitionPayload := "apiVersion: hypershift.openshift.io/v1beta1\nkind: IgnitionPayload\nmetadata: {name: x, namespace: clusters-demo}\n"
	testRule(t, unsupportedGeneration, []hazardCase{
		{name: "this namespace", manifest: samplePool + ignitionPayload, want: []string{"warning"}},
		{name: "another namespace", manifest: samplePool + ignitionPayload, edits: []string{"namespace: clusters-demo", "namespace: clusters-other"}},
	})
}
