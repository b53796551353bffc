package citest

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/gitops/ci"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

func (j *job) revision(name string) string {
	return strings.TrimSpace(j.must("git rev-parse " + name))
}

func TestIntegrationMergeQueue(t *testing.T) {
	j := newJob(t, release(t))
	// The entry before ours has a rollout, which its own run judges.
	j.must("git checkout -q --detach origin/main; git update-ref refs/remotes/origin/main HEAD^")
	j.env = append(j.env, "GITHUB_BASE_REF=")
	j.context = values{"github.event.merge_group.base_sha": j.revision("HEAD")}
	j.edit("replicas: 4", "replicas: 5")
	j.must("git commit -qam scale")
	out, err := j.github("")
	require.NoError(t, err, out)

	j.edit("failureDomain: c", "failureDomain: b")
	j.must("git commit -qam move")
	out, err = j.github("")
	require.Error(t, err)
	require.Contains(t, out, "rollout/not-allowed")
}

func TestIntegrationGitLabFork(t *testing.T) {
	j := newJob(t, release(t))
	start, target := j.revision("HEAD"), j.revision("origin/main")
	j.must("git update-ref -d refs/remotes/origin/main")
	variables := values{"RELEASE_URL": j.releaseURL, "ARGS": "--no-rollout", "CI_MERGE_REQUEST_DIFF_BASE_SHA": start}
	out, err := j.gitlabWith(variables)
	require.NoError(t, err, out)

	j.must("git merge -q --no-ff -m merged " + target)
	out, err = j.gitlabWith(variables)
	require.Error(t, err)
	require.Contains(t, out, "rollout/not-allowed")

	// In a merged results pipeline, the target's own rollout is not this merge request's.
	variables["CI_MERGE_REQUEST_TARGET_BRANCH_SHA"] = target
	out, err = j.gitlabWith(variables)
	require.NoError(t, err, out)
}

func TestIntegrationGitLabIgnoresForeignVariables(t *testing.T) {
	j := newJob(t, release(t))
	var file map[string]gitlabJob
	require.NoError(t, yaml.Unmarshal([]byte(j.gitlabJobOfInit()), &file))
	require.Equal(t, load[map[string]gitlabJob](t, "gitops/ci/gitlab.yml")[".rollout-pin"], file[".rollout-pin"])

	j.edit("failureDomain: a", "failureDomain: b")
	variables := values{"ROLLOUT_PIN_RELEASE_URL": j.releaseURL, "VERSION": "2024.1", "SHA256": "0", "BASE": "alpine", "ARGS": "--verbose", "MANIFESTS": "k8s"}
	maps.Copy(variables, file["rollout-pin"].Variables)
	out, err := j.gitlabWith(variables)
	require.Error(t, err)
	require.Regexp(t, `\bARGS\b.*ROLLOUT_PIN_ARGS`, out, "the job names the variable that it reads instead")
	require.Contains(t, out, "rollout/not-allowed")
}

// Without inputs, the action installs the release of the repository and revision that it is called with.
func TestIntegrationActionInstallsItsOwnRelease(t *testing.T) {
	files := fstest.MapFS{}
	for name, file := range release(t) {
		files["acme/gate/releases/download/v1.2.3/"+name] = file
	}
	j := newJob(t, files)
	workflow := filepath.Join(j.temp, "workflow.yml")
	text := textedit.First(ci.GitHubWorkflow("clusters"), "OWNER/kubectl-rollout-pin/gitops/ci@VERSION", "acme/gate/gitops/ci@v1.2.3")
	require.NoError(t, os.WriteFile(workflow, []byte(text), 0o600))
	j.edit("failureDomain: a", "failureDomain: b")
	out, err := j.runner().GitHub(t, workflow)
	require.Error(t, err)
	require.Contains(t, out, "rollout/not-allowed")
}
