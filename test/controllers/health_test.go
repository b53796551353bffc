package controllers

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// overview is the health of a pool in the plugin's answer.
type overview struct {
	Name, Health, State string
	Cause               struct{ Object, Reason, Message string }
	Advice              []string
}

func (o overview) failing() bool { return o.Health == "Stuck" || o.Health == "Degraded" }

// healthOfState is what the state of a moment, which its table pins, means for the health.
var healthOfState = map[string][]string{
	"Settled": {"Healthy"}, "WillRoll": {"Progressing"}, "RollingOut": {"Progressing"}, "Scaling": {"Progressing"},
	"Waiting": {"Suspended"}, "Paused": {"Suspended"}, "Deleting": {"Deleting"}, "Blocked": {"Stuck", "Degraded"},
}

// checkHealth holds the health of a moment against its fault, with all objects and with the pools alone.
func (w *world) checkHealth(t *testing.T, m moment, got report, now time.Time) {
	t.Helper()
	alone := explainDump(t, w.poolsAlone(t), now).Overview
	require.Len(t, alone, len(got.Overview))
	// Without Machines, a standstill shows only after the limit of a whole pool.
	later := explainDump(t, w.poolsAlone(t), now.Add(2*time.Hour)).Overview
	for i, pool := range got.Overview {
		t.Logf("%s: %s %v; alone: %s %v", pool.Name, pool.Health, pool.Cause, alone[i].Health, alone[i].Cause)
		assert.Contains(t, healthOfState[pool.State], pool.Health, "%+v", pool)
		if !pool.failing() {
			assert.False(t, alone[i].failing(), "alone: %+v", alone[i])
			continue
		}
		require.NotEmpty(t, m.cause, "no fault was injected: %+v", pool)
		assert.Regexp(t, m.cause, pool.Cause.Object+" "+pool.Cause.Reason+" "+pool.Cause.Message)
		assert.NotEqual(t, "Healthy", alone[i].Health, "alone: %+v", alone[i])
		assert.True(t, later[i].failing(), "alone, and later: %+v", later[i])
	}
}

// watchHealth lets the controllers work, and explains every step until they rest.
func (w *world) watchHealth(t *testing.T) {
	t.Helper()
	steps := 0
	w.until(t, func() bool {
		steps++
		now := time.Now()
		for _, pool := range slices.Concat(w.explain(t, now).Overview, explainDump(t, w.poolsAlone(t), now).Overview) {
			assert.True(t, isNormal(pool), "step %d: %+v", steps, pool)
		}
		return false
	})
	t.Log(steps, "steps")
}

// isNormal is true for what a pool may be while nothing is wrong.
func isNormal(pool overview) bool {
	switch pool.Health {
	case "Progressing", "Healthy":
		return true
	case "Unknown": // its controller has not counted its machines yet
		return pool.Cause.Reason == "NoStatus" || pool.Cause.Reason == "StatusIncomplete"
	case "Suspended": // workers wait for the control plane, and for each other
		return pool.Cause.Reason == "UpgradePending" || strings.Contains(pool.Cause.Message, "ControlPlaneIsStable")
	}
	return false
}

// poolsAlone is a dump without Clusters, MachineSets, Machines and the provider's objects.
func (w *world) poolsAlone(t *testing.T) []byte {
	t.Helper()
	var out []byte
	for _, kind := range w.kinds {
		if name := strings.TrimSuffix(kind.Kind, "List"); name != "MachineDeployment" && name != "KubeadmControlPlane" {
			continue
		}
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind)
		require.NoError(t, w.plane.client.List(t.Context(), list, client.InNamespace(w.namespace)))
		text, err := list.MarshalJSON()
		require.NoError(t, err)
		out = append(out, text...)
	}
	return out
}
