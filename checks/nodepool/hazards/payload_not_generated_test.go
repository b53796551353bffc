package hazards

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

func TestPayloadNotGenerated(t *testing.T) {
	token := func(reason string) string {
		return textedit.First(sampleSettled, userDataItemStart, "  stringData: {reason: "+reason+", message: why}\n"+userDataItemStart)
	}
	want := []string{"error token-workers-c3481e6f"}
	testRule(t, payloadNotGenerated, []hazardCase{
		{name: "as expected", manifest: token("AsExpected")},
		{name: "invalid", manifest: token("InvalidConfig"), want: want},
		{name: "waiting", manifest: token("CloudConfigPending"), want: want},
		{name: "the secret knows better than the condition", manifest: token("AsExpected"), edits: addCondition("ValidGeneratedPayload", "False", "InvalidConfig", "")},
		{name: "condition False", manifest: sampleSettled, edits: addCondition("ValidGeneratedPayload", "False", "InvalidConfig", ""), want: want},
		{name: "condition with an empty status", manifest: sampleSettled, edits: addCondition("ValidGeneratedPayload", "", "InvalidConfig", ""), want: want},
		{name: "condition True", manifest: sampleSettled, edits: addCondition("ValidGeneratedPayload", "True", "AsExpected", "")},
		{name: "during drift the condition is about another payload", manifest: sampleSettled, edits: append(addCondition("ValidGeneratedPayload", "False", "NotFound", ""), drift...)},
		{name: "during drift the secret counts", manifest: token("InvalidConfig"), edits: drift, want: want},
		{name: "a secret that is still to be made", manifest: sampleSettled, assume: editAssumed, edits: addCondition("ValidGeneratedPayload", "False", "NotFound", "")},
		{name: "stale", manifest: sampleSettled, assume: sameAssumed, edits: append(addCondition("ValidGeneratedPayload", "False", "InvalidConfig", ""), "generation: 4\n", "generation: 5\n"), want: []string{"skip conditions"}},
		{name: "written while paused", manifest: sampleSettled, assume: sameAssumed, edits: append(addCondition("ValidGeneratedPayload", "False", "InvalidConfig", ""), pausedNow...), want: want},
		{name: "the operator does not report it", manifest: sampleSettled},
	})
}

func TestAdviceForAHashMismatch(t *testing.T) {
	const (
		pullSecretError  = "pull secret does not match hash"
		bundleError      = "additionalTrustBundle does not match hash"
		patch            = "kubectl patch secret token-workers-c3481e6f -n clusters-demo -p "
		removeBundleHash = patch + `'{"data":{"additional-trust-bundle-hash":null}}'`
	)
	bundle := func(text string) string {
		return "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: ca, namespace: clusters}, data: {ca-bundle.crt: " + text + "}}\n"
	}

	for _, row := range []struct {
		name, serverError, objects string
		// wantCommand is empty if the hash must stay.
		wantCommand string
	}{
		{name: "the input lacks the pull secret", serverError: pullSecretError, wantCommand: patch + `'{"data":{"pull-secret-hash":null}}'`},
		{name: "the input lacks the bundle", serverError: bundleError, wantCommand: removeBundleHash},
		{name: "the bundle was edited", serverError: bundleError, objects: bundle("edited"), wantCommand: removeBundleHash},
		{name: "the hash is right, as after a rename", serverError: bundleError, objects: bundle("recorded")},
	} {
		t.Run(row.name, func(t *testing.T) {
			data := "  stringData: {reason: InvalidConfig, message: " + row.serverError + ", additional-trust-bundle-hash: '" + payload.Sum("recorded").String() + "'}\n"
			f := hazardCase{
				manifest: sampleCluster + textedit.First(sampleSettled, userDataItemStart, data+userDataItemStart) + row.objects,
				edits:    []string{"  pullSecret:", "  additionalTrustBundle: {name: ca}\n  pullSecret:"},
			}.finding(t, payloadNotGenerated.ID)

			advice, command, _ := strings.Cut(f.Fix.Description, "; in the management cluster: ")
			assert.Equal(t, row.wantCommand, command)
			assert.Contains(t, advice, "HostedCluster demo")
			assert.Equal(t, row.wantCommand != "", strings.Contains(advice, "Only if it was edited under the same name"))
		})
	}
}
