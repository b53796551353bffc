package rollout

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestControlPlanesOfAClass(t *testing.T) {
	for _, v := range []struct{ kind, api, spec, from, to, want string }{
		{"RKE2", "v1beta2", "serverConfig: {cni: a}", "cni: a", "cni: b", "yes Replace"},
		{"RKE2", "v1beta1", "agentConfig: {}", "agentConfig: {}", "agentConfig: {format: cloud-config}", "no "},
		{"RKE2", "v1beta2", "registrationMethod: a", "Method: a", "Method: b", "refused "},
		{"RKE2", "v1beta2", "files: []", "v1.32.1+rke2r1", "v1.32.2", "refused "},
		{"KThrees", "v1beta1", "kthreesConfigSpec: {}", "controlplane.cluster.x-k8s.io/v1beta1", "controlplane.cluster.x-k8s.io/v1beta2", "no "},
		{"KThrees", "v1beta2", "kthreesConfigSpec: {}", "spec: {}", "spec: {format: ignition}", "yes Replace"},
		{"K0s", "v1beta1", "k0sConfigSpec: {}", "v1.32.1", "v1.32.2", "yes InPlace"},
		{"K0s", "v1beta1", "novel: a", "novel: a", "novel: b", "unknown "},
		{"Kamaji", "v1alpha1", "dataStoreName: a", "v1.32.1", "v1.32.2", "no "},
	} {
		base := strings.NewReplacer("KubeadmControlPlane", v.kind+"ControlPlane", "kubeadmConfigSpec: {format: cloud-config}", v.spec,
			"controlplane.cluster.x-k8s.io/v1beta2", "controlplane.cluster.x-k8s.io/"+v.api).Replace(sample.Cluster{Version: "v1.32.1+rke2r1"}.YAML() + "---\n" + sample.Classes)
		list, result := evaluate(t, documents(strings.ReplaceAll(base, v.from, v.to)), documents(base))
		require.Len(t, list, 3)
		for _, r := range list {
			if r.Pool == "" {
				assert.Equal(t, v.want, string(r.Rolls)+" "+r.How, "%v: %+v", v, result)
			}
		}
	}
}

func TestManagedPoolsOfAClass(t *testing.T) {
	base := strings.Join(topologyOn("AWSManagedMachinePool", "{amiType: a, awsLaunchTemplate: {name: a}}"), "---\n")
	base = strings.NewReplacer("KubeadmControlPlane", "AWSManagedControlPlane", "kubeadmConfigSpec: {format: cloud-config}", "additionalTags: {team: a}").Replace(base)
	for _, e := range []edited{{"team: a", "team: b", Yes}, {"amiType: a", "amiType: b", Refused}, {"v1.32.1", "v1.32.2", No}, {"v1.32.1", "v1.33.0", Yes}} {
		t.Run(e.to, func(t *testing.T) { e.try(t, documents(base)) })
	}
}

func talos(spec string) string {
	return model.ExampleObject("controlplane.cluster.x-k8s.io/v1alpha3", "TalosControlPlane", "prod", "spec: {version: v1.32.1, "+spec+"}\n")
}

func TestLeavingOnDelete(t *testing.T) {
	old := talos("rolloutStrategy: {type: OnDelete}")
	got, _ := one(t, talos(""), old)
	assert.Equal(t, Unknown, got.Rolls)
	for version, want := range map[string]Answer{"v1.32.0": Yes, "v1.32.1": Unknown} {
		machine := model.ExampleObject("cluster.x-k8s.io/v1beta2", "Machine", "a",
			"  ownerReferences: [{apiVersion: controlplane.cluster.x-k8s.io/v1alpha3, kind: TalosControlPlane, name: prod}]\nspec: {version: "+version+"}\n")
		list, _ := evaluate(t, []string{talos("")}, []string{old, machine})
		assert.Equal(t, want, list[0].Rolls, version)
	}
}

func TestProviderCausesAreExactAndMasked(t *testing.T) {
	const spec = "replicas: %d, controlPlaneConfig: {controlplane: {configPatches: [{path: /a, value: hunter%[1]d}]}}"
	got, paths := one(t, talos(fmt.Sprintf(spec, 3)), talos(fmt.Sprintf(spec, 1)))
	assert.Equal(t, "spec.controlPlaneConfig.controlplane.configPatches[0].value", paths)
	assert.NotContains(t, fmt.Sprint(got), "hunter")
}

func TestEditsNameTheSettingsOfTalosPatches(t *testing.T) {
	const field = "spec.controlPlaneConfig.controlplane."
	for _, test := range []struct {
		name, old, changed string
		want               []string
		wantKey            string
	}{
		{
			name:    "further settings follow the other causes",
			old:     `strategicPatches: ["machine: {a: 1, b: 1}"], talosVersion: v1.10`,
			changed: `strategicPatches: ["machine: {b: 2}"], talosVersion: v1.11`,
			want:    []string{"strategicPatches: machine.a removed", "talosVersion v1.10 -> v1.11", "strategicPatches: machine.b changed"},
			wantKey: "strategicPatches changed, and more",
		},
		{
			name:    "several settings are one cause in a baseline",
			old:     `data: "machine: {a: 1, b: 1}"`,
			changed: `data: "machine: {a: 2, b: 2}"`,
			want:    []string{"data: machine.a changed", "data: machine.b changed"},
			wantKey: "data changed",
		},
		{
			name:    "two edits of one operation",
			old:     `configPatches: [{op: add, path: /machine/env, value: {a: 1, b: 1}}]`,
			changed: `configPatches: [{op: add, path: /machine/env, value: {a: 2, b: 2}}]`,
			want:    []string{"configPatches[0]: machine.env.a changed", "configPatches[0]: machine.env.b changed"},
			wantKey: "configPatches[0].value.a changed, and more",
		},
		{
			name:    "an operation is removed before an edited one",
			old:     `configPatches: [{op: add, path: /a, value: {b: 1}}, {op: add, path: /c, value: 1}]`,
			changed: `configPatches: [{op: add, path: /c, value: 2}]`,
			want:    []string{"configPatches[0]: c changed", "configPatches[0]: a.b removed"},
			wantKey: "configPatches[0].value changed, and more",
		},
		{
			name:    "a snapshot has only an excerpt",
			old:     `strategicPatches: ["machine: {a: 1}"]`,
			changed: `strategicPatches: ["# rollout-pin.dev/left-out:0a\n---\n{}"]`,
			want:    []string{"strategicPatches changed"},
			wantKey: "strategicPatches changed",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			withConfig := func(fields string) string { return talos("controlPlaneConfig: {controlplane: {" + fields + "}}") }
			got, _ := one(t, withConfig(test.changed), withConfig(test.old))

			var edits []string
			for _, edit := range got.Edits() {
				edits = append(edits, strings.TrimPrefix(edit.Describe(), field))
			}
			assert.Equal(t, test.want, edits)
			assert.Equal(t, field+test.wantKey, got.CauseKey())
		})
	}
}
