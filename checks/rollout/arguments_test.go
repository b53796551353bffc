package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// workersOf is a MachineDeployment with a bootstrap template of another kind.
func workersOf(kind, release, spec string) []string {
	asKind := strings.NewReplacer("KubeadmConfigTemplate", kind)
	return []string{asKind.Replace(sample.Workers{Version: release}.YAML()), asKind.Replace(bootstrapTemplate(spec))}
}

// notesOf joins the reasons of what was not evaluated under one id.
func notesOf(t *testing.T, id string, changed, base []string) string {
	t.Helper()
	_, result := evaluate(t, changed, base)
	var out []string
	for _, n := range result.NotEvaluated {
		if n.ID == id {
			out = append(out, n.Because)
		}
	}
	return strings.Join(out, "\n")
}

func TestArgumentsOfOtherProviders(t *testing.T) {
	const talosPatch = `{strategicPatches: ["machine: {kubelet: {extraArgs: {cloud-config: a}}}"]}`
	talos := func(release string) []string { return workersOf("TalosConfigTemplate", release, talosPatch) }
	k0s := func(own string) []string {
		return workersOf("K0sWorkerConfigTemplate", "v1.33.4", "{version: "+own+", args: [--kubelet-extra-args=--cloud-config=a]}")
	}
	kamaji := func(release string) []string {
		spec := "spec:\n  version: " + release + "\n  apiServer: {extraArgs: [--cloud-provider=external]}\n"
		return []string{model.ExampleObject("controlplane.cluster.x-k8s.io/v1alpha1", "KamajiControlPlane", "prod", spec)}
	}
	hidden := workersOf("TalosConfigTemplate", "v1.34.1", `{strategicPatches: ["a: ["]}`)

	for name, test := range map[string]struct {
		changed, base []string
		want          string
	}{
		"an upgrade":                {talos("v1.34.1"), talos("v1.33.4"), "^error .*--cloud-config since v1.34; in TalosConfigTemplate prod-md-0"},
		"the base has it too":       {talos("v1.35.0"), talos("v1.34.1"), "^warning"},
		"the base may have it":      {talos("v1.34.1"), hidden, "^warning"},
		"the configuration decides": {k0s("v1.34.1+k0s.0"), k0s("v1.33.4+k0s.0"), `^error .*whose kubelet is at v1.34.1\+k0s.0`},
		"a hosted control plane":    {kamaji("v1.33.0"), kamaji("v1.32.4"), "^error new pods of KamajiControlPlane prod at v1.33.0 do not start"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, "rollout/removed-flag", test.changed, test.base), name)
	}
}

func TestRefusedValues(t *testing.T) {
	labelled := func(label string) []string {
		return workersOf("RKE2ConfigTemplate", "v1.33.4+rke2r1", "{agentConfig: {nodeLabels: ["+label+"]}}")
	}
	inTree := func(release string) []string {
		return workersOf("KubeadmConfigTemplate", release, "{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: cloud-provider, value: aws}]}}}")
	}
	const role = "node-role.kubernetes.io/edge=true"

	for name, test := range map[string]struct {
		changed, base []string
		want          string
	}{
		"a label is added":     {labelled(role), labelled("a=b"), "^error .*reserved label node-role.kubernetes.io/edge"},
		"the base has it too":  {labelled(role + ", a=b"), labelled(role), "^warning"},
		"it is removed":        {labelled("a=b"), labelled(role), "^$"},
		"the provider is gone": {inTree("v1.27.1"), inTree("v1.26.4"), "^error .*--cloud-provider=aws since v1.27"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, "rollout/refused-value", test.changed, test.base), name)
	}
}

func TestAnUnknownArgumentIsAWarningAtItsLine(t *testing.T) {
	misspelled := func(release string) *model.Snapshot {
		return snapshot(t, sample.Plane{Version: release, Config: kubeletFlag("joinConfiguration", "max-pod")}.YAML())
	}
	found := ofRule("rollout/unknown-argument", Input{New: misspelled("v1.33.4"), Base: snapshot(t), Whole: true})
	require.Len(t, found, 1)
	assert.Equal(t, model.Warning, found[0].Severity)
	assert.Equal(t, "spec.kubeadmConfigSpec.joinConfiguration.nodeRegistration.kubeletExtraArgs[0].name", found[0].Field)
	assert.Contains(t, found[0].Message, "write max-pods")

	assert.Empty(t, ofRule("rollout/unknown-argument", Input{New: misspelled("v1.25.4")}), "before the tables")
}

func TestUnreadArgumentsAreNotEvaluated(t *testing.T) {
	const fromSecret = "{joinConfiguration: {patches: {directory: /p}}, files: [{path: /p/kubeletconfiguration.yaml, contentFrom: {secret: {name: a, key: b}}}]}"
	for want, at := range map[string]func(release string) []string{
		"of a CK8sConfigTemplate are not read":   func(release string) []string { return workersOf("CK8sConfigTemplate", release, "{}") },
		"its TalosConfigTemplate is in neither":  func(release string) []string { return workersOf("TalosConfigTemplate", release, "{}")[:1] },
		`files\[0\] takes its content from anot`: func(release string) []string { return workersOf("KubeadmConfigTemplate", release, fromSecret) },
		"^$":                                     func(release string) []string { return workersOf("RKE2ConfigTemplate", release, "{}") },
	} {
		assert.Regexp(t, want, notesOf(t, "arguments", at("v1.34.1"), at("v1.33.4")))
		assert.Empty(t, notesOf(t, "arguments", at("v1.33.5"), at("v1.33.4")), "a patch release refuses nothing new")
	}
}

func TestALabelIsNamedAfterItsOwnPool(t *testing.T) {
	class := classPatchingWorkers("name: role",
		`valueFrom: {template: 'joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: node-labels, value: "node-role.kubernetes.io/{{ .builtin.cluster.name }}="}]}}'}`)
	one := sample.Cluster{}.YAML()
	base := documents(strings.Replace(one, "name: prod", "name: east", 1), strings.Replace(one, "name: prod", "name: west", 1), sample.Classes)

	found := ofRule("rollout/refused-value", Input{New: snapshot(t, documents(class)...), Base: snapshot(t, base...)})
	require.Len(t, found, 4)
	for _, f := range found {
		assert.Contains(t, f.Message, "node-role.kubernetes.io/"+f.Object.Name+" ")
	}
}
