package explain

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// A dump of 100 MB, most of it what no rule reads, is explained within 300 MB:
// the peak of the whole process, whatever the collector was told.
func TestMemoryForALongList(t *testing.T) {
	if testing.Short() {
		t.Skip("reads 100 MB")
	}
	name := filepath.Join(t.TempDir(), "dump.yaml")
	writeDump(t, name, 100<<20)
	exe, err := os.Executable()
	require.NoError(t, err)
	cmd := exec.Command(exe, "explain", "-f", name, "--fail-on", "never")
	cmd.Args[0] = "kubectl-rollout_pin"
	peak := filepath.Join(t.TempDir(), "peak")
	cmd.Env = []string{"HOME=" + t.TempDir(), program.PeakEnv + "=" + peak}
	out, err := cmd.Output()
	require.NoError(t, err)
	require.Greater(t, strings.Count(string(out), "clusters "), 100)
	megabytes, err := os.ReadFile(peak)
	require.NoError(t, err)
	n, err := strconv.Atoi(string(megabytes))
	require.NoError(t, err)
	require.Less(t, n, 300, "megabytes")
}

// writeDump writes a list of pools with their machines, as kubectl prints it.
func writeDump(t *testing.T, name string, size int) {
	t.Helper()
	f, err := os.Create(name)
	require.NoError(t, err)
	defer f.Close()
	w := bufio.NewWriter(f)
	fields := ""
	for i := range 100 {
		fields += fmt.Sprintf("          f:setting%d:\n            .: {}\n", i)
	}
	_, err = w.WriteString("apiVersion: v1\nitems:\n")
	for i, n := 0, 0; n < size && err == nil; i++ {
		kind, namespace := "hypershift.openshift.io/v1beta1\n  kind: NodePool", "clusters"
		if i%100 > 0 {
			kind, namespace = "cluster.x-k8s.io/v1beta1\n  kind: Machine", "clusters-a"
		}
		var part int
		part, err = fmt.Fprintf(w, `- apiVersion: %s
  metadata:
    managedFields:
    - apiVersion: v1
      fieldsV1:
        f:spec:
%s      manager: m
      time: "2026-09-20T09:00:00Z"
    name: x%d
    namespace: %s
  spec:
    clusterName: a
    replicas: 1
`, kind, fields, i, namespace)
		n += part
	}
	require.NoError(t, err)
	_, err = w.WriteString("kind: List\n")
	require.NoError(t, err)
	require.NoError(t, w.Flush())
}
