package plugin

import (
	"io"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestProgramNamesOfEachSystem(t *testing.T) {
	for _, argv0 := range []string{"kubectl-rollout_pin", "/usr/local/bin/kubectl-rollout_pin", `C:\Program Files\kubectl-rollout_pin.EXE`, `kubectl-rollout_pin.exe`} {
		assert.Equal(t, "kubectl rollout-pin", displayName(argv0))
	}
}

func TestFunctionWithoutArgumentsSaysWhatToAdd(t *testing.T) {
	pipe, writer, err := os.Pipe()
	require.NoError(t, err)
	require.NoError(t, writer.Close())
	t.Cleanup(func() { assert.NoError(t, pipe.Close()) })

	stderrOf := func(in io.Reader, args ...string) string {
		var stderr strings.Builder
		assert.Zero(t, Main(t.Context(), append([]string{"kubectl-rollout_pin"}, args...), in, io.Discard, &stderr))
		return stderr.String()
	}
	assert.Contains(t, stderrOf(pipe), "args: [fn]")
	assert.Empty(t, stderrOf(pipe, "--help"))
	assert.Empty(t, stderrOf(pipe, "--version"))
	assert.Empty(t, stderrOf(strings.NewReader("")))
}
