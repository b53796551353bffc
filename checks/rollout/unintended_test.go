package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func answersOf(list []Rollout) []Answer {
	var out []Answer
	for _, r := range list {
		out = append(out, r.Rolls)
	}
	return out
}

func TestPatchesSeeTheSameTemplateNameOnBothSides(t *testing.T) {
	named := strings.Replace(classes, "{{ .registry }}", "{{ .builtin.machineDeployment.bootstrap.configRef.name | sha256sum }}", 1)
	for engine, class := range map[string]string{
		"fast path":   named,
		"full engine": strings.Replace(named, "      - op: add\n", "      - {op: add, path: /spec/template/metadata, value: {}}\n      - op: add\n", 1),
	} {
		list, _ := evaluate(t, documents(cluster{replicas: 5}.yaml()+"---\n"+class), documents(cluster{}.yaml()+"---\n"+class))
		assert.Equal(t, []Answer{No, No, No}, answersOf(list), engine)
	}
}

func TestRemediationOfHealthyMachines(t *testing.T) {
	const (
		annotated = "metadata: {annotations: {" + remediateAnnotation + ": ''}}"
		checked   = "healthCheck: {checks: {unhealthyNodeConditions: [{type: Ready, status: 'True', timeoutSeconds: 60}]}}"
	)
	other := strings.Replace(healthCheck("DiskPressure"), "prod-md-0}", "prod-md-1}", 1)
	inClass := func(pool string) []string { return documents(cluster{pool: pool}.yaml() + "---\n" + classes) }
	for name, v := range map[string]struct {
		changed, base []string
		want          []Answer
		reported      bool
	}{
		"health check":             {[]string{workers{}.yaml(), healthCheck("DiskPressure")}, []string{workers{}.yaml()}, []Answer{Unknown}, true},
		"check of another pool":    {[]string{workers{}.yaml(), other}, []string{workers{}.yaml()}, []Answer{No}, true},
		"already in the base":      {[]string{workers{}.yaml(), healthCheck("DiskPressure")}, []string{workers{}.yaml(), healthCheck("DiskPressure")}, []Answer{No}, false},
		"annotation in a pool":     {[]string{strings.Replace(workers{}.yaml(), "  template:\n", "  template:\n    "+annotated+"\n", 1)}, []string{workers{}.yaml()}, []Answer{Unknown}, true},
		"annotation of a topology": {inClass(annotated), inClass(""), []Answer{No, Unknown, No}, true},
		"check of a topology":      {inClass(checked), inClass(""), []Answer{No, Unknown, No}, true},
	} {
		list, said := messages(t, v.changed, v.base)
		assert.Equal(t, v.want, answersOf(list), name)
		assert.Equal(t, v.reported, strings.Contains(said, healthyRemediated.ID), name)
	}
}

func TestArgumentOrderInAMoveToV1beta2(t *testing.T) {
	const (
		asMap    = "{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: {v: '2', cloud-provider: external}}}}"
		unsorted = "{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: v, value: '2'}, {name: cloud-provider, value: external}]}}}"
		sorted   = "{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: cloud-provider, value: external}, {name: v, value: '2'}]}}}"
	)
	class := func(version, config string) []string {
		template := strings.Replace(empty("bootstrap", "KubeadmConfigTemplate", " "+config), "v1beta2", version, 1)
		return documents(cluster{}.yaml() + "---\n" + strings.Replace(classes, empty("bootstrap", "KubeadmConfigTemplate", " {}"), template, 1))
	}
	list, said := messages(t, class("v1beta2", unsorted), class("v1beta1", asMap))
	require.Equal(t, []Answer{No, Yes, Yes}, answersOf(list))
	assert.Equal(t, 2, strings.Count(said, string(sortByName)), said)

	list, _ = messages(t, class("v1beta2", sorted), class("v1beta1", asMap))
	assert.Equal(t, []Answer{No, No, No}, answersOf(list))

	_, said = messages(t, class("v1beta2", strings.Replace(unsorted, "'2'", "'3'", 1)), class("v1beta1", asMap))
	assert.NotContains(t, said, argumentOrder.ID, "a value changes, too")

	_, said = messages(t, []string{plane{config: sorted}.yaml()}, []string{plane{config: unsorted}.yaml()})
	assert.Contains(t, said, string(keepOrder))

	template := func(version, config string) []string {
		return []string{strings.Replace(empty("controlplane", "KubeadmControlPlaneTemplate", " {kubeadmConfigSpec: "+config+"}")[len("---\n"):], "v1beta2", version, 1)}
	}
	_, said = messages(t, template("v1beta2", unsorted), template("v1beta1", asMap))
	assert.Contains(t, said, "is refused only for the order of extraArgs")
}

func TestGeneratedInfrastructureClusterIsAdmitted(t *testing.T) {
	class := strings.ReplaceAll(classes, "DockerClusterTemplate", "AWSClusterTemplate")
	class = strings.Replace(class, "  patches:\n", `  patches:
  - name: region
    definitions:
    - selector: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSClusterTemplate, matchResources: {infrastructureCluster: true}}
      jsonPatches: [{op: add, path: /spec/template/spec/region, valueFrom: {variable: registry}}]
`, 1)
	_, said := messages(t, documents(cluster{registry: "b"}.yaml()+"---\n"+class), documents(cluster{registry: "a"}.yaml()+"---\n"+class))
	assert.Contains(t, said, "spec.region: field is immutable (AWSCluster)")
}
