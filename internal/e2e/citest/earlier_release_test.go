package citest

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// storedJobs has what `init --write` of v0.22.0 wrote. Never edit these files.
const storedJobs = `"$ROOT"/internal/e2e/citest/testdata/v0.22.0`

func TestIntegrationWorkflowOfAnEarlierReleaseKeepsWorking(t *testing.T) {
	for name, action := range map[string]string{"its own action": storedJobs + "/action", "the current action": `"$ROOT"/gitops/ci`} {
		t.Run(name, func(t *testing.T) {
			p := newPullRequest(t, "mkdir -p .github/workflows .github/actions; cp "+storedJobs+"/rollouts.yml .github/workflows; cp -R "+action+" .github/actions/rollout-pin", moveZone)
			p.workflow = filepath.Join(p.dir, ".github", "workflows", "rollouts.yml")

			report := p.approve()

			assert.Contains(t, report, "rolls 4 machines")
			assert.NotContains(t, report, "[ ]")
			assert.Len(t, p.api.comments, 1)
		})
	}
}

func TestIntegrationGitLabJobOfAnEarlierReleaseKeepsWorking(t *testing.T) {
	j := newJob(t, release(t))
	run := func() (string, error) {
		return j.runner().GitLab(t, filepath.Join("testdata", "v0.22.0", "gitlab.yml"), values{"ROLLOUT_PIN_RELEASE_URL": j.releaseURL})
	}
	log, err := run()
	require.NoError(t, err, log)

	j.edit("failureDomain: a", "failureDomain: b")
	log, err = run()
	require.Error(t, err, log)
	assert.Contains(t, log, "rollout/not-allowed")
}
