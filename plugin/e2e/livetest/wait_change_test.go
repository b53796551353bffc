package livetest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

var changeScenes = map[string]func(*testing.T, *hosted){
	"change": testChange, "change-overtaken": testOvertakenChange, "change-new": testNewPool, "change-deletion": testDeletedPool,
	"change-paused": testChangeOfAPausedPool, "change-secret": testChangeOfASecret, "change-refusals": testChangesThatCannotBeFollowed,
	"change-watched": testChangeWhileWatching, "change-on-delete": testChangeOfAnOnDeletePool, "change-patched": testRemovalByAToolThatPatches,
	"change-refused": testRefusedEditOfATemplate, "change-namesakes": testPoolOfSeveralManagementClusters,
	"prod": testExampleOfTheManual,
}

// runningPool is the Cluster plain with a Healthy pool.
func (h *hosted) runningPool(name, metadata string) (cluster, pool string) {
	cluster, pool = h.plainCluster(""), h.deployment(name, metadata, 2, "v1.32.1")
	h.deliver(cluster, pool)
	h.counts(name, 2, 2, 2)
	return cluster, pool
}

func testChange(t *testing.T, h *hosted) {
	cluster, old := h.runningPool("web", autoscaler)
	other := h.deployment("other", "", 2, "v1.32.1")
	h.deliver(other) // it never gets a status, and is not waited for
	run := h.waitJSON(h.repository(cluster+old+other, cluster+h.deployment("web", autoscaler, 3, "v1.32.2")+other)...)
	run.PrintsLine("MachineDeployment/web", "spec.template.spec.version", phrase.NotApplied)
	throughout(t, run,
		func() { h.deliver(h.deployment("web", autoscaler, 2, "v1.32.2")) },
		func() { h.counts("web", 3, 1, 2) },
	)
	h.counts("web", 2, 2, 2)
	run.Exits(0)
	requireStates(t, run, poolStates{"web": "Healthy"})
	require.Empty(t, run.Warnings())

	run = h.waitJSON(h.repository(cluster+old+other, "# a comment\n"+cluster+old+other)...)
	run.Exits(0)
	run.Prints(phrase.NoPoolChanges)

	run = h.waitJSON(append(h.repository(cluster+old, cluster+other), "-l", "team=none")...)
	run.Exits(2)
	run.PrintsLine("--selector", "team=none", "MachineDeployment change/other")

	run = h.waitJSON(append(h.repository(cluster+old, cluster+old+other), "--timeout", "1ms")...)
	run.Exits(3)
	run.PrintsLine(`"type":"result"`, "MachineDeployment change/other")
}

// testExampleOfTheManual compares the output of wait in docs/guides/wait.md, apart from the times.
func testExampleOfTheManual(t *testing.T, h *hosted) {
	cluster := h.plainCluster("")
	old := h.deployment("web", "", 2, "v1.32.0")
	h.deliver(cluster, old)
	h.counts("web", 2, 2, 2)

	changed := h.deployment("web", "", 2, "v1.32.2")
	run := h.wait(h.repository(cluster+old, cluster+changed)...)
	throughout(t, run,
		func() { h.deliver(changed) },
		func() { h.counts("web", 3, 1, 2) },
	)
	h.counts("web", 2, 2, 2)
	run.Exits(0)

	manual, err := os.ReadFile("../../../docs/guides/wait.md")
	require.NoError(t, err)
	_, example, _ := strings.Cut(string(manual), "```text\n")
	example, _, _ = strings.Cut(example, "```")
	require.NotEmpty(t, example)

	// A reading in the middle of a step adds a line.
	rest := run.Output()
	for line := range strings.Lines(regexp.MustCompile(`(?m)^\S+Z `).ReplaceAllString(example, "")) {
		var found bool
		_, rest, found = strings.Cut(rest, line)
		require.True(t, found, "%s is not in:\n%s", line, run.Output())
	}
}

// testChangeWhileWatching has an interval that never passes.
func testChangeWhileWatching(t *testing.T, h *hosted) {
	h.watch = true
	cluster, old := h.runningPool("web", "")
	changed := h.deployment("web", "", 3, "v1.32.1")
	run := h.wait(append(h.repository(cluster+old, cluster+changed), "--interval", "1h")...)
	run.PrintsLine("spec.replicas", phrase.NotApplied)
	h.deliver(changed)
	run.PrintsLine("MachineDeployment/web", phrase.GenerationUnseen)
	require.False(t, run.Ended(), run.Output())
	h.counts("web", 3, 3, 3)
	run.Exits(0)
	require.NotContains(t, run.Output(), "warning:")
}

