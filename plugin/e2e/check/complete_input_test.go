package check

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestAKustomizationAndSettingsAreNoFailedRender(t *testing.T) {
	t.Chdir(t.TempDir())
	fixture.Unpack(t, ".", "-- pool.yaml --\n"+hookPool+"---\n"+hookTemplate+`-- kustomization.yaml --
resources: []
-- .rollout-pin.yaml --
requireComplete: true
-- failed.yaml --
Error: no such chart
`)

	for name, code := range map[string]int{"kustomization.yaml": 0, ".rollout-pin.yaml": 0, "failed.yaml": 2} {
		got := program.RunPiped(t, "", "check --base pool.yaml -f pool.yaml -f "+name)
		assert.Equal(t, code, got.Code, name+got.Stdout+got.Stderr)
	}
}

func TestAnUnchangedSubmoduleMayHoldThePools(t *testing.T) {
	t.Chdir(t.TempDir())
	fixture.Unpack(t, ".", "-- dns.yaml --\n{apiVersion: v1, kind: ConfigMap, metadata: {name: dns}}\n")
	runGit(t, "init")
	runGit(t, "add", ".")
	runGit(t, "commit", "-m", "Add dns")
	runGit(t, "update-index", "--add", "--cacheinfo", "160000,"+runGit(t, "rev-parse", "HEAD")+",pools")
	runGit(t, "commit", "-m", "Add pools")
	runGit(t, "checkout", ".")

	got := program.RunPiped(t, "", "check -R -f . --base-ref HEAD --changed-only --no-rollout --require-complete")
	assert.Zero(t, got.Code, got.Stdout+got.Stderr)
}
