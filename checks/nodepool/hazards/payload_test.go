package hazards

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestContentRules(t *testing.T) {
	pull := func(content string) string {
		return contentExample(pullSecretHead + "stringData: {.dockerconfigjson: '" + content + "'}\n").Files
	}
	bundle := func(content string) string {
		return contentExample(trustBundleHead + "data: {ca-bundle.crt: \"" + content + "\"}\n").Files
	}
	body := func(files string) string { return strings.TrimPrefix(files, "-- pool.yaml --\n") }
	const same = `{"auths":{"example.com":{}}}`
	want := []string{"warning token-workers-c3481e6f"}
	release := func(version string, moreEdits ...string) []string {
		return append(moreEdits, "  pullSecret:", "  release: {image: registry.example.com/ocp-release:"+version+"-multi}\n  pullSecret:")
	}
	edited := body(pull(same + " "))
	testRule(t, pullSecretContentChanged, []hazardCase{
		{name: "4.22 copies it to the nodes", manifest: edited, edits: release("4.22.0")},
		{name: "4.21 may not copy it", manifest: edited, edits: release("4.21.9"), want: want},
		{name: "4.22 on another platform", manifest: edited, edits: release("4.22.0", "{type: Azure}", "{type: Agent}"), want: want},
		{name: "4.22 with an InPlace pool", manifest: edited, edits: release("4.22.0", inPlace...), want: want},
		{name: "same", manifest: body(pull(same))},
		{name: "edited", manifest: body(pull(same + " ")), want: want},
		{name: "elided", manifest: body(pull("42 bytes long"))},
		{name: "elided, payloads asked for", manifest: body(pull("42 bytes long")), payloads: true, want: []string{"skip payloads"}},
		{name: "hash elided", manifest: body(pull(same + " ")), edits: []string{"pull-secret-hash: \"b6059933\"", "pull-secret-hash: 8 bytes long"}},
		{name: "hash absent", manifest: body(pull(same + " ")), edits: []string{"pull-secret-hash", "x"}},
		{name: "another payload is effective", manifest: body(pull(same + " ")), assume: editAssumed},
		{name: "no cluster, payloads asked for", manifest: sampleSettled, payloads: true, want: []string{"skip hosted-cluster"}},
	})
	testRule(t, trustBundleContentChanged, []hazardCase{
		{name: "same", manifest: body(bundle("test-ca-bundle"))},
		{name: "edited", manifest: body(bundle("test-ca-bundle\\n")), want: want},
		{name: "no bundle configured", manifest: body(bundle("x")), edits: []string{"  additionalTrustBundle: {name: user-ca}\n", ""}},
		{name: "bundle not in the input", manifest: body(bundle("x")), edits: []string{"name: user-ca, namespace", "name: other, namespace"}, payloads: true, want: []string{"skip payloads"}},
	})
}

func TestManagementRules(t *testing.T) {
	body := func(e model.Example) string { return strings.TrimPrefix(e.Files, "-- pool.yaml --\n") }
	proxy := body(managementExample("A", haproxyHash1, haproxyPayload1, haproxyHash2, haproxyPayload2))
	control := body(managementExample("A", cpoHash1, cpoPayload1, cpoHash2, cpoPayload2))
	edited := body(managementExample("A", haproxyHash1, haproxyPayload1, userHash, userPayload))
	next := "hash=" + haproxyHash2
	testRule(t, managementOnlyRollout, []hazardCase{
		{name: "about to roll", manifest: proxy, generation: nodepool.GenerationA, assume: next, want: []string{"warning"}},
		{name: "rolling", manifest: proxy, generation: nodepool.GenerationA, assume: next, edits: []string{"dataSecretName: user-data-workers-" + haproxyHash1, "dataSecretName: user-data-workers-" + haproxyHash2, "upToDateReplicas: 2", "upToDateReplicas: 1"}, want: []string{"warning"}},
		{name: "settled", manifest: proxy, generation: nodepool.GenerationA, assume: "hash=" + haproxyHash1},
		{name: "generation C holds it back", manifest: proxy, generation: nodepool.GenerationC, assume: next},
		{name: "a user's change too", manifest: edited, generation: nodepool.GenerationA, assume: "hash=" + userHash},
		{name: "not readable", manifest: proxy, generation: nodepool.GenerationA, assume: next, edits: []string{haproxyPayload2, "900 bytes long"}},
		{name: "not readable, payloads asked for", manifest: proxy, generation: nodepool.GenerationA, assume: next, edits: []string{haproxyPayload2, "900 bytes long"}, payloads: true, want: []string{"skip payloads"}},
	})
	testRule(t, controlPlaneImageRollout, []hazardCase{
		{name: "after a control plane update", manifest: control, generation: nodepool.GenerationA, assume: "hash=" + cpoHash2, want: []string{"warning"}},
		{name: "the proxy's own image", manifest: proxy, generation: nodepool.GenerationA, assume: next},
		{name: "the cluster never had another release", manifest: control, generation: nodepool.GenerationA, assume: "hash=" + cpoHash2, edits: []string{"    - {state: Completed, version: 4.18.6}\n", ""}},
		{name: "the pool's release changes too", manifest: control, generation: nodepool.GenerationA, assume: "hash=" + cpoHash2, edits: []string{"ocp-release:4.18.5", "ocp-release:4.18.6"}},
		{name: "generation C holds it back", manifest: control, generation: nodepool.GenerationC, assume: "hash=" + cpoHash2 + " rolloutHash=9db67280 rolloutHashWithoutVersion=38c2a3cd"},
	})
}

