package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// tagSubmoduleCommits adds tags that differ at most in the commit of the submodule deploy/pools.
func tagSubmoduleCommits(t *testing.T, dir string) {
	for tag, submoduleCommit := range map[string]string{"v1.0.0": "1", "v1.0.1": "1", "v2.0.0": "2", "v3.0.0": "3"} {
		for _, args := range [][]string{
			{"update-index", "--add", "--cacheinfo", "160000," + strings.Repeat(submoduleCommit, 40) + ",deploy/pools"},
			{"-c", "user.name=t", "-c", "user.email=t@example.com", "commit", "-qm", tag, "--allow-empty"},
			{"tag", tag},
		} {
			_, err := git.Run(t.Context(), dir, args...)
			require.NoError(t, err)
		}
	}
}

const wholeFolder = "deploy, directory: {recurse: true}"

func applicationAtTag(path string) string {
	return `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: platform, namespace: argocd}
spec:
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  source: {repoURL: "HOST/platform.git", targetRevision: v1.0.0, path: ` + path + "}\n"
}

func generatorAtTag(patterns string) string {
	return `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: platform, namespace: argocd}
spec:
  generators:
  - git: {repoURL: "HOST/platform.git", revision: v1.0.0, ` + patterns + `}
  template:
    metadata: {name: "{{path.basename}}"}
    spec:
      destination: {server: "https://kubernetes.default.svc", namespace: fleet}
      source: {repoURL: "HOST/platform.git", targetRevision: v1.0.0, path: "{{path}}"}
`
}

func TestSubmoduleOfADownloadedRepository(t *testing.T) {
	host := newGitHost(t, "-- deploy/blog.yaml --\n"+sourceDeployment+"-- other/blog.yaml --\n"+sourceDeployment+
		"-- overlay/kustomization.yaml --\nresources: [../deploy/pools]\n")
	tagSubmoduleCommits(t, host.dir)
	flux := func(options string) string {
		return `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: platform, namespace: fleet}
spec: {url: "HOST/platform.git", ref: {tag: v1.0.0}, ` + options + `}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: platform, namespace: fleet}
spec: {path: ./deploy, sourceRef: {kind: GitRepository, name: platform}, postBuild: {substitute: {SIZE: small}}}
`
	}

	for _, tc := range []struct {
		name, manifests, from, to string
		want                      int
	}{
		{"Argo CD", applicationAtTag(wholeFolder), "v1.0.0", "v2.0.0", program.ExitFindings},
		{"Argo CD with the same commit", applicationAtTag(wholeFolder), "v1.0.0", "v1.0.1", program.ExitOK},
		{"a path in the submodule", applicationAtTag("deploy/pools/east"), "v1.0.0", "v2.0.0", program.ExitFindings},
		{"a kustomization that lists it", applicationAtTag("overlay"), "v1.0.0", "v2.0.0", program.ExitFindings},
		{"a folder that does not need it", applicationAtTag("other"), "v1.0.0", "v2.0.0", program.ExitOK},
		{"a generator of its folders", generatorAtTag("directories: [{path: deploy/pools/*}]"), "v1.0.0", "v2.0.0", program.ExitFindings},
		{"a generator that selects it", generatorAtTag("directories: [{path: deploy/*}]"), "v1.0.0", "v2.0.0", program.ExitFindings},
		{"a generator of its files", generatorAtTag("files: [{path: deploy/**/config.json}]"), "v1.0.0", "v2.0.0", program.ExitFindings},
		{"a generator that excludes it", generatorAtTag("directories: [{path: deploy/*}, {path: deploy/pools, exclude: true}]"), "v1.0.0", "v2.0.0", program.ExitOK},
		{"a generator of other folders", generatorAtTag("directories: [{path: other}]"), "v1.0.0", "v2.0.0", program.ExitOK},
		{"Flux", flux("recurseSubmodules: true"), "v1.0.0", "v2.0.0", program.ExitFindings},
		{"Flux with the same commit", flux("recurseSubmodules: true"), "v1.0.0", "v1.0.1", program.ExitOK},
		{"Flux with another variable", flux("recurseSubmodules: true"), "small", "large", program.ExitFindings},
		{"Flux without submodules", flux("interval: 1m"), "v1.0.0", "v2.0.0", program.ExitOK},
	} {
		t.Run(tc.name, func(t *testing.T) {
			files := "-- pool.yaml --\n" + sourcePool("web", "v1.33.1") + "-- platform.yaml --\n" + tc.manifests

			got := host.checkEdit(t, files, [3]string{"platform.yaml", tc.from, tc.to}, " --changed-only")

			assert.Equal(t, tc.want, got.Code, got)
			if tc.want == program.ExitFindings {
				assert.Contains(t, got.Stdout, "the submodule deploy/pools of its source is not available")
			}
		})
	}
}

func TestApprovalCoversOneCommitOfASubmoduleOfAnOwnTag(t *testing.T) {
	t.Chdir(t.TempDir())
	useTag := func(tag string) {
		application := strings.NewReplacer("HOST", "https://git.example", "v1.0.0", tag).Replace(applicationAtTag(wholeFolder))
		fixture.Unpack(t, ".", "-- platform.yaml --\n"+application+"-- deploy/pool.yaml --\n"+sourcePool("web", "v1.33.1"))
	}
	check := func() int {
		return program.RunPiped(t, "", "check -f . --base-ref main --changed-only --require-approval").Code
	}
	useTag("v1.0.0")
	fixture.CommitOnMain(t, ".")
	tagSubmoduleCommits(t, ".")

	useTag("v2.0.0")
	require.Equal(t, program.ExitFindings, check())
	approved := program.RunPiped(t, "", "approve -f . --base-ref main --changed-only --reason reviewed")
	require.Equal(t, program.ExitOK, check(), approved)

	useTag("v3.0.0")
	assert.Equal(t, program.ExitFindings, check())
}
