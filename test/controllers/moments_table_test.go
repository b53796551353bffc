package controllers

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
)

// shop is a cluster without a topology: one control plane machine, two workers.
func shop(t *testing.T) string {
	return rewrite(t, manifests(t, "p36-unchanged"), []string{"replicas: 3", "replicas: 1", "replicas: 4", "replicas: 2"})
}

// managed is a cluster with a topology and two pools.
func managed(t *testing.T) string {
	return rewrite(t, manifests(t, "c02-variable-in-control-plane-patch"), []string{"replicas: 3", "replicas: 1"})
}

func manifests(t *testing.T, name string) string {
	t.Helper()
	base := filepath.Join(casetest.Dir(t, name), "base")
	files, err := os.ReadDir(base)
	require.NoError(t, err)
	text := ""
	for _, file := range files {
		one, err := os.ReadFile(filepath.Join(base, file.Name()))
		require.NoError(t, err)
		text += "---\n" + string(one)
	}
	return text
}

const (
	image   = "spec.template.spec.infrastructureRef.name"
	version = "spec.template.spec.version"
	raised  = "spec.topology.version"
)

var (
	newImage = []string{"name: shop-md-1\n", "name: shop-md-2\n"}
	newPlane = []string{"name: shop-cp-1\n", "name: shop-cp-2\n"}
	noRoom   = func(_ *testing.T, w *world) { w.broken = "no host has room for the machine" }
	noQuota  = func(_ *testing.T, w *world) { w.broken = "vCPU quota exceeded" }
	silent   = func(_ *testing.T, w *world) { w.mute = true }
)

