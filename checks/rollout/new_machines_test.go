package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func kubeletFlag(section, name string) string {
	return "{" + section + ": {nodeRegistration: {kubeletExtraArgs: [{name: " + name + ", value: x}]}}}"
}

func bootstrapTemplate(spec string) string {
	return model.ExampleObject("bootstrap.cluster.x-k8s.io/v1beta2", "KubeadmConfigTemplate", "prod-md-0", "spec:\n  template:\n    spec: "+spec+"\n")
}

func ofRule(rule string, in Input) []model.Finding {
	in.Now, in.Selects = now, func(*model.Object) bool { return true }
	_, result := Evaluate(in)
	return lists.Filter(result.Findings, func(f model.Finding) bool { return f.Rule == rule })
}

func TestAVersionBeyondTheTablesIsNotEvaluated(t *testing.T) {
	for base, want := range map[string]int{"v1.98.1": 1, "v1.99.1": 0} {
		_, result := evaluate(t, []string{sample.ControlPlane{Version: "v1.99.1", Config: sample.CloudProviderFlag}.YAML()}, []string{sample.ControlPlane{Version: base, Config: sample.CloudProviderFlag}.YAML()})
		assert.Len(t, lists.Filter(result.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == "kubernetes-version" }), want, base)
	}
}

// classWithFlag gives the API server --cloud-provider while a condition holds.
func classWithFlag(condition string) string {
	// The webhook would refuse to drop clusterConfiguration as a whole when the condition ends.
	class := textedit.First(sample.Classes, "{format: cloud-config}", "{clusterConfiguration: {apiServer: {certSANs: [api.example.com]}}}")
	return textedit.First(class, "  patches:\n", `  patches:
  - name: cloud provider
    enabledIf: '{{ `+condition+` }}'
    definitions:
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta2
        kind: KubeadmControlPlaneTemplate
        matchResources: {controlPlane: true}
      jsonPatches:
      - {op: add, path: /spec/template/spec/kubeadmConfigSpec, value: `+sample.CloudProviderFlag+`}
`)
}

// classPatchingWorkers is the sample class with a patch that sets the bootstrap configuration of
// all workers. Both arguments are entries of a flow map: those of the patch, and its value or valueFrom.
func classPatchingWorkers(patch, value string) string {
	return textedit.First(sample.Classes, "  patches:\n", `  patches:
  - {`+patch+`, definitions: [{
      selector: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, matchResources: {machineDeploymentClass: {names: ["*"]}}},
      jsonPatches: [{op: add, path: /spec/template/spec, `+value+`}]}]}
`)
}

func TestClustersThatShareAVerdictShareItsFindings(t *testing.T) {
	one := sample.Cluster{Version: "v1.33.4"}.YAML()
	other := strings.Replace(one, "name: prod", "name: test", 1)
	for name, in := range map[string]Input{
		"new Clusters":    {New: snapshot(t, documents(one, other, classWithFlag("true"))...)},
		"an edited class": {New: snapshot(t, documents(classWithFlag("true"))...), Base: snapshot(t, documents(one, other, classWithFlag("false"))...)},
	} {
		assert.ElementsMatch(t, []string{"prod", "test"}, lists.Map(ofRule("rollout/removed-flag", in), func(f model.Finding) string { return f.Object.Name }), name)
	}
}

func TestBeyondTheTablesOnlyMisspellingsAreUnknown(t *testing.T) {
	withFlag := func(name string) string {
		plane := sample.ControlPlane{Version: "v1.99.1", Config: kubeletFlag("joinConfiguration", name)}
		return findingsOf(t, "rollout/unknown-argument", []string{plane.YAML()}, nil)
	}
	assert.Regexp(t, "^warning .*--node-lables in v1.\\d+, the newest version that rollout-pin knows; write node-labels", withFlag("node-lables"))
	assert.Empty(t, withFlag("quantum-scheduling"))

	withField := func(name string) string {
		controller := operatorProvider("CoreProvider", "cluster-api", "v1.99.0")
		return findingsOf(t, "admission/unknown-field", []string{controller, sample.Workers{Spec: name + ": 1"}.YAML()}, nil)
	}
	assert.Regexp(t, "^warning Cluster API v1.15 has no field spec.replica; write replicas", withField("replica"))
	assert.Empty(t, withField("warmStandby"))
}
