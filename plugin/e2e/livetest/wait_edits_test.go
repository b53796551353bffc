package livetest

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
)

var editScenes = map[string]func(*testing.T, *hosted){
	"instances": testInstanceGroupEdit, "refused": testRefusedHostedCluster, "begun": testHostedClusterJustBegun,
	"no-pools": testClustersWithoutPools, "autoscaler": testBusyAutoscaler, "paused": testPausedPools, "drain": testSlowDrain,
	"refresh-recent": testRefreshJoinedAfter(20 * time.Second), "refresh-earlier": testRefreshJoinedAfter(125 * time.Second),
}

func (h *hosted) instanceGroup(spec string) string {
	return h.manifest("AWSMachinePool", "spot", ofPlain, spec)
}

// instances is a step in which the provider lists them.
func (h *hosted) instances(ids string) func() {
	return func() { h.applyAs("provider", h.instanceGroup("providerIDList: ["+ids+"]")) }
}

// runningGroup is the Healthy MachinePool spot.
func (h *hosted) runningGroup() {
	h.deliver(h.plainCluster(""), h.instanceGroup("awsLaunchTemplate: {instanceType: small}"), h.manifest("MachinePool", "spot", ofPlain,
		"clusterName: plain, replicas: 2, template: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachinePool, name: spot}}}"))
	h.mergeStatus("AWSMachinePool", "spot", "ready: true, replicas: 2")
	h.mergeStatus("MachinePool", "spot", "observedGeneration: GENERATION, replicas: 2, upToDateReplicas: 2, availableReplicas: 2, readyReplicas: 2")
}

func testInstanceGroupEdit(t *testing.T, h *hosted) {
	h.runningGroup()
	h.wait("mp/spot").Exits(0)

	h.instances("a, b")()
	h.deliver(h.instanceGroup("awsLaunchTemplate: {instanceType: large}"))
	run := h.wait("mp/spot")
	throughout(t, run, h.instances("b, c"))
	h.instances("c, d")()
	run.Exits(0)
	run.PrintsLine(phrase.GracePeriodEnded, "2m0s", "AWSMachinePool/spot")
}

// testRefreshJoinedAfter starts the command when the first instance is new already.
func testRefreshJoinedAfter(age time.Duration) func(*testing.T, *hosted) {
	return func(t *testing.T, h *hosted) {
		h.runningGroup()
		h.instances("i1, i2, i3")()
		h.deliver(h.instanceGroup("awsLaunchTemplate: {instanceType: large}"))
		h.backdateDelivery("AWSMachinePool", "spot", age)
		h.instances("i4, i2, i3")()

		run := h.wait("mp/spot")
		throughout(t, run, h.instances("i4, i5, i3"))
		const replacementTime = time.Minute
		h.clock.Advance(replacementTime)
		throughout(t, run)
		h.instances("i4, i5, i6")()
		h.waitsFor(run, 2*replacementTime)
		run.Exits(0)
		run.Prints(phrase.InstanceAgesUnknown)
		run.Prints(phrase.InstancesMayRemain)
	}
}

// backdateDelivery changes when the server says that an object was last delivered.
func (h *hosted) backdateDelivery(kind, name string, age time.Duration) {
	o := h.get(kind, name)
	managers := o.GetManagedFields()
	for i := range managers {
		if managers[i].Manager == "delivery" {
			managers[i].Time = &metav1.Time{Time: h.clock.Now().Add(-age)}
		}
	}
	o.SetManagedFields(managers)
	require.NoError(h.t, h.client.Update(h.t.Context(), o))
}

func testRefusedHostedCluster(t *testing.T, h *hosted) {
	h.edit("HostedCluster", "spec: {release: {image: %q}}", fmt.Sprintf(releaseImage, "4.99.0"))
	h.report("HostedCluster", "{conditions: [%s]}", condition("ValidReleaseImage", "False", "InvalidImage", "the latest version supported is 4.20"))
	run := h.wait("hc/shop", "--timeout", "1s")
	run.Exits(1)
	require.Contains(t, run.Output(), "the latest version supported is 4.20")
}

