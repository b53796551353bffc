package livetest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
)

// arrivalScenes have a cluster that is neither at the base of a change nor at its head, or a
// change that does not name all of its pools.
var arrivalScenes = map[string]func(*testing.T, *hosted){
	"behind-size": testTwoQuickMerges, "behind-release": testTwoQuickReleases, "behind-typo": testCorrectedTemplateName,
	"behind-refused": testRefusedTopologyVersion, "behind-by-hand": testPoolScaledByHand, "behind-lagging": testToolThatLags,
	"ahead-in-part": testPartTakenBack, "ahead-at-start": testOvertakenBeforeTheStart,
	"behind-removal": testRemovalOfAnUnappliedValue, "behind-added-again": testPoolAddedAgain, "behind-just-added": testPoolJustAdded,
	"behind-patched": testPoolPatchedWhileWaiting, "behind-restored": testValueThatALaterCommitRestores, "ahead-dirty": testOvertakenInAShallowDirtyClone,
	"behind-far": testClusterFarBehind, "reverted": testRevertAfterTheSync, "reverted-unseen": testRevertBeforeTheStart,
	"node-config": testNodeConfigWithoutItsPool, "unevaluated": testPoolBesideARemoteChart, "search-timeout": testTimeoutDuringTheSearch,
}

// web is the Cluster plain with its pool, at a size.
func (h *hosted) web(replicas int) string {
	return h.plainCluster("") + h.deployment("web", "", replicas, "v1.32.1")
}

func (h *hosted) scaleWeb(replicas int) {
	h.deliver(h.deployment("web", "", replicas, "v1.32.1"))
	h.counts("web", replicas, replicas, replicas)
}

// staysBehind requires that the command takes a field for one that has yet to get the change.
func staysBehind(t *testing.T, run *waittest.Run, field string) {
	t.Helper()
	run.PrintsLine(phrase.ProbablyNotApplied, phrase.NeitherValue, field)
	throughout(t, run)
}

func succeedsWithoutWarning(t *testing.T, run *waittest.Run) {
	t.Helper()
	run.Exits(0)
	require.Empty(t, run.Warnings())
}

func testTwoQuickMerges(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	run := h.wait(h.repository(h.web(3), h.web(5))...)
	staysBehind(t, run, "spec.replicas")
	h.scaleWeb(5)
	succeedsWithoutWarning(t, run)
}

func (h *hosted) nodePoolAt(release string) string {
	return fmt.Sprintf(`---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: %s}
spec: {clusterName: shop, replicas: 2, platform: {type: AWS}, management: {upgradeType: Replace}, release: {image: %q}}
`, h.namespace, fmt.Sprintf(releaseImage, release))
}

func testTwoQuickReleases(t *testing.T, h *hosted) {
	run := h.wait(h.repository(h.nodePoolAt("4.18.6"), h.nodePoolAt("4.18.8"))...)
	staysBehind(t, run, "spec.release.image")
	throughout(t, run, func() { h.deliver(h.nodePoolAt("4.18.8")) })
	h.deploy("bbbb2222", "4.18.8")
	h.count(2, 2, 2)
	h.complete("bbbb2222", "4.18.8")
	succeedsWithoutWarning(t, run)
}

func testCorrectedTemplateName(t *testing.T, h *hosted) {
	cluster, pool := h.runningPool("web", "")
	from := func(template string) string { return textedit.First(pool, "name: workers", "name: "+template) }
	run := h.wait(h.repository(cluster+from("lagre"), cluster+from("large"))...)
	staysBehind(t, run, "spec.template.spec.infrastructureRef.name")
	throughout(t, run, func() { h.deliver(from("large")) })
	h.mergeStatus("MachineDeployment", "web", "observedGeneration: GENERATION")
	set := h.get("MachineSet", "web-new")
	require.NoError(t, h.client.Patch(t.Context(), set, h.mergePatch("spec: {template: {spec: {infrastructureRef: {name: large}}}}")))
	h.mergeStatus("MachineSet", "web-new", "observedGeneration: GENERATION")
	succeedsWithoutWarning(t, run)
}

