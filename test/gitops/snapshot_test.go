package gitops

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TestPreflight runs all ways one after the other: they use the same names, and one
// control plane.
func TestPreflight(t *testing.T) {
	p := startPlane(t, reportCRDs(t)...)
	p.reset(t)
	t.Run("snapshot in argocd", func(t *testing.T) { testSnapshotArgoCD(t, p) })
	p.run(t, "", p.kubectl, "delete", "--ignore-not-found", "--wait", "-n", namespace, "job/rollout-pin-preflight",
		"serviceaccount/rollout-pin-preflight", "configmap/rollout-pin-desired")
	p.run(t, "", p.kubectl, "delete", "--ignore-not-found", "clusterrolebinding/rollout-pin-preflight")
	p.reset(t)
	t.Run("snapshot in flux", func(t *testing.T) { testSnapshotFlux(t, p) })
	t.Run("reports", func(t *testing.T) { testReports(t, p) })
	t.Run("fleet", func(t *testing.T) { testFleet(t, p) })
	t.Run("long-running commands", func(t *testing.T) { testLongRunning(t, p) })
}

// testSnapshotFlux applies the folder as the controller does, and says how its Job ends,
// which is what the controller waits for.
func testSnapshotFlux(t *testing.T, p *plane) {
	require.Equal(t, batchv1.JobFailed, p.preflight(t, ""))
	require.Contains(t, p.kubelet.jobLog(t, "rollout-pin-preflight"), "desired.yaml:1")

	require.Equal(t, batchv1.JobFailed, p.preflight(t, "v1.34.0"))
	require.Contains(t, p.kubelet.jobLog(t, "rollout-pin-preflight"), "topology/version-ceiling")
	require.Equal(t, batchv1.JobComplete, p.preflight(t, "v1.32.1"), p.kubelet.jobLog(t, "rollout-pin-preflight"))
	p.kubelet.lastReport(t).requireRoleSuffices(t)
}

// preflight builds ./preflight of a repository for a version, applies it and waits for the
// end of the Job. Without a version CI has rendered nothing.
func (p *plane) preflight(t *testing.T, version string) batchv1.JobConditionType {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "preflight")
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/snapshot-flux")))
	if version != "" {
		desired := p.run(t, "", p.program, "snapshot", "-f", p.desired(t, version), "-o", "yaml")
		require.NoError(t, os.WriteFile(filepath.Join(dir, "desired.yaml"), []byte(desired), 0o644))
	}
	built := p.run(t, "", p.kubectl, "kustomize", dir)
	p.run(t, built, p.kubectl, "apply", "--force", "-f", "-") // makes anew only what it cannot change, as Flux does
	for end := time.Now().Add(patience); time.Now().Before(end); time.Sleep(200 * time.Millisecond) {
		job, err := p.client.BatchV1().Jobs(namespace).Get(t.Context(), "rollout-pin-preflight", metav1.GetOptions{})
		require.NoError(t, err)
		for _, c := range job.Status.Conditions {
			if c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed {
				return c.Type
			}
		}
	}
	require.Fail(t, "the Job does not end")
	return ""
}
