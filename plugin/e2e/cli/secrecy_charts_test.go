package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// secretRelease gives a chart a secret in each way. The chart's template comes last.
const secretRelease = `-- base.yaml --
` + fixture.ZonedPool + `a
-- repo/flux.yaml --
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: default}
spec:
  path: ./apps
  sourceRef: {kind: GitRepository, name: flux-system}
  postBuild: {substituteFrom: [{kind: Secret, name: variables}]}
---
apiVersion: v1
kind: Secret
metadata: {name: variables, namespace: default}
stringData: {ZONE: hunter_One}
---
apiVersion: v1
kind: Secret
metadata: {name: values, namespace: default}
stringData: {values.yaml: "{referenced: hunter_Two, number: 1000}"}
-- repo/apps/shop.yaml --
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: default}
spec:
  chart: {spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: flux-system}}}
  valuesFrom: [{kind: Secret, name: values}]
  values: {substituted: "${ZONE}", password: hunter_Three}
-- repo/chart/Chart.yaml --
{apiVersion: v2, name: chart, version: 1.0.0}
-- repo/chart/templates/pool.yaml --
` + fixture.ZonedPool

func TestChartsShowNoSecret(t *testing.T) {
	for template, want := range map[string]string{
		"{{ .Values.referenced }}":               "failureDomain a -> ${SECRET}",
		"{{ .Values.substituted }}":              "failureDomain a -> ${ZONE}",
		"{{ .Values.referenced | lower }}":       "failureDomain a -> ${SECRET}",
		"{{ .Values.substituted | b64enc }}":     "failureDomain a -> ",
		"{{ fail .Values.referenced }}":          "[redacted]",
		"{{ range .Values.substituted }}{{end}}": "[redacted]",
		"{{ range .Values.password }}{{end}}":    "[redacted]",
	} {
		t.Run(template, func(t *testing.T) {
			dir := t.TempDir()
			fixture.Unpack(t, dir, secretRelease+template)
			t.Chdir(dir + "/repo")
			for _, format := range program.FormatNames("check") {
				var out, errOut strings.Builder
				plugin.Main(t.Context(), strings.Fields("rollout-pin check -f . --base ../base.yaml --no-rollout -o "+format), strings.NewReader(""), &out, &errOut)
				all := out.String() + errOut.String()
				assert.NotRegexp(t, "hunter|aHVudGVy", all, format)
				if format == "table" {
					assert.Contains(t, all, want)
				}
				if format == "json" && out.Len() > 0 {
					assert.True(t, json.Valid([]byte(out.String())), all)
				}
			}
		})
	}
}

func TestFunctionResultsShowNoSecret(t *testing.T) {
	pool := strings.Replace(fixture.ZonedPool, "v1.32.0", "abcdef.0123456789abcdef", 1) + "a"
	input := "apiVersion: config.kubernetes.io/v1\nkind: ResourceList\nitems:\n- " + strings.ReplaceAll(pool, "\n", "\n  ")
	var out strings.Builder
	require.Equal(t, program.ExitFindings, plugin.Main(t.Context(), strings.Fields("rollout-pin fn --emit none"), strings.NewReader(input), &out, &out), out.String())
	assert.Contains(t, out.String(), "results:")
	assert.NotContains(t, out.String(), "0123456789abcdef")
}
