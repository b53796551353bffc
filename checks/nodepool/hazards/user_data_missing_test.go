package hazards

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var onDelete = []string{"spec:\n  replicas: 2\n", "spec:\n  replicas: 2\n  rollout: {strategy: {type: OnDelete}}\n"}

func TestUserDataMissing(t *testing.T) {
	const here, gone = "user-data-workers-c3481e6f", "user-data-workers-7419af7f"
	machine := func(reference, status string) string {
		return samplePool + sampleWorkload + machineList + machineItem("workers-1", reference, status) + "---\n" + sampleSecrets
	}
	joined := "  status: {nodeRef: {name: workers-1}}\n"
	withoutOld := []string{
		"name: token-workers-c3481e6f", "name: token-workers-8d3fc104", "name: user-data-workers-c3481e6f\n", "name: user-data-workers-8d3fc104\n",
		"dataSecretName: user-data-workers-c3481e6f}\n      infra", "dataSecretName: user-data-workers-8d3fc104}\n      infra",
	}
	testRule(t, userDataMissing, []hazardCase{
		{name: "all there", manifest: machine(here, "")},
		{name: "named by a machine", manifest: machine(gone, joined), want: []string{"error " + gone}},
		{name: "no machine in the input", manifest: sampleSettled, want: []string{"skip machines"}},
		{
			name: "list of secrets not complete", manifest: machine(gone, joined),
			edits: []string{"kind: SecretList\nitems:\n- metadata:\n    name: token", "kind: Secret\nmetadata: {name: x, namespace: clusters-demo}\nx:\n- metadata:\n    name: token"},
			want:  []string{"skip secrets"},
		},
		{name: "normal clean-up of the completed payload", manifest: machine(here, joined), edits: withoutOld, assume: editAssumed},
		{name: "the old revision of a rollout is scaled down", manifest: machine(here, joined) + "---\n" + scaledDown(here), edits: withoutOld, assume: editAssumed},
		{name: "a rollout that was given up is scaled down", manifest: machine(gone, joined) + "---\n" + scaledDown(gone), assume: editAssumed},
		{name: "the old revision wants a machine", manifest: machine(here, joined) + "---\n" + strings.Replace(scaledDown(here), "status: {replicas: 2}", "status: {replicas: 1}", 1), edits: withoutOld, assume: editAssumed, want: []string{"error " + here}},
		{name: "the rollout removes a machine that has not booted yet", manifest: machine(here, ""), edits: withoutOld, assume: editAssumed},
		{name: "OnDelete does not", manifest: machine(here, ""), edits: slices.Concat(withoutOld, onDelete), assume: editAssumed, want: []string{"error " + here}},
		{name: "a booting instance has its user data", manifest: machine(here, "  status: {phase: Provisioned}\n"), edits: withoutOld, assume: editAssumed},
		{
			name:     "a machine that never booted is being deleted",
			manifest: machine(here, "    deletionTimestamp: 2026-09-20T10:29:00Z\n"),
			edits:    withoutOld,
			assume:   editAssumed,
		},
		{
			name: "KubeVirt machines keep their boot data", manifest: machine(here, joined), assume: editAssumed,
			edits: append(slices.Clone(withoutOld), "{type: Azure}", "{type: KubeVirt}"), want: []string{"error " + here},
		},
		{name: "nothing was asked for", manifest: machine(here, joined), edits: withoutOld, assume: "hash=8d3fc104 rolloutHash=9db67280 rolloutHashWithoutVersion=38c2a3cd version=4.18.5", want: []string{"error " + here}},
		{name: "being deleted", manifest: machine(gone, joined), edits: deleted},
		{name: "revision in use", manifest: samplePool + sampleWorkload + revision("3") + noMachines + sampleSecrets, want: []string{"error " + gone}},
		{name: "revision of the past", manifest: samplePool + sampleWorkload + revision("0") + noMachines + sampleSecrets},
		{name: "platform without machines", manifest: samplePool + sampleSecrets, edits: []string{"{type: Azure}", "{type: None}"}},
	})
}

// scaledDown is a revision that names a secret and has all the machines that
// it wants.
func scaledDown(reference string) string {
	return `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: workers-old
  namespace: clusters-demo
  annotations: {hypershift.openshift.io/nodePool: clusters/workers}
  ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: workers}]
spec: {replicas: 2, template: {spec: {bootstrap: {dataSecretName: ` + reference + `}}}}
status: {replicas: 2}
`
}

