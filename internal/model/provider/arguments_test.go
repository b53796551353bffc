package provider

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// refusedAt lists what Kubernetes v1.34 refuses in a spec, each with its field, and then what was not read.
func refusedAt(t *testing.T, kind, spec string) []string {
	t.Helper()
	var content any
	require.NoError(t, yaml.Unmarshal([]byte(spec), &content))
	o := Object{}
	setField(o, SpecOf(kind), content)

	found := ReadArguments(kind, func(path ...string) any { return valueAt(o, strings.Join(path, ".")) }, version.ParseOrZero("v1.34.1"))
	var out []string
	for _, p := range found.Processes {
		for _, c := range p.Conflicts {
			out = append(out, c.Setting()+" @ "+c.Field)
		}
	}
	return append(out, found.Unreadable...)
}

func TestReadArguments(t *testing.T) {
	const (
		patches    = "joinConfiguration: {patches: {directory: /etc/patches/}}\n"
		talosPlane = "controlPlaneConfig.controlplane."
	)
	for name, test := range map[string]struct {
		kind, spec string
		want       []string
	}{
		"a KubeletConfiguration patch": {
			"KubeadmConfigTemplate", patches + `files:
- {path: /etc/patches/kubeletconfiguration1+json.json, content: '[{"op": "remove", "path": "/featureGates/AppArmor"}]'}
- {path: /etc/patches/kubeletconfiguration0+strategic.yaml, content: "kind: KubeletConfiguration\nfeatureGates: {AppArmor: true, CPUManager: true}"}
- {path: /etc/elsewhere/kubeletconfiguration.yaml, content: "featureGates: {KMSv2: true}"}`,
			[]string{"kubelet CPUManager @ files[1].content"},
		},
		"its values": {
			"KubeadmConfigTemplate", patches + `files:
- {path: /etc/patches/kubeletconfiguration.yaml, content: "{kubeReserved: {cpu: 1, memory: 1GB}, evictionHard: {memory.available: 5%}, maxParallelImagePulls: 2}"}`,
			[]string{"kubelet --kube-reserved value @ files[0].content"},
		},
		"a flag after a switch": {
			"RKE2ConfigTemplate", "agentConfig: {kubelet: {extraArgs: [protect-kernel-defaults, cloud-config=a]}}",
			[]string{"kubelet --cloud-config @ agentConfig.kubelet.extraArgs"},
		},
		"the rest of a value is not quoted": {
			"RKE2ConfigTemplate", "agentConfig: {kubelet: {extraArgs: [v=2, Hunter2, aHVudGVyMg==]}}",
			[]string{"agentConfig.kubelet.extraArgs has a value that is filled in later"},
		},
		"nor is a word in lower case": {
			"RKE2ConfigTemplate", "agentConfig: {kubelet: {extraArgs: [v=2, hunter, correct-horse, keep-terminated-pod-volumes]}}",
			[]string{"kubelet --keep-terminated-pod-volumes @ agentConfig.kubelet.extraArgs", "agentConfig.kubelet.extraArgs has a value that is filled in later"},
		},
		"no directory of patches": {"KubeadmConfig", `files: [{path: /kubeletconfiguration.yaml, content: "featureGates: {KMSv2: true}"}]`, nil},
		"a flag overrides the patch": {
			"KubeadmConfig", `{joinConfiguration: {patches: {directory: /p}, nodeRegistration: {kubeletExtraArgs: {feature-gates: NodeSwap=true}}},
  files: [{path: /p/kubeletconfiguration.yaml, content: "featureGates: {NodeSwap: false}"}]}`, nil,
		},
		"encoded and missing content": {
			"KubeadmConfig", patches + `files:
- {path: /etc/patches/kubeletconfiguration0.yaml, encoding: base64, content: ZmVhdHVyZUdhdGVzOiB7S01TdjI6IHRydWV9}
- {path: /etc/patches/kubeletconfiguration1.yaml, contentFrom: {secret: {name: a, key: b}}}
- {path: /etc/patches/kubeletconfiguration2.yaml, content: "a: ["}`,
			[]string{"kubelet KMSv2 @ files[0].content", "files[1] takes its content from another object", "files[2].content is not plain YAML"},
		},

		"Talos's JSON patches": {
			"TalosControlPlane", `controlPlaneConfig: {controlplane: {configPatches: [
  {op: add, path: /machine/kubelet/extraArgs, value: {cloud-provider: external}},
  {op: add, path: /cluster/apiServer/extraArgs/cloud-provider, value: external},
  {op: add, path: /cluster/scheduler, value: {extraArgs: {log-dir: a}}},
  {op: replace, path: /cluster/scheduler/extraArgs, value: {v: 2}}]}}`,
			[]string{"kube-apiserver --cloud-provider @ " + talosPlane + "configPatches[1]"},
		},
		"its strategic patches": {
			"TalosControlPlane", `controlPlaneConfig: {controlplane: {strategicPatches: [
  "cluster: {apiServer: {extraArgs: {cloud-provider: external, cloud-config: a}}}\n---\nkind: KubeletConfig\nconfig: {featureGates: {KMSv2: true}}",
  "cluster: {apiServer: {extraArgs: {cloud-provider: {$patch: delete}}}}"]}}`,
			[]string{"kube-apiserver --cloud-config @ " + talosPlane + "strategicPatches[0]", "kubelet KMSv2 @ " + talosPlane + "strategicPatches[0]"},
		},
		"its workers run no API server": {
			"TalosConfigTemplate", `data: "{cluster: {apiServer: {extraArgs: {cloud-provider: a}}}, machine: {kubelet: {extraArgs: {node-labels: [a=b, k8s.io/c=d]}}}}"`,
			[]string{"kubelet label k8s.io/c @ data"},
		},
		"an image of an older version": {"TalosConfig", `data: "machine: {kubelet: {image: 'r:5000/kubelet:v1.33.2@sha256:1', extraArgs: {cloud-config: a}}}"`, nil},
		"an image without a version": {
			"TalosConfig", `data: "machine: {kubelet: {image: r/kubelet, extraArgs: {cloud-config: a}}}"`,
			[]string{"machine.kubelet.image does not show the version of kubelet"},
		},

		"RKE2": {
			"RKE2ControlPlane", `{serverConfig: {cloudProviderName: vsphere, kubeAPIServer: {extraArgs: [--cloud-config=a, enable-admission-plugins+=PodSecurityPolicy]}},
  agentConfig: {nodeLabels: [a=b, node-role.kubernetes.io/edge=true]}}`,
			[]string{
				"kube-apiserver --cloud-config @ serverConfig.kubeAPIServer.extraArgs", "kube-apiserver PodSecurityPolicy @ serverConfig.kubeAPIServer.extraArgs",
				"kube-controller-manager --cloud-provider=vsphere @ serverConfig.cloudProviderName", "kubelet label node-role.kubernetes.io/edge @ agentConfig.nodeLabels",
			},
		},
		"what RKE2 translates": {"RKE2ControlPlane", `{serverConfig: {cloudProviderName: harvester}, agentConfig: {kubelet: {extraArgs: [log_file=/a, alsologtostderr]}}}`, nil},
		"its drop-ins": {
			"RKE2ConfigTemplate", `files: [{path: /etc/rancher/rke2/config.yaml.d/50-a.yaml, content: "kubelet-arg+: container-runtime=remote"}]`,
			[]string{"kubelet --container-runtime @ files[0].content"},
		},
		"a drop-in that replaces a list": {
			"RKE2ConfigTemplate", `{agentConfig: {nodeLabels: [k8s.io/a=b], kubelet: {extraArgs: [cloud-config=a]}}, files: [
  {path: /etc/rancher/rke2/config.yaml.d/3.yaml, content: "kubelet-arg+: container-runtime=remote"},
  {path: /etc/rancher/rke2/config.yaml.d/2.yaml, content: "{kubelet-arg: [v=2], node-label+: [c=d]}"},
  {path: /etc/rancher/rke2/config.yaml.d/1.yaml, content: "kubelet-arg+: [keep-terminated-pod-volumes=true]"}]}`,
			[]string{"kubelet --container-runtime @ files[0].content", "kubelet label k8s.io/a @ agentConfig.nodeLabels"},
		},
		"one that empties it": {
			"KThreesConfig", `{serverConfig: {cloudProviderName: aws}, agentConfig: {kubeletArgs: [cloud-config=a]},
  files: [{path: /etc/rancher/k3s/config.yaml.d/a.yaml, content: "kubelet-arg: []"}]}`, nil,
		},
		"k3s": {
			"KThreesControlPlane", `kthreesConfigSpec: {serverConfig: {kubeAPIServerArg: [cloud-provider=external]}, agentConfig: {kubeletArgs: [cloud-provider=aws]}}`,
			[]string{"kube-apiserver --cloud-provider @ kthreesConfigSpec.serverConfig.kubeAPIServerArg"},
		},

		"k0s's gates": {
			"K0sControlPlane", `k0sConfigSpec: {args: [--labels=k8s.io/a=b], k0s: {spec: {featureGates: [{name: NodeSwap, components: [kubelet, kube-scheduler]}]}}}`,
			[]string{"kube-scheduler NodeSwap @ k0sConfigSpec.k0s.spec.featureGates"},
		},
		"a controller that is a worker": {
			"K0sControlPlane", `k0sConfigSpec: {args: [--enable-worker, --labels, k8s.io/a=b]}`, []string{"kubelet label k8s.io/a @ k0sConfigSpec.args"},
		},
		"its command line": {
			"K0sWorkerConfigTemplate", `args: ['--kubelet-extra-args="--v=2 --cloud-config=a" --debug', --labels-file=k8s.io/a]`, []string{"kubelet --cloud-config @ args"},
		},
		"a worker's own version": {"K0sWorkerConfig", `{version: v1.33.1+k0s.0, args: [--kubelet-extra-args=--cloud-config=a]}`, nil},
		"k0smotron": {
			"K0smotronControlPlane", `k0sConfig: {spec: {api: {extraArgs: {cloud-provider: external}}}}`, []string{"kube-apiserver --cloud-provider @ k0sConfig.spec.api.extraArgs"},
		},

		"Kamaji": {
			"KamajiControlPlane", `{admissionControllers: [LimitRanger, PersistentVolumeLabel], apiServer: {extraArgs: [--oidc-client-id, hunter2, -v=2]}}`,
			[]string{"kube-apiserver PersistentVolumeLabel @ admissionControllers"},
		},
		"a variable":          {"EKSConfig", `kubeletExtraArgs: {feature-gates: "${GATES}", provider-id: "${ID}"}`, []string{"kubeletExtraArgs has a value that is filled in later"}},
		"nodeadm":             {"NodeadmConfigTemplate", `kubelet: {flags: [--container-runtime=remote]}`, []string{"kubelet --container-runtime @ kubelet.flags"}},
		"fields of odd types": {"RKE2Config", `{files: [1, {path: 2}], agentConfig: {nodeLabels: [[a], null], kubelet: {extraArgs: [null, 3, [a], ""]}}}`, nil},
	} {
		assert.Equal(t, test.want, refusedAt(t, test.kind, test.spec), name)
	}
}

