package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestYAMLErrorsQuoteNoValue(t *testing.T) {
	const gate = "check --base-ref HEAD --require-approval"
	fleet := sitesFleet.and(plainFleet).and(edits{
		"pools/kustomization.yaml":  listing("pool.yaml") + "patches: [{path: patch.yaml}]\n",
		"loose/Chart.yaml":          sitesFleet["chart/Chart.yaml"],
		"loose/templates/pool.yaml": sitesFleet["chart/templates/pool.yaml"],
		"pools/patch.yaml":          poolAt("v1.32.0"),
	})
	enterHistory(t, fleet)
	for _, c := range []struct{ file, command string }{
		{"sites/west.yaml", gate},
		{"chart/values.yaml", gate},
		{"chart/Chart.yaml", gate},
		{"chart/templates/pool.yaml", gate},
		{"chart/.argocd-source.yaml", gate},
		{"pools/kustomization.yaml", gate},
		{"pools/patch.yaml", gate},
		{"pools/pool.yaml", gate},
		{".rollout-pin.yaml", gate},
		{"baseline.yaml", gate + " --baseline baseline.yaml"},
		{"values.yaml", "check -f loose --base none --values values.yaml"},
		{"pools/pool.yaml", "explain -f pools/pool.yaml"},
		{"pin.yaml", "render-version check -c pin.yaml"},
		{"chart/values.yaml", "render-version init --chart chart"},
	} {
		for _, value := range []string{"*Tr0ub4dor", "!!int Tr0ub4dor", "{{Tr0ub4dor}}"} {
			if strings.Contains(c.file, "templates") && strings.HasPrefix(value, "{{") {
				continue // That is a call of a function.
			}
			t.Run(c.file+" "+value, func(t *testing.T) {
				edits{c.file: fleet[c.file] + "password: " + value + "\n"}.write(t)
				defer edits{c.file: fleet[c.file]}.write(t)
				got := program.RunPiped(t, "", c.command)
				assert.NotContains(t, got.Stdout+got.Stderr, "Tr0ub")
				if strings.HasPrefix(value, "*") {
					assert.NotZero(t, got.Code, "the file is read")
				}
			})
		}
	}
}
