package pools

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOtherControlPlanes(t *testing.T) {
	const spec, fresh = "replicas: 2, version: v1.33.1", "updatedReplicas: 2"
	for name, test := range map[string]struct {
		kind       string
		changes    []string
		want, says string
	}{
		"RKE2 at rest":                   {"RKE2ControlPlane", nil, "Settled", ""},
		"only the counter shows it":      {"RKE2ControlPlane", []string{fresh, "updatedReplicas: 1"}, "RollingOut spec", "1 of 2"},
		"k3s version":                    {"KThreesControlPlane", []string{spec, spec + "+k3s2"}, "WillRoll spec.version", ""},
		"Talos OnDelete":                 {"TalosControlPlane", []string{spec, spec + "0, rolloutStrategy: {type: OnDelete}"}, "Waiting spec.version OnDelete", ""},
		"Talos without its configs":      {"TalosControlPlane", []string{fresh + ", ", ""}, "Undetermined ?pool-machines", "bootstrap configs"},
		"k0s suffix is no change":        {"K0sControlPlane", []string{spec, spec + "+k0s.0"}, "Settled", ""},
		"k0s upgrades in place":          {"K0sControlPlane", []string{spec, spec + "0+k0s.0"}, "RollingOut spec.version", "updated in place"},
		"Kamaji's replicas are pods":     {"KamajiControlPlane", []string{"kind: Machine\n", "kind: Other\n", fresh, "version: v1.33.1"}, "Settled", "provider runs v1.33.1"},
		"a provider is behind":           {"KamajiControlPlane", []string{"kind: Machine\n", "kind: Other\n", fresh, "version: v1.32.9"}, "RollingOut spec.version", "provider runs v1.32.9"},
		"pods are rolled back":           {"KamajiControlPlane", []string{"kind: Machine\n", "kind: Other\n", fresh, "version: v1.33.4"}, "RollingOut spec.version", "the spec requests v1.33.1"},
		"a cloud has upgraded by itself": {"GCPManagedControlPlane", []string{"kind: Machine\n", "kind: Other\n", spec, "version: v1.33.1", fresh, "version: v1.33.4"}, "Settled", "the spec requests v1.33.1"},
	} {
		t.Run(name, func(t *testing.T) {
			p := explained(t, incident{v1beta1: true, controlPlane: true}.String(), append(test.changes, "KubeadmControlPlane", test.kind)...)
			assert.Equal(t, test.want, summary(p))
			text := fmt.Sprint(p.Headline(), p.NotEvaluated)
			assert.Contains(t, text, test.says)
			assert.NotContains(t, text, "Kubeadm")
		})
	}
}
