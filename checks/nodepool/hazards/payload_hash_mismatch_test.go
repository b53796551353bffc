package hazards

import (
	"strings"
	"testing"
)

func TestPayloadHashMismatch(t *testing.T) {
	good := strings.TrimPrefix(payloadExample(userHash, userPayload).Files, "-- pool.yaml --\n")
	want := []string{"warning token-workers-" + userHash}
	testRule(t, payloadHashMismatch, []hazardCase{
		{name: "fits", manifest: good},
		{name: "edited payload", manifest: good, edits: []string{userPayload, haproxyPayload1}, want: want},
		{name: "another pull secret", manifest: good, edits: []string{"name: demo-pull-secret", "name: new-pull-secret"}, want: want},
		{
			name: "the old pull secret is still there", manifest: good + "---\n" + pullSecretHead + "type: kubernetes.io/dockerconfigjson\n",
			edits: []string{"pullSecret: {name: demo-pull-secret}", "pullSecret: {name: new-pull-secret}"},
		},
		{name: "a trust bundle was added since", manifest: good, edits: []string{"  pullSecret:", "  additionalTrustBundle: {name: new}\n  pullSecret:"}},
		{name: "a proxy was added since", manifest: good, edits: []string{"  platform: {type: Azure}\n---\n", proxiedCluster}},
		{name: "no cluster", manifest: strings.TrimPrefix(good, sampleCluster)},
		{name: "no cluster, payloads asked for", manifest: strings.TrimPrefix(good, sampleCluster), payloads: true, want: []string{"skip hosted-cluster"}},
		{name: "elided, payloads asked for", manifest: good, edits: []string{userPayload, "900 bytes long"}, payloads: true, want: []string{"skip payloads"}},
		{name: "not readable", manifest: good, edits: []string{userPayload, "H4sIAAAA"}},
		{name: "the pool is being deleted", manifest: good, edits: append([]string{userPayload, haproxyPayload1}, deleted...)},
	})
}
