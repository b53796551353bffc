package livetest

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
)

// repairScenes have a change whose base is not applied, or whose rollout hangs.
var repairScenes = map[string]func(*testing.T, *hosted){
	"repair-template": testForgottenTemplate, "repair-field": testPoolThatWasRefused, "repair-surge": testRolloutWithoutRoom,
	"repair-refused-template": testTemplateThatWasRefused, "repair-build": testBaseThatDoesNotBuild,
	"repair-beside":  testPoolBesideARefusedOne,
	"behind-cluster": testClusterJustAdded, "behind-for-hours": testPoolAddedHoursAgo,
}

// machineTemplate is the template that the pools of the Cluster plain name, for a provider.
func (h *hosted) machineTemplate(provider, spec string) string {
	return h.manifest(provider+"MachineTemplate", "workers", "", "template: {spec: {"+spec+"}}")
}

// finishesRollout requires that the command lasts as long as the replacement of the two machines of web.
func finishesRollout(t *testing.T, h *hosted, run *waittest.Run) {
	t.Helper()
	throughout(t, run, func() { h.counts("web", 3, 1, 2) })
	h.counts("web", 2, 2, 2)
	run.Exits(0)
	requireStates(t, run, poolStates{"web": "Healthy"})
}

func testForgottenTemplate(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	h.counts("web", 3, 1, 2)
	template := h.machineTemplate("Docker", "customImage: node")

	run := h.waitJSON(h.repository(h.web(2), h.web(2)+template)...)
	run.PrintsLine("DockerMachineTemplate/workers", phrase.NotCreated)
	h.deliver(template)
	finishesRollout(t, h, run)
}

func testPoolThatWasRefused(t *testing.T, h *hosted) {
	cluster := h.plainCluster("")
	h.deliver(cluster)
	refused := textedit.First(h.web(2), "clusterName: plain, replicas", "replicas")

	run := h.wait(h.repository(cluster, refused, h.web(2))...)
	run.PrintsLine("MachineDeployment/web", phrase.NotCreated)
	throughout(t, run, func() { h.deliver(h.deployment("web", "", 2, "v1.32.1")) })
	h.counts("web", 2, 2, 2)
	run.Exits(0)
	require.Empty(t, warningsWith(run, "repair-field/web"), "the repair counts as refused")
}

// testPoolBesideARefusedOne has a base that also upgrades web, and that was refused as a whole.
func testPoolBesideARefusedOne(t *testing.T, h *hosted) {
	cluster, old := h.runningPool("web", "")
	changed := h.deployment("web", "", 2, "v1.32.2")
	gpu := h.deployment("gpu", "", 1, "v1.32.2")
	refused := textedit.First(gpu, "clusterName: plain, replicas", "replicas")

	run := h.waitJSON(h.repository(cluster+old, cluster+changed+refused, cluster+changed+gpu)...)
	run.Prints(phrase.IncludesLaterCommits)
	throughout(t, run,
		func() { h.deliver(changed, gpu) },
		func() { h.counts("gpu", 1, 1, 1) },
	)
	h.counts("web", 2, 2, 2)
	run.Exits(0)
	requireStates(t, run, poolStates{"web": "Healthy", "gpu": "Healthy"})
}

// testTemplateThatWasRefused has an edit that check takes for one of an immutable template.
func testTemplateThatWasRefused(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	h.counts("web", 3, 1, 2)
	fleet := func(spec string) string {
		return textedit.First(h.web(2), "DockerMachineTemplate", "AWSMachineTemplate") + h.machineTemplate("AWS", spec)
	}

	run := h.waitJSON(h.repository(fleet("sshKeyName: a"), fleet("sshKeyName: a, instanceType: m7i.large"))...)
	run.PrintsLine("AWSMachineTemplate/workers", phrase.NotCreated)
	h.deliver(h.machineTemplate("AWS", "sshKeyName: a, instanceType: m7i.large"))
	finishesRollout(t, h, run)

	// The template exists, so this edit never arrives.
	h.waitJSON(h.repository(fleet("instanceType: m7i.large"), fleet("instanceType: m8i.large"))...).Exits(0)
}

func testRolloutWithoutRoom(t *testing.T, h *hosted) {
	cluster, old := h.runningPool("web", "")
	h.counts("web", 3, 1, 2)
	const deleteFirst = "rollout: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}, "
	changed := textedit.First(old, "replicas:", deleteFirst+"replicas:")

	run := h.waitJSON(h.repository(cluster+old, cluster+changed)...)
	run.Prints("maxSurge")
	h.deliver(changed)
	finishesRollout(t, h, run)
}

func testBaseThatDoesNotBuild(t *testing.T, h *hosted) {
	cluster, _ := h.runningPool("web", "")
	const builds = "resources: [fleet.yaml]"
	for i, broken := range []struct{ kustomization, suffix string }{
		{kustomization: builds, suffix: "---\nkind: [\n"},
		{kustomization: "resources: [fleet.yaml, missing.yaml]"},
	} {
		old := h.deployment("web", "", 2, fmt.Sprint("v1.32.", i+1))
		changed := h.deployment("web", "", 2, fmt.Sprint("v1.32.", i+2))
		c := newClone(t)
		commit := func(kustomization, manifests string) {
			require.NoError(t, os.WriteFile(filepath.Join(c.dir, "kustomization.yaml"), []byte(kustomization), 0o600))
			c.commit(time.Now(), manifests)
		}
		commit(builds, cluster+old)
		commit(broken.kustomization, cluster+changed+broken.suffix)
		commit(builds, cluster+changed)

		run := h.waitJSON(c.lastChange()...)
		run.PrintsLine("spec.template.spec.version", phrase.NotApplied)
		h.deliver(changed)
		finishesRollout(t, h, run)
	}
}

func testClusterJustAdded(t *testing.T, h *hosted) {
	c := newClone(t).commit(time.Now().Add(-time.Minute), "# nothing yet\n", h.web(2)).commit(time.Now(), h.web(3))
	run := h.wait(c.lastChange()...)
	run.Prints("--context")
	throughout(t, run,
		func() { h.deliver(h.plainCluster("")) },
		func() { h.scaleWeb(2) },
	)
	h.scaleWeb(3)
	run.Exits(0)
}

func testPoolAddedHoursAgo(t *testing.T, h *hosted) {
	cluster := h.plainCluster("")
	h.deliver(cluster)
	c := newClone(t).commit(time.Now().Add(-2*time.Hour), cluster, cluster+h.deployment("web", "", 2, "v1.99.0"))

	run := h.wait(c.commit(time.Now(), h.web(2)).lastChange()...)
	run.PrintsLine("MachineDeployment/web", phrase.NotCreated)
	throughout(t, run)
	h.scaleWeb(2)
	succeedsWithoutWarning(t, run)
}
