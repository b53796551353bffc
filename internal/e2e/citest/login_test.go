package citest

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/gitops/ci"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sourcetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

const loginToken = "correct-horse"

// These are sources of Argo CD on the private host.
const (
	privateRegistry        = `repoURL: "HOST", chart: addon, targetRevision: 1.0.0`
	privateChartRepository = `repoURL: "http://HOST", chart: addon, targetRevision: 1.0.0`
	privateGitRepository   = `repoURL: "http://HOST/git/addon.git", path: addon, targetRevision: main`
)

const privateApplication = `---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: addon-%d, namespace: argocd}
spec:
  destination: {server: "https://kubernetes.default.svc", namespace: apps}
  source: {%s, helm: {valuesObject: {size: small}}}
`

// editPrivateAddOns prepares a pull request that passes only if all the sources are downloaded.
func editPrivateAddOns(t *testing.T, sources ...string) (j *job, host string) {
	t.Helper()
	if runtime.GOOS != "linux" {
		t.Skip("the logins are written for a Linux runner")
	}
	packages := sourcetest.Handler(t, map[string]map[string]string{"addon": {
		"addon/Chart.yaml":       "{apiVersion: v2, name: addon, version: 1.0.0}",
		"addon/templates/a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: '{{ .Release.Name }}'}\ndata: {size: '{{ .Values.size }}'}",
	}})
	host = strings.TrimPrefix(serve(t, sourcetest.RequireLogin(loginToken, packages)), "http://")

	var applications []byte
	for i, source := range sources {
		applications = fmt.Appendf(applications, privateApplication, i, strings.ReplaceAll(source, "HOST", host))
	}
	j = newJob(t, release(t))
	require.NoError(t, os.WriteFile(filepath.Join(j.dir, "clusters", "addons.yaml"), applications, 0o600))
	j.must("git add .; git commit -qm addons; git update-ref refs/remotes/origin/main HEAD")
	j.must("sed -i.old s/small/large/ clusters/addons.yaml; rm clusters/addons.yaml.old; git commit -qam large")
	return j, host
}

// loginOfManual returns the YAML block of docs/ci-systems.md that has the given first line, indented.
func (j *job) loginOfManual(firstLine, indent string) string {
	j.t.Helper()
	_, rest, found := strings.Cut(j.must(`cat "$ROOT/docs/ci-systems.md"`), "```yaml\n"+firstLine)
	require.True(j.t, found, firstLine)
	block, _, _ := strings.Cut(firstLine+rest, "\n```")
	return indent + strings.ReplaceAll(block, "\n", "\n"+indent) + "\n"
}

// gitlabJobOfInit returns the job that init writes, and leaves the work tree as it was.
func (j *job) gitlabJobOfInit() string {
	j.t.Helper()
	j.must("ROLLOUT_PIN_RELEASE_URL=" + j.releaseURL + ` bash "$ROOT/gitops/ci/install.sh" "$HOME/bin"`)
	j.must(`"$HOME/bin/kubectl-rollout_pin" init --write --ci gitlab --plugin-repository https://github.com/example/plugin --plugin-version v1.0.0`)
	return j.must("cat .gitlab/rollout-pin.yml; git clean -fdq")
}

func saveJob(t *testing.T, text string) (file string) {
	t.Helper()
	file = filepath.Join(t.TempDir(), "job.yml")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	return file
}

func TestIntegrationGitHubLogin(t *testing.T) {
	j, host := editPrivateAddOns(t, privateRegistry, privateChartRepository, privateGitRepository)
	r := j.runner()
	r.Inputs = values{"release-url": j.releaseURL}
	withoutLogin := ci.GitHubWorkflow("clusters")

	out, err := r.GitHub(t, saveJob(t, withoutLogin))
	require.Error(t, err, out)
	for _, refusal := range []string{"the registry denied access", "401 Unauthorized", "the server denied access"} {
		assert.Contains(t, out, refusal)
	}

	r.Context = values{"github.event_name": "push", "github.ref_name": "main", "github.event.repository.default_branch": "main"}
	out, err = r.GitHub(t, saveJob(t, withoutLogin))
	require.NoError(t, err, out)
	assert.Contains(t, out, "::warning::A download failed")

	onLoopback := strings.NewReplacer("https://", "http://", "registry.example.com", host, "charts.example.com", host, "git.example.com", host)
	login := onLoopback.Replace(j.loginOfManual("- name: Log in", "    "))
	r.Context = values{"secrets.CHARTS_TOKEN": loginToken}
	out, err = r.GitHub(t, saveJob(t, textedit.First(withoutLogin, "    - uses: OWNER", login+"    - uses: OWNER")))
	require.NoError(t, err, out)
	assert.NotContains(t, out, loginToken)
}

func TestIntegrationGitLabLogin(t *testing.T) {
	j, host := editPrivateAddOns(t, privateRegistry, privateGitRepository)
	variables := values{
		"ROLLOUT_PIN_RELEASE_URL": j.releaseURL, "CI_JOB_TOKEN": loginToken, "CI_REGISTRY": host,
		"CI_SERVER_URL": "http://" + host, "CI_SERVER_PROTOCOL": "http", "CI_SERVER_FQDN": host,
	}
	withoutLogin := j.gitlabJobOfInit()

	out, err := j.runner().GitLab(t, saveJob(t, withoutLogin), variables)
	require.Error(t, err, out)
	assert.Contains(t, out, "denied")

	login := j.loginOfManual("before_script:", "  ")
	out, err = j.runner().GitLab(t, saveJob(t, textedit.First(withoutLogin, "  extends:", login+"  extends:")), variables)
	require.NoError(t, err, out)
	assert.NotContains(t, out, loginToken)
	j.must("test -d .rollout-pin-cache/git; ! grep -r " + loginToken + " .rollout-pin-cache rollout-pin.md")
}

func TestIntegrationInitSaysThatTheJobLacksYourLogins(t *testing.T) {
	j, _ := editPrivateAddOns(t, privateChartRepository)
	j.must("ROLLOUT_PIN_RELEASE_URL=" + j.releaseURL + ` bash "$ROOT/gitops/ci/install.sh" "$HOME/bin"`)

	out := j.must(`"$HOME/bin/kubectl-rollout_pin" init --fetch --write -o json --ci gitlab --plugin-repository https://github.com/example/plugin --plugin-version v1.0.0`)

	assert.Contains(t, out, "logins, which the CI job does not have")
}
