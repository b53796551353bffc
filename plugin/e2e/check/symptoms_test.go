package check

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func inEditedModule(t *testing.T, file, old, edited string) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("../../../examples/pool-module")))
	t.Chdir(dir)

	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Contains(t, string(text), old)
	require.NoError(t, os.WriteFile(file, []byte(strings.Replace(string(text), old, edited, 1)), 0o600))
}

func TestUnusedDomainsStayAnInfo(t *testing.T) {
	inEditedModule(t, "payload.tf", "length(var.failure_domains) > 0 ? var.failure_domains : ", "")

	got := program.RunPiped(t, "", "lint .")
	assert.NotContains(t, got.Stdout, "pool/domains-mismatch")
	assert.Regexp(t, `info +pool/domains-unused`, got.Stdout)
}

func TestAnAcceptedCauseHidesNoSymptom(t *testing.T) {
	inEditedModule(t, "main.tf", "? var.autoscaling.max :", "? 10 :")
	assert.NotContains(t, program.RunPiped(t, "", "lint .").Stdout, "pool/size-mismatch")

	fixture.Unpack(t, ".", "-- accept.yaml --\nignore: [{rule: pool/autoscaling-bounds, reason: quota}]\n")
	for _, flags := range []string{"--allow-warning pool/autoscaling-bounds", "--config accept.yaml"} {
		got := program.RunPiped(t, "", "lint . "+flags)
		assert.Regexp(t, `info +pool/size-mismatch`, got.Stdout, flags)
	}

	for _, option := range []string{"--write-baseline", "--baseline"} {
		got := program.RunPiped(t, "", "lint . --fail-on info "+option+" baseline.json")
		assert.Zero(t, got.Code, got.Stdout+got.Stderr)
	}
}
