package livetest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	rackCount          = 3
	progressAnnotation = "hypershift.openshift.io/nodePoolUpgradeInProgressTrue"
	failureAnnotation  = "hypershift.openshift.io/nodePoolUpgradeInProgressFalse"
)

// racks is the NodePool workers with the upgrade type InPlace. Its methods write what HyperShift's operator and
// its in-place upgrader would, one object at a time.
type racks struct {
	*hosted
	// target is the payload hash that the upgrader works on.
	target string
	// updatingSince and updatingStatus are those of the condition UpdatingVersion.
	updatingSince  time.Time
	updatingStatus string
}

func (h *hosted) racks() *racks {
	r := &racks{hosted: h, target: firstHash}
	require.NoError(h.t, h.client.Delete(h.t.Context(), h.object("MachineDeployment")))
	h.edit("NodePool", "spec: {replicas: %d, management: {upgradeType: InPlace}}", rackCount)

	owner := fmt.Sprintf("annotations: {hypershift.openshift.io/nodePool: %s/workers}", h.namespace)
	require.NoError(h.t, h.create(r.child("MachineSet", "workers", owner)))
	r.patch("MachineSet", "workers", "spec: {clusterName: shop, replicas: %d}", rackCount)
	r.deploy(firstHash, "4.18.5")
	for i := range rackCount {
		name := fmt.Sprint("workers-", i)
		require.NoError(h.t, h.create(r.child("Machine", name, owner+", ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineSet, name: workers, controller: true}]")))
		r.patch("Machine", name, "spec: {clusterName: shop, version: 4.18.5, bootstrap: {dataSecretName: user-data-workers-%s}}", firstHash)
		r.setNode(i, "True", "")
	}
	r.complete("4.18.5")
	return r
}

func (r *racks) child(kind, name, metadata string) *unstructured.Unstructured {
	o := r.decode(r.manifest(kind, name, metadata, ""))
	o.SetNamespace(r.namespace + "-shop")
	return o
}

func (r *racks) patch(kind, name, format string, args ...any) {
	require.NoError(r.t, r.client.Patch(r.t.Context(), r.child(kind, name, ""), r.mergePatch(fmt.Sprintf(format, args...))))
}

func (r *racks) patchStatus(kind, name, format string, args ...any) {
	o := r.child(kind, name, "")
	require.NoError(r.t, r.client.Get(r.t.Context(), client.ObjectKeyFromObject(o), o))
	status := strings.ReplaceAll(fmt.Sprintf(format, args...), "GENERATION", fmt.Sprint(o.GetGeneration()))
	require.NoError(r.t, r.client.Status().Patch(r.t.Context(), o, r.mergePatch("status: {"+status+"}")))
}

func (r *racks) setNode(i int, status, message string) {
	r.patchStatus("Machine", fmt.Sprint("workers-", i), "phase: Running, nodeRef: {name: rack-%d}, conditions: [%s]", i, condition("NodeHealthy", status, "NodeHealthy", message))
}

func (r *racks) deploy(hash, version string) {
	r.target = hash
	r.patch("MachineSet", "workers", `{metadata: {annotations: {hypershift.openshift.io/nodePoolTargetConfigVersion: %[1]s}},
spec: {template: {spec: {version: %[2]s, bootstrap: {dataSecretName: user-data-workers-%[1]s}}}}}`, hash, version)
	r.patchStatus("MachineSet", "workers", "observedGeneration: GENERATION, replicas: %d, readyReplicas: %[1]d, availableReplicas: %[1]d", rackCount)
}

func (r *racks) setUpdating(status, reason, message string) {
	if status != r.updatingStatus {
		r.updatingStatus, r.updatingSince = status, time.Now()
	}
	r.report("NodePool", "{replicas: %d, conditions: [%s, %s, %s]}", rackCount, condition("Ready", "True", "AsExpected", ""),
		condition("UpdatingConfig", "False", "AsExpected", ""), conditionSince(r.updatingSince, "UpdatingVersion", status, reason, message))
}

func (r *racks) upgradeTo(hash, version string) {
	r.edit("NodePool", "spec: {release: {image: %q}}", fmt.Sprintf(releaseImage, version))
	r.deploy(hash, version)
	r.setUpdating("True", "AsExpected", "Updating version in progress. Target version: "+version)
	r.reportProgress(0)
}