func testRefusedTopologyVersion(t *testing.T, h *hosted) {
	cluster := func(version string) string {
		return h.plainCluster("controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: plain}, " +
			"topology: {classRef: {name: general}, controlPlane: {replicas: 1}, version: " + version + "}")
	}
	reconcile := func(version string) {
		h.applyAs("capi-topology", h.manifest("KubeadmControlPlane", "plain", ofPlain, "replicas: 1, version: "+version))
		owner := ownedBy(h.get("KubeadmControlPlane", "plain"))
		h.applyAs("controller", h.manifest("Machine", "plain-0", ofPlain+", "+owner, "clusterName: plain, version: "+version))
		h.mergeStatus("Machine", "plain-0", "phase: Running, nodeRef: {name: plain-0}, conditions: [%s, %s]", condition("Ready", "True", "Ready", ""), condition("Available", "True", "Available", ""))
		h.mergeStatus("KubeadmControlPlane", "plain", "observedGeneration: GENERATION, version: %s, replicas: 1, upToDateReplicas: 1, availableReplicas: 1, readyReplicas: 1", version)
		h.mergeStatus("Cluster", "plain", "observedGeneration: GENERATION, conditions: [%s]",
			`{type: TopologyReconciled, status: "True", reason: ReconcileSucceeded, observedGeneration: GENERATION}`)
	}
	// A class that cannot be evaluated would hold the command for a minute.
	template := func(kind string) string {
		h.deliver(h.manifest(kind, "general", "", "template: {spec: {}}"))
		return fmt.Sprintf("{templateRef: {apiVersion: %s, kind: %s, name: general}}", sceneKinds[kind], kind)
	}
	h.deliver(h.manifest("ClusterClass", "general", "",
		"infrastructure: "+template("DockerClusterTemplate")+", controlPlane: "+template("KubeadmControlPlaneTemplate")))
	h.mergeStatus("ClusterClass", "general", "observedGeneration: GENERATION")

	h.deliver(cluster("v1.33.1"))
	reconcile("v1.33.1")

	run := h.wait(h.repository(cluster("v1.36.0"), cluster("v1.34.0"))...)
	staysBehind(t, run, "spec.topology.version")
	throughout(t, run, func() { h.deliver(cluster("v1.34.0")) })
	reconcile("v1.34.0")
	run.Exits(0)
	require.Empty(t, warningsWith(run, "spec.topology.version"), "the change counts as overtaken")
}

// testPoolScaledByHand has a manual edit that is dated after the commit.
func testPoolScaledByHand(t *testing.T, h *hosted) {
	_, pool := h.runningPool("web", "")
	change := newClone(t).commit(time.Now().Add(-time.Hour), h.web(2), h.web(5)).lastChange()
	require.NoError(t, h.client.Patch(t.Context(), h.decode(pool), h.mergePatch("spec: {replicas: 3}"), client.FieldOwner("kubectl-patch")))
	h.counts("web", 3, 3, 3)
	run := h.wait(change...)
	staysBehind(t, run, "spec.replicas")
	h.scaleWeb(5)
	succeedsWithoutWarning(t, run)
}

// testToolThatLags applies one earlier commit after another, long after the last one's date.
func testToolThatLags(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	run := h.wait(newClone(t).commit(time.Now().Add(-time.Hour), h.web(2), h.web(3), h.web(4), h.web(5)).lastChange()...)
	run.PrintsLine(phrase.AtEarlierCommit, phrase.CommitHasValues)
	throughout(t, run, func() { h.scaleWeb(3) })
	h.scaleWeb(5)
	succeedsWithoutWarning(t, run)
}

func testPartTakenBack(t *testing.T, h *hosted) {
	cluster, old := h.runningPool("web", "")
	run := h.wait(h.repository(cluster+old, cluster+h.deployment("web", "", 3, "v1.32.2"))...)
	throughout(t, run, func() { h.deliver(h.deployment("web", "", 2, "v1.32.2")) })
	h.counts("web", 2, 2, 2)
	run.Exits(0)
	requireWarning(t, run, phrase.Overtaken, "spec.template.spec.version", "spec.replicas")
}

func testOvertakenBeforeTheStart(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	run := h.wait(newClone(t).commit(time.Now().Add(-time.Hour), h.web(3), h.web(4)).lastChange()...)
	run.Exits(0)
	requireWarning(t, run, phrase.Overtaken, phrase.AppliedAfterCommit)

	fetched := newClone(t).commit(time.Now().Add(time.Hour), h.web(3), h.web(4), h.web(2))
	fetched.git(time.Now(), "checkout", "--detach", "HEAD^")
	run = h.wait(fetched.lastChange()...)
	run.Exits(0)
	requireWarning(t, run, phrase.Overtaken, phrase.CommitHasValues)
}

