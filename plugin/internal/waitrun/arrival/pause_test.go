package arrival

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestWhatPausesAPool(t *testing.T) {
	const (
		capi       = "apiVersion: cluster.x-k8s.io/v1beta2, kind: "
		hyperShift = "apiVersion: hypershift.openshift.io/v1beta1, kind: "
		annotated  = ", metadata: {annotations: {cluster.x-k8s.io/paused: ''}}"
		topology   = ", spec: {topology: {version: v1.33.0}}"
	)
	cluster := model.Reference{GroupKind: model.ClusterKind}
	plain := &Pool{Kind: "MachineDeployment"}
	entry := &Pool{Kind: "MachineDeployment", Definition: cluster, Entry: "web"}
	whole := &Pool{Kind: "Cluster", Definition: cluster}
	nodePool := &Pool{Kind: "NodePool"}

	for _, c := range []struct {
		pool *Pool
		by   string
		want bool
	}{
		{plain, capi + "MachineDeployment" + annotated, true},
		{plain, capi + "Cluster, spec: {paused: true}", true},
		{plain, capi + "Cluster" + annotated, false},
		{plain, capi + "Cluster" + annotated + topology, false},
		{whole, capi + "Cluster" + annotated, false},
		{entry, capi + "Cluster" + annotated + topology, true},
		{entry, capi + "Cluster, spec: {topology: {workers: {machineDeployments: [{name: web" + annotated + "}]}}}", true},
		{nodePool, hyperShift + "NodePool, spec: {pausedUntil: 'true'}", true},
		{nodePool, hyperShift + "HostedCluster, spec: {pausedUntil: 'true'}", true},
		{nodePool, hyperShift + "HostedCluster" + annotated, false},
	} {
		assert.Equal(t, c.want, c.pool.isPausedBy(time.Time{}, nil, object(t, "{"+c.by+"}")), "%s by %s", c.pool.Kind, c.by)
	}
}
