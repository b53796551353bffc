package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
)

func TestContentBehindObjectsOfTheBase(t *testing.T) {
	config := func(kind, command string) string {
		return "apiVersion: bootstrap.cluster.x-k8s.io/v1beta2\nkind: " + kind + "\nmetadata: {name: prod-mp-0, namespace: default}\nspec: {preKubeadmCommands: [" + command + "]}\n"
	}
	pool, _, _ := strings.Cut(sample.ScaleSet("v1.32.1", ""), "---\n")
	_, said := messages(t, []string{config("KubeadmConfig", "b")}, []string{pool, config("KubeadmConfig", "a")})
	assert.Contains(t, said, "rollout/template-edited-in-place KubeadmConfig ")

	before := append(documents(sample.Classes), sample.Cluster{}.YAML())
	_, said = messages(t, []string{sample.MachineTemplate("general", "node:2")}, before)
	assert.Contains(t, said, "rollout/template-edited-in-place DockerMachineTemplate ")
}

// Webhooks of older releases wrote defaults into templates, and the manifest may be in
// another version than the cluster's answer.
func TestDefaultsThatAreNoLongerWritten(t *testing.T) {
	persisted := strings.Replace(sample.Classes, "kind: KubeadmConfigTemplate\nmetadata:\n", "kind: KubeadmConfigTemplate\nmetadata:\n  resourceVersion: \"1\"\n", 1)
	i := strings.LastIndex(persisted, "spec: {}")
	persisted = persisted[:i] + "spec: {format: cloud-config, joinConfiguration: {nodeRegistration: {imagePullPolicy: IfNotPresent}}}\n"
	list, _ := evaluate(t, documents(sample.Cluster{}.YAML(), sample.Classes), documents(sample.Cluster{}.YAML(), persisted))
	assert.Equal(t, "plane=no md-0=no md-1=no", verdicts(list))

	const applied = "{kubectl.kubernetes.io/last-applied-configuration: '{\"apiVersion\": \"bootstrap.cluster.x-k8s.io/v1beta1\", \"kind\": \"KubeadmConfigTemplate\", \"spec\": {\"template\": {\"spec\": {\"preKubeadmCommands\": [\"a\"]}}}}'}"
	config := func(version, metadata, spec string) string {
		return "apiVersion: bootstrap.cluster.x-k8s.io/" + version + "\nkind: KubeadmConfigTemplate\nmetadata: {name: prod-md-0, namespace: default" + metadata + "}\nspec: {template: {spec: {preKubeadmCommands: [a]" + spec + "}}}\n"
	}
	base := []string{sample.Workers{}.YAML(), config("v1beta2", ", resourceVersion: \"1\", annotations: "+applied, ", format: cloud-config")}
	for _, version := range []string{"v1beta1", "v1beta2"} {
		_, said := messages(t, []string{sample.Workers{}.YAML(), config(version, "", "")}, base)
		assert.Empty(t, said, version)
		_, said = messages(t, []string{sample.Workers{}.YAML(), config(version, "", ", format: ignition")}, base)
		assert.Contains(t, said, "rollout/template-edited-in-place", version)
	}
}
