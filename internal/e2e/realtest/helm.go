package realtest

import (
	"bufio"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Helm returns the helm program.
func Helm(t testing.TB) string {
	t.Helper()
	return filepath.Join(folder(t, "helm", "ROLLOUT_PIN_HELM", "helm"), "helm")
}

// Registry starts an empty OCI registry on loopback and returns its http:// URL.
func Registry(t testing.TB) string {
	t.Helper()
	cmd := exec.Command(filepath.Join(folder(t, "helm", "ROLLOUT_PIN_HELM", "registry"), "registry"))
	stdin, err := cmd.StdinPipe()
	require.NoError(t, err)
	stdout, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		require.NoError(t, stdin.Close())
		require.NoError(t, cmd.Wait())
	})
	url, err := bufio.NewReader(stdout).ReadString('\n')
	require.NoError(t, err)
	return strings.TrimSpace(url)
}
