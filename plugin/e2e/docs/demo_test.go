package docs

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

func TestDemoShowsEachAnswer(t *testing.T) {
	s := newShell(t)
	script := filepath.Join("hack", "demo.sh")
	writeProgram(t, script, fixture.Read(t, filepath.Join(s.top, script)))
	binary, err := exec.LookPath("kubectl-rollout_pin")
	require.NoError(t, err)

	out, err := exec.CommandContext(t.Context(), "bash", script, binary).CombinedOutput()
	require.NoError(t, err, string(out))

	// Each part shows its answer, although it is cut.
	for _, answer := range []string{
		`\n\nSecrets\n`,
		`token-workers-\w+ +kept`,
		`raise MachineDeployment/gpu`,
		`error +pool/bootstrap-rolls(?s:.*)fix: `,
		`error +render/missing-bump`,
		`fn < examples/function.yaml > \S+\n(?s:.*)error pin/above-control-plane(?s:.*)\n  fix: `,
		`Verdict: needs an approval: deletes`,
	} {
		assert.Regexp(t, answer, string(out))
	}
	assert.NotContains(t, string(out), "kind: ResourceList")
	assert.NotContains(t, string(out), "--demo", "the sample assumes hashes that no user can know")
}
