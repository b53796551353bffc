package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestInputForOtherReleases(t *testing.T) {
	topology := sample.Cluster{}.YAML() + "---\n" + sample.Classes
	inline := textedit.First(topology, sample.TemplateRef("        ", "bootstrap", "KubeadmConfigTemplate"),
		"        template: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, spec: {format: a}}\n")
	const file = "{files: [{path: /a, content: b, defer: false}]}"
	patched := strings.Replace(topology, "  patches:\n", `  patches:
  - name: files
    definitions:
    - selector: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, matchResources: {controlPlane: true}}
      jsonPatches: [{op: add, path: /spec/template/spec/kubeadmConfigSpec, value: `+file+"}]\n", 1)
	for name, v := range map[string]struct{ base, from, to, want string }{
		"inline template":         {inline, "format: a", "format: b", "unknown unknown unknown"},
		"becoming inline":         {topology, topology, inline, "unknown unknown unknown"},
		"scaling an inline class": {inline, "replicas: 2", "replicas: 4", "no no no"},
		"control plane field":     {sample.ControlPlane{Config: file}.YAML(), "false}", "true}", "yes"},
		"beside an unknown field": {sample.ControlPlane{Config: file}.YAML(), "replicas: 3", "replicas: 5", "no"},
		"unknown field of a file": {sample.ControlPlane{Config: file}.YAML(), "false}", "false, novel: a}", "unknown"},
		"unknown patched field":   {patched, "false}", "false, novel: a}", "unknown no no"},
		"worker field":            {sample.Workers{Machine: "novel: a"}.YAML(), "novel: a", "novel: b", "unknown"},
		"template field":          {strings.TrimSuffix(topology, "{}\n") + file + "\n", "false}", "true}", "no yes yes"},
		"patched field":           {patched, "false}", "true}", "yes no no"},
		"entry field":             {topology, "replicas: 2", "replicas: 2\n        novel: a", "no unknown no"},
		"retired API":             {strings.ReplaceAll(sample.Workers{}.YAML(), "v1beta2", "v1alpha3"), "v1.32.1", "v1.32.2", "unknown"},
		"scaling a retired API":   {strings.ReplaceAll(sample.ControlPlane{}.YAML(), "v1beta2", "v1alpha3"), "replicas: 3", "replicas: 5", "no"},
		"old provider API":        {strings.ReplaceAll(strings.Join(provided("AWSMachineTemplate", "{instanceType: a}"), "---\n"), "infrastructure.cluster.x-k8s.io/v1beta2", "infrastructure.cluster.x-k8s.io/v1alpha4"), "instanceType: a", "instanceType: b", "unknown unknown unknown"},
		"retired topology":        {strings.ReplaceAll(topology, "v1beta2", "v1alpha4"), "v1.32.1", "v1.32.2", "unknown unknown unknown"},
	} {
		t.Run(name, func(t *testing.T) {
			require.Contains(t, v.base, v.from)
			list, result := evaluate(t, documents(strings.Replace(v.base, v.from, v.to, 1)), documents(v.base))
			var got []string
			for _, r := range list {
				got = append(got, string(r.Rolls))
			}
			assert.Equal(t, v.want, strings.Join(got, " "))
			for _, f := range result.Findings {
				assert.NotEqual(t, model.Error, f.Severity, f.Message)
			}
			_, result = evaluate(t, documents(v.base), documents(v.base))
			assert.Empty(t, result.NotEvaluated, "unchanged")
			assert.Empty(t, result.Findings, "unchanged")
		})
	}
}
