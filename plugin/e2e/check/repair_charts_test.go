package check

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestRepairOfAKustomizationWithHelmCharts(t *testing.T) {
	const (
		localChart = "helmCharts: [{name: logs, releaseName: logs, valuesFile: logs.yaml}]\n"
		badAccount = account + "secrets: [\n"
	)
	for name, tc := range map[string]struct{ file, brokenText string }{
		"an invalid resource":    {"pools/account.yaml", badAccount},
		"a repeated key":         {"pools/alerts.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: alerts}\ndata:\n  a: b\n  a: c\n"},
		"an invalid patch":       {"pools/patch.yaml", badAccount},
		"a missing patch":        {"pools/patch.yaml", ""},
		"an invalid values file": {"pools/logs.yaml", "level: [\n"},
	} {
		t.Run(name, func(t *testing.T) {
			working := plainFleet.and(edits{
				"hub/pools.yaml":                        argoApplication,
				"pools/kustomization.yaml":              listing("pool.yaml", "account.yaml", "alerts.yaml") + "patches: [{path: patch.yaml}]\n" + localChart,
				"pools/account.yaml":                    account,
				"pools/alerts.yaml":                     siteConfigMap("alerts", "small"),
				"pools/patch.yaml":                      account + "automountServiceAccountToken: false\n",
				"pools/logs.yaml":                       "level: info\n",
				"pools/charts/logs/Chart.yaml":          "{apiVersion: v2, name: logs, version: 1.0.0}\n",
				"pools/charts/logs/templates/logs.yaml": siteConfigMap("logs", "{{ .Values.level }}"),
			})
			broken, repair := edits{tc.file: tc.brokenText}, edits{tc.file: working[tc.file]}

			lastBuild := enterHistory(t, working)[0]
			broken.write(t)
			gateBothWays(t, 2, "the change does not build")

			commitEdits(t, broken)
			repair.write(t)
			gateBothWays(t, 0, nothingRolls)

			commitEdits(t, broken.and(raised))
			repair.write(t)
			assert.Contains(t, gateBothWays(t, 1, poolRolls), lastBuild, "the repair applies the edit that the broken build held back")
		})
	}
}
