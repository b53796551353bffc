package layout

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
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

func TestWorkflowHasAJobForEachStep(t *testing.T) {
	text, err := os.ReadFile("../../../.github/workflows/test.yml")
	require.NoError(t, err)

	var workflow struct {
		Jobs map[string]struct{ Steps []struct{ Run string } }
	}
	require.NoError(t, yaml.Unmarshal(text, &workflow))

	targets := map[string][]string{}
	for name, job := range workflow.Jobs {
		for _, step := range job.Steps {
			if _, target, found := strings.Cut(step.Run, "make "); found {
				targets[name] = append(targets[name], target)
			}
		}
	}
	assert.Equal(t, map[string][]string{
		"lint":        {"lint"},
		"go":          {"demo", "test", "test-race"},
		"integration": {"test-integration"},
		"argocd":      {"test-argocd"},
	}, targets)
}
