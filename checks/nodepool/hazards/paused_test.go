package hazards

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

func TestPaused(t *testing.T) {
	until := func(value string) []string {
		return []string{"  clusterName: demo", "  clusterName: demo\n  pausedUntil: \"" + value + "\""}
	}
	testRule(t, paused, []hazardCase{
		{name: "no", manifest: samplePool + sampleWorkload},
		{name: "true", manifest: samplePool + sampleWorkload, edits: until("true"), want: []string{"warning"}},
		{name: "True", manifest: samplePool + sampleWorkload, edits: until("True"), want: []string{"warning"}},
		{name: "until later", manifest: samplePool + sampleWorkload, edits: until("2026-09-20T10:30:01Z"), want: []string{"warning"}},
		{name: "until now", manifest: samplePool + sampleWorkload, edits: until("2026-09-20T10:30:00Z")},
		{name: "false", manifest: samplePool + sampleWorkload, edits: until("false")},
		{name: "unreadable", manifest: samplePool + sampleWorkload, edits: until("next week")},
		{name: "generation A with a change pending", manifest: samplePool + sampleWorkload, edits: until("true"), generation: nodepool.GenerationA, assume: "hash=8d3fc104 version=4.18.5", want: []string{"error"}},
		{name: "generation A, the target is deployed", manifest: samplePool + sampleWorkload, edits: append(until("true"), deployedB...), generation: nodepool.GenerationA, assume: "hash=8d3fc104 version=4.18.5", want: []string{"warning"}},
		{name: "generation A without a change", manifest: samplePool + sampleWorkload, edits: until("true"), generation: nodepool.GenerationA, assume: "hash=c3481e6f version=4.18.5", want: []string{"warning"}},
		{name: "generation A where the janitor does not work", manifest: samplePool + sampleWorkload, edits: append(until("true"), "{type: Azure}", "{type: KubeVirt}"), generation: nodepool.GenerationA, assume: "hash=8d3fc104 version=4.18.5", want: []string{"warning"}},
		{name: "generation C with a change pending", manifest: samplePool + sampleWorkload, edits: until("true"), assume: editAssumed, want: []string{"warning"}},
		{name: "being deleted", manifest: samplePool + sampleWorkload, edits: append(until("true"), deleted...)},
	})
}
