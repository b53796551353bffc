package desired

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
)

const template = `apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: workers, namespace: default, annotations: {kubectl.kubernetes.io/last-applied-configuration: hunter2}}
spec:
  template:
    spec:
      files: [{path: /etc/key, content: hunter2}]
      users: [{name: core, passwd: hunter2}]
      preKubeadmCommands: [login hunter2]
      format: cloud-config
`

func snapshot(t *testing.T, text string) *model.Snapshot {
	t.Helper()
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte(text), &node))
	b := model.NewBuilder()
	b.Add(model.NewObject(&node, model.Origin{File: "f.yaml"}))
	return b.Snapshot()
}

func reduced(t *testing.T, s *model.Snapshot) string {
	t.Helper()
	text, err := yaml.Marshal(Reduce(s.All()[0]))
	require.NoError(t, err)
	return string(text)
}

// What is left out comes back where the base has the same, also under another name.
func TestTextsThatAreLeftOut(t *testing.T) {
	base := snapshot(t, template)
	carried := reduced(t, base)
	assert.NotContains(t, carried, "hunter2")
	assert.Contains(t, carried, "format: cloud-config")
	want, err := base.All()[0].Get("spec").Plain()
	require.NoError(t, err)
	for _, text := range []string{carried, strings.Replace(carried, "name: workers", "name: workers-2", 1)} {
		got, err := restored(snapshot(t, text), base).All()[0].Get("spec").Plain()
		require.NoError(t, err)
		assert.Equal(t, want, got)
	}

	changed := reduced(t, snapshot(t, strings.Replace(template, "content: hunter2", "content: hunter3", 1)))
	content := restored(snapshot(t, changed), base).All()[0].Follow("spec.template.spec.files[0].content").Text()
	assert.True(t, strings.HasPrefix(content, format.ChecksumPrefix), content)
}

func manifest(apiVersion, kind, spec string) string {
	return "apiVersion: " + apiVersion + "\nkind: " + kind + "\nmetadata: {name: shop, namespace: default}\nspec: " + spec + "\n"
}

func kubeadm(spec string) string {
	return manifest("controlplane.cluster.x-k8s.io/v1beta2", "KubeadmControlPlane", "{kubeadmConfigSpec: "+spec+"}")
}

func cluster(variable string) string {
	return manifest("cluster.x-k8s.io/v1beta2", "Cluster", "{topology: {variables: ["+variable+"]}}")
}

func class(spec string) string { return manifest("cluster.x-k8s.io/v1beta2", "ClusterClass", spec) }

func machine(kind, spec string) string {
	return manifest("infrastructure.cluster.x-k8s.io/v1beta2", kind, "{template: {spec: "+spec+"}}")
}

