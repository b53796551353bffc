package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// farm has the HostedCluster orchard and the Cluster meadow. Each has a pool of the name apps.
var farm = edits{
	"pools/orchard.yaml":       orchardCluster,
	"pools/orchard-apps.yaml":  orchardPool,
	"pools/meadow.yaml":        textedit.First(meadowCluster, "namespace: farm}", "namespace: farm, labels: {env: dev}}"),
	"pools/control-plane.yaml": meadowControlPlane,
	"pools/meadow-apps.yaml":   meadowPool,
}.and(prunedFolder)

// etcdPool has the name of its Cluster.
var etcdPool = edits{"pools/etcd.yaml": textedit.All(meadowPool,
	"{name: apps, namespace: farm}", "{name: meadow, namespace: farm}",
	"  template:\n", "  template:\n    metadata: {labels: {rke.cattle.io/etcd-role: 'true'}}\n",
)}

var (
	emptyNodePool      = replacement{"pools/orchard-apps.yaml", "replicas: 3", "replicas: 0"}
	emptyWorkers       = replacement{"pools/meadow-apps.yaml", "replicas: 3", "replicas: 0"}
	rollNodePool       = replacement{"pools/orchard-apps.yaml", "cores: 4", "cores: 8"}
	removeNodePool     = replacement{file: "pools/orchard-apps.yaml"}
	shrinkControlPlane = replacement{"pools/control-plane.yaml", "replicas: 5", "replicas: 3"}
	shrinkEtcd         = replacement{"pools/etcd.yaml", "replicas: 3", "replicas: 1"}
)

func TestAPermissionThatNamesACluster(t *testing.T) {
	const (
		orchard = "object: {kind: HostedCluster, name: orchard}"
		meadow  = "object: {kind: Cluster, name: meadow}"
		shrink  = ", actions: [scale-down]"
	)
	rollControlPlane := replacement{"pools/control-plane.yaml", "v1.32.1", "v1.32.9"}
	relabel := replacement{"pools/meadow.yaml", "env: dev", "env: test"}
	// Its name sorts first, so the limit on machines must find the pools in the second management cluster.
	otherManagementCluster := edits{
		"argo/other.yaml": strings.NewReplacer("pools", "aside", "kubernetes.default.svc", "aside.example.com").Replace(argoApplication),
		"aside/all.yaml":  hookPool + "---\n" + hookTemplate,
	}

	for _, tc := range []struct {
		name, entry string
		change      []replacement
		passes      bool
	}{
		{name: "a NodePool", entry: orchard + shrink, change: []replacement{emptyNodePool}, passes: true},
		{name: "a MachineDeployment", entry: meadow + shrink, change: []replacement{emptyWorkers}, passes: true},
		{name: "a removed pool", entry: orchard + ", actions: [delete]", change: []replacement{removeNodePool}, passes: true},
		{name: "the pool of its subject", entry: orchard + ", subject: NodePool/apps" + shrink, change: []replacement{emptyNodePool}, passes: true},
		{name: "the cluster's label", entry: "object: {kind: Cluster, name: m*, labels: {env: dev}}" + shrink, change: []replacement{emptyWorkers}, passes: true},
		{name: "a control plane that rolls", entry: meadow + ", actions: [replace]", change: []replacement{rollControlPlane}, passes: true},
		{name: "a named control plane", entry: meadow + ", subject: KubeadmControlPlane" + shrink, change: []replacement{shrinkControlPlane}, passes: true},
		{name: "named etcd members", entry: meadow + ", subject: MachineDeployment/meadow" + shrink, change: []replacement{shrinkEtcd}, passes: true},

		{name: "a rollout", entry: orchard + shrink, change: []replacement{rollNodePool}},
		{name: "a deletion", entry: orchard + shrink, change: []replacement{removeNodePool}},
		{name: "a pool of another cluster", entry: orchard + shrink, change: []replacement{emptyWorkers}},
		{name: "another kind of cluster", entry: "object: {kind: Cluster, name: orchard}" + shrink, change: []replacement{emptyNodePool}},
		{name: "another namespace", entry: "object: {kind: HostedCluster, namespace: dev, name: orchard}" + shrink, change: []replacement{emptyNodePool}},
		{name: "another subject", entry: orchard + ", subject: NodePool/ci" + shrink, change: []replacement{emptyNodePool}},
		{name: "no kind", entry: "object: {name: orchard}" + shrink, change: []replacement{emptyNodePool}},
		{name: "no name", entry: "object: {kind: HostedCluster}" + shrink, change: []replacement{emptyNodePool}},
		{name: "a wildcard in the kind", entry: "object: {kind: '*Cluster', name: orchard}" + shrink, change: []replacement{emptyNodePool}},
		{name: "no actions", entry: orchard, change: []replacement{emptyNodePool}},
		{name: "an expired entry", entry: orchard + shrink + ", until: 2020-01-01", change: []replacement{emptyNodePool}},
		{name: "a control plane that shrinks", entry: meadow + shrink, change: []replacement{shrinkControlPlane}},
		{name: "etcd members with the cluster's name", entry: meadow + shrink, change: []replacement{shrinkEtcd}},
		{name: "a label that the change adds", entry: "object: {kind: Cluster, name: meadow, labels: {env: test}}" + shrink, change: []replacement{emptyWorkers, relabel}},
		{
			name: "a pool that the change moves into the cluster", entry: "object: {kind: HostedCluster, name: lab}, actions: [replace, scale-down]",
			change: []replacement{emptyNodePool, {"pools/orchard-apps.yaml", "clusterName: orchard", "clusterName: lab"}},
		},
	} {
		for flag, files := range map[string]edits{"--require-approval": farm, "--max-machines=1": farm.and(otherManagementCluster)} {
			t.Run(tc.name+" with "+flag, func(t *testing.T) {
				enterHistory(t, files.and(etcdPool).and(edits{".rollout-pin.yaml": "ignore: [{rule: 'rollout/*', reason: agreed, " + tc.entry + "}]\n"}))
				applyReplacements(t, tc.change...)
				got := program.Run(t, "check", "--base-ref", "HEAD", flag)
				assert.Equal(t, tc.passes, got.Code == 0, got)
				assert.Equal(t, !tc.passes, strings.Contains(got.Stdout, "rollout/not-allowed") || strings.Contains(got.Stdout, "error  rollout/too-many"), got)
			})
		}
	}
}