func testOvertakenChange(t *testing.T, h *hosted) {
	cluster, old := h.runningPool("web", "")
	run := h.wait(h.repository(cluster+old, cluster+h.deployment("web", "", 3, "v1.32.1"))...)
	throughout(t, run, func() { h.deliver(h.deployment("web", "", 4, "v1.32.1")) })
	h.counts("web", 4, 4, 4)
	run.Exits(0)
	requireWarning(t, run, phrase.Overtaken, phrase.NeitherValue, "spec.replicas")
}

func testNewPool(t *testing.T, h *hosted) {
	cluster, pool := h.plainCluster(""), h.deployment("web", "", 2, "v1.32.1")
	run := h.wait(h.repository("# nothing yet\n", cluster+pool)...)
	throughout(t, run, func() { h.deliver(cluster) }, func() { h.deliver(pool) })
	h.counts("web", 2, 2, 2)
	run.Exits(0)
	run.PrintsLine("MachineDeployment/web", phrase.NotCreated)
}

func testDeletedPool(t *testing.T, h *hosted) {
	cluster, pool := h.runningPool("web", "")
	change := h.repository(cluster+pool, cluster)
	run := h.waitJSON(change...)
	throughout(t, run)
	h.remove(pool)
	run.Exits(0)
	requireStates(t, run, poolStates{"web": gone})
	h.waitJSON(change...).Exits(0)
	h.remove(cluster)
	h.waitJSON(change...).Exits(2) // the change keeps the Cluster
	h.waitJSON(h.repository(cluster+pool, "# nothing is left\n")...).Exits(0)

	elsewhere := *h
	// Every cluster has the namespace default.
	for _, namespace := range []string{"elsewhere", "default"} {
		elsewhere.namespace = namespace
		cluster = elsewhere.plainCluster("")
		for _, left := range []string{cluster, "# nothing is left\n"} {
			run = elsewhere.wait(h.repository(cluster+elsewhere.deployment("web", "", 2, "v1.32.1"), left)...)
			run.Exits(2)
			run.PrintsLine("the change deletes", namespace+"/", "--context") // It names the pool, or the Cluster if that goes too.
		}
	}
}

func testChangeOfAPausedPool(t *testing.T, h *hosted) {
	const paused = `annotations: {cluster.x-k8s.io/paused: ""}`
	cluster, old := h.runningPool("web", paused)
	changed := h.deployment("web", paused, 2, "v1.32.2")
	run := h.waitJSON(h.repository(cluster+old, cluster+changed)...)
	throughout(t, run)
	h.deliver(changed)
	run.Exits(0)
	requireStates(t, run, poolStates{"web": "Suspended"})
	run.PrintsLine(phrase.LeftWaiting, "change-paused/web")
}

func testChangeOfAnOnDeletePool(t *testing.T, h *hosted) {
	pool := func(version string) string {
		return textedit.First(h.deployment("web", "", 2, version), "replicas:", "rollout: {strategy: {type: OnDelete}}, replicas:")
	}
	cluster := h.plainCluster("")
	h.deliver(cluster, pool("v1.32.0"))
	h.counts("web", 2, 2, 2)
	run := h.wait(h.repository(cluster+pool("v1.32.0"), cluster+pool("v1.32.1"))...)
	throughout(t, run, func() { h.deliver(pool("v1.32.1")) })
	h.mergeStatus("MachineDeployment", "web", "observedGeneration: GENERATION, upToDateReplicas: 0")
	run.Exits(0)
	run.Prints(phrase.LeftWaiting)
}

// testRemovalByAToolThatPatches has a Cluster that only the topology controller applies on the
// server side. That it does not own a removed field says nothing about the removal.
func testRemovalByAToolThatPatches(t *testing.T, h *hosted) {
	cluster, pool := h.plainCluster("paused: true"), h.deployment("web", "", 2, "v1.32.1")
	require.NoError(t, h.client.Create(t.Context(), h.decode(cluster), client.FieldOwner("fleetagent")))
	h.applyAs("capi-topology", h.plainCluster("infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: plain}"))
	h.deliver(pool)
	h.counts("web", 2, 2, 2)
	run := h.waitJSON(h.repository(cluster+pool, h.plainCluster("")+pool)...)
	run.PrintsLine("spec.paused", phrase.NotApplied)
	require.NoError(t, h.client.Patch(t.Context(), h.decode(cluster), h.mergePatch("spec: {paused: null}"), client.FieldOwner("fleetagent")))
	run.Exits(0)
	requireStates(t, run, poolStates{"web": "Healthy"})
}

