package main

import (
	"net/http"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"
)

const misbehave = "ROLLOUT_PIN_TEST_MISBEHAVE"

// TestChild is the command of TestCanary. It inherits the isolation of its parent, so it
// sees the canary's settings as a test without isolation would.
func TestChild(t *testing.T) {
	switch os.Getenv(misbehave) {
	case "":
		t.Skip("TestCanary runs this")
	case "cluster":
		config, err := clientcmd.LoadFromFile(os.Getenv("KUBECONFIG"))
		require.NoError(t, err)
		response, err := http.Get(config.Clusters["canary"].Server + "/version")
		require.NoError(t, err)
		require.NoError(t, response.Body.Close())
	case "cache":
		require.NoError(t, os.Mkdir(os.Getenv("ROLLOUT_PIN_CACHE"), 0o700))
	}
}

func TestCanary(t *testing.T) {
	child := []string{os.Args[0], "-test.run=^TestChild$"}
	require.NoError(t, run(child))
	require.ErrorContains(t, run([]string{"git", "no-such-command"}), "exit status")
	t.Setenv(misbehave, "cluster")
	require.ErrorContains(t, run(child), "the user's cluster got GET /version")
	t.Setenv(misbehave, "cache")
	require.ErrorContains(t, run(child), "ROLLOUT_PIN_CACHE was written to")
}
