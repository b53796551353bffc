package cases

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	workload     = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\n"
	extraObjects = "{{ range .Values.extraObjects }}\n---\n{{ toYaml . }}\n{{ end }}\n"
)

func withEdit(t *testing.T, files map[string]string, name, old, changed string) string {
	require.Contains(t, files[name], old)
	return commitAndEdit(t, files, withFile(files, name, strings.Replace(files[name], old, changed, 1)))
}

func TestNewCiphertextOfAnAddOn(t *testing.T) {
	pool := map[string]any{"apiVersion": "cluster.x-k8s.io/v1beta1", "kind": "MachineDeployment", "metadata": map[string]any{"name": "web"}}
	for name, test := range map[string]struct {
		template string
		defaults map[string]any
		code     int
	}{
		"an add-on":                   {template: workload + extraObjects},
		"a chart without workloads":   {template: extraObjects, code: 1},
		"a pool in a hidden branch":   {template: workload + extraObjects + "{{ if .Values.big }}\n" + fmt.Sprintf(randomPool, "web", "a") + "{{ end }}", code: 1},
		"a pool among visible values": {template: workload + extraObjects, defaults: map[string]any{"extraObjects": []any{pool}}, code: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			files := hiddenRelease(test.template)
			if test.defaults != nil {
				files["chart/values.yaml"] = asJSON(test.defaults)
			}
			dir := withEdit(t, files, "live/values.yaml", "iv:aXY=", "iv:bmV3")
			assert.Equal(t, test.code, runGate(t, dir).code)
			assert.NotZero(t, runGate(t, dir, "--require-complete").code, "an assumption is no evaluation")
		})
	}
}

func TestLookupThatFeedsAnApp(t *testing.T) {
	const app = `---
apiVersion: application.giantswarm.io/v1alpha1
kind: App
metadata: {name: dns}
spec:
  version: {{ dig "data" "dns" "none" (lookup "v1" "ConfigMap" "fleet" "site") }}
  kubeConfig: %s
`
	labeled := strings.Replace(fmt.Sprintf(randomPool, "web", "a"), "{name: web}", "{name: web, labels: {team: a}}", 1)
	for kubeConfig, code := range map[string]int{"{inCluster: false, secret: {name: shop-kubeconfig}}": 0, "{inCluster: true}": 1} {
		files := randomRelease{defaults: map[string]any{}, inline: map[string]any{}, secret: map[string]any{}}.files(shown)
		files["chart/templates/pool.yaml"] = labeled + fmt.Sprintf(app, kubeConfig)
		report := runGate(t, withEdit(t, files, "chart/templates/pool.yaml", "team: a", "team: b"))
		assert.Equal(t, code, report.code, "%s: %v", kubeConfig, report.errors())
	}
}
