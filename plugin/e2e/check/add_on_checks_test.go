package check

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestChecksGiveTheSameReportIfEveryAddOnIsTraced(t *testing.T) {
	const (
		plain     = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n"
		versioned = plain + "  annotations: {rollout-pin.dev/render-version: '1'}\n"
		computed  = plain + `  annotations: { {{ print "rollout-pin.dev/render" "-version" }}: '1'}` + "\n"
		oldData   = "data:\n  level: info\n"
		newData   = "data:\n  level: debug\n"
		hidden    = "data:\n  level: {{ .Values.token }}\n"
		module    = "data:\n  main.tf: |\n    variable \"bootstrap_data\" { default = \"{{ .Values.token }}\" }\n"
		ifValid   = `{{ if not .Values.key }}{{ fail "no key" }}{{ else }}` + "\n"
		ifServed  = `{{ if .Capabilities.APIVersions.Has (print "cluster.x-k8s" ".io/v1beta2") }}` + "\n"
	)
	release := addOnRelease(valuesSecret, "values: {token: 'ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]'}")
	for name, tc := range map[string]struct {
		before, after, files string
		want                 string
	}{
		"no render version":             {before: plain + oldData, after: plain + newData},
		"an edit without a bump":        {before: versioned + oldData, after: versioned + newData, want: "render/missing-bump"},
		"a value becomes hidden":        {before: versioned + oldData, after: versioned + hidden},
		"the render version is removed": {before: versioned + oldData, after: plain + hidden},
		"a module":                      {before: plain + oldData, after: plain + module},
		"a branch that avoids fail":     {before: ifValid + versioned + oldData + "{{ end }}", after: ifValid + versioned + newData + "{{ end }}"},
		"a removal in that branch":      {before: versioned + oldData, after: ifValid + plain + newData + "{{ end }}"},
		"a module in that branch":       {before: plain + oldData, after: ifValid + plain + module + "{{ end }}"},
		"a computed annotation":         {before: computed + oldData, after: computed + hidden},
		"a test for a computed API":     {before: ifServed + versioned + oldData + "{{ end }}", after: ifServed + versioned + newData + "{{ end }}"},
		"a render version elsewhere":    {before: plain + oldData, after: plain + hidden, files: "-- fleet/settings.yaml --\n" + versioned},
	} {
		t.Run(name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			files := poolNamespaceInGit + poolConfigInGit + tc.files + addOnChart("1.0.0", tc.before) + addOnChart("1.1.0", tc.after)
			editAddOn(t, files, release, withNextChart(release))
			for _, groups := range []string{"render", "render,lint"} {
				flags := []string{"--changed-only", "--checks", groups, "-o", "json"}
				got := gateAddOn(t, flags...)
				require.Contains(t, []int{0, 1}, got.Code, got.Stderr)
				assert.Contains(t, got.Stdout, tc.want)
				shortcut.Without(func() { assert.Equal(t, gateAddOn(t, flags...).Stdout, got.Stdout, groups) })
			}
		})
	}
}

func TestAnAddOnIsTracedWithoutABase(t *testing.T) {
	release := addOnRelease(valuesSecret)
	editAddOn(t, addOnChart("1.0.0", "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop-pools"), release, release)

	got := program.Run(t, "check", "-R", "-f", ".", "--base", "none", "--source", "https://charts.example.com=.copies")
	assert.Equal(t, 0, got.Code, got.Stdout+got.Stderr)
}
