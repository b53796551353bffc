package onboard

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

func TestGitLabJobJoinsThePipeline(t *testing.T) {
	const mergeRequest = `{if: '$CI_PIPELINE_SOURCE == "merge_request_event"'`
	for _, c := range []struct {
		name, config, stage string
		kind                pipelineKind
	}{
		{"only our job", gitlabInclude, "test", mergeRequestPipelines},
		{"plain jobs", "stages: [.pre, lint, deploy]\nlint: {script: a}", "lint", branchPipelines},
		{"a test stage", "stages: [lint, test]\nlint: {rules: [{if: $CI_COMMIT_TAG}]}", "test", branchPipelines},
		{"a job for merge requests", "lint: {rules: [" + mergeRequest + "}]}", "test", mergeRequestPipelines},
		{"only", "lint: {only: [merge_requests]}", "test", mergeRequestPipelines},
		{"a rule for any pipeline", "lint: {rules: [{changes: [a]}]}", "test", mergeRequestPipelines},
		{"not in merge requests", "lint: {rules: [" + mergeRequest + ", when: never}, {when: always}]}", "test", branchPipelines},
		{"another source", `lint: {rules: [{if: '$CI_PIPELINE_SOURCE != "merge_request_event"'}]}`, "test", branchPipelines},
		{"a reference", ".mr: {rules: [" + mergeRequest + "}]}\nlint: {rules: [!reference [.mr, rules]]}", "test", mergeRequestPipelines},
		{"workflow for merge requests", "workflow: {rules: [" + mergeRequest + "}]}\nlint: {script: a}", "test", workflowPipelines},
		{"workflow for branches", "workflow: {rules: [{if: $CI_COMMIT_BRANCH}]}\nlint: {only: [merge_requests]}", "test", workflowPipelines},
		{"workflow without merge requests", "workflow: {rules: [{if: $CI_MERGE_REQUEST_IID, when: never}, {when: always}]}", "test", workflowPipelines},
		{"not the default branch", "lint: {rules: [{if: $CI_COMMIT_BRANCH != $CI_DEFAULT_BRANCH}]}", "test", mergeRequestPipelines},
		{"another branch", "lint: {rules: [{if: $CI_COMMIT_BRANCH && $CI_COMMIT_BRANCH != $CI_DEFAULT_BRANCH}]}", "test", branchPipelines},
		{"the default branch or a release", "lint: {rules: [{if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH || $CI_COMMIT_TAG =~ /^v/}]}", "test", branchPipelines},
		{"no tag", "lint: {rules: [{if: $CI_COMMIT_TAG == null}]}", "test", mergeRequestPipelines},
		{"no schedule", `lint: {rules: [{if: $CI_PIPELINE_SOURCE != "schedule"}]}`, "test", mergeRequestPipelines},
		{"never with a merge request", "lint: {rules: [{if: $CI_MERGE_REQUEST_IID, when: never}, {when: always}]}", "test", branchPipelines},
		{"the user's variable", "lint: {rules: [{if: $LINT}]}", "test", unknownPipelines},
		{"parentheses", "lint: {rules: [{if: $CI_COMMIT_TAG && ($A || $B)}]}", "test", unknownPipelines},
		{"a reference to a list", "lint: {rules: [!reference [.rules, lint]]}", "test", unknownPipelines},
		{"a local include", "include: /ci/*.yml", "build", branchPipelines},
		{"another project", "include: [{project: a/b, file: c.yml}]", "test", unknownPipelines},
		{"not YAML", "a: [", "test", unknownPipelines},
	} {
		config := readGitLabConfig(fstest.MapFS{
			gitlabPipeline: {Data: []byte(c.config)},
			"ci/jobs.yml":  {Data: []byte("include: .gitlab-ci.yml\nstages: [build]\nbuild: {script: a}")},
		})
		assert.Equal(t, c.kind, config.pipelineKind(), c.name)
		assert.Equal(t, c.stage, config.stage(), c.name)
	}
}

