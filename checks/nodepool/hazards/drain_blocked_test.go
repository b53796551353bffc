package hazards

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDrainBlocked(t *testing.T) {
	machine := func(rest string) string {
		return sampleSettled + "---\n" + machineList + machineItem("workers-1", "user-data-workers-c3481e6f", rest)
	}
	const goes = "    deletionTimestamp: 2026-09-20T10:00:00Z\n"
	native := "  status: {conditions: [{type: Deleting, status: \"True\", reason: DrainingNode, message: 'violates PodDisruptionBudget web'}]}\n"
	testRule(t, drainBlocked, []hazardCase{
		{name: "native", manifest: machine(goes + native), want: []string{"warning"}},
		{name: "native, below v1beta2", manifest: machine(goes + "  status: {v1beta2: {conditions: [{type: Deleting, status: \"True\", reason: DrainingNode}]}}\n"), want: []string{"warning"}},
		{name: "old", manifest: machine(goes + "  status: {conditions: [{type: DrainingSucceeded, status: \"False\"}]}\n"), want: []string{"warning"}},
		{name: "old, below deprecated", manifest: machine(goes + "  status: {deprecated: {v1beta1: {conditions: [{type: DrainingSucceeded, status: \"False\"}]}}}\n"), want: []string{"warning"}},
		{name: "drained", manifest: machine(goes + "  status: {conditions: [{type: DrainingSucceeded, status: \"True\"}]}\n")},
		{name: "deleting for another reason", manifest: machine(goes + "  status: {conditions: [{type: Deleting, status: \"True\", reason: WaitingForPreTerminateHook}]}\n")},
		{name: "not deleting", manifest: machine(native)},
		{name: "no machines in the input", manifest: sampleSettled, want: []string{"skip machines"}},
	})
}

func TestDrainNamesTheBudget(t *testing.T) {
	for message, want := range map[string][]string{
		"cannot evict pod web/web-0: violates PodDisruptionBudget web":                                            {"web"},
		"Cannot evict pod as it would violate the pod's disruption budget. The disruption budget web-pdb needs 3": {"web-pdb"},
		"PodDisruptionBudget \"db\" and PodDisruptionBudget ns/web":                                               {"db", "ns/web"},
		"waiting for pods": nil,
	} {
		assert.Equal(t, want, budgetNames(message), message)
	}
}
