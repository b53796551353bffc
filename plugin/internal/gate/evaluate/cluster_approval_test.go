package evaluate

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

func TestOnlyAPreflightTakesTheApprovalOfAnUnseenControlPlane(t *testing.T) {
	deleted := func(group, kind string) rollout.Rollout {
		return rollout.Rollout{Group: group, Kind: kind, Namespace: "fleet", Name: "shop", Cluster: "shop", Rolls: rollout.Yes, How: rollout.Deleted, Machines: new(0)}
	}
	matcher := &approval.Matcher{Ledger: approval.NewLedger(), Change: &gate.Input{}}
	entry := matcher.PoolSubject(deleted("controlplane.cluster.x-k8s.io", "TalosControlPlane")).Entry()
	entry.Reason = "retired"
	file, err := approval.Encode(approval.NewManifest("fleet", "approval"), []approval.Entry{entry})
	require.NoError(t, err)
	var document yaml.Node
	require.NoError(t, yaml.Unmarshal(file, &document))
	require.NoError(t, matcher.Ledger.Add([]*model.Object{model.NewObject(&document, model.Origin{})}))

	shop := parse(t, `Cluster cluster.x-k8s.io/v1beta2 metadata: {name: shop, namespace: fleet},
  spec: {controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: TalosControlPlane, name: shop}}`)
	a := approver{matcher: matcher, poolsInClusterOf: indexByCluster(nil), removedObject: indexByReference([]*model.Object{shop})}
	assert.Empty(t, a.approvalOfUnseenControlPlane(deleted("cluster.x-k8s.io", "Cluster")).Reason)
	matcher.Live = true
	assert.Equal(t, "retired", a.approvalOfUnseenControlPlane(deleted("cluster.x-k8s.io", "Cluster")).Reason)
}