// testRemovalOfAnUnappliedValue has two quick merges: one edits a field, and the next removes it.
func testRemovalOfAnUnappliedValue(t *testing.T, h *hosted) {
	cluster, _ := h.runningPool("web", "")
	pool := func(replicas int, field string) string {
		return textedit.First(h.deployment("web", "", replicas, "v1.32.1"), "bootstrap: {", "bootstrap: {"+field)
	}
	// Nothing shows who owns a field in the entry of an atomic list.
	for _, format := range []string{"level: %d, ", "files: [{path: /etc/a, level: %d}], "} {
		removed := ""
		if strings.HasPrefix(format, "files") {
			removed = "files: [{path: /etc/a}], "
		}
		sync := func(field string) {
			h.deliver(pool(2, field))
			h.mergeStatus("MachineDeployment", "web", "observedGeneration: GENERATION")
		}

		sync(fmt.Sprintf(format, 1))
		run := h.wait(h.repository(cluster+pool(2, fmt.Sprintf(format, 1)), cluster+pool(2, fmt.Sprintf(format, 2)), cluster+pool(2, removed))...)
		staysBehind(t, run, "spec.template.spec.bootstrap.")
		sync(removed)
		succeedsWithoutWarning(t, run)
	}
}

// testClusterFarBehind has a cluster that was just given an old commit, as by a restore.
func testClusterFarBehind(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	old := time.Now().Add(-24 * time.Hour)
	c := newClone(t).commit(old, h.web(2), h.web(3))
	for i := range 16 {
		require.NoError(t, os.WriteFile(filepath.Join(c.dir, "notes.txt"), fmt.Append(nil, i), 0o600))
		c.commit(old, h.web(3))
	}

	run := h.wait(c.commit(time.Now().Add(-time.Hour), h.web(4)).lastChange()...)
	run.PrintsLine(phrase.AtEarlierCommit, phrase.CommitHasValues)
	h.scaleWeb(4)
	succeedsWithoutWarning(t, run)
}

// testPoolAddedAgain has a base that deletes the pool, and was never applied.
func testPoolAddedAgain(t *testing.T, h *hosted) {
	cluster, _ := h.runningPool("web", "")
	run := h.wait(newClone(t).commit(time.Now().Add(10*time.Second), h.web(2), cluster, h.web(3)).lastChange()...)
	run.PrintsLine(phrase.OlderThanManifest, "spec.replicas")
	throughout(t, run)
	h.scaleWeb(3)
	succeedsWithoutWarning(t, run)
}

func testPoolJustAdded(t *testing.T, h *hosted) {
	cluster := h.plainCluster("")
	h.deliver(cluster)
	h.wait(h.repository(h.web(2), h.web(3))...).Exits(2) // every commit has the pool

	run := h.wait(h.repository(cluster, h.web(2), h.web(3))...)
	run.PrintsLine("MachineDeployment/web", phrase.NotCreated)
	h.scaleWeb(3)
	succeedsWithoutWarning(t, run)
}

func testPoolPatchedWhileWaiting(t *testing.T, h *hosted) {
	_, pool := h.runningPool("web", "")
	run := h.wait(h.repository(h.web(2), h.web(5))...)
	throughout(t, run, func() {
		require.NoError(t, h.client.Patch(t.Context(), h.decode(pool), h.mergePatch("spec: {replicas: 3}"), client.FieldOwner("kubectl-patch")))
		h.counts("web", 3, 3, 3)
	})
	h.scaleWeb(5)
	succeedsWithoutWarning(t, run)
}

// testValueThatALaterCommitRestores has four quick merges, of which the last restores the first.
func testValueThatALaterCommitRestores(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	written := h.get("MachineDeployment", "web").GetCreationTimestamp().Time
	changeOf := func(merged time.Time) []string {
		fetched := newClone(t).commit(merged, h.web(2), h.web(3), h.web(4), h.web(2))
		fetched.git(time.Now(), "checkout", "--detach", "HEAD^")
		return fetched.lastChange()
	}

	run := h.wait(changeOf(written.Add(-10 * time.Minute))...)
	run.Exits(0)
	requireWarning(t, run, phrase.Overtaken, phrase.CommitHasValues)

	// So soon after the merges, the tool may still be applying the first.
	run = h.wait(changeOf(written.Add(-time.Second))...)
	run.Prints(phrase.AtEitherCommit)
	throughout(t, run, func() { h.scaleWeb(3) })
	h.scaleWeb(4)
	succeedsWithoutWarning(t, run)
}

