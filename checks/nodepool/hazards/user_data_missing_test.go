package hazards

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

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
		{name: "a machine that has not booted yet", manifest: machine(here, ""), edits: withoutOld, assume: editAssumed, want: []string{"error " + here}},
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
	p := hazardCase{
		manifest: samplePool + machineList + joined + "---\n" + sampleSecrets,
		edits:    []string{"{type: Azure}", "{type: KubeVirt}", "  clusterName: demo\n", "  clusterName: demo\n  management: {upgradeType: InPlace}\n"},
	}.pool(t)

	i := slices.IndexFunc(p.Findings, func(f model.Finding) bool { return f.Rule == userDataMissing.ID })
	require.NotEqual(t, -1, i)
	assert.Equal(t, model.Error, p.Findings[i].Severity)
	assert.Contains(t, p.Findings[i].Fix.Description, "an in-place upgrade replaces none")
}

func TestUserDataMissingNamesTheMachineWithoutInstance(t *testing.T) {
	joined := machineItem("workers-1", "user-data-workers-7419af7f", "  status: {nodeRef: {name: workers-1}}\n")
	stranded := machineItem("workers-2", "user-data-workers-7419af7f", "  status: {phase: Provisioning}\n")
	p := hazardCase{manifest: samplePool + sampleWorkload + machineList + joined + stranded + "---\n" + sampleSecrets}.pool(t)

	i := slices.IndexFunc(p.Findings, func(f model.Finding) bool { return f.Rule == userDataMissing.ID })
	require.NotEqual(t, -1, i)
	assert.Contains(t, p.Findings[i].Message, "Machine workers-2 ")
	assert.Contains(t, p.Findings[i].Fix.Description, "kubectl delete machine.cluster.x-k8s.io workers-2 -n clusters-demo")
}
