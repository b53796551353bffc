package docs

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
)

func TestDemoLeadsWithTheFixOfTheFunction(t *testing.T) {
	s := newShell(t)
	script := filepath.Join("hack", "demo.sh")
	writeProgram(t, script, fixture.Read(t, filepath.Join(s.top, script)))
	binary, err := exec.LookPath("kubectl-rollout_pin")
	require.NoError(t, err)

	out, err := exec.CommandContext(t.Context(), "bash", script, binary).CombinedOutput()
	require.NoError(t, err, string(out))
	assert.Regexp(t, `\$ kubectl rollout-pin fn < examples/function.yaml > \S+\nerror .*\n  fix: `, string(out))
	assert.NotContains(t, string(out), "kind: ResourceList")
}
