package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func kubeletFlag(section, name string) string {
	return "{" + section + ": {nodeRegistration: {kubeletExtraArgs: [{name: " + name + ", value: x}]}}}"
}

func bootstrapTemplate(spec string) string {
	return model.ExampleObject("bootstrap.cluster.x-k8s.io/v1beta2", "KubeadmConfigTemplate", "prod-md-0", "spec:\n  template:\n    spec: "+spec+"\n")
}

func TestRemovedFlagsOfPlainPools(t *testing.T) {
	const gate, harmless = "{clusterConfiguration: {featureGates: {EtcdLearnerMode: true}}}", "{format: cloud-config}"
	at := func(release, config string) []string {
		return []string{sample.Plane{Version: release, Config: config}.YAML()}
	}
	old, next := sample.Workers{Version: "v1.34.1"}.YAML(), sample.Workers{Version: "v1.35.0"}.YAML()
	stale, clean := bootstrapTemplate(kubeletFlag("joinConfiguration", "pod-infra-container-image")), bootstrapTemplate(harmless)
	onInit := kubeletFlag("initConfiguration", "cloud-config")
	asMap := strings.NewReplacer("v1beta2", "v1beta1", "[{name: pod-infra-container-image, value: x}]", "{pod-infra-container-image: x}").Replace(stale)
	for name, test := range map[string]struct {
		changed, base []string
		want          string
	}{
		"an upgrade":                  {at("v1.33.4", sample.CloudProviderFlag), at("v1.32.1", sample.CloudProviderFlag), "^error .*--cloud-provider since v1.33; remove it[^\n]*$"},
		"the flag is added":           {at("v1.33.4", sample.CloudProviderFlag), at("v1.33.4", harmless), "^error"},
		"the flag goes in time":       {at("v1.33.4", harmless), at("v1.32.1", sample.CloudProviderFlag), "^$"},
		"the base has it too":         {at("v1.34.1", sample.CloudProviderFlag), at("v1.33.4", sample.CloudProviderFlag), "^warning"},
		"beyond the table":            {at("v1.99.1", sample.CloudProviderFlag), at("v1.98.1", sample.CloudProviderFlag), "^warning .*since v1.33"},
		"added beyond the table":      {at("v1.99.1", sample.CloudProviderFlag), at("v1.99.1", harmless), "^error"},
		"joining skips kubeadm gates": {at("v1.33.4", gate), at("v1.32.1", gate), "^warning `kubeadm init` fails"},
		"and initConfiguration":       {at("v1.34.1", onInit), at("v1.33.4", onInit), "^warning `kubeadm init` fails"},
		"workers":                     {[]string{next, stale}, []string{old, stale}, "^error .*in KubeadmConfigTemplate prod-md-0, set the sandbox image"},
		"v1beta1":                     {[]string{next, asMap}, []string{old, asMap}, "^error"},
		"only the template is given":  {[]string{stale}, []string{next, clean}, "^error"},
		"the base lacks the template": {[]string{next, stale}, []string{old}, "^error"},
		"and may have had the flag":   {[]string{next, stale}, []string{next}, "^warning"},
		"the base lacks the pool":     {[]string{next, stale}, []string{clean}, "^warning"},
		"workers have no API server":  {[]string{next, bootstrapTemplate(sample.CloudProviderFlag)}, []string{old, bootstrapTemplate(sample.CloudProviderFlag)}, "^$"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, "rollout/removed-flag", test.changed, test.base), name)
	}
}

func ofRule(rule string, in Input) []model.Finding {
	in.Now, in.Selects = now, func(*model.Object) bool { return true }
	_, result := Evaluate(in)
	return lists.Filter(result.Findings, func(f model.Finding) bool { return f.Rule == rule })
}

func TestANewPoolIsAnErrorOnlyWithABase(t *testing.T) {
	changed := snapshot(t, sample.Plane{Version: "v1.33.4", Config: "{clusterConfiguration: {featureGates: {EtcdLearnerMode: true}}}"}.YAML())
	for severity, base := range map[model.Severity]*model.Snapshot{model.Error: snapshot(t), model.Warning: nil} {
		found := ofRule("rollout/removed-flag", Input{New: changed, Base: base, Whole: true})
		require.Len(t, found, 1)
		assert.Equal(t, severity, found[0].Severity)
		assert.Equal(t, "spec.kubeadmConfigSpec.clusterConfiguration.featureGates.EtcdLearnerMode", found[0].Field)
	}
}