func TestConfigurationsAreValid(t *testing.T) {
	for kind, config := range builtinCatalog().configurations {
		for _, c := range config.Components {
			assert.Contains(t, kubeflags.Components(), c.Name, kind)
			for _, place := range slices.Concat(c.From, c.Version) {
				assert.True(t, place.Document == "" || config.Documents[place.Document] != nil, "%s has no document %q", kind, place.Document)
			}
			if c.When != nil {
				_, err := c.When.program()
				assert.NoError(t, err, kind)
				assert.NotEmpty(t, c.Note, kind)
			}
		}
	}
}

func TestObstaclesAreValid(t *testing.T) {
	for _, row := range Obstacles() {
		assert.Regexp(t, `^https://`, row.Source)
		assert.NotEmpty(t, row.Because, row.Source)
		assert.NotEmpty(t, row.Remedy, row.Source)
		assert.NotEqual(t, row.Name == "", len(row.Flags) == 0, "%s needs a name or flags", row.Source)
		assert.Equal(t, len(row.Flags) > 0, slices.Contains(kubeflags.Components(), row.Component), row.Source)

		for _, condition := range []*Condition{row.When, row.Before, row.Certain} {
			if condition != nil {
				_, err := condition.program()
				assert.NoError(t, err, row.Source)
			}
		}
	}
}

func TestIncompatibilitiesAreValid(t *testing.T) {
	for _, row := range Incompatibilities() {
		assert.Regexp(t, `^https://`, row.Source)
		assert.NotEmpty(t, row.Kubernetes, row.Source)
		assert.NotEmpty(t, row.Because, row.Source)
		assert.Contains(t, stageTitles, row.FailingStage, row.Source)
		assert.NotEqual(t, len(row.Fixed) == 0, row.Remedy == "", "%s needs fixed or a remedy", row.Source)
		for _, fixed := range row.Fixed {
			assert.False(t, row.CoversRelease(version.ParseOrZero(fixed)), "%s covers %s", row.Source, fixed)
		}

		if row.Rule != NoImageForVersion {
			assert.Contains(t, []string{KubernetesTooOld, ControllerTooOld}, row.Rule)
			assert.Len(t, ControllersCalled(row.Controller), 1, row.Source)
			continue
		}
		_, err := row.When.program()
		assert.NoError(t, err, row.Source)
		assert.NotEmpty(t, row.Note, row.Source)
	}
}
