package health_test

import (
	"maps"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

// withKubelet is a MachineDeployment of v1.34.2 whose Machine joined n minutes ago.
func withKubelet(n int, kubelet string, conditions ...fields) []fields {
	objects := world{age: n, joined: true, machine: conditions}.objects()
	objects[theMachine]["status"].(fields)["nodeInfo"] = fields{"kubeletVersion": kubelet}
	template := fields{"template": fields{"spec": fields{"clusterName": "demo", "version": "v1.34.2"}}}
	return withSpec(withSpec(withSpec(objects, thePool, template), theSet, template), theMachine, fields{"version": "v1.34.2"})
}

// refusedRelease is a NodePool that has asked for 4.20.3 for three hours. Its HostedCluster has completed
// 4.19.1, followed by the newer entries of its history, and asks for clusterRelease.
func refusedRelease(clusterRelease string, newer ...fields) []fields {
	release := func(version string) fields { return fields{"image": "example.com/ocp-release:" + version + "-multi"} }
	cluster := hostedCluster()
	cluster["spec"] = fields{"release": release(clusterRelease)}
	cluster["status"] = fields{"version": fields{"history": append(newer, fields{"state": "Completed", "version": "4.19.1"})}}
	refusal := cond(3*hour, `ValidReleaseImage False ValidationFailed the latest version supported is: "4.19". Attempting to use: "4.20.3"`)
	return []fields{cluster, nodePool("aaaaaaaa", fields{"replicas": 2, "release": release("4.20.3")}, 2, refusal)}
}

func TestFinishedFailedAndWaitingUpgrades(t *testing.T) {
	namedByClusterAPI := cond(hour, "UpToDate False Updating * Node.status.nodeInfo.kubeletVersion v1.33.4, v1.34.2 required")
	upgrading := func(to string) fields { return fields{"state": "Partial", "version": to, "startedTime": ago(20)} }
	completed := func(n int) fields {
		return fields{"state": "Completed", "version": "4.20.3", "startedTime": ago(3 * hour), "completionTime": ago(n)}
	}

	for name, test := range map[string]struct {
		objects []fields
		want    health.Health
		advice  string
	}{
		"the wanted kubelet":                       {withKubelet(hour, "v1.34.2"), health.Healthy, ""},
		"a kubelet with a suffix":                  {withKubelet(hour, "v1.34.2-eks-1234"), health.Healthy, ""},
		"a later patch":                            {withKubelet(hour, "v1.34.5"), health.Healthy, ""},
		"a later patch that Cluster API rejects":   {withKubelet(hour, "v1.34.5", cond(hour, "UpToDate False Updating * Node.status.nodeInfo.kubeletVersion v1.34.5, v1.34.2 required")), stuck, "machine image"},
		"an earlier patch on EKS":                  {withKubelet(hour, "v1.34.1-eks-1234"), health.Healthy, ""},
		"an earlier minor version on EKS":          {withKubelet(hour, "v1.33.9-eks-1234"), stuck, "machine image"},
		"a later patch on EKS":                     {withKubelet(hour, "v1.34.5-eks-1234"), health.Healthy, ""},
		"an earlier patch":                         {withKubelet(hour, "v1.34.1"), stuck, "machine image"},
		"an old kubelet that has just joined":      {withKubelet(1, "v1.33.4"), health.Progressing, ""},
		"an old kubelet with Cluster API v1.14":    {withKubelet(hour, "v1.33.4", namedByClusterAPI), stuck, "machine image"},
		"an old kubelet during an in-place update": {withKubelet(hour, "v1.33.4", cond(30, "UpToDate False Updating"), cond(30, "Updating True")), health.Progressing, ""},

		"the control plane is upgrading":            {refusedRelease("4.20.3", upgrading("4.20.3")), health.Progressing, ""},
		"the control plane has just finished":       {refusedRelease("4.20.3", completed(1)), health.Progressing, ""},
		"the refusal outlasts the upgrade":          {refusedRelease("4.20.3", completed(30)), stuck, "fix"},
		"the control plane only gets a patch":       {refusedRelease("4.19.7", upgrading("4.19.7")), stuck, "revert spec.release.image"},
		"the control plane never begins to upgrade": {refusedRelease("4.20.3"), stuck, "why its upgrade does not finish"},
	} {
		t.Run(name, func(t *testing.T) {
			a, _ := assess(t, health.Clock{}, test.objects...)
			assert.Equal(t, test.want, a.Health)
			if test.advice != "" && assert.NotEmpty(t, a.Advice) {
				assert.Contains(t, a.Advice[0], test.advice)
			}
		})
	}
}

func TestStaleCountIsNoMissingNode(t *testing.T) {
	for name, test := range map[string]struct {
		desired, counted, ready int
		want                    health.Step
	}{
		"five ready Nodes are counted as three": {desired: 3, counted: 3, ready: 5, want: health.PoolConditions},
		"five ready Nodes are counted as seven": {desired: 5, counted: 7, ready: 5, want: health.PoolConditions},
		"one of five Nodes is not ready":        {desired: 5, counted: 5, ready: 4, want: health.JoinNode},
		"two of seven Nodes are missing":        {desired: 7, counted: 7, ready: 5, want: health.JoinNode},
	} {
		t.Run(name, func(t *testing.T) {
			objects := machinePool(month, true, []fields{cond(day, "ReplicasReady False WaitingForReplicasReady")}, nil)
			maps.Copy(objects[0]["status"].(fields), fields{
				"replicas": test.counted, "availableReplicas": test.counted,
				"nodeRefs":   []fields{{"name": "a"}, {"name": "b"}, {"name": "c"}, {"name": "d"}, {"name": "e"}},
				"deprecated": fields{"v1beta1": fields{"readyReplicas": test.ready}},
			})
			a, _ := assess(t, health.Clock{}, withSpec(objects, 0, fields{"replicas": test.desired})...)
			assert.Equal(t, test.want.String(), a.Step.String())
		})
	}
}