func TestPayloadVerified(t *testing.T) {
	good := strings.TrimPrefix(payloadExample(userHash, userPayload).Files, "-- pool.yaml --\n")
	for name, c := range map[string]struct {
		edits []string
		want  nodepool.Answer
		basis string
	}{
		"yes":           {nil, nodepool.Yes, "matches the hash in its name"},
		"with a note":   {[]string{"  platform: {type: Azure}\n---\n", proxiedCluster}, nodepool.Yes, "with no proxy, image or TLS configuration"},
		"no":            {[]string{userPayload, haproxyPayload1}, nodepool.No, "is not the hash in the Secret's name"},
		"elided":        {[]string{userPayload, "900 bytes long"}, nodepool.Unknown, "is elided"},
		"broken":        {[]string{userPayload, "H4sIAAAA"}, nodepool.Unknown, "is malformed"},
		"cluster field": {[]string{"  platform: {type: Azure}\n---\n", "  configuration: {proxy: [x]}\n---\n"}, nodepool.Unknown, "spec.configuration.proxy"},
	} {
		p := hazardCase{manifest: good, edits: c.edits}.pool(t)
		assert.Equal(t, c.want, p.Payload.Verified, name)
		assert.Contains(t, p.Payload.Basis, c.basis, name)
	}
	p := hazardCase{manifest: good, edits: []string{"dataSecretName: user-data-workers-" + userHash, "dataSecretName: user-data-workers-8d3fc104"}, assume: "hash=8d3fc104"}.pool(t)
	assert.Equal(t, nodepool.Unknown, p.Payload.Verified, "the completed payload alone verifies nothing")

	p = hazardCase{manifest: samplePool}.pool(t)
	assert.Equal(t, nodepool.Unknown, p.Payload.Verified)
	assert.Equal(t, []payload.Change{}, p.Payload.Difference)
}

func TestNextSaysWhatChangesOnTheNodes(t *testing.T) {
	e := managementExample("A", haproxyHash1, haproxyPayload1, haproxyHash2, haproxyPayload2)
	p := hazardCase{manifest: strings.TrimPrefix(e.Files, "-- pool.yaml --\n"), generation: nodepool.GenerationA, assume: "hash=" + haproxyHash2}.pool(t)
	assert.Equal(t, haproxyHash1, p.Payload.From)
	assert.Equal(t, haproxyHash2, p.Payload.To)
	last := p.Next[len(p.Next)-1]
	assert.Contains(t, last, "image of container haproxy from registry.example.com/haproxy:1 to registry.example.com/haproxy:2")
}

// The hashes of these notes are the worked vectors of the payload package.
func TestHashNotes(t *testing.T) {
	const config = "    hypershift.openshift.io/nodePoolCurrentConfigVersion: c3481e6f\n"
	withConfig := func(value string) []string {
		return []string{config, config + "    hypershift.openshift.io/nodePoolCurrentConfig: \"" + value + "\"\n"}
	}
	manifest := sampleCluster + samplePool + sampleWorkload
	notes := func(c hazardCase) string { return strings.Join(c.pool(t).Payload.Notes, "\n") }

	assert.Contains(t, notes(hazardCase{manifest: manifest, edits: withConfig("434e6e79")}), "fit the current pull secret")
	assert.Empty(t, notes(hazardCase{manifest: manifest, edits: withConfig("795743c1")}), "a formula that does not fit proves nothing")

	newer := []string{"dataSecretName: user-data-workers-c3481e6f", "dataSecretName: user-data-workers-317f5f20", "      version: 4.18.5", "      version: 4.18.6"}
	assert.Contains(t, notes(hazardCase{manifest: manifest, edits: newer}), "consistent with the same machine configuration; only the release differs (4.18.6 and 4.18.5)")
	assert.Empty(t, notes(hazardCase{manifest: manifest, edits: deployedB}))
	assert.Contains(t, notes(hazardCase{manifest: manifest, edits: append(withConfig("434e6e79"), deployedB...)}), "are not consistent with the same machine")

	asked := hazardCase{manifest: manifest + sampleSecrets + secretItem("token-workers-317f5f20", "2026-09-20T10:20:00Z"), edits: []string{"ocp-release:4.18.5", "ocp-release:4.18.6"}}
	assert.Contains(t, notes(asked), "token-workers-317f5f20 fits the completed machine configuration in release 4.18.6")

	other := strings.ReplaceAll(freshUserData, `"name":"Authorization"`, `"name":"TargetConfigVersionHash","value":"8d3fc104"},{"name":"NodePool","value":"clusters/other"},{"name":"Authorization"`)
	assert.Contains(t, notes(hazardCase{manifest: sampleSettled + other}), "asks the ignition server for payload 8d3fc104")
	assert.Contains(t, notes(hazardCase{manifest: sampleSettled + other}), "does not name clusters/workers as its pool")
}