// testHostedClusterJustBegun requires reasons that do not end with time.
func testHostedClusterJustBegun(t *testing.T, h *hosted) {
	finished := condition("ReconciliationSucceeded", "True", "ReconciliatonSucceeded", "")
	h.report("HostedCluster", "{version: {desired: {image: %[1]q}, history: [{state: Completed, image: %[1]q}]}}", fmt.Sprintf(releaseImage, "4.18.9"))
	h.edit("HostedCluster", "spec: {release: {image: %q}}", fmt.Sprintf(releaseImage, "4.19.1"))
	h.report("HostedCluster", `{conditions: [%s, {type: ReconciliationSucceeded, status: "True", observedGeneration: 1}]}`, condition("ValidReleaseImage", "True", "AsExpected", ""))
	run := h.wait("hc/shop")
	run.PrintsLine("HostedCluster/shop", phrase.OperatorReconciling)
	h.report("HostedCluster", "{conditions: [%s]}", finished)
	run.Prints(phrase.ControlPlaneUpgrading)
	throughout(t, run)
}

func testClustersWithoutPools(t *testing.T, h *hosted) {
	h.deliver(h.plainCluster(""))
	run := h.waitJSON("cluster/plain", "--timeout", "1ms")
	run.Exits(3)
	requireStates(t, run, poolStates{"plain": "Progressing"})
	h.waitJSON().Exits(0) // it is not named, and the NodePool is Healthy

	h.runningPool("web", "")
	h.waitJSON("cluster/plain").Exits(0)
	h.deliver(h.plainCluster("controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: TalosControlPlane, name: plain}"))
	run = h.waitJSON("cluster/plain", "--timeout", "1ms")
	run.Exits(3)
	run.Prints("TalosControlPlane")
}

func testBusyAutoscaler(t *testing.T, h *hosted) {
	h.runningPool("web", autoscaler)
	h.runningPool("batch", autoscaler)
	h.counts("batch", 2, 2, 1)
	run := h.wait("cluster/plain")
	throughout(t, run, func() {
		h.deliver(h.deployment("web", autoscaler, 3, "v1.32.1"))
		h.counts("web", 3, 3, 2)
	})
	h.counts("batch", 2, 2, 2)
	run.Exits(0)
	run.PrintsLine(phrase.HealthyEarlier, "autoscaler/web", "Progressing")
}

func testPausedPools(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	h.deliver(h.plainCluster("paused: true"))
	h.edit("NodePool", "spec: {pausedUntil: %q}", time.Now().Add(time.Hour).UTC().Format(time.RFC3339))
	h.observePool("")
	run := h.waitJSON()
	run.Exits(0)
	requireStates(t, run, poolStates{"web": "Suspended", "workers": "Suspended"})
	run.Prints(phrase.PausedAndIdle)

	h.deliver(h.deployment("web", "", 2, "v1.32.2"))
	h.waitJSON("md/web", "--timeout", "1ms").Exits(3)
	h.edit("NodePool", "spec: {release: {image: %q}}", fmt.Sprintf(releaseImage, "4.18.9"))
	h.observePool("UpdatingVersion")
	h.waitJSON("np/workers", "--timeout", "1ms").Exits(3)
}

// testSlowDrain finds a drain an hour old. Only the fewer pods show that it advances.
func testSlowDrain(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	h.counts("web", 3, 2, 3)
	h.applyAs("holder", h.manifest("Machine", "web-2", "finalizers: [example.com/drain]", ""))
	h.remove(h.manifest("Machine", "web-2", "", ""))
	began := h.clock.Now().Add(-time.Hour).UTC().Format(time.RFC3339)
	drain := func(pods string) {
		message := "Drain not completed yet (started at " + began + "):\n* Pods " + pods + ": cannot evict pod as it would violate the pod's disruption budget."
		h.mergeStatus("Machine", "web-2", `phase: Deleting, deletion: {nodeDrainStartTime: %[1]q},
conditions: [{type: Deleting, status: "True", reason: DrainingNode, message: %[2]q, lastTransitionTime: %[1]q}]`, began, message)
	}
	drain("shop/a, shop/b, shop/c")
	run := h.wait("md/web")
	run.Prints("Stuck")
	drain("shop/b, shop/c")
	run.Prints("Progressing")
	h.applyAs("holder", h.manifest("Machine", "web-2", "", ""))
	h.counts("web", 2, 2, 2)
	run.Exits(0)
}
