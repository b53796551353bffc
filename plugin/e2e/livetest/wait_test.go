package livetest

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
)

// gracePeriod is what wait gives a failing pool, the HyperShift operator, and a commit that it cannot see arrive.
const gracePeriod = 30 * time.Second

func TestWaitAndMetrics(t *testing.T) {
	t.Parallel()
	p := startOwn(t)
	p.installSceneKinds(t)
	account := p.account(t, "pipeline", "explain-no-secrets", "wait")
	scenes := map[string]func(*testing.T, *hosted){
		"release": testNewRelease, "hostedcluster": testHostedClusterEdit, "stuck": testStuckPool, "repair": testRepairingEdit,
		"deletion": testDeletion, "endings": testEndings, "watch": testWatchJSON, "metrics": testMetrics,
		"selector-loop": testSelectorLoop,
	}
	maps.Copy(scenes, changeScenes)
	maps.Copy(scenes, arrivalScenes)
	maps.Copy(scenes, repairScenes)
	maps.Copy(scenes, rollbackScenes)
	maps.Copy(scenes, stoppedScenes)
	maps.Copy(scenes, editScenes)
	maps.Copy(scenes, predictedScenes)
	maps.Copy(scenes, revisionScenes)
	// These mostly sleep, so all run at once, however few processors there are.
	var all sync.WaitGroup
	for name, test := range scenes {
		all.Go(func() { t.Run(name, func(t *testing.T) { test(t, p.hosted(t, name, account.Config())) }) })
	}
	all.Wait()
	t.Run("restart", func(t *testing.T) {
		text, err := account.KubeConfig()
		require.NoError(t, err)
		file := filepath.Join(t.TempDir(), "kubeconfig")
		require.NoError(t, os.WriteFile(file, text, 0o600))
		testRestart(t, p.hosted(t, "restart", account.Config()), file)
	})
}

// throughout requires that the command runs at the start and after each step.
func throughout(t *testing.T, run *waittest.Run, steps ...func()) {
	t.Helper()
	require.True(t, run.Running(), run.Output())
	for i, step := range steps {
		step()
		require.True(t, run.Running(), "after step %d:\n%s", i+1, run.Output())
	}
}

func testNewRelease(t *testing.T, h *hosted) {
	h.waitJSON().Exits(0)
	h.edit("NodePool", "spec: {release: {image: %q}}", fmt.Sprintf(releaseImage, "4.18.9"))
	run := h.waitJSON("workers")
	throughout(t, run,
		func() { h.observePool("UpdatingVersion") },
		func() { h.deploy("bbbb2222", "4.18.9") },
		func() { h.count(3, 1, 2) },
		func() { h.count(2, 2, 1) },
	)
	h.count(2, 2, 2)
	h.complete("bbbb2222", "4.18.9")
	run.Exits(0)
	requireStates(t, run, poolStates{"workers": "Healthy"})
}

// testHostedClusterEdit changes the proxy, for which the operator sets no Updating condition.
func testHostedClusterEdit(t *testing.T, h *hosted) {
	h.edit("HostedCluster", "spec: {configuration: {proxy: {httpProxy: 'http://proxy.example.com'}}}")
	run := h.wait("hc/shop")
	throughout(t, run,
		h.observeCluster,
		func() { h.observePool("") },
		func() { h.deploy("cccc3333", "4.18.5") },
		func() { h.count(3, 1, 2) },
	)
	h.count(2, 2, 2)
	h.complete("cccc3333", "4.18.5")
	h.waitsFor(run, gracePeriod)
	run.Exits(0)
}

func testStuckPool(t *testing.T, h *hosted) {
	h.refuseReleaseSince(h.clock.Now())
	h.waitJSON("--timeout", "1ms").Exits(3) // too fresh for a failure, but no success
	h.refuseRelease()
	h.waitJSON("--timeout", "1ms", "--keep-waiting").Exits(3)
	run, patient := h.waitJSON(), h.waitJSON("--keep-waiting")
	throughout(t, patient)
	h.waitsFor(run, gracePeriod)
	run.Exits(1)
	requireStates(t, run, poolStates{"workers": "Stuck"})
	run.PrintsLine("manifest unknown", "explain nodepool/workers -n stuck")
	require.True(t, patient.Running(), patient.Output())
	h.observePool("")
	patient.Exits(0)
}

