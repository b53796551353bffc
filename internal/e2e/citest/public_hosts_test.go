package citest

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sourcetest"
)

const (
	// internetVariable gives the plugin's process the sourcetest.Internet that it downloads from.
	internetVariable = "TEST_INTERNET"
	writeJob         = "kubectl rollout-pin init --write --plugin-repository https://git.example.com/gate --plugin-version v1.2.3 --ci "
)

// addApplication returns a script that installs a chart of a host.
func addApplication(host, chart string) string {
	return fmt.Sprintf(`
cat >clusters/%[1]s-%[2]s.yaml <<END
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %[1]s-%[2]s, namespace: argocd}
spec:
  destination: {server: "https://kubernetes.default.svc", namespace: default}
  source: {repoURL: "https://%[1]s.example.com", chart: %[2]s, targetRevision: 1.0.0}
END
`, host, chart)
}

// servePublicCharts publishes the chart addon, and the chart shop, which moves a pool to another zone. The
// runner has a login for their host.
func (j *job) servePublicCharts() *sourcetest.Internet {
	shop := j.must("git show main:clusters/shop.yaml | sed 's/failureDomain: c/failureDomain: b/'")
	internet := sourcetest.NewInternet(j.t, sourcetest.Handler(j.t, map[string]map[string]string{
		"addon": {"addon/Chart.yaml": "{apiVersion: v2, name: addon, version: 1.0.0}", "addon/templates/a.yaml": "{apiVersion: v1, kind: ServiceAccount, metadata: {name: a}}"},
		"shop":  {"shop/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}", "shop/templates/a.yaml": shop},
	}))
	j.env = append(j.env, internetVariable+"="+internet.JSON(), "HELM_REPOSITORY_CONFIG="+filepath.Join(j.temp, "repositories.yaml"))
	j.must(`echo "repositories: [{name: new, url: 'https://new.example.com', username: ci, password: ` + loginToken + `}]" >"$HELM_REPOSITORY_CONFIG"`)
	return internet
}

// newPublicPullRequest has the workflow that init writes.
func newPublicPullRequest(t *testing.T, onBranch string) (*pullRequest, *sourcetest.Internet) {
	t.Helper()
	p := newPullRequest(t, writeJob+"github", onBranch)
	p.workflow = filepath.Join(p.dir, ".github", "workflows", "rollouts.yml")
	return p, p.servePublicCharts()
}

const removeShop = "git rm -q clusters/shop.yaml; mkdir -p clusters"

func TestIntegrationGeneratedJobsPassANewAddOn(t *testing.T) {
	t.Run("GitHub", func(t *testing.T) {
		p, internet := newPublicPullRequest(t, addApplication("new", "addon"))

		log, passed := p.check()
		assert.True(t, passed, log)
		assert.NotContains(t, internet.Seen(), "Authorization")

		p.inputs["args"] = "--require-approval" // as earlier releases wrote it
		log, passed = p.check()
		assert.False(t, passed, log)
	})

	t.Run("GitLab", func(t *testing.T) {
		p := newPullRequest(t, writeJob+"gitlab", addApplication("new", "addon"))
		p.servePublicCharts()
		p.must("git update-ref refs/remotes/origin/main main")

		log, err := p.runner().GitLab(t, filepath.Join(p.dir, ".gitlab", "rollout-pin.yml"), values{"ROLLOUT_PIN_RELEASE_URL": p.releaseURL})
		assert.NoError(t, err, log)
	})
}

func TestIntegrationCommentedCommandNamesTheNewHosts(t *testing.T) {
	for name, onBranch := range map[string]string{
		"the new chart rolls a pool":      removeShop + addApplication("new", "shop"),
		"another chart is missing":        moveZone + addApplication("new", "addon") + addApplication("new", "missing"),
		"another new host lacks a chart":  moveZone + addApplication("new", "addon") + addApplication("other", "missing"),
		"another chart's host is private": moveZone + addApplication("new", "addon") + addApplication("internal", "addon"),
	} {
		t.Run(name, func(t *testing.T) {
			p, _ := newPublicPullRequest(t, onBranch)
			p.cache = t.TempDir()

			var command string
			for range 2 { // The second run has the charts in its cache.
				log, passed := p.check()
				require.False(t, passed, log)
				command = regexp.MustCompile(`kubectl rollout-pin approve .*--reason `).FindString(p.report())
				require.Contains(t, command, " --fetch-allow new.example.com ", p.report())
				assert.Equal(t, 1, strings.Count(command, "--fetch-"), command)
			}

			// The author's computer has an empty cache.
			p.commit(botBranch, "ROLLOUT_PIN_CACHE=$(mktemp -d) "+command+"'new zone'")
			log, passed := p.check()
			assert.True(t, passed, log)
		})
	}
}

func TestIntegrationApprovalInTheBrowserGivesANewHostNoLogin(t *testing.T) {
	for _, form := range forms {
		t.Run(string(form), func(t *testing.T) {
			// A range is looked up by each of the action's commands.
			p, internet := newPublicPullRequest(t, removeShop+strings.Replace(addApplication("new", "shop"), "1.0.0", "1.x", 1))
			p.use(form)
			p.inputs["args"] = "--require-approval --fetch --fetch-public"

			assert.Contains(t, p.approve(), "replace MachineDeployment/default/shop-md-0")

			assert.NotContains(t, internet.Seen(), "Authorization")
		})
	}
}

func TestIntegrationApprovalInTheBrowserKeepsTheAllowedHosts(t *testing.T) {
	ranges := strings.ReplaceAll(addApplication("new", "addon")+addApplication("internal", "shop"), "1.0.0", "1.x")
	p, _ := newPublicPullRequest(t, removeShop+ranges)
	p.inputs["args"] = "--require-approval --fetch-allow internal.example.com --fetch-public"

	p.paste(p.offer(), "\n")
}