// In each manifest, % stands for the secret.
func TestWhatReportsHideIsLeftOut(t *testing.T) {
	const generated = "Zq41fa09Xk7be2c6d3a"
	talos := func(config string) string {
		return manifest("controlplane.cluster.x-k8s.io/v1alpha3", "TalosControlPlane", "{controlPlaneConfig: {controlplane: "+config+"}}")
	}
	for name, c := range map[string]struct{ manifest, secret string }{
		"a patch of Talos":           {talos(`{strategicPatches: ["environment: [ENROLL=%]"]}`), "hunter"},
		"a JSON patch of Talos":      {talos(`{configPatches: [{op: add, path: /machine/env/a, value: "%"}]}`), "hunter"},
		"a patch of a Talos worker":  {manifest("bootstrap.cluster.x-k8s.io/v1alpha3", "TalosConfigTemplate", `{template: {spec: {strategicPatches: ["a: %"]}}}`), "hunter"},
		"an argument of k0s":         {manifest("controlplane.cluster.x-k8s.io/v1beta1", "K0sControlPlane", `{k0sConfigSpec: {args: ["%"]}}`), "hunter"},
		"an argument of kubeadm":     {kubeadm(`{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: a, value: "%"}]}}}`), "hunter2"},
		"a flag of another program":  {kubeadm(`{clusterConfiguration: {etcd: {local: {extraArgs: {login: "%"}}}}}`), "hunter"},
		"the environment":            {kubeadm(`{clusterConfiguration: {apiServer: {extraEnvs: [{name: LOGIN, value: "%"}]}}}`), "hunter"},
		"a word of a command line":   {manifest("controlplane.cluster.x-k8s.io/v1alpha1", "KamajiControlPlane", `{apiServer: {extraArgs: ["--login=%"]}}`), "hunter"},
		"a proxy without a scheme":   {cluster(`{name: proxy, value: "robot:%@proxy.example.com:3128"}`), "hunter"},
		"a field of credentials":     {cluster(`{name: credentials, value: {robot: "%"}}`), "hunter"},
		"a number":                   {cluster(`{name: password, value: %}`), "84629173"},
		"a number among credentials": {cluster(`{name: credentials, value: {robot: %}}`), "84629173"},
		"a short number":             {cluster(`{name: passcode, value: %}`), "48213"},
		"a decimal number":           {cluster(`{name: password, value: %}`), "8462.9173"},
		"a user with a password":     {cluster(`{name: proxyUser, value: "robot:%"}`), "hunter"},
		"a command in a variable":    {cluster(`{name: pull, value: "crictl pull --creds robot:% pause"}`), "hunter"},
		"user data":                  {machine("OpenStackMachineTemplate", `{userData: "echo %"}`), "hunter"},
		"a text of a provider":       {machine("VSphereMachineTemplate", `{customVMXKeys: {a: "enroll %"}}`), "hunter2"},
		"the template of a patch":    {class(`{patches: [{definitions: [{jsonPatches: [{path: /spec/a, valueFrom: {template: "enroll % {{ .a }}"}}]}]}]}`), generated},
		"the default of a variable":  {class(`{variables: [{name: a, schema: {openAPIV3Schema: {properties: {password: {default: "%"}}}}}]}`), "hunter"},
		"an annotation": {
			strings.Replace(cluster(""), "default}", `default, annotations: {cluster.x-k8s.io/a: "https://robot:%@example.com"}}`, 1), "hunter",
		},
	} {
		t.Run(name, func(t *testing.T) {
			base := snapshot(t, strings.ReplaceAll(c.manifest, "%", c.secret))
			carried := reduced(t, base)
			assert.NotContains(t, carried, c.secret)

			want, err := base.All()[0].Plain()
			require.NoError(t, err)
			got, err := restored(snapshot(t, carried), base).All()[0].Plain()
			require.NoError(t, err)
			assert.Equal(t, want, got)
		})
	}
}

func TestWhatRulesNeedStays(t *testing.T) {
	for _, text := range []string{
		kubeadm(`{format: ignition, clusterConfiguration: {apiServer: {extraArgs: [{name: feature-gates, value: "A=true,B=false"}]}}}`),
		kubeadm(`{files: [{path: /etc/a, encoding: base64}], joinConfiguration: {nodeRegistration: {name: "{{ ds.meta_data.local_hostname }}"}}}`),
		kubeadm(`{files: [{path: /etc/patches/kubeletconfiguration0+strategic.yaml}], clusterConfiguration: {etcd: {local: {extraArgs: {snapshot-count: "10000"}}}}}`),
		class(`{patches: [{definitions: [{jsonPatches: [{path: /spec/kubeadmConfigSpec/apiServer/extraArgs/-, value: {name: cloud-provider, value: external}}]}]}]}`),
		machine("AWSMachineTemplate", `{subnet: {id: "${SUBNET01}"}, instanceType: "ENC[AES256_GCM,data:Zq41fa09Xk7b,type:str]"}`),
		machine("AWSMachineTemplate", `{instanceType: m5.2xlarge, ami: {id: ami-0123456789abcdef0}}`),
		class(`{variables: [{name: a, schema: {openAPIV3Schema: {properties: {credentials: {type: object, required: [user]}}}}}]}`),
		class(`{patches: [{definitions: [{jsonPatches: [{path: /spec/ami, valueFrom: {template: "id: {{ .a | default \"ami-0123456789abcdef0\" }}"}}]}]}]}`),
	} {
		assert.NotContains(t, reduced(t, snapshot(t, text)), format.ChecksumPrefix)
	}
}

func restored(wanted, base *model.Snapshot) *model.Snapshot {
	s, _ := Restore(wanted, base)
	return s
}
