package hazards

import (
	"testing"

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
