package layout

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/worktree"
)

// runCI runs .ci/run with a stand-in for make, in which the given targets fail.
func runCI(t *testing.T, args string, failing ...string) (output string, err error) {
	t.Helper()
	worktree.Track(t, ".ci", "hack")
	standIns := map[string]string{
		"make":       `echo "$1 samples $ROLLOUT_PIN_SAMPLE"; case " $FAILING " in *" $1 "*) echo "$1.go:1:1: broken" >&2; exit 2; esac`,
		"go":         `shift 2 && exec "$@"`, // go run CANARY make TARGET
		"id":         "echo 0",
		"sudo":       "true",
		"apt-get":    "true",
		"micromamba": "true",
	}
	dir := t.TempDir()
	for name, script := range standIns {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+script+"\n"), 0o700))
	}

	cmd := exec.CommandContext(t.Context(), "bash", strings.Fields("../../../.ci/run "+args)...)
	cmd.Env = append(cmd.Environ(), "ROLLOUT_PIN_SAMPLE=7", "FAILING="+strings.Join(failing, " "), "XDG_CACHE_HOME="+dir,
		"PATH="+dir+string(os.PathListSeparator)+os.Getenv("PATH"))
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// finishedSteps returns the steps that passed or failed, in the order in which they ended.
func finishedSteps(output string) (steps []string) {
	for _, match := range regexp.MustCompile(`(?m)^==> (\S+) (?:passed|FAILED),`).FindAllStringSubmatch(output, -1) {
		steps = append(steps, match[1])
	}
	return steps
}

func TestCIRunsEveryStepAfterAFailure(t *testing.T) {
	targets := []string{"docs", "demo", "test-compile", "test", "test-integration", "test-race", "lint"}
	for _, failing := range targets {
		t.Run(failing, func(t *testing.T) {
			output, err := runCI(t, "full", failing)

			require.Error(t, err, output)
			assert.Equal(t, append([]string{"programs"}, targets...), finishedSteps(output))
			assert.Contains(t, output, "==> Failed steps: "+failing+"\n")
		})
	}
}

func TestCIRunsSweepsWhole(t *testing.T) {
	for _, args := range []string{"full", "full test"} {
		output, err := runCI(t, args)

		require.NoError(t, err, output)
		assert.Contains(t, output, "test samples all\n")
	}
}

func TestFirstTierOfCITakesAFixedSample(t *testing.T) {
	output, err := runCI(t, "")

	require.NoError(t, err, output)
	assert.Equal(t, []string{"programs", "docs", "demo", "test-compile", "test", "test-integration", "lint"}, finishedSteps(output))
	assert.Contains(t, output, "test samples 1\n")
}

func TestCIEndsWithAllFailures(t *testing.T) {
	output, err := runCI(t, "", "test", "lint")

	require.Error(t, err)
	assert.Contains(t, output, `==> Failures of test
    test.go:1:1: broken
==> Failures of lint
    lint.go:1:1: broken
==> Failed steps: test lint
`)
}

func TestWorkflowRunsEveryStepOfCI(t *testing.T) {
	text, err := os.ReadFile("../../../.github/workflows/test.yml")
	require.NoError(t, err)

	var workflow struct {
		Jobs map[string]struct{ Steps []struct{ Run string } }
	}
	require.NoError(t, yaml.Unmarshal(text, &workflow))

	steps := []string{"docs"} // The workflow docs builds the site.
	for _, job := range workflow.Jobs {
		for _, step := range job.Steps {
			if arguments, found := strings.CutPrefix(step.Run, ".ci/run full "); found {
				steps = append(steps, strings.Fields(arguments)...)
			}
		}
	}

	output, err := runCI(t, "full")
	require.NoError(t, err, output)
	assert.ElementsMatch(t, finishedSteps(output), steps)
	assert.Contains(t, string(text), "- run: make test-argocd\n")
	assert.Contains(t, string(text), "- run: make test-flux-latest\n")
	assert.Contains(t, string(text), "- run: make test-helm-controller\n")
}
