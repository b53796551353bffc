package livetest

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/worktree"
)

const monitoring = "../../../gitops/monitoring"

func promtool(t *testing.T, stdin string, args ...string) {
	t.Helper()
	cmd := exec.Command(realtest.Program(t, "promtool"), args...)
	cmd.Stdin = strings.NewReader(stdin)
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", out)
}

func TestAlertRules(t *testing.T) {
	realtest.Program(t, "prometheus")
	worktree.Track(t, "gitops/monitoring", "plugin/e2e/livetest/testdata")
	promtool(t, "", "check", "rules", monitoring+"/alerts.yaml")
	promtool(t, "", "test", "rules", "testdata/alerts_test.yaml")
}

func TestMetricsOfTheSampleFleet(t *testing.T) {
	realtest.Program(t, "prometheus")
	got := run(t, "explain", "--demo", "-o", "prometheus", "--fail-on", "never")
	require.Zero(t, got.code, got.errOut)
	promtool(t, got.out, "check", "metrics")
	names := run(t, "explain", "--demo", "-o", "name")
	assert.Equal(t, strings.Count(names.out, "\n"), strings.Count(got.out, "\nrollout_pin_pool_health{"))
	assert.Contains(t, got.out, `rollout_pin_pool_secret_state{context="",kind="NodePool",pool="gpu",pool_cluster="prod-eu",pool_namespace="clusters",state="ManagementDrift"} 1`)
	assert.Contains(t, got.out, `rollout_pin_findings{rule="nodepool/inplace-failed",severity="error"} 1`)
	assert.NotRegexp(t, `="[^"]* [^"]*"[,}]`, got.out, "a label holds a message")
}

func metricsAddress(t *testing.T, run *waittest.Run) string {
	run.Prints("/metrics\n")
	address := regexp.MustCompile(`http://127.0.0.1:\d+`).FindString(run.Output())
	require.NotEmpty(t, address)
	return address
}

// eventuallyServes returns the first successful answer that holds a text.
func eventuallyServes(t *testing.T, address, text string) (page string) {
	t.Helper()
	require.EventuallyWithT(t, func(c *assert.CollectT) {
		response, err := http.Get(address)
		require.NoError(c, err)
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		require.NoError(c, err)
		page = string(body)
		require.Equal(c, http.StatusOK, response.StatusCode)
		require.Contains(c, page, text)
	}, patience, 200*time.Millisecond)
	return page
}

// testMetrics installs gitops/monitoring, runs its container's command under its account,
// and lets Prometheus scrape it.
func testMetrics(t *testing.T, h *hosted) {
	realtest.Program(t, "prometheus")
	admin := kubeconfig(t, h.plane, "admin", "system:masters")
	kubectl := func(args ...string) string {
		out, _ := exec.Command(realtest.Kubectl(t), append(args, "--kubeconfig", admin, "--cache-dir", t.TempDir())...).CombinedOutput()
		return string(out)
	}
	require.NoError(t, h.apply("{apiVersion: v1, kind: Namespace, metadata: {name: clusters, labels: {pod-security.kubernetes.io/warn: restricted}}}"))
	require.Regexp(t, `^(\S+ created\n){4}$`, kubectl("apply", "-k", monitoring))
	const account = "system:serviceaccount:clusters:rollout-pin-exporter"
	require.Equal(t, "no\n", kubectl("auth", "can-i", "list", "secrets", "-A", "--as", account))
	var deployment appsv1.Deployment
	require.NoError(t, yaml.Unmarshal([]byte(kubectl("get", "deployment", "rollout-pin-exporter", "-n", "clusters", "-o", "yaml")), &deployment))
	container := deployment.Spec.Template.Spec.Containers[0]
	h.account = rest.CopyConfig(h.env.Config)
	h.account.Impersonate.UserName = account

	h.refuseRelease()
	// Later flags win.
	exporter := h.start(append(container.Args, "--metrics-address=127.0.0.1:0", "--interval=1s", "--all-namespaces=false")...)
	address := metricsAddress(t, exporter)
	eventuallyServes(t, address+container.LivenessProbe.HTTPGet.Path, "")
	eventuallyServes(t, address+container.ReadinessProbe.HTTPGet.Path, "")
	promtool(t, eventuallyServes(t, address+"/metrics", "rollout_pin_read_success 1"), "check", "metrics")

	query := startPrometheus(t, strings.TrimPrefix(address, "http://")) + "/api/v1/query?query="
	eventuallyServes(t, query+url.QueryEscape(`ALERTS{alertname="RolloutPinPoolStuck",pool_namespace="metrics"}`), `"pool":"workers"`)
	eventuallyServes(t, query+"rollout_pin_pool_available_machines", `,"2"]`)
	for _, expr := range dashboardQueries(t) {
		eventuallyServes(t, query+url.QueryEscape(expr), `"result":[{`)
	}
	require.NoError(t, h.client.Delete(t.Context(), h.object("NodePool")))
	eventuallyServes(t, query+"rollout_pin_pool_health", `"result":[]`)
	eventuallyServes(t, query+"rollout_pin_read_success", `,"1"]`)
}

// dashboardQueries are those of the panels and variables, with all namespaces selected.
func dashboardQueries(t *testing.T) []string {
	text, err := os.ReadFile(monitoring + "/grafana/dashboard.json")
	require.NoError(t, err)
	var dashboard struct {
		Panels     []struct{ Targets []struct{ Expr string } }
		Templating struct {
			List []struct{ Type, Query string }
		}
	}
	require.NoError(t, yaml.Unmarshal(text, &dashboard))
	require.NotEmpty(t, dashboard.Panels)
	var queries []string
	for _, panel := range dashboard.Panels {
		require.NotEmpty(t, panel.Targets)
		for _, target := range panel.Targets {
			queries = append(queries, strings.ReplaceAll(target.Expr, "$namespace", ".*"))
		}
	}
	labelValues := regexp.MustCompile(`^label_values\((\w+), (\w+)\)$`)
	for _, variable := range dashboard.Templating.List {
		if variable.Type == "query" {
			queries = append(queries, labelValues.ReplaceAllString(variable.Query, `$1{$2!=""}`))
		}
	}
	return queries
}

// startPrometheus returns the URL of a server that scrapes one target, with our alert rules.
func startPrometheus(t *testing.T, target string) string {
	rules, err := filepath.Abs(monitoring + "/alerts.yaml")
	require.NoError(t, err)
	dir := t.TempDir()
	config := fmt.Sprintf(`
global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [%q]
scrape_configs: [{job_name: rollout-pin, static_configs: [{targets: [%q]}]}]`, rules, target)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "prometheus.yml"), []byte(config), 0o600))
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, listener.Close())
	cmd := exec.Command(realtest.Program(t, "prometheus"), "--config.file=prometheus.yml", "--storage.tsdb.path=data", "--web.listen-address="+listener.Addr().String())
	cmd.Dir = dir
	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	return "http://" + listener.Addr().String()
}