func TestWorkflowFollowsTheBuild(t *testing.T) {
	commit := strings.Repeat("ab", 20)
	for _, c := range []struct {
		build        cli.Build
		action, note string
	}{
		{cli.Build{Version: "v1.2.3", Commit: commit, Repository: "https://github.com/acme/gate"}, "acme/gate/gitops/ci@" + commit, "installs the release v1.2.3"},
		{cli.Build{Version: "v1.2.3", Repository: "https://github.com/acme/gate"}, "acme/gate/gitops/ci@v1.2.3", "installs the release v1.2.3"},
		{cli.Build{Version: project.Development, Commit: commit, Repository: "https://github.com/acme/gate"}, "acme/gate/gitops/ci@" + commit, "builds the plugin from " + commit},
		{cli.Build{Version: "v0.0.0-snapshot.1", Commit: commit, Repository: "https://git.example.com/gate"}, "./" + copiedAction, "builds the plugin from " + commit},
		{cli.Build{Version: project.Development, Commit: commit}, "./" + copiedAction, "again with --plugin-repository URL."},
	} {
		s := Setup{Root: t.TempDir(), CI: GitHub, Manifests: "a: #b"}
		require.NoError(t, s.Plugin.complete(c.build))
		_, notes, err := s.Write()
		require.NoError(t, err)
		assert.Contains(t, strings.Join(notes, "\n"), c.note)
		text, err := os.ReadFile(filepath.Join(s.Root, githubWorkflow))
		require.NoError(t, err)
		var workflow struct {
			Jobs map[string]struct {
				Env   map[string]string
				Steps []struct{ Uses string }
			}
		}
		require.NoError(t, yaml.Unmarshal(text, &workflow))
		assert.Equal(t, s.Manifests, workflow.Jobs["rollouts"].Env["MANIFESTS"])
		assert.Equal(t, c.action, workflow.Jobs["rollouts"].Steps[1].Uses)
		assert.Equal(t, c.action == "./"+copiedAction, exists(s.Root, copiedAction))
		assert.Regexp(t, `args: --require-approval --fetch-public\n`, string(text), "a pull request can delete the settings, but the limits are there")
	}
}

func TestJobGetsFetchPublic(t *testing.T) {
	for system, job := range map[string]string{GitHub: githubWorkflow, GitLab: gitlabJob} {
		t.Run(system, func(t *testing.T) {
			s := Setup{Root: t.TempDir(), CI: system, Manifests: ".", Plugin: Plugin{Repository: "https://github.com/acme/gate", Version: "v1.0.0"}}

			files, notes, err := s.Write()

			require.NoError(t, err)
			for _, f := range files {
				assert.Equal(t, f.Path == job, strings.Contains(f.text, "--fetch-public"), f.Path)
			}
			assert.Contains(t, notes, fetchPublicNote)
		})
	}
}

func TestActionOfAnotherReleaseKeepsItsTag(t *testing.T) {
	build := cli.Build{Version: "v1.2.3", Commit: strings.Repeat("ab", 20), Repository: "https://github.com/acme/gate"}
	for _, p := range []Plugin{{Version: "v1.0.0"}, {Version: "v1.2.3", Repository: "https://github.com/fork/gate"}} {
		require.NoError(t, p.complete(build))
		assert.Equal(t, p.Version, p.actionRevision())
	}
}

func TestWorkflowNamesTheDefaultBranch(t *testing.T) {
	for branch, want := range map[string]string{"production": "production", "env/prod": "env/prod", "c++": "**", "": "**"} {
		root := t.TempDir()
		_, err := git.Run(t.Context(), root, "init", "-q", "-b", "main")
		require.NoError(t, err)
		if branch != "" {
			_, err = git.Run(t.Context(), root, "symbolic-ref", "refs/remotes/origin/HEAD", "refs/remotes/origin/"+branch)
			require.NoError(t, err)
		}
		files, err := Setup{Root: root, DefaultBranch: defaultBranch(t.Context(), root)}.githubFiles()
		require.NoError(t, err)
		assert.Contains(t, files[0].text, "  push:\n    branches: [\""+want+"\"]\n")
	}
}
