package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestGuessesLeadToTheCommand(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("../../../examples/classes")))
	fixture.CommitOnMain(t, dir)
	t.Chdir(dir)

	for _, c := range []struct {
		typed string
		code  int
		says  string
	}{
		{"check --base-ref main --cluster batch", 0, "names a cluster of the kubeconfig"},
		{"check --base-ref main --ignore pin/skew", 0, "the setting ignore"},
		{"check clusters main", 2, "--filename clusters --base-ref main?"},
		{"check main...HEAD", 2, "--base-ref main...HEAD?"},
		{"check main..HEAD", 2, "--base-ref main...HEAD?"},
		{"check --verbose", 2, "-o wide"},
		{"check --head-ref main", 2, "work tree"},
		{"check --demo", 2, "explain --demo"},
		{"check --max-machines 10%", 2, "a whole number"},
		{"wait --timeout 5", 2, "with its unit"},
		{"render-version check clusters", 2, "run it in clusters"},
		{"render-version bump", 2, "render-version pin"},
		{"check --since main", 2, "--base-ref"},
		{"check --yaml", 2, "-o yaml"},
		{"explain --from dump", 2, "--filename"},
		{"init --dry-run", 2, "without --write"},
		{"diagnose", 2, " explain'"},
		{"list", 2, "explain -A"},
		{"unpin workers", 2, "pin-a-worker-version.md"},
		{"hold workers", 2, "hold-a-pool.md"},
		{"doctor", 2, "preflight doctor"},
		{"explain --stuck", 2, "--health Stuck"},
		{"explain --demo --state Stuck", 2, "--health Stuck"},
		{"approve list", 2, "rollout-approvals/"},
		{"approve --revoke", 2, "delete only its entry"},
		{"approve -m why", 2, "--reason"},
		{"config set a b", 2, ".rollout-pin.yaml"},
		{"preflight install", 2, "preflight init"},
		{"help settings", 0, ".rollout-pin.yaml"},
		{"help exit codes", 0, "0 (pass)"},
		{"help check", 0, "--base-ref"},
		{"version --ref main", 2, "version --help"},
		{"version --yaml", 2, "-o yaml"},
		{"version --wide", 2, "version --help"},
	} {
		got := program.Run(t, strings.Fields(c.typed)...)
		assert.Equal(t, c.code, got.Code, c.typed)
		assert.Contains(t, got.Stdout+got.Stderr, c.says, c.typed)
	}

	assert.NotContains(t, program.Run(t, "explain", "--demo", "--cluster", "shop").Stderr, "kubeconfig")
}