func revision(replicas string) string {
	return `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineSet
metadata:
  name: workers-x
  namespace: clusters-demo
  annotations: {hypershift.openshift.io/nodePool: clusters/workers}
  ownerReferences: [{kind: MachineDeployment, name: workers}]
spec:
  replicas: ` + replicas + `
  template: {spec: {bootstrap: {dataSecretName: user-data-workers-7419af7f}}}
---
`
}

func TestUserDataMissingInPlaceOnKubeVirt(t *testing.T) {
	joined := machineItem("workers-1", "user-data-workers-7419af7f", "  status: {nodeRef: {name: workers-1}}\n")
	c := hazardCase{
		manifest: samplePool + machineList + joined + "---\n" + sampleSecrets,
		edits:    []string{"{type: Azure}", "{type: KubeVirt}", "  clusterName: demo\n", "  clusterName: demo\n  management: {upgradeType: InPlace}\n"},
	}

	f := c.finding(t, userDataMissing.ID)
	assert.Equal(t, model.Error, f.Severity)
	assert.Contains(t, f.Fix.Description, "delete these Machines one at a time")

	c.edits = append(c.edits, "    name: workers-1\n", "    name: workers-1\n    labels: {rke.cattle.io/etcd-role: 'true'}\n")
	assert.NotContains(t, c.finding(t, userDataMissing.ID).Fix.Description, "delete these")
}

func TestAdviceForAStrandedMachine(t *testing.T) {
	const command = "kubectl delete machine.cluster.x-k8s.io workers-2 -n clusters-demo"
	joined := machineItem("workers-1", "user-data-workers-7419af7f", "  status: {nodeRef: {name: workers-1}}\n")
	const stranded = `- metadata:
    name: workers-2
    namespace: clusters-demo
    labels: {}
    annotations: {hypershift.openshift.io/nodePool: clusters/workers}
  spec: {clusterName: demo-x1, bootstrap: {dataSecretName: user-data-workers-7419af7f}}
  status: {phase: Provisioning}
`
	const cluster = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: demo-x1, namespace: clusters-demo}
spec: {paused: false}
status: {conditions: [{type: RemoteConnectionProbe, status: "True"}]}
---
`
	annotated := func(key string) []string {
		return append(slices.Clone(onDelete), "labels: {}\n    annotations: {", "annotations: {"+key+": '', ")
	}
	withOnDelete := func(edits ...string) []string { return slices.Concat(onDelete, edits) }

	for _, row := range []struct {
		name  string
		edits []string
		want  string
	}{
		{"OnDelete", onDelete, command},
		{"a rolling update on KubeVirt", []string{"{type: Azure}", "{type: KubeVirt}"}, "the rollout removes this Machine"},
		{"a paused rolling update", pausedNow, "remove spec.pausedUntil"},
		{"a paused pool", withOnDelete(pausedNow...), "remove spec.pausedUntil"},
		{"a paused Cluster", withOnDelete("paused: false", "paused: true"), "during the pause"},
		{"an unreachable cluster", withOnDelete(`Probe, status: "True"`, `Probe, status: "False"`), "unreachable"},
		{"a paused Machine", annotated("cluster.x-k8s.io/paused"), "paused"},
		{"an exempt Machine", annotated("cluster.x-k8s.io/skip-remediation"), "skip-remediation"},
		{"a member of a control plane", withOnDelete("labels: {}", "labels: {cluster.x-k8s.io/control-plane: ''}"), "which only a new Machine gets"},
	} {
		t.Run(row.name, func(t *testing.T) {
			workload := strings.Replace(sampleWorkload, "  template:\n", "  clusterName: 'demo-x1'\n  template:\n", 1)
			manifest := samplePool + workload + cluster + machineList + joined + stranded + "---\n" + sampleSecrets
			f := hazardCase{manifest: manifest, edits: row.edits}.finding(t, userDataMissing.ID)

			assert.Contains(t, f.Message, "Machine workers-2 ")
			assert.Contains(t, f.Fix.Description, row.want)
			if row.want != command {
				assert.NotContains(t, f.Fix.Description, "kubectl delete")
			}
		})
	}
}
