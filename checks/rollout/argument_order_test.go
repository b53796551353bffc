package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

func TestArgumentOrderInAMoveToV1beta2(t *testing.T) {
	const (
		asMap    = "{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: {v: '2', cloud-provider: external}}}}"
		unsorted = "{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: v, value: '2'}, {name: cloud-provider, value: external}]}}}"
		sorted   = "{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: cloud-provider, value: external}, {name: v, value: '2'}]}}}"
	)
	class := func(version, config string) []string {
		template := strings.Replace(sample.MinimalTemplate("bootstrap", "KubeadmConfigTemplate", " "+config), "v1beta2", version, 1)
		return documents(sample.Cluster{}.YAML() + "---\n" + textedit.First(sample.Classes, sample.MinimalTemplate("bootstrap", "KubeadmConfigTemplate", " {}"), template))
	}
	list, said := messages(t, class("v1beta2", unsorted), class("v1beta1", asMap))
	require.Equal(t, []Answer{No, Yes, Yes}, answersOf(list))
	assert.Equal(t, 2, strings.Count(said, "sort the arguments by name, as the conversion from v1beta1 does"), said)

	list, _ = messages(t, class("v1beta2", sorted), class("v1beta1", asMap))
	assert.Equal(t, []Answer{No, No, No}, answersOf(list))

	_, said = messages(t, class("v1beta2", strings.Replace(unsorted, "'2'", "'3'", 1)), class("v1beta1", asMap))
	assert.NotContains(t, said, "rollout/argument-order", "a value changes, too")

	_, said = messages(t, []string{sample.ControlPlane{Config: sorted}.YAML()}, []string{sample.ControlPlane{Config: unsorted}.YAML()})
	assert.Contains(t, said, "keep the order that the arguments had before the change")

	template := func(version, config string) []string {
		return []string{strings.Replace(sample.MinimalTemplate("controlplane", "KubeadmControlPlaneTemplate", " {kubeadmConfigSpec: "+config+"}")[len("---\n"):], "v1beta2", version, 1)}
	}
	_, said = messages(t, template("v1beta2", unsorted), template("v1beta1", asMap))
	assert.Contains(t, said, "would be refused only because the arguments in extraArgs are in another order")
}
