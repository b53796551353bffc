package hazards

import "testing"

func TestSecretNamePattern(t *testing.T) {
	reference := func(name string) []string {
		return []string{"dataSecretName: user-data-workers-c3481e6f", "dataSecretName: " + name}
	}
	warning := []string{"warning MachineDeployment/workers"}
	testRule(t, secretNamePattern, []hazardCase{
		{name: "the operator's", manifest: sampleSettled},
		{name: "none", manifest: sampleSettled, edits: []string{"{dataSecretName: user-data-workers-c3481e6f}", "{}"}},
		{name: "short", manifest: sampleSettled, edits: reference("user-data-np"), want: warning},
		{name: "no hexadecimal digits", manifest: sampleSettled, edits: reference("user-data-workers-hash1234"), want: warning},
		{name: "upper case", manifest: sampleSettled, edits: reference("user-data-workers-C3481E6F"), want: warning},
		{name: "nine digits", manifest: sampleSettled, edits: reference("user-data-workers-c3481e6f0"), want: warning},
		{name: "another pool", manifest: sampleSettled, edits: reference("user-data-other-c3481e6f"), want: warning},
		{name: "a token", manifest: sampleSettled, edits: reference("token-workers-a-c3481e6f"), want: warning},
		{name: "workload unknown", manifest: samplePool, want: []string{"skip workload"}},
		{name: "workload missing", manifest: samplePool + otherWorkload},
	})
}