// testTimeoutDuringTheSearch has a change that the search would find to be overtaken.
func testTimeoutDuringTheSearch(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	change := newClone(t).commit(time.Now().Add(-time.Hour), h.web(3), h.web(4)).lastChange()
	run := h.wait(append(change, "--timeout", "1ms")...)
	run.Exits(3)
	run.PrintsLine("search-timeout/web", phrase.SearchTimedOut)
}

func testOvertakenInAShallowDirtyClone(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	shallowClone := func(base time.Time) clone {
		origin := newClone(t).commit(base, h.web(1), h.web(3)).commit(time.Now().Add(-10*time.Minute), h.web(4))
		c := clone{t, t.TempDir()}
		c.git(time.Now(), "clone", "--depth=2", "file://"+origin.dir, ".")
		require.NoError(t, os.WriteFile(filepath.Join(c.dir, "fleet.yaml"), []byte("# touched by the job\n"+h.web(4)), 0o600))
		return c
	}

	run := h.wait(shallowClone(time.Now().Add(-24 * time.Hour)).lastChange()...)
	run.Exits(0)
	requireWarning(t, run, phrase.Overtaken, phrase.AppliedAfterCommit)

	run = h.wait(shallowClone(time.Now().Add(-11 * time.Minute)).lastChange()...)
	run.Prints(phrase.ShallowClone)
	throughout(t, run)
}

// testRevertAfterTheSync has a delivery tool that shows no revision.
func testRevertAfterTheSync(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	run := h.wait(h.repository(h.web(2), h.web(3))...)
	throughout(t, run, func() { h.deliver(h.deployment("web", "", 3, "v1.32.1")) })
	h.scaleWeb(2)
	requireRolledBack(t, run, "spec.replicas")
}

// testRevertBeforeTheStart waits for a change that never shows, and for the commit that takes it back.
func testRevertBeforeTheStart(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	fetched := newClone(t).commit(time.Now().Add(time.Hour), h.web(2), h.web(3), h.web(2))
	run := h.wait(fetched.lastChange()...)
	run.Exits(0)
	run.PrintsLine(phrase.SyncInvisible, "spec.replicas")

	fetched.git(time.Now(), "checkout", "--detach", "HEAD^")
	run = h.wait(fetched.lastChange()...)
	run.Prints(phrase.RevertedLater)
	throughout(t, run)
}

func testNodeConfigWithoutItsPool(t *testing.T, h *hosted) {
	config := func(argument string) string {
		return fmt.Sprintf(`{apiVersion: v1, kind: ConfigMap, metadata: {name: kernel, namespace: %s},
data: {config: "{apiVersion: machineconfiguration.openshift.io/v1, kind: MachineConfig, spec: {kernelArguments: [%s]}}"}}`, h.namespace, argument)
	}
	change := h.repository(config("nosmt"), config("quiet"))
	run := h.waitJSON(change...)
	run.Exits(2)
	run.PrintsLine("ConfigMap node-config/kernel", "--context")

	h.deliver(config("nosmt"))
	run = h.waitJSON(change...)
	run.Exits(0)
	run.Prints("ConfigMap node-config/kernel")
	requireStates(t, run, poolStates{})

	h.edit("NodePool", "spec: {config: [{name: kernel}]}")
	h.observePool("")
	run = h.waitJSON(change...)
	run.PrintsLine("ConfigMap/kernel", "data.config", phrase.NotApplied)
	h.deliver(config("quiet"))
	h.observePool("UpdatingConfig")
	h.deploy("bbbb2222", "4.18.5")
	throughout(t, run, func() { h.count(3, 1, 2) })
	h.count(2, 2, 2)
	h.complete("bbbb2222", "4.18.5")
	h.waitsFor(run, gracePeriod)
	run.Exits(0)
	requireStates(t, run, poolStates{"workers": "Healthy"})
}

func testPoolBesideARemoteChart(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	chart := func(version string) string {
		return h.manifest("HelmRelease", "cert-manager", "", "chart: {spec: {chart: cert-manager, version: "+version+", sourceRef: {kind: HelmRepository, name: charts}}}")
	}
	run := h.waitJSON(h.repository(h.web(2)+chart("1.17.0"), h.web(3)+chart("1.18.0"))...)
	throughout(t, run)
	h.scaleWeb(3)
	run.Exits(2)
	requireStates(t, run, poolStates{"web": "Healthy"})
	run.PrintsLine(`"type":"result"`, "HelmRelease unevaluated/cert-manager")
}