func TestAVersionBeyondTheTablesIsNotEvaluated(t *testing.T) {
	for base, want := range map[string]int{"v1.98.1": 1, "v1.99.1": 0} {
		_, result := evaluate(t, []string{sample.Plane{Version: "v1.99.1", Config: sample.CloudProviderFlag}.YAML()}, []string{sample.Plane{Version: base, Config: sample.CloudProviderFlag}.YAML()})
		assert.Len(t, lists.Filter(result.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == "kubernetes-version" }), want, base)
	}
}

// classWithFlag gives the API server --cloud-provider while a condition holds.
func classWithFlag(condition string) string {
	return strings.Replace(sample.Classes, "  patches:\n", `  patches:
  - name: cloud provider
    enabledIf: '{{ `+condition+` }}'
    definitions:
    - selector:
        apiVersion: controlplane.cluster.x-k8s.io/v1beta2
        kind: KubeadmControlPlaneTemplate
        matchResources: {controlPlane: true}
      jsonPatches:
      - {op: add, path: /spec/template/spec/kubeadmConfigSpec, value: `+sample.CloudProviderFlag+`}
`, 1)
}

func TestRemovedFlagsInPatchesAndSteps(t *testing.T) {
	steps := func(*model.Object) []plan.Step {
		return []plan.Step{{Target: plan.ControlPlane, To: "v1.33.4"}, {Target: plan.ControlPlane, To: "v1.34.1"}}
	}
	for condition, want := range map[string]string{
		`semverCompare "<v1.33.0" .builtin.controlPlane.version`:     "^$",
		`semverCompare "<v1.34.0" .builtin.controlPlane.version`:     "^error new machines of the control plane at v1.33.4, a step of the upgrade, .* in ClusterClass general",
		`semverCompare "<v1.34.0" .builtin.cluster.topology.version`: "^$", // already the final one
		"true": "^error [^\n]* at v1.33.4[^\n]*$",
	} {
		class := classWithFlag(condition)
		found := ofRule("rollout/removed-flag", Input{
			New: snapshot(t, documents(sample.Cluster{Version: "v1.34.1"}.YAML(), class)...), Base: snapshot(t, documents(sample.Cluster{}.YAML(), class)...), Steps: steps,
		})
		assert.Regexp(t, want, strings.Join(lists.Map(found, func(f model.Finding) string { return string(f.Severity) + " " + f.Message }), "\n"), condition)
	}
}

// classPatchingWorkers is the sample class with a patch that sets the bootstrap configuration of
// all workers. Both arguments are entries of a flow map: those of the patch, and its value or valueFrom.
func classPatchingWorkers(patch, value string) string {
	return strings.Replace(sample.Classes, "  patches:\n", `  patches:
  - {`+patch+`, definitions: [{
      selector: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, matchResources: {machineDeploymentClass: {names: ["*"]}}},
      jsonPatches: [{op: add, path: /spec/template/spec, `+value+`}]}]}
`, 1)
}

