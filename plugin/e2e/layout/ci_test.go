package layout

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The linter runs in the background, where its exit code is easily lost.
func TestCIFailsWithEachOfItsSteps(t *testing.T) {
	standIns := map[string]string{
		"make":   `[ "$1" != "$FAILING" ]`,
		"go":     `shift 2 && exec "$@"`, // go run CANARY make TARGET
		"mkdocs": "true",
		"id":     "echo 1000", // only root installs packages
	}
	dir := t.TempDir()
	for name, script := range standIns {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+script+"\n"), 0o700))
	}
	for _, failing := range []string{"", "docs", "demo", "lint", "test", "test-integration", "test-race"} {
		cmd := exec.CommandContext(t.Context(), "bash", "../../../.ci/run")
		cmd.Env = append(cmd.Environ(), "FAILING="+failing, "PATH="+dir+string(os.PathListSeparator)+os.Getenv("PATH"))
		out, err := cmd.CombinedOutput()
		assert.Equal(t, failing != "", err != nil, "make %s fails: %s", failing, out)
	}
}
