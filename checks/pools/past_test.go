package pools

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/manifests"
)

// pastText is what the table compares: one line a rollout, then the gaps.
func pastText(p Past) string {
	var out []string
	for _, e := range p.Rollouts {
		line := fmt.Sprintf("%s %s %d", e.At, e.Object, e.Machines)
		switch {
		case e.Running:
			line += " running"
		case e.Until != "":
			line += " until " + e.Until
		}
		for _, c := range e.Why {
			line += " " + c.String()
			if c.By != nil {
				line += " by " + c.By.Manager
			}
		}
		out = append(out, line)
	}
	for _, g := range p.Gaps {
		out = append(out, "? "+g)
	}
	return strings.Join(out, "\n")
}

func TestPastOfMachineDeployments(t *testing.T) {
	revision := func(set string, n string) []string {
		return []string{"  name: " + set + "\n", "  name: " + set + "\n  annotations: {machinedeployment.clusters.x-k8s.io/revision: \"" + n + "\"}\n"}
	}
	const (
		first  = "2026-03-01T08:00:00Z MachineSet/md-0-a 1"
		second = "2026-09-20T09:00:00Z MachineSet/md-0-b 1"
		change = " spec.template.spec.version v1.32.1 -> v1.33.1"
		pool   = "{name: md-0, namespace: default, "
	)
	edited := func(at string) string {
		return pool + "managedFields: [{manager: argocd-controller, time: \"" + at + "\", fieldsV1: {\"f:spec\": {}}}], "
	}
	for name, test := range map[string]struct {
		changes []string
		want    []string
	}{
		"two revisions": {append(revision("md-0-a", "1"), revision("md-0-b", "2")...), []string{first, second + " running" + change}},
		"who changed it": {
			append([]string{pool, edited("2026-09-20T08:59:00Z")}, append(revision("md-0-a", "1"), revision("md-0-b", "2")...)...),
			[]string{first, second + " running" + change + " by argocd-controller"},
		},
		"edited since": {
			append([]string{pool, edited("2026-09-20T10:00:00Z")}, append(revision("md-0-a", "1"), revision("md-0-b", "2")...)...),
			[]string{first, second + " running" + change},
		},
		"revisions are gone": {
			append(revision("md-0-a", "3"), revision("md-0-b", "5")...),
			[]string{first, second + " running" + change, "? 2 rollouts before revision 3, and the cause of that revision: Cluster API deletes old MachineSets", "? 1 rollout between revision 3 and 5: their MachineSets were deleted"},
		},
		"gone back": {
			append(revision("md-0-a", "3"), revision("md-0-b", "2")...),
			[]string{
				second, " MachineSet/md-0-a 1 running spec.template.spec.version v1.33.1 -> v1.32.1",
				"? 1 rollout before revision 2, and the cause of that revision: Cluster API deletes old MachineSets", "? when MachineSet/md-0-a was reused: it was created at 2026-03-01T08:00:00Z for an earlier revision",
			},
		},
		"a date": {
			append(revision("md-0-a", "1"), append(revision("md-0-b", "2"), oldSet, newSet, "rollout: {", "rollout: {after: \"2026-09-20T09:00:00Z\", ")...),
			[]string{first, second + " running spec.rollout.after set to 2026-09-20T09:00:00Z"},
		},
		"running": {
			append(revision("md-0-a", "1"), append(revision("md-0-b", "2"), "status: {replicas: 2}", "status: {replicas: 2, conditions: [{type: RollingOut, status: 'True'}]}")...),
			[]string{first, second + " running" + change},
		},
		"ended": {
			append(revision("md-0-a", "1"), append(revision("md-0-b", "2"), "status: {replicas: 2}", "status: {replicas: 2, conditions: [{type: RollingOut, status: 'False', lastTransitionTime: \"2026-09-20T09:14:00Z\"}]}")...),
			[]string{first, second + " until 2026-09-20T09:14:00Z" + change},
		},
		"no MachineSets": {[]string{"kind: MachineSet\n", "kind: Other\n"}, []string{"? the pool's rollouts, because the input has no MachineSets"}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, strings.Join(test.want, "\n"), pastText(explained(t, samplePool, test.changes...).Past()))
		})
	}
}

func TestPastOfControlPlanes(t *testing.T) {
	const gap = "? rollouts before 2026-03-01T08:00:00Z, and the cause of the first one listed: the older machines were deleted"
	assert.Equal(t, "2026-03-01T08:00:00Z Machine/cp-0 2\n"+gap, pastText(explained(t, oldPlane).Past()))
	second := strings.Replace(oldMachine(1), "2026-03-01T08:00:00Z", "2026-03-05T08:00:00Z", 1)
	assert.Equal(t, "2026-03-01T08:00:00Z Machine/cp-0 1\n2026-03-05T08:00:00Z Machine/cp-1 1\n"+gap, pastText(explained(t, oldPlane, oldMachine1, second).Past()))
	upgraded := strings.NewReplacer("v1.32.8", "v1.33.1", "cloned-from-name: cp,", "cloned-from-name: cp-2,").Replace(oldMachine1)
	assert.Equal(t, "2026-03-01T08:00:00Z Machine/cp-0 1\n2026-03-01T08:00:00Z Machine/cp-1 1\n"+gap+"\n? whether Machine/cp-1 or Machine/cp-0 was created first",
		pastText(explained(t, oldPlane, oldMachine1, upgraded).Past()))
	upgraded = strings.Replace(upgraded, "2026-03-01T08:00:00Z", "2026-03-01T09:00:00Z", 1)
	assert.Equal(t, "2026-03-01T08:00:00Z Machine/cp-0 1\n2026-03-01T09:00:00Z Machine/cp-1 1 spec.version v1.32.8 -> v1.33.1 spec.machineTemplate.spec.infrastructureRef.name cp -> cp-2\n"+gap,
		pastText(explained(t, oldPlane, oldMachine1, upgraded).Past()))
}

// TestPastOfNodePools: no condition of such workloads tells that a rollout goes on.
func TestPastOfNodePools(t *testing.T) {
	s, err := manifests.Read(`apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: clusters, resourceVersion: "1"}
spec: {clusterName: demo, platform: {type: Azure}, management: {upgradeType: Replace}}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata: {name: workers, namespace: clusters-demo, annotations: {hypershift.openshift.io/nodePool: clusters/workers}}
spec: {replicas: 2, template: {spec: {bootstrap: {dataSecretName: user-data-workers-334d04d7}}}}
status: {replicas: 3, updatedReplicas: 1, availableReplicas: 3}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: workers-b
  namespace: clusters-demo
  creationTimestamp: "2026-09-20T09:00:00Z"
  annotations: {hypershift.openshift.io/nodePool: clusters/workers}
  ownerReferences: [{kind: MachineDeployment, name: workers}]
spec: {template: {spec: {bootstrap: {dataSecretName: user-data-workers-334d04d7}}}}
status: {replicas: 1}
`)
	require.NoError(t, err)
	p := nodepool.NewFleet(s, nodepool.Parameters{Now: now}).Pools()[0]
	p.Explain()
	assert.Contains(t, pastText(PastOfNodePool(p)), "2026-09-20T09:00:00Z MachineSet/workers-b 1 running")
	p.Workload.Reference = "user-data-workers-7419af7f"
	assert.NotContains(t, pastText(PastOfNodePool(p)), "running", "what it rolls to has no machine yet")
	p.Workload = nil
	assert.Equal(t, "? the pool's rollouts, because the input has no MachineDeployment/workers", pastText(PastOfNodePool(p)))
}
