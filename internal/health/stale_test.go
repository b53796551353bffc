package health_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
)

// waiting has lacked its instance for an hour, for a reason that the Machine repeats. All steps before are done.
func waiting(reason string) world {
	w := lacksInstance(hour, cond(hour, "Ready False "+reason))
	w.machine[1]["reason"] = reason
	w.cluster = []fields{cond(day, "InfrastructureReady True"), cond(day, "ControlPlaneInitialized True")}
	return w
}

// withResults adds the fields in which Cluster API records the cluster's infrastructure and the bootstrap data.
func withResults(w world) []fields {
	objects := w.objects()
	objects[theCluster]["status"].(fields)["initialization"] = fields{"infrastructureProvisioned": true}

	bootstrap := fields{"configRef": ref("bootstrap", "ExampleConfig", "m"), "dataSecretName": "m"}
	return withSpec(objects, theMachine, fields{"bootstrap": bootstrap})
}

func assertCause(t *testing.T, objects []fields, subject, reason string) {
	t.Helper()
	a, _ := assess(t, health.Clock{}, objects...)

	cause, found := a.Cause()
	require.True(t, found)
	assert.Equal(t, subject, cause.Subject())
	assert.Equal(t, reason, cause.Reason)
}

func TestStaleWaitIsSilence(t *testing.T) {
	for _, reason := range []string{
		"WaitingForBootstrapData",
		"WaitingForClusterInfrastructure",
		"WaitingForClusterInfrastructureReady",
		"WaitingForControlPlaneAvailable",
		"WaitingForControlPlaneInitialized",
	} {
		t.Run(reason, func(t *testing.T) {
			assertCause(t, withResults(waiting(reason)), "ExampleMachine/m", "NoReasonGiven")
		})
	}

	t.Run("of a bootstrap config", func(t *testing.T) {
		const wait = " False WaitingForControlPlaneInitialized"
		w := waiting("NotReady")
		w.machine[0] = cond(hour, "BootstrapConfigReady"+wait)
		w.config = []fields{cond(hour, "Ready"+wait)}

		assertCause(t, w.objects(), "ExampleConfig/m", "NoReasonGiven")
	})

	t.Run("of a MachinePool", func(t *testing.T) {
		const wait = " False WaitingForBootstrapData"
		objects := machinePool(day, false, []fields{cond(day, "InfrastructureReady"+wait)}, []fields{cond(day, "Ready"+wait)})
		spec := objects[0]["spec"].(fields)["template"].(fields)["spec"].(fields)
		spec["bootstrap"].(fields)["dataSecretName"] = "workers"

		assertCause(t, objects, "ExampleMachinePool/workers", "NoReasonGiven")
	})
}

func TestStaleWaitOfAControlPlane(t *testing.T) {
	const wait = "WaitingForClusterInfrastructure"
	withPlane := func(cluster fields) []fields {
		hosted := provided("controlplane", "KamajiControlPlane", "workers", day, []fields{cond(day, "Ready False "+wait)})
		return append(withSpec([]fields{cluster}, 0, fields{"controlPlaneRef": ref("controlplane", "KamajiControlPlane", "workers")}), hosted)
	}
	w := world{cluster: []fields{cond(day, "InfrastructureReady True")}}

	assertCause(t, withPlane(w.objects()[theCluster]), "KamajiControlPlane/workers", wait)

	a, _ := assess(t, health.Clock{}, withPlane(withResults(w)[theCluster])...)
	assert.Equal(t, health.Stuck, a.Health)
	assert.Equal(t, "KamajiControlPlane workers: Ready is False", a.Chain[0].String())
	assert.Contains(t, a.Advice[0], "kubectl logs")
}

func TestWaitThatMayBeRealIsQuoted(t *testing.T) {
	const (
		instance       = "ExampleMachine/m"
		data           = "WaitingForBootstrapData"
		infrastructure = "WaitingForClusterInfrastructure"
	)

	t.Run("the input shows no result", func(t *testing.T) {
		assertCause(t, waiting(data).objects(), instance, data)
		assertCause(t, waiting(infrastructure).objects(), instance, infrastructure)
	})

	t.Run("no provider wrote the Secret", func(t *testing.T) {
		named := fields{"bootstrap": fields{"dataSecretName": "m"}}
		assertCause(t, withSpec(withResults(waiting(data)), theMachine, named), instance, data)
	})

	t.Run("the infrastructure broke again", func(t *testing.T) {
		w := waiting(infrastructure)
		w.cluster[0] = cond(1, "InfrastructureReady False NotReady")

		assertCause(t, withResults(w), instance, infrastructure)
	})

	t.Run("it is a fault", func(t *testing.T) {
		w := waiting(data)
		w.infra[0] = severe(w.infra[0])

		assertCause(t, withResults(w), instance, data)
	})
}