func TestATopologyIntroducesAConflict(t *testing.T) {
	class := classPatchingWorkers("name: pause image", "value: "+kubeletFlag("joinConfiguration", "pod-infra-container-image"))
	following := sample.Cluster{Version: "v1.35.0"}.YAML()
	deferred := sample.Cluster{Version: "v1.35.0", Pool: "metadata: {annotations: {" + deferAnnotation + ": ''}}"}.YAML()
	for name, test := range map[string]struct {
		base *model.Snapshot
		want model.Severity
	}{
		"a new Cluster":               {snapshot(t, documents(class)...), model.Error},
		"a deferred pool is released": {snapshot(t, documents(deferred, class)...), model.Error},
		"nothing changes":             {snapshot(t, documents(following, class)...), model.Warning},
		"no base":                     {nil, model.Warning},
	} {
		found := ofRule("rollout/removed-flag", Input{New: snapshot(t, documents(following, class)...), Base: test.base})
		found = lists.Filter(found, func(f model.Finding) bool { return strings.Contains(f.Subject, "md-0") })
		require.Len(t, found, 1, name)
		assert.Equal(t, test.want, found[0].Severity, name)
	}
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

func TestImageVersion(t *testing.T) {
	as := func(kind string, docs []string) []string {
		return []string{strings.Replace(docs[0], "KubeadmControlPlane", kind, 1), docs[1]}
	}
	patched := strings.Replace(sample.Classes, "{{ .registry }}/node:1", "kindest/node:v1.32.1", 1)
	following := strings.Replace(sample.Classes, "{{ .registry }}/node:1", "kindest/node:{{ .builtin.machineDeployment.version }}", 1)
	deferred := sample.Cluster{Version: "v1.33.4", Pool: "metadata: {annotations: {" + deferAnnotation + ": ''}}"}
	for name, test := range map[string]struct {
		changed, base []string
		want          string
	}{
		"the image stays":         {sample.OnImage("v1.33.4", "v1.32.1"), sample.OnImage("v1.32.1", "v1.32.1"), "^warning .* at v1.33.4 .* gives v1.32.1"},
		"the version stays":       {sample.OnImage("v1.32.1", "v1.33.4"), sample.OnImage("v1.32.1", "v1.32.1"), "^warning"},
		"RKE2 brings its kubelet": {as("RKE2ControlPlane", sample.OnImage("v1.33.4", "v1.32.1")), as("RKE2ControlPlane", sample.OnImage("v1.32.1", "v1.32.1")), "^$"},
		"a deferred pool":         {documents(deferred.YAML(), patched), documents(sample.Cluster{}.YAML(), patched), "^warning [^\n]*md-1[^\n]*$"},
		"a patch by version":      {documents(sample.Cluster{Version: "v1.33.4"}.YAML(), following), documents(sample.Cluster{}.YAML(), following), "^$"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, "rollout/image-version", test.changed, test.base), name)
	}
}

func TestKubernetesTooOld(t *testing.T) {
	old, newer := sample.KubeadmProvider("v1.14.2"), sample.KubeadmProvider("v1.15.0-rc.0")
	core := func(release string) string {
		return model.ExampleObject("operator.cluster.x-k8s.io/v1alpha2", "CoreProvider", "cluster-api", "spec: {version: "+release+"}\n")
	}
	behind := sample.Workers{Version: "v1.30.9"}.YAML()
	talos := strings.Replace(behind, "KubeadmConfigTemplate", "TalosConfigTemplate", 1)
	for name, test := range map[string]struct {
		changed, base []string
		want          string
	}{
		"the provider is upgraded":   {[]string{newer, behind}, []string{old, behind}, "^error"},
		"only the base has the pool": {[]string{newer}, []string{old, behind}, "^error"},
		"or the Cluster":             {[]string{newer}, documents(old, sample.Cluster{Version: "v1.30.9"}.YAML(), sample.Classes), "^(error [^\n]*\n?){3}$"},
		"it was upgraded before":     {[]string{behind}, []string{newer, behind}, "^warning"},
		"the pool catches up":        {[]string{sample.Workers{Version: "v1.31.0"}.YAML()}, []string{newer, behind}, "^$"},
		"the provider is taken back": {[]string{old, behind}, []string{newer, behind}, "^$"},
		"only the core is seen":      {[]string{core("v1.15.0"), behind}, []string{core("v1.14.2"), behind}, "^warning"},
		"the provider stays behind":  {[]string{core("v1.15.0"), behind}, []string{core("v1.14.2"), old, behind}, "^$"},
		"another bootstrap provider": {[]string{newer, talos}, []string{old, talos}, "^$"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, "rollout/kubernetes-too-old", test.changed, test.base), name)
	}
}

func TestBeyondTheTablesOnlyMisspellingsAreUnknown(t *testing.T) {
	withFlag := func(name string) string {
		plane := sample.Plane{Version: "v1.99.1", Config: kubeletFlag("joinConfiguration", name)}
		return findingsOf(t, "rollout/unknown-argument", []string{plane.YAML()}, nil)
	}
	assert.Regexp(t, "^warning .*--node-lables in v1.\\d+, the newest known minor; write node-labels", withFlag("node-lables"))
	assert.Empty(t, withFlag("quantum-scheduling"))

	withField := func(name string) string {
		controller := operatorProvider("CoreProvider", "cluster-api", "v1.99.0")
		return findingsOf(t, "admission/unknown-field", []string{controller, sample.Workers{Spec: name + ": 1"}.YAML()}, nil)
	}
	assert.Regexp(t, "^warning .*the newest known release, has no field spec.replica; write replicas", withField("replica"))
	assert.Empty(t, withField("warmStandby"))
}