func (r *racks) reportProgress(done int) {
	message := fmt.Sprintf("Nodepool update in progress. Target Config version: %s. Total Nodes: %d. Upgraded: %d", r.target, rackCount, done)
	r.patch("MachineSet", "workers", "metadata: {annotations: {%s: %q, %s: null}}", progressAnnotation, message, failureAnnotation)
	r.setUpdating("True", "AsExpected", message)
}

func (r *racks) finishNode(i int, version string) {
	r.setNode(i, "True", "")
	r.patch("Machine", fmt.Sprint("workers-", i), "metadata: {annotations: {hypershift.openshift.io/release-version: %s}}", version)
	r.reportProgress(i + 1)
}

// complete does not annotate the last Machine, and nor does the upgrader.
func (r *racks) complete(version string) {
	const completed = "metadata: {annotations: {hypershift.openshift.io/nodePoolCurrentConfigVersion: %s, " + progressAnnotation + ": null}}"
	r.patch("MachineSet", "workers", completed, r.target)
	r.edit("NodePool", completed, r.target)
	r.report("NodePool", "{version: %s}", version)
	r.setUpdating("False", "AsExpected", "")
}

func TestLiveViewOfAnUpgradeInPlace(t *testing.T) {
	t.Setenv("CI", "")
	t.Setenv("TERM", "xterm")
	t.Setenv("NO_COLOR", "1")
	p := startOwn(t)
	r := p.hosted(t, "view", p.account(t, "operator", "explain-no-secrets", "wait").Config()).racks()

	watch := r.startOnTerminal("explain", "np/workers", "-w")
	watch.shows(`view/workers  Healthy`)
	assert.False(t, watch.window.Echoes())

	r.upgradeTo("bbbb2222", "4.18.7")
	wait := r.startOnTerminal("wait", "np/workers", "--interval", "200ms")
	bothShow := func(pattern string) {
		watch.shows(pattern)
		wait.shows(pattern)
	}
	bothShow(`Progressing.*Change: 4.18.5 -> 4.18.7  Secrets: .*0 up to date, 3 outdated`)

	r.setNode(0, "Unknown", "* Node.Ready: Kubelet stopped posting node status.")
	bothShow(`Progressing.*workers-0 is probably rebooting.*rack-0 +4.18.5 +no +rebooting`)
	r.finishNode(0, "4.18.7")
	bothShow(`1 up to date, 2 outdated.*rack-0 +4.18.7 +yes +running`)

	const failure = "Node rack-1 in nodepool degraded: the disk is full"
	const failed = `.*1 up to date.*Node rack-1 has failed.*the disk is\s+full.*rack-1 +4.18.5 +no +update failed`
	r.patch("MachineSet", "workers", "metadata: {annotations: {%s: null, %s: %q}}", progressAnnotation, failureAnnotation, failure)
	bothShow(`Stuck` + failed)
	r.setUpdating("False", "InplaceUpgradeFailed", failure)
	bothShow(`Stuck for \d+s` + failed)

	r.reportProgress(1)
	bothShow(`Progressing.*rack-1 +4.18.5 +no +running`)

	r.upgradeTo("cccc3333", "4.18.9")
	bothShow(`Change: 4.18.5 -> 4.18.9 .*0 up to date, 3 outdated.*rack-0 +4.18.7 +no`)
	for i := range rackCount - 1 {
		r.finishNode(i, "4.18.9")
		bothShow(fmt.Sprintf(`Progressing.*%d up to date`, i+1))
	}
	r.complete("4.18.9")
	watch.shows(`Healthy.*3 of 3 machines are available and up to date`)
	wait.Exits(0)

	// The MachineSet gets a new configuration before any condition reports it.
	r.edit("NodePool", "spec: {tuningConfig: [{name: latency}]}")
	r.deploy("dddd4444", "4.18.9")
	watch.shows(`Progressing.*Change: new configuration`)

	watch.Interrupt()
	watch.Exits(0)
	for _, command := range []onTerminal{watch, wait} {
		assert.True(t, command.window.Echoes())

		history := withoutErasedFrames(command.window.Close())
		t.Log("\n" + history)
		assert.NotContains(t, history, "\x1b", "every frame is erased before any other output")
		unwrapped := strings.Join(strings.Fields(history), " ")
		assert.Regexp(t, `1 of 3 machines done.*Stuck.*the disk is full.*Progressing.*new target.*2 of 3 machines done.*Healthy`, unwrapped)
		assert.Equal(t, 1, strings.Count(unwrapped, "the disk is full"), "the health does not flap")
		assert.Equal(t, 1, strings.Count(unwrapped, "new target: 4.18.5 -> 4.18.9"))
	}
}
