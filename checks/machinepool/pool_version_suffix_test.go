package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestVersionParsedWithSuffix(t *testing.T) {
	const patch = `locals { patch = tonumber(split(".", var.kubernetes_version)[2]) }`
	testVariants(t, poolVersionSuffix(), model.Warning, variants{
		"a rejected suffix": requiring(`!strcontains(var.kubernetes_version, "+")`, adding(patch)...),
		"a number":          adding(patch),
		"a comparison":      adding(`locals { new = split(".", var.kubernetes_version)[2] > 3 }`),
		"a pattern":         adding(`locals { parts = regex("^v([0-9.]+)$", var.kubernetes_version) }`),
	}, variants{
		"the minor":         adding(`locals { minor = tonumber(split(".", var.kubernetes_version)[1]) }`),
		"a stripped suffix": adding(`locals { patch = tonumber(split(".", local.release)[2]) }`),
	})
}

func TestSuffixAdviceKeepsTheFallback(t *testing.T) {
	const (
		release  = `try(split("+", var.kubernetes_version)[0], "latest")`
		fallback = `coalesce(var.kubernetes_version, "v1.33.0")`
		image    = `"node-${local.release}-*"`
	)
	tests := []struct {
		name  string
		edits []string
		// wantValue is what the advice splits, and wantEdits whether the finding can do that itself.
		wantValue string
		wantEdits bool
	}{
		{name: "a local", edits: edit(release, fallback), wantValue: "local.release", wantEdits: true},
		{name: "a conditional", edits: edit(release, `var.kubernetes_version == null ? "latest" : var.kubernetes_version`), wantValue: "local.release", wantEdits: true},
		{name: "a setting", edits: edit(release, "coalesce(var.kubernetes_version, var.instance_type)"), wantValue: "local.release", wantEdits: true},
		{name: "an export", edits: edit(release, "coalesce(var.kubernetes_version, var.captf_cluster_outputs.version)"), wantValue: "local.release", wantEdits: true},
		{name: "inline", edits: edit(image, `"node-${`+fallback+`}-*"`), wantValue: fallback, wantEdits: true},
		{name: "inside a function", edits: edit(release, fallback, image, `format("node-%s-*", lower(local.release))`), wantValue: "local.release", wantEdits: true},
		{name: "a name that goes on after the version", edits: adding(`locals { image = "node-${local.release}-*" }`, release, fallback, "["+image+"]", "[local.image]"), wantValue: "local.release"},
		{name: "a guard around the text", edits: edit(image, `var.kubernetes_version == null ? "node-*" : "node-${var.kubernetes_version}-*"`), wantValue: "var.kubernetes_version", wantEdits: true},
		{name: "a number", edits: adding(`locals { patch = tonumber(split(".", ` + fallback + `)[2]) }`), wantValue: fallback},
		{
			name: "a called module",
			edits: adding("module \"m\" {\nsource = \"./m\"\nwanted = " + fallback + "\n}\n-- module/m/main.tf --\nvariable \"wanted\" {}\n" +
				"locals { patch = tonumber(split(\".\", var.wanted)[2]) }\n-- module/more.tf --"),
			wantValue: "var.wanted",
		},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			faulty := edited(t, awsPool(), test.edits)
			findings := model.Run([]Rule{poolVersionSuffix()}, input(t, faulty, module.Terraform)).Findings
			require.Len(t, findings, 1)
			split := `split("+", ` + test.wantValue + `)[0]`
			require.Contains(t, findings[0].Fix.Description, split)
			require.Equal(t, test.wantEdits, len(findings[0].Fix.Edits) > 0)

			var mended string
			if test.wantEdits {
				mended = withEdits(t, faulty, findings[0].Fix.Edits)
			} else {
				mended = edited(t, faulty, edit(test.wantValue, split))
			}
			assert.Empty(t, judged(evaluated(t, mended).Findings, nil))
		})
	}
}
