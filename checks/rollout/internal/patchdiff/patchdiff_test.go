package patchdiff

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestDiff(t *testing.T) {
	for _, test := range []struct {
		name, old, changed string
		want               []string
	}{
		{
			name:    "removed settings come first",
			old:     `["machine: {kubelet: {extraArgs: {v: 2, cloud-provider: external}}}"]`,
			changed: `["machine: {kubelet: {extraArgs: {v: 4, a: b}}}"]`,
			want:    []string{"machine.kubelet.extraArgs.cloud-provider removed", "machine.kubelet.extraArgs.v changed", "machine.kubelet.extraArgs.a set"},
		},
		{
			name: "the only patch is removed",
			old:  `["machine: {sysctls: {net.ipv4.ip_forward: 1}, nodeLabels: {topology.kubernetes.io/zone: a}}"]`,
			want: []string{`machine.nodeLabels["topology.kubernetes.io/zone"] removed`, `machine.sysctls["net.ipv4.ip_forward"] removed`},
		},
		{
			name:    "a setting moves to another patch, and gets a comment",
			old:     `["machine: {a: 1, b: 2}"]`,
			changed: `["machine: {a: 1}", "machine: {b: 2} # why"]`,
		},
		{
			name:    "two patches of one setting change places",
			old:     `["machine: {a: 1}", "machine: {a: 2}"]`,
			changed: `["machine: {a: 2}", "machine: {a: 1}"]`,
			want:    []string{"machine.a changed"},
		},
		{
			name:    "documents are told apart by kind and name",
			old:     `["{kind: UserVolumeConfig, name: data, size: 1}\n---\n{kind: UserVolumeConfig, name: logs, size: 1}"]`,
			changed: `["{kind: UserVolumeConfig, name: logs, size: 2}", "{apiVersion: v1alpha1, kind: KubeSpanConfig}"]`,
			want:    []string{"UserVolumeConfig.data.size removed", "UserVolumeConfig.logs.size changed", "KubeSpanConfig set"},
		},
		{
			name:    "a path ends at embedded text",
			old:     `"machine: {files: [{content: a}, {content: 'hunter: admin'}], certSANs: [a]}"`,
			changed: `"machine: {files: [{content: a}, {content: 'sunshine: admin'}], certSANs: [a, b]}"`,
			want:    []string{"machine.certSANs changed", "machine.files[1].content changed"},
		},
		{
			name:    "a path ends at the name of a credential",
			old:     `["machine: {tokens: {hunter: admin}}"]`,
			changed: `["machine: {tokens: {hunter: admin, sunshine: admin}}"]`,
			want:    []string{"machine.tokens changed"},
		},
		{
			name:    "a key is a copy of a credential",
			changed: `[{op: add, path: /cluster/token, value: harbour-lights-7}, "machine: {env: {harbour-lights-7: a}}"]`,
			want:    []string{"cluster.token set", "machine.env.REDACTED set"},
		},
		{
			name:    "a JSON patch",
			old:     `[{op: add, path: /machine/kubelet/extraArgs, value: {cloud-provider: external, v: 2}}]`,
			changed: `[{op: replace, path: /machine/kubelet/extraArgs, value: {v: 2}}, {op: add, path: /machine/nodeLabels/example.com~1rack, value: a}]`,
			want:    []string{"machine.kubelet.extraArgs.cloud-provider removed", `machine.nodeLabels["example.com/rack"] set`},
		},
		{
			name:    "a new operation removes a setting",
			changed: `["- {op: remove, path: /cluster/proxy}", "cluster: {coreDNS: {$patch: delete}}"]`,
			want:    []string{"cluster.coreDNS.$patch set", "cluster.proxy (op: remove) set"},
		},
		{name: "an edited patch does not parse", old: `["machine: {a: 1}", "b: 1"]`, changed: `["machine: {a: 2}", "b: ["]`},
		{
			name:    "an unchanged patch does not parse",
			old:     `["machine: {a: 1}", "b: ["]`,
			changed: `["machine: {a: 2}", "b: ["]`,
			want:    []string{"machine.a changed"},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			var old, changed any
			require.NoError(t, yaml.Unmarshal([]byte(test.old), &old))
			require.NoError(t, yaml.Unmarshal([]byte(test.changed), &changed))

			got := lists.Map(Diff(old, changed), wording.Edit.String)
			assert.Equal(t, append([]string{}, test.want...), append([]string{}, got...))
		})
	}
}

func TestKeysThatMayBeSecretAreHidden(t *testing.T) {
	const hidden = "mirrors.REDACTED.endpoints set"
	for key, want := range map[string]string{
		"registry.example.com:5000":                        `mirrors["registry.example.com:5000"].endpoints set`,
		"*":                                                "mirrors.*.endpoints set",
		"puller:hunter@mirror.example.com":                 hidden,
		"puller:12345":                                     hidden,
		"https://mirror.example.com?key=hunter":            hidden,
		"mirror.example.com/Zq41fa09Xk7be2c6d3a":           hidden,
		"3f9a1c07be5d42e8a6.example.com":                   hidden,
		"example.com/6f1c2a9e-41d7-4b0a-93c5-7de20b8a51f4": hidden,
		"abcdef.0123456789abcdef":                          hidden,
		"ENROLL=hunter":                                    hidden,
		"enroll hunter":                                    hidden,
	} {
		t.Run(key, func(t *testing.T) {
			edits := Diff(nil, "mirrors: {'"+key+"': {endpoints: [a]}}")
			assert.Equal(t, []string{want}, lists.Map(edits, wording.Edit.String))
		})
	}
}