func testChangeOfASecret(t *testing.T, h *hosted) {
	manifests := func(key string) string {
		return fmt.Sprintf(`
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: shop, namespace: %[1]s}
spec: {platform: {type: AWS}, release: {image: %[2]q}, sshKey: {name: ssh}}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers, namespace: %[1]s}
spec: {clusterName: shop, replicas: 2, platform: {type: AWS}, management: {upgradeType: Replace}, release: {image: %[2]q}}
---
{apiVersion: v1, kind: Secret, metadata: {name: ssh, namespace: %[1]s}, stringData: {id_rsa.pub: %[3]s}}
`, h.namespace, fmt.Sprintf(releaseImage, "4.18.5"), key)
	}
	run := h.wait(h.repository(manifests("first-key"), manifests("second-key"))...)
	run.PrintsLine(phrase.AwaitsReaction, "5m0s")
	throughout(t, run, func() {
		h.observePool("UpdatingConfig")
		h.deploy("bbbb2222", "4.18.5")
		h.count(3, 1, 2)
	})
	h.count(2, 2, 2)
	h.complete("bbbb2222", "4.18.5")
	run.Exits(0)
	run.Prints(phrase.Reacted)
	require.NotContains(t, run.Output(), "-key")
}

func testRefusedEditOfATemplate(t *testing.T, h *hosted) {
	fleet := func(instanceType string) string {
		return textedit.First(h.web(2), "DockerMachineTemplate", "AWSMachineTemplate") + fmt.Sprintf(`---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata: {name: workers, namespace: %s}
spec: {template: {spec: {instanceType: %s}}}
`, h.namespace, instanceType)
	}
	run := h.wait(h.repository(fleet("m6i.large"), fleet("m7i.large"))...)
	run.Exits(0)
	requireWarning(t, run, "AWSMachineTemplate change-refused/workers")
}

func testPoolOfSeveralManagementClusters(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	change := func(east, west int) []string {
		c := newClone(t)
		for _, sizes := range []map[string]int{{"east": 2, "west": 2}, {"east": east, "west": west}} {
			for folder, size := range sizes {
				require.NoError(t, os.MkdirAll(filepath.Join(c.dir, folder), 0o700))
				require.NoError(t, os.WriteFile(filepath.Join(c.dir, folder, "pool.yaml"), []byte(h.web(size)), 0o600))
				require.NoError(t, os.WriteFile(filepath.Join(c.dir, folder, "kustomization.yaml"), []byte("resources: [pool.yaml]"), 0o600))
			}
			c.commit(time.Now(), "# nothing\n")
		}
		return c.lastChange()
	}

	for _, west := range []int{2, 4} {
		run := h.waitJSON(change(3, west)...)
		run.Exits(2)
		require.Regexp(t, `--filename.*(east|west)`, run.Output())
	}

	run := h.waitJSON(change(3, 3)...)
	throughout(t, run)
	h.scaleWeb(3)
	run.Exits(0)
	requireStates(t, run, poolStates{"web": "Healthy"})
}

func testChangesThatCannotBeFollowed(t *testing.T, h *hosted) {
	cluster, pool := h.plainCluster(""), h.deployment("web", "", 2, "v1.32.1")
	release := h.manifest("HelmRelease", "pools", "", "chart: {spec: {chart: pools, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}")
	change := h.repository(cluster+pool, cluster+h.deployment("web", "", 3, "v1.32.1"))
	for want, args := range map[string][]string{
		"change-refusals/web":               change,
		phrase.NamesWithFiles:               append([]string{"md/web"}, change...),
		"--revision":                        append([]string{"--revision", "abc1234"}, change...),
		"--fetch":                           {"--fetch"},
		"HelmRelease change-refusals/pools": h.repository(release, textedit.First(release, "1.0.0", "2.0.0")),
	} {
		run := h.wait(args...)
		run.Exits(2)
		require.Contains(t, run.Output(), want)
	}
}
