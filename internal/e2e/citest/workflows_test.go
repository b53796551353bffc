package citest

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/gitops/ci"
)

func TestIntegrationInitPinsCheckoutLikeTheExample(t *testing.T) {
	j := newJob(t, release(t))
	j.must("ROLLOUT_PIN_RELEASE_URL=" + j.releaseURL + ` bash "$ROOT/gitops/ci/install.sh" "$HOME/bin"`)
	j.must(`"$HOME/bin/kubectl-rollout_pin" init --write --ci github --plugin-repository https://github.com/example/plugin --plugin-version v1.0.0`)

	pin := regexp.MustCompile(`uses: actions/checkout@[0-9a-f]{40} # v.*\n`).FindString(ci.GitHubWorkflow("."))
	require.NotEmpty(t, pin)
	assert.Contains(t, j.must("cat .github/workflows/rollouts.yml"), pin)
}

func TestIntegrationManualIsPublishedOnlyIfPagesIsEnabled(t *testing.T) {
	script := load[workflow](t, ".github/workflows/docs.yml").Jobs["publish"].Steps[0].Run
	for _, tc := range []struct {
		name, gh, wantOutput string
		wantFailure          bool
	}{
		{name: "enabled", gh: "echo workflow", wantOutput: "enabled=true\n"},
		{name: "built from a branch", gh: "echo legacy"},
		{name: "not enabled", gh: "echo 'gh: Not Found (HTTP 404)' >&2; return 1"},
		{name: "GitHub is down", gh: "echo 'gh: HTTP 503' >&2; return 1", wantFailure: true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			outputs := filepath.Join(t.TempDir(), "outputs")
			require.NoError(t, os.WriteFile(outputs, nil, 0o600))

			log, err := Runner{}.bash("gh() { "+tc.gh+"; }\n"+script, []string{"GITHUB_OUTPUT=" + outputs})

			assert.Equal(t, tc.wantFailure, err != nil, log)
			written, err := os.ReadFile(outputs)
			require.NoError(t, err)
			assert.Equal(t, tc.wantOutput, string(written))
		})
	}
}
