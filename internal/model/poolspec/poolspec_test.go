package poolspec

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
	kubernetes "sigs.k8s.io/yaml"

	_ "github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/isolate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

func object(t *testing.T, fields string) *model.Object {
	var node yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte("{"+fields+"}"), &node))
	return model.NewObject(&node, model.Origin{})
}

func TestScalarsAreReadAsKubernetesReadsThem(t *testing.T) {
	for scalar := range strings.SplitSeq(`true,True,tRue,yes,yEs,ON,y,N,no,Off,FALSE,"yes",'true',!!str on,010,0x10,1_000,3,9e595327,v1`, ",") {
		var want map[string]any
		require.NoError(t, kubernetes.Unmarshal([]byte("a: "+scalar), &want))
		field := object(t, "a: "+scalar).Get("a")

		assert.Equal(t, want["a"] == true, IsTrue(field), scalar)
		assert.Equal(t, want["a"] == false, IsFalse(field), scalar)
		assert.Equal(t, fmt.Sprint(want["a"]), Text(field), scalar)
	}
}

func TestPauses(t *testing.T) {
	now := time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)
	annotated := "metadata: {annotations: {" + wellknown.PausedAnnotation + ": 'false'}}"
	for _, c := range []struct {
		pool, cluster          string
		paused, topologyPaused bool
	}{
		{"spec: {paused: yes}", "", true, false},
		{"spec: {paused: False}", "", false, false},
		{annotated, "", true, false},
		{"", "spec: {paused: on}", true, true},
		{"", annotated, false, true},
		{"kind: NodePool, spec: {pausedUntil: 'true'}", "", true, false},
		{"kind: NodePool, spec: {pausedUntil: '2030-01-02T00:00:00Z'}", "", true, false},
		{"kind: NodePool, spec: {pausedUntil: '2030-01-01T00:00:00Z'}", "", false, false},
		{"kind: NodePool, spec: {pausedUntil: soon}, " + annotated, "", false, false},
	} {
		cluster := object(t, c.cluster)
		assert.Equal(t, c.paused, PauseOf(object(t, c.pool), cluster, now).Active(), c)
		assert.Equal(t, c.topologyPaused, TopologyPause(cluster).Active(), c)
	}
}

func TestSurgeAndUnavailableOfTenMachines(t *testing.T) {
	const limits = "{rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}"
	for pool, want := range map[string][2]int{
		"spec: {}": {1, 0},
		"apiVersion: cluster.x-k8s.io/v1beta1, spec: {strategy: " + limits + "}":            {3, 2},
		"apiVersion: cluster.x-k8s.io/v1beta2, spec: {strategy: " + limits + "}":            {1, 0},
		"apiVersion: cluster.x-k8s.io/v1beta2, spec: {rollout: {strategy: " + limits + "}}": {3, 2},
		"kind: NodePool, spec: {management: {replace: " + limits + "}}":                     {3, 2},
		"kind: RKE2ControlPlane, spec: {rolloutStrategy: {rollingUpdate: {maxSurge: 0}}}":   {0, 1},
		"kind: K0sControlPlane, spec: {updateStrategy: RecreateDeleteFirst}":                {0, 1},
	} {
		strategy := OwnStrategy(object(t, pool))
		assert.Equal(t, want, [2]int{strategy.Surge(10), strategy.Unavailable(10)}, pool)
	}
}

func TestAnEntryReplacesTheStrategyOfItsClassWhole(t *testing.T) {
	class := object(t, "rollout: {strategy: {type: OnDelete}}").Value
	for entry, want := range map[string]bool{
		"name: a": true,
		"strategy: {rollingUpdate: {maxSurge: 2}}": false,
		"rollout: {after: '2030-01-01T00:00:00Z'}": false,
	} {
		assert.Equal(t, want, StrategyOf("MachineDeployment", object(t, entry).Value, class).OnDelete(), entry)
	}
}

func TestSizes(t *testing.T) {
	for holder, want := range map[string]string{
		"spec: {replicas: 3}":                   "3 0 false",
		"spec: {autoScaling: {min: 1, max: 5}}": " 5 true",
		"replicas: 2, metadata: {annotations: {" + wellknown.AutoscalerMaxSizeAnnotation + ": '9'}}": "2 9 true",
		"metadata: {annotations: {" + ReplicasManagedBy + ": ''}}":                                   " 0 true",
		"metadata: {annotations: {" + ReplicasManagedBy + ": 'false'}}":                              " 0 false",
	} {
		size := SizeIn(object(t, holder).Value)
		assert.Equal(t, want, fmt.Sprintf("%s %d %t", size.Replicas.Text(), size.AutoscalerMaximum(), size.Autoscaled()), holder)
	}
}
