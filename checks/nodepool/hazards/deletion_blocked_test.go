package hazards

import (
	"slices"
	"strings"
	"testing"
)

func TestDeletionBlocked(t *testing.T) {
	machines := machineList + machineItem("workers-1", "user-data-workers-c3481e6f", "") + "---\n"
	otherSecrets := "apiVersion: v1\nkind: SecretList\nitems:\n- metadata: {name: other, namespace: clusters}\n---\n"
	justDeleted := []string{deleted[0], strings.Replace(deleted[1], "T09:00", "T10:25", 1)}
	testRule(t, deletionBlocked, []hazardCase{
		{name: "not deleting", manifest: samplePool + machines},
		{name: "a machine is left", manifest: samplePool + machines, edits: deleted, want: []string{"warning"}},
		{name: "a machine may still go", manifest: samplePool + machines, edits: justDeleted},
		{name: "a finalizer stays", manifest: samplePool + noMachines, edits: deleted, want: []string{"warning"}},
		{name: "no machine is left", manifest: samplePool + noMachines, edits: justDeleted},
		{name: "machines unknown", manifest: samplePool, edits: justDeleted, want: []string{"skip machines"}},
		{name: "pull secret gone", manifest: sampleCluster + samplePool + noMachines + otherSecrets + sampleSecrets, edits: justDeleted, want: []string{"warning"}},
		{name: "pull secret gone, nothing to clean up", manifest: sampleCluster + samplePool + noMachines + otherSecrets, edits: justDeleted},
		{name: "pull secret there", manifest: sampleCluster + samplePool + noMachines + otherSecrets + sampleSecrets, edits: append(slices.Clone(justDeleted), "{name: other, namespace: clusters}", "{name: demo-pull-secret, namespace: clusters}")},
		{name: "pull secret perhaps there", manifest: sampleCluster + samplePool + noMachines + sampleSecrets, edits: justDeleted},
	})
}