var moments = []moment{
	{name: "nothing", fleet: shop, want: map[string]string{}},
	{name: "about to roll", fleet: shop, change: newImage, until: atOnce, want: map[string]string{"shop-md-0": "WillRoll 0+2 " + image}},
	{name: "rolling", fleet: shop, change: newImage, until: halfWay, want: map[string]string{"shop-md-0": "RollingOut 1+1 " + image}},
	{name: "rolled", fleet: shop, change: newImage, until: stepByStep, want: map[string]string{}},
	{name: "a budget protects pods", cause: "disruption budget", fleet: shop, trouble: protect, change: newImage, want: map[string]string{"shop-md-0": "Blocked 1+2 " + image + " drain:Machine"}},
	{name: "volumes stay attached", cause: "(?i)volume", fleet: shop, trouble: attach, change: newImage, want: map[string]string{"shop-md-0": "Blocked 1+2 " + image + " drain:Machine"}},
	{name: "a hook before the drain", cause: "pre-drain.*backup", fleet: shop, trouble: hook("pre-drain"), change: newImage, want: map[string]string{"shop-md-0": "Blocked 1+2 " + image + " hook:Machine"}},
	{name: "a hook before the end", cause: "pre-terminate.*backup", fleet: shop, trouble: hook("pre-terminate"), change: newImage, want: map[string]string{"shop-md-0": "Blocked 1+2 " + image + " hook:Machine"}},
	{name: "no room", cause: "no host has room", fleet: shop, trouble: noRoom, change: newImage, want: map[string]string{"shop-md-0": "Blocked 1+2 " + image + " infrastructure:Machine"}},
	{name: "no quota", cause: "vCPU quota exceeded", fleet: shop, trouble: noQuota, change: newImage, want: map[string]string{"shop-md-0": "Blocked 1+2 " + image + " quota:Machine"}},
	{name: "no node", cause: "(?i)waiting for a node", fleet: shop, trouble: silent, change: newImage, want: map[string]string{"shop-md-0": "Blocked 1+2 " + image + " node:Machine"}},
	{
		name: "no bootstrap data", cause: "^KubeadmConfig/", fleet: shop,
		change: []string{
			"kind: KubeadmConfigTemplate\n          name: shop-md-0", "kind: KubeadmConfigTemplate\n          name: shop-md-1",
			"kind: KubeadmConfigTemplate\nmetadata:\n  name: shop-md-0", "kind: KubeadmConfigTemplate\nmetadata:\n  name: shop-md-1",
			"      - echo one\n---\napiVersion: infrastructure", "      - echo one\n      files: [{path: /etc/key, contentFrom: {secret: {name: absent, key: key}}}]\n---\napiVersion: infrastructure",
		},
		want: map[string]string{"shop-md-0": "Blocked 1+2 spec.template.spec.bootstrap.configRef.name bootstrap:Machine"},
	},
	{name: "newer than the control plane", cause: "version skew", fleet: shop, change: []string{"version: v1.32.1\n      failureDomain", "version: v1.33.1\n      failureDomain"}, want: map[string]string{"shop-md-0": "Blocked 0+2 " + version + " preflight:MachineSet"}},
	{name: "unhealthy beyond what may be replaced", cause: "(?i)remediat", fleet: shop, trouble: condemn, want: map[string]string{"shop-md-0": "Blocked 2+0 remediation:Machine"}},
	{name: "on delete", fleet: shop, change: append([]string{"  selector:\n", "  rollout: {strategy: {type: OnDelete}}\n  selector:\n"}, newImage...), want: map[string]string{"shop-md-0": "Waiting 0+2 " + image + " OnDelete"}},
	{name: "paused", fleet: shop, change: append([]string{"  controlPlaneRef:\n", "  paused: true\n  controlPlaneRef:\n"}, newImage...), want: map[string]string{"shop-md-0": "Paused 0+2 " + image, "shop-cp": "Paused 1+0"}},
	{name: "deleted", fleet: shop, trouble: remove("MachineDeployment", "shop-md-0"), until: atOnce, want: map[string]string{"shop-md-0": "Deleting 2+0"}},
	{name: "more machines", fleet: shop, change: []string{"replicas: 2", "replicas: 3"}, until: atOnce, want: map[string]string{"shop-md-0": "Scaling 2+0"}},
	{name: "no room for more machines", cause: "no host has room", fleet: shop, trouble: noRoom, change: []string{"replicas: 2", "replicas: 3"}, want: map[string]string{"shop-md-0": "Blocked 3+0 infrastructure:Machine"}},

	{name: "control plane about to roll", fleet: shop, change: newPlane, until: atOnce, want: map[string]string{"shop-cp": "WillRoll 0+1 spec.machineTemplate.spec.infrastructureRef.name"}},
	{name: "control plane without room", cause: "no host has room", fleet: shop, trouble: noRoom, change: newPlane, want: map[string]string{"shop-cp": "Blocked 1+1 spec.machineTemplate.spec.infrastructureRef.name infrastructure:Machine"}},
	{name: "control plane drains", cause: "disruption budget", fleet: shop, trouble: protect, change: newPlane, want: map[string]string{"shop-cp": "Blocked 1+1 spec.machineTemplate.spec.infrastructureRef.name drain:Machine"}},
	{name: "control plane rolled", fleet: shop, change: newPlane, until: stepByStep, want: map[string]string{}},

	{name: "workers wait for the control plane", fleet: managed, change: newTopology, until: atOnce, want: map[string]string{"cp": "WillRoll 1+0 " + raised, "gpu-0": "Waiting 1+0 " + raised + " controlPlane", "md-0": "Waiting 2+0 " + raised + " controlPlane"}},
	{name: "one pool after the other", cause: "disruption budget", fleet: managed, trouble: protectWorkers, change: newTopology, want: map[string]string{"gpu-0": "Waiting 1+0 " + raised + " concurrency", "md-0": "Blocked 1+2 " + version + " drain:Machine"}},
	{name: "upgraded", fleet: managed, change: newTopology, until: stepByStep, want: map[string]string{}},
	{name: "held", fleet: managed, change: marked("hold-upgrade-sequence"), want: map[string]string{"gpu-0": "Waiting 1+0 " + raised + " hold", "md-0": "Waiting 2+0 " + raised + " hold"}},
	{name: "deferred", fleet: managed, change: marked("defer-upgrade"), want: map[string]string{"md-0": "Waiting 2+0 " + raised + " defer"}},
}

var newTopology = []string{"version: v1.31.4", "version: v1.32.1"}

// marked raises the topology, but keeps a pool back by an annotation.
func marked(annotation string) []string {
	return append([]string{"        name: md-0\n", "        name: md-0\n        metadata: {annotations: {topology.cluster.x-k8s.io/" + annotation + ": \"\"}}\n"}, newTopology...)
}
