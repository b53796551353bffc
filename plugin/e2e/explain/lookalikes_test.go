package explain

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// explainEditedCase explains one pool in a case's file, after replacing each old text of edits with its new one.
func explainEditedCase(t *testing.T, name, file, pool string, edits ...string) (health, advice string) {
	t.Helper()
	input, err := os.ReadFile(filepath.Join(casetest.Dir(t, name), file))
	require.NoError(t, err)
	for i := 0; i < len(edits); i += 2 {
		require.Contains(t, string(input), edits[i])
	}

	got := program.RunWithInput(t, strings.NewReplacer(edits...).Replace(string(input)), "explain", pool, "-f", "-", "--now", "2026-12-30T10:00:00Z", "-o", "json")
	var report struct {
		Overview []struct {
			Health string
			Advice []string
		}
	}
	require.NoError(t, json.Unmarshal([]byte(got.Stdout), &report), got.Stderr)
	require.Len(t, report.Overview, 1)
	return report.Overview[0].Health, strings.Join(report.Overview[0].Advice, "\n")
}

func TestWaitAfterARollbackThatReplacesNothing(t *testing.T) {
	const gke = "GCPManagedMachinePool before v1.11"
	for name, test := range map[string]struct {
		kind, requested, timeout string
		wantCode                 int
		wantText                 string
	}{
		"a minor version on AWS":          {"AWSMachinePool", "v1.32.3", "1ms", waitTimedOut, "prod/web Unknown"},
		"a minor version on GKE":          {gke, "v1.32.3", "1ms", waitTimedOut, "prod/web Unknown"},
		"GKE installed a patch by itself": {gke, "v1.33.2", "1m", program.ExitOK, "Healthy"},
	} {
		t.Run(name, func(t *testing.T) {
			pool := settledPoolsByName(t)[test.kind]
			pool.Version, pool.Kubelet, pool.hasStatusVersions = test.requested, "v1.33.5", true
			pool.editedAt = time.Now().UTC().Add(-time.Hour).Truncate(time.Second)

			got := pool.wait(t, test.timeout)
			assert.Equal(t, test.wantCode, got.Code, got.Stdout+got.Stderr)
			assert.Contains(t, got.Stdout, test.wantText)
			assert.Contains(t, got.Stdout, "kubelet v1.33.5 is newer than the requested "+test.requested)
		})
	}
}

func TestKubeletsOfANewerMinorVersion(t *testing.T) {
	for name, test := range map[string]struct {
		edits []string
		want  string
	}{
		"the dump has no managedFields": {[]string{"managedFields:", "omitted:"}, "Unknown"},
		"the edit is recent":            {[]string{"T09:30", "T09:55"}, "Progressing"},
		"the version was never edited":  {[]string{"2026-12-30T09:30", "2026-10-02T07:00"}, "Healthy"},
		"the pool requests no version":  {[]string{"      version: v1.32.6\n", ""}, "Healthy"},
	} {
		t.Run(name, func(t *testing.T) {
			health, _ := explainEditedCase(t, "rollback-never-starts-a", "dump.yaml", "mp/team/api", test.edits...)
			assert.Equal(t, test.want, health)
		})
	}
}

// The pool has five machines, and spec.replicas is 3.
func TestLimitsOfScalewaysAutoscaler(t *testing.T) {
	for name, test := range map[string]struct {
		edits []string
		want  string
	}{
		"it has shrunk the pool":    {[]string{"  replicas: 3", "  replicas: 7"}, "Healthy"},
		"it is off":                 {[]string{"autoscaling: true", "autoscaling: false"}, "Stuck"},
		"it is off by default":      {[]string{"autoscaling: true, ", ""}, "Stuck"},
		"the maximum is exceeded":   {[]string{"maxSize: 8", "maxSize: 4"}, "Stuck"},
		"replicas is the maximum":   {[]string{", maxSize: 8", ""}, "Stuck"},
		"the minimum is not met":    {[]string{"  replicas: 3", "  replicas: 7", "minSize: 1", "minSize: 6"}, "Stuck"},
		"the provider is different": {[]string{"ScalewayManagedMachinePool", "ExampleMachinePool"}, "Stuck"},
	} {
		t.Run(name, func(t *testing.T) {
			health, _ := explainEditedCase(t, "autoscaled-scaleway-a", "dump.yaml", "mp/team/batch", test.edits...)
			assert.Equal(t, test.want, health)
		})
	}
}

func TestNoTimeoutAgainstAnOperatorsBudget(t *testing.T) {
	const ordinaryBudget = "* Pod a/b: cannot evict pod. The disruption budget basket needs 1 healthy pods and has 1 currently "
	for name, test := range map[string]struct {
		edits []string
		want  string
	}{
		"it is Rook's":                {[]string{"instance-manager-", "rook-ceph-osd-host-"}, "ceph status"},
		"an ordinary budget is first": {[]string{"* Pod longhorn", ordinaryBudget + "* Pod longhorn"}, "relax the PodDisruptionBudget basket"},
		"a timeout is already set":    {[]string{"\n  providerID:", "\n  deletion: {nodeDrainTimeoutSeconds: 604800}\n  providerID:"}, "to prevent that, raise"},
	} {
		t.Run(name, func(t *testing.T) {
			_, advice := explainEditedCase(t, "storage-budget-a", "input.yaml", "md/prod/web", test.edits...)
			assert.Contains(t, advice, test.want)
			assert.Contains(t, advice, "can lose data")
			assert.NotContains(t, advice, "to limit the wait")
		})
	}
}

func TestFullEtcdStillExplainsAFailedJoin(t *testing.T) {
	_, advice := explainEditedCase(t, "own-etcd-member-a", "input.yaml", "kcp/prod/fir-cp", "does not have a corresponding Machine", "reports alarms: NOSPACE")
	assert.Contains(t, advice, "defragment")
}
