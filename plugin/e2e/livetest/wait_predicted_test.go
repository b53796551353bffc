package livetest

import (
	"fmt"
	"testing"
)

var predictedScenes = map[string]func(*testing.T, *hosted){
	"operator-down": testRolloutThatNeverBegins, "no-cluster": testPoolWithoutItsCluster,
}

func testRolloutThatNeverBegins(t *testing.T, h *hosted) {
	config := func(argument string) string {
		return fmt.Sprintf(`{apiVersion: v1, kind: ConfigMap, metadata: {name: kernel, namespace: %s},
data: {config: "{apiVersion: machineconfiguration.openshift.io/v1, kind: MachineConfig, spec: {kernelArguments: [%s]}}"}}`, h.namespace, argument)
	}
	pool := fmt.Sprintf(`
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: %s}
spec: {clusterName: shop, replicas: 2, platform: {type: AWS}, management: {upgradeType: Replace}, release: {image: %q}, config: [{name: kernel}]}
`, h.namespace, fmt.Sprintf(releaseImage, "4.18.5"))

	h.deliver(config("nosmt"))
	h.edit("NodePool", "spec: {config: [{name: kernel}]}")
	h.observePool("")
	change := h.repository("---\n"+config("nosmt")+pool, "---\n"+config("quiet")+pool)

	run := h.wait(change...)
	run.Prints("ConfigMap/kernel")
	h.deliver(config("quiet"))
	h.waitsFor(run, gracePeriod)
	throughout(t, run)
	h.wait(append(change, "--timeout", "1ms")...).Exits(3)

	h.deploy("bbbb2222", "4.18.5")
	h.count(2, 2, 2)
	h.complete("bbbb2222", "4.18.5")
	run.Exits(0)

	// A command that starts only now counts the operator's time from its own first poll at the latest.
	late := h.wait(change...)
	late.Running()
	h.clock.Advance(gracePeriod)
	late.Exits(0)
}

func testPoolWithoutItsCluster(_ *testing.T, h *hosted) {
	h.deliver(h.deployment("web", "", 2, "v1.32.1"))
	h.start("explain", "-o", "name").Prints("/web")
	h.wait("md/web", "--timeout", "1s", "--keep-waiting").Exits(3)
}
