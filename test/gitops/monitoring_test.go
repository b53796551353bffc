package gitops

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	monitoringv1 "github.com/prometheus-operator/prometheus-operator/pkg/apis/monitoring/v1"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
)

// built decodes the one object of a kind that a folder below gitops gives. An unknown field is an error.
func built(t *testing.T, folder, kind string, into any) {
	t.Helper()
	out, err := exec.Command(realtest.Kubectl(t), "kustomize", filepath.Join(repository, "gitops", folder)).Output()
	require.NoError(t, err)
	for doc := range strings.SplitSeq(string(out), "\n---\n") {
		if strings.Contains(doc, "\nkind: "+kind+"\n") {
			require.NoError(t, yaml.UnmarshalStrict([]byte(doc), into))
			return
		}
	}
	require.Fail(t, folder+" has no "+kind)
}

func TestServiceMonitorSelectsTheExporter(t *testing.T) {
	var service corev1.Service
	var monitor monitoringv1.ServiceMonitor
	built(t, "monitoring", "Service", &service)
	built(t, "monitoring/prometheus-operator", "ServiceMonitor", &monitor)
	assert.Equal(t, service.Namespace, monitor.Namespace)
	assert.Equal(t, service.Labels, monitor.Spec.Selector.MatchLabels)
	assert.Equal(t, service.Spec.Ports[0].Name, monitor.Spec.Endpoints[0].Port)
}

func TestPrometheusRuleHasTheRuleFile(t *testing.T) {
	var rule monitoringv1.PrometheusRule
	built(t, "monitoring/prometheus-operator", "PrometheusRule", &rule)
	text, err := os.ReadFile(filepath.Join(repository, "gitops", "monitoring", "alerts.yaml"))
	require.NoError(t, err)
	var want monitoringv1.PrometheusRuleSpec
	require.NoError(t, yaml.UnmarshalStrict(text, &want))
	require.NotEmpty(t, want.Groups)
	assert.Equal(t, want, rule.Spec)
}

func TestDashboardConfigMap(t *testing.T) {
	var configMap corev1.ConfigMap
	built(t, "monitoring/grafana", "ConfigMap", &configMap)
	text, err := os.ReadFile(filepath.Join(repository, "gitops", "monitoring", "grafana", "dashboard.json"))
	require.NoError(t, err)
	assert.JSONEq(t, string(text), configMap.Data["rollout-pin.json"])
	assert.Equal(t, "1", configMap.Labels["grafana_dashboard"])
}
