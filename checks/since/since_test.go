package since_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/since"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const fleet = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: md-0, namespace: default, creationTimestamp: "2026-03-01T08:00:00Z"}
spec: {clusterName: shop, replicas: 1, selector: {}, template: {spec: {clusterName: shop, version: v1.32.1, bootstrap: {dataSecretName: a}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: workers}}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: workers, namespace: default}
spec: {template: {spec: {customImage: first}}}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: OtherControlPlane
metadata: {name: cp, namespace: default}
spec: {version: v1.32.1, files: [{content: hunter1}], token: hunter1}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: clusters}
spec: {clusterName: demo, release: {image: "example.com/ocp:4.18.5"}, management: {upgradeType: Replace}}
---
apiVersion: v1
kind: Secret
metadata: {name: token-workers-c3481e6f, namespace: clusters-demo, annotations: {hypershift.openshift.io/nodePool: clusters/workers}}
stringData: {token: hunter1}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Machine
metadata: {name: workers-0, namespace: clusters-demo, annotations: {hypershift.openshift.io/nodePool: clusters/workers}}
`

// moment explains the fleet after replacements, given as pairs.
func moment(t *testing.T, complete bool, changes ...string) since.Moment {
	t.Helper()
	b := model.NewBuilder()
	for i, doc := range strings.Split(textedit.All(fleet, changes...), "---\n") {
		var node yaml.Node
		require.NoError(t, yaml.Unmarshal([]byte(doc), &node))
		b.Add(model.NewObject(&node, model.Origin{Document: i}))
	}
	if complete {
		b.MarkComplete(nodepool.SecretKind, "")
		b.MarkComplete(model.GroupKind{Group: "cluster.x-k8s.io", Kind: "Machine"}, "")
	}
	s := b.Snapshot()
	now := time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC)
	out := since.Moment{Snapshot: s, NodePools: nodepool.NewFleet(s, nodepool.Parameters{Now: now}).Pools()}
	out.Pools = pools.Find(pools.Input{Snapshot: s, Now: now, Claimed: func(*model.Object) bool { return false }})
	for _, p := range out.Pools {
		p.Explain()
	}
	return out
}

func TestCompare(t *testing.T) {
	same := since.Compare(moment(t, true), moment(t, true))
	assert.Empty(t, same.Changes)
	assert.Equal(t, 3, same.Unchanged)

	got := since.Compare(moment(t, true), moment(t, true, "customImage: first", "customImage: second", "hunter1", "hunter2",
		"token-workers-c3481e6f", "token-workers-8d3fc104", "name: workers-0", "name: workers-1", "ocp:4.18.5", "ocp:4.18.6"))
	require.Len(t, got.Changes, 3)
	pool, plane, workers := got.Changes[0], got.Changes[1], got.Changes[2]
	assert.Equal(t, "NodePool", pool.Kind)
	assert.Equal(t, "spec.release.image example.com/ocp:4.18.5 -> example.com/ocp:4.18.6", pool.Fields[0].String())
	assert.Equal(t, &since.Turnover{New: []string{"token-workers-8d3fc104"}, Gone: []string{"token-workers-c3481e6f"}}, pool.Secrets)
	assert.Equal(t, &since.Turnover{New: []string{"workers-1"}, Gone: []string{"workers-0"}}, pool.Machines)
	for _, c := range plane.Fields {
		assert.NotContains(t, c.From+c.To, "hunter", c.Path)
	}
	assert.Len(t, plane.Fields, 2)
	require.Len(t, workers.Fields, 1, "edited in place, behind the same name")
	assert.Equal(t, "DockerMachineTemplate workers changed", workers.Fields[0].String())
	assert.Equal(t, []string{"spec.template.spec.customImage"}, workers.Fields[0].Via)
}

func TestPoolsComeAndGo(t *testing.T) {
	got := since.Compare(moment(t, true), moment(t, true, "name: md-0", "name: md-1"))
	require.Len(t, got.Changes, 2)
	assert.Equal(t, since.Gone, got.Changes[0].Change)
	assert.Equal(t, since.New, got.Changes[1].Change)
}

// TestWhatIsNotKnown: a list that may lack something proves neither side.
func TestWhatIsNotKnown(t *testing.T) {
	got := since.Compare(moment(t, false), moment(t, true, "ocp:4.18.5", "ocp:4.18.6", "name: workers-0", "name: workers-1"))
	require.Len(t, got.Changes, 1)
	assert.Nil(t, got.Changes[0].Machines)
	assert.Nil(t, got.Changes[0].Secrets)
}

func TestNewest(t *testing.T) {
	assert.Equal(t, time.Date(2026, 3, 1, 8, 0, 0, 0, time.UTC), since.Newest(moment(t, true).Snapshot))
}
