package provider

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

func readerOf(t *testing.T, kind, spec string) func(path ...string) any {
	t.Helper()
	var content any
	require.NoError(t, yaml.Unmarshal([]byte(spec), &content))
	o := Object{}
	setField(o, SpecOf(kind), content)
	return func(path ...string) any { return valueAt(o, strings.Join(path, ".")) }
}

func TestAnExcerptIsJudgedLikeItsPatch(t *testing.T) {
	const (
		talos   = `strategicPatches: ["machine: {kubelet: {extraArgs: {log-dir: a}}}", PATCH]`
		kubeadm = `{joinConfiguration: {patches: {directory: /p}}, files: [{path: /p/kubeletconfiguration0.yaml, content: PATCH}]}`
		rke2    = `files: [{path: /etc/rancher/rke2/config.yaml.d/a.yaml, content: PATCH}]`
	)
	for name, test := range map[string]struct{ kind, spec, patch string }{
		"flags":          {"TalosConfig", talos, "machine: {token: hunter, env: {hunter: a}, kubelet: {extraArgs: {cloud-config: hunter, feature-gates: KMSv2=true}}}"},
		"a deletion":     {"TalosConfig", talos, "machine: {kubelet: {extraArgs: {log-dir: {$patch: delete}, cloud-config: {hunter: a}}}}"},
		"a replacement":  {"TalosConfig", talos, "machine: {kubelet: {$patch: replace, extraArgs: {node-labels: [k8s.io/a=b]}}}"},
		"an image":       {"TalosConfig", talos, "machine: {kubelet: {image: 'hunter/kubelet:v1.33.2', extraArgs: {cloud-config: a}}}"},
		"without a tag":  {"TalosConfig", talos, "machine: {kubelet: {image: 'a:hunter@b/kubelet'}}"},
		"several kinds":  {"TalosConfig", talos, "kind: hunter\na: b\n---\nkind: KubeletConfig\nconfig: {a: hunter, featureGates: {KMSv2: true}}"},
		"gates":          {"KubeadmConfigTemplate", kubeadm, "kind: KubeletConfiguration\nproviderID: hunter\nfeatureGates: {KMSv2: true}"},
		"values":         {"KubeadmConfig", kubeadm, "{kubeReservedCgroup: hunter, evictionHard: {memory.available: 1GB}, tlsMinVersion: '1.2'}"},
		"a JSON patch":   {"KubeadmConfig", kubeadm, "[{op: add, path: /featureGates/KMSv2, value: true}, {op: add, path: /hunter, value: hunter}]"},
		"a command line": {"RKE2Config", rke2, "token: hunter\nkubelet-arg+: [container-runtime=hunter, --cloud-config, hunter, '--v hunter']"},
	} {
		t.Run(name, func(t *testing.T) {
			withPatch := func(patch string) string {
				quoted, err := json.Marshal(patch)
				require.NoError(t, err)
				return textedit.First(test.spec, "PATCH", string(quoted))
			}

			var excerpt string
			for field, documents := range PatchExcerpts(test.kind, readerOf(t, test.kind, withPatch(test.patch))) {
				if strings.HasSuffix(field, "strategicPatches[0]") {
					continue
				}
				for _, document := range documents {
					text, err := json.Marshal(document)
					require.NoError(t, err)
					excerpt += "---\n" + string(text) + "\n"
				}
			}

			want := refusedAt(t, test.kind, withPatch(test.patch))
			require.NotEmpty(t, want)
			assert.Equal(t, want, refusedAt(t, test.kind, withPatch(excerpt)), excerpt)
			assert.NotContains(t, excerpt, "hunter")
		})
	}
}

func TestHidesArguments(t *testing.T) {
	const patches = "joinConfiguration: {patches: {directory: /p}}\n"
	for _, test := range []struct {
		kind, spec string
		want       bool
	}{
		{"TalosConfig", "configPatches: [{op: add, path: HIDDEN}]", true},
		{"TalosControlPlaneTemplate", "controlPlaneConfig: {controlplane: {strategicPatches: [HIDDEN]}}", true},
		{"K0sWorkerConfig", "args: [HIDDEN]", true},
		{"RKE2Config", "agentConfig: {kubelet: {extraArgs: [HIDDEN]}}", true},
		{"KubeadmConfig", patches + "files: [{path: /p/kubeletconfiguration.yaml, content: HIDDEN}]", true},
		{"KubeadmConfig", patches + "files: [{path: /etc/motd, content: HIDDEN}]", false},
		{"KubeadmConfig", "joinConfiguration: {nodeRegistration: {kubeletExtraArgs: {feature-gates: HIDDEN}}}", true},
		{"KubeadmConfig", "joinConfiguration: {nodeRegistration: {kubeletExtraArgs: {provider-id: HIDDEN}}}", false},
		{"AWSMachineTemplate", "ami: HIDDEN", false},
	} {
		got := HidesArguments(test.kind, readerOf(t, test.kind, test.spec), func(text string) bool { return text == "HIDDEN" })
		assert.Equal(t, test.want, got, test.spec)
	}
}