func testRepairingEdit(t *testing.T, h *hosted) {
	h.refuseRelease()
	h.wait("--timeout", "1ms").Exits(1)
	h.edit("HostedCluster", "spec: {pullSecret: {name: renewed}}")
	run := h.wait("--timeout", "1ms")
	run.Exits(3)
	run.PrintsLine("HostedCluster/shop", phrase.GenerationUnseen)
}

func testDeletion(t *testing.T, h *hosted) {
	h.edit("NodePool", "metadata: {finalizers: [hypershift.openshift.io/finalizer]}")
	require.NoError(t, h.client.Delete(t.Context(), h.object("NodePool")))
	run := h.waitJSON("np/workers")
	throughout(t, run, func() { require.NoError(t, h.client.Delete(t.Context(), h.object("MachineDeployment"))) })
	h.edit("NodePool", "metadata: {finalizers: null}")
	run.Exits(0)
	requireStates(t, run, poolStates{"workers": gone})
}

func testEndings(t *testing.T, h *hosted) {
	for selection, want := range map[string]string{"worker": "workers", "-l=team=none": h.namespace, "cluster/other": "other"} {
		run := h.wait(selection)
		run.Exits(2)
		require.Contains(t, run.Output(), want)
	}
	h.count(2, 2, 1)
	run := h.wait("--timeout", "1s")
	run.Exits(3)
	_, result, _ := strings.Cut(run.Output(), phrase.TimedOut)
	require.Contains(t, result, "NodePool endings/workers Progressing", run.Output())

	run = h.wait("-o", "json")
	throughout(t, run)
	run.Interrupt()
	run.Exits(2)
	got := events(t, run.Output())
	require.Len(t, got, 2, "one line for the one state, and the result:\n%s", run.Output())
	require.NotEmpty(t, got[0].WaitingFor)
	got[0].WaitingFor = ""
	require.Equal(t, event{Type: "pool", Name: "workers", Health: "Progressing", Desired: 2, Available: 1}, got[0])
	require.Equal(t, event{Type: "result", ExitCode: new(2)}, got[1])
}

func testWatchJSON(t *testing.T, h *hosted) {
	run := h.start("explain", "--watch", "--interval", "1s", "-o", "json")
	run.Prints(`"health":"Healthy"`)
	h.refuseRelease()
	run.Prints(`"health":"Stuck"`)
	require.NoError(t, h.client.Delete(t.Context(), h.object("NodePool")))
	run.Prints(`"type":"gone"`)
	run.Interrupt()
	run.Exits(0)
	got := events(t, run.Output())
	require.Len(t, got, 3, run.Output())
	require.Equal(t, "ValidationFailed", got[1].Cause.Reason)
}

func testRestart(t *testing.T, h *hosted, kubeconfig string) {
	start := func(args ...string) *waittest.Run {
		return waittest.Start(t, plugin.Main, nil, append(args, "-n", h.namespace, "--kubeconfig", kubeconfig)...)
	}
	h.count(2, 2, 1)
	run := start("wait", "-o", "json", "--interval", "100ms")
	exporter := start("explain", "--watch", "-o", "json", "--interval", "1s", "--metrics-address", "127.0.0.1:0")
	run.Prints("Progressing")
	address := metricsAddress(t, exporter)
	eventuallyServes(t, address+"/metrics", `health="Progressing"`)

	server := h.env.ControlPlane.GetAPIServer()
	require.NoError(t, server.Stop())
	run.Prints("connection refused")
	start("wait").Exits(2)
	page := eventuallyServes(t, address+"/metrics", "rollout_pin_read_success 0")
	require.NotContains(t, page, "rollout_pin_pool_")
	require.NotContains(t, page, "timestamp_seconds 0\n")
	eventuallyServes(t, address+"/readyz", "")
	require.NoError(t, server.Start())

	eventuallyServes(t, address+"/metrics", `health="Progressing"`)
	require.False(t, run.Ended(), run.Output())
	h.count(2, 2, 2)
	run.Exits(0)
	requireNoEvent(t, run, gone)
	requireNoEvent(t, exporter, gone)
}
