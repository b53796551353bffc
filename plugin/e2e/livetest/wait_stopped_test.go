package livetest

import (
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
)

// stoppedScenes have a change that does not reach all machines.
var stoppedScenes = map[string]func(*testing.T, *hosted){
	"stopped-pause": testPauseByHand, "stopped-pause-git": testPauseOfTheChange, "stopped-pause-later": testPauseOfALaterPush,
	"stopped-console": testUndoInAConsole, "stopped-flux-base": testFluxBackAtTheBase, "stopped-flux-head": testFluxStillAtHead,
	"stopped-flux-later": testFluxAtAnUnfetchedRevert, "stopped-deleted": testDeletionByHand, "stopped-no-base": testAdviceWithoutABase,
	"stopped-pause-annotated": testPauseBelowAnAnnotatedCluster,
}

const pauseAnnotation = `annotations: {cluster.x-k8s.io/paused: ""}`

func (c clone) id(ref string) string {
	out, err := exec.CommandContext(c.t.Context(), "git", "-C", c.dir, "rev-parse", ref).Output()
	require.NoError(c.t, err)
	return strings.TrimSpace(string(out))
}

func (h *hosted) webAt(version string) string { return h.deployment("web", "", 2, version) }

func (h *hosted) patchAs(manager, kind, name, patch string) {
	require.NoError(h.t, h.client.Patch(h.t.Context(), h.get(kind, name), h.mergePatch(patch), client.FieldOwner(manager)))
}

// fluxApplies records the attempt before it writes the pool, as Flux does.
func (h *hosted) fluxApplies(commit, version string) {
	h.mergeStatus("Kustomization", "pools", "lastAttemptedRevision: 'main@sha1:%s'", commit)
	h.applyAs("kustomize-controller", h.webAt(version))
}

// halfwayUnderFlux waits for an upgrade that has replaced one machine.
func (h *hosted) halfwayUnderFlux() (clone, *waittest.Run) {
	cluster := h.poolOf("kustomize-controller")
	h.deliver(h.kustomization("pools", "fleet"))
	h.patchAs("labeller", "MachineDeployment", "web", "metadata: {"+h.by("kustomize", "pools")+"}")
	c := newClone(h.t).commit(time.Now(), cluster+h.webAt("v1.32.1"), cluster+h.webAt("v1.32.2"))

	run := h.waitJSON(c.lastChange()...)
	throughout(h.t, run,
		func() { h.fluxApplies(c.id("HEAD"), "v1.32.2") },
		func() { h.counts("web", 3, 1, 2) },
	)
	return c, run
}

func testPauseByHand(t *testing.T, h *hosted) {
	_, run := h.halfwayUnderFlux()
	throughout(t, run,
		func() { h.patchAs("kubectl-annotate", "MachineDeployment", "web", "metadata: {"+pauseAnnotation+"}") },
		func() { h.patchAs("kubectl-patch", "Cluster", "plain", "spec: {paused: true}") },
		func() { h.patchAs("kubectl-annotate", "MachineDeployment", "web", "metadata: {annotations: null}") },
		func() { h.patchAs("kubectl-patch", "Cluster", "plain", "spec: {paused: null}") },
	)
	run.Prints(phrase.PauseNotInGit)

	h.counts("web", 2, 2, 2)
	run.Exits(0)
	requireStates(t, run, poolStates{"web": "Healthy"})
}

// The annotation of a Cluster pauses no plain pool, so the pool's own pause is a new one.
func testPauseBelowAnAnnotatedCluster(t *testing.T, h *hosted) {
	cluster, old := h.runningPool("web", "")
	h.patchAs("kubectl-annotate", "Cluster", "plain", "metadata: {"+pauseAnnotation+"}")
	changed := h.webAt("v1.32.2")

	run := h.wait(h.repository(cluster+old, cluster+changed)...)
	throughout(t, run,
		func() { h.deliver(changed) },
		func() { h.counts("web", 3, 1, 2) },
		func() { h.patchAs("kubectl-annotate", "MachineDeployment", "web", "metadata: {"+pauseAnnotation+"}") },
	)
	run.Prints(phrase.PauseNotInGit)
}

func testPauseOfTheChange(t *testing.T, h *hosted) {
	cluster, old := h.runningPool("web", "")
	changed := h.deployment("web", pauseAnnotation, 2, "v1.32.2")
	run := h.wait(h.repository(cluster+old, cluster+changed)...)
	throughout(t, run)

	h.deliver(changed)
	run.Exits(0)
	run.Prints(phrase.LeftWaiting)
}

func testPauseOfALaterPush(t *testing.T, h *hosted) {
	cluster, old := h.runningPool("web", "")
	changed := h.webAt("v1.32.2")
	paused := h.plainCluster("paused: true")
	c := newClone(t).commit(time.Now(), cluster+old, cluster+changed, paused+changed)
	c.git(time.Now(), "checkout", "--detach", "HEAD^")
	run := h.wait(c.lastChange()...)
	throughout(t, run, func() { h.deliver(changed) }, func() { h.counts("web", 3, 1, 2) })

	h.deliver(paused)
	run.Exits(0)
	run.Prints(phrase.LeftWaiting)
}

func (h *hosted) requireRollback(run *waittest.Run) {
	h.t.Helper()
	h.counts("web", 2, 2, 2)
	requireRolledBack(h.t, run, "spec.template.spec.version")
}

func testUndoInAConsole(_ *testing.T, h *hosted) {
	_, run := h.halfwayUnderFlux()
	h.patchAs("Mozilla", "MachineDeployment", "web", "spec: {template: {spec: {version: v1.32.1}}}")
	h.requireRollback(run)
}

func testFluxBackAtTheBase(_ *testing.T, h *hosted) {
	c, run := h.halfwayUnderFlux()
	h.fluxApplies(c.id("HEAD^"), "v1.32.1")
	h.requireRollback(run)
}

// testFluxStillAtHead is what a patch in the Kustomization, or an edit of its variables, looks like.
func testFluxStillAtHead(_ *testing.T, h *hosted) {
	c, run := h.halfwayUnderFlux()
	h.fluxApplies(c.id("HEAD"), "v1.32.1")
	h.waitsFor(run, 5*time.Second) // Flux's status may still move on to a later commit.
	h.requireRollback(run)
}

func testFluxAtAnUnfetchedRevert(t *testing.T, h *hosted) {
	_, run := h.halfwayUnderFlux()
	h.fluxApplies(h.commit("revert"), "v1.32.1")
	h.counts("web", 2, 2, 2)
	run.Exits(0)
	run.Prints(phrase.AppliedThenOvertaken)
}

func testDeletionByHand(t *testing.T, h *hosted) {
	_, run := h.halfwayUnderFlux()
	h.remove(h.webAt("v1.32.2"))
	run.Exits(0)
	run.PrintsLine(phrase.GoneWithoutChange, "stopped-deleted/web")
}

// testAdviceWithoutABase pastes both commands of the refusal into a shell.
func testAdviceWithoutABase(t *testing.T, h *hosted) {
	cluster, old := h.runningPool("web", "")
	c := newClone(t).commit(time.Now(), cluster+old, cluster+h.webAt("v1.32.2"))
	refused := h.wait("-f", c.dir)
	refused.Exits(2)

	commands := waittest.LinesWith(refused.Output(), "kubectl rollout-pin wait ")
	require.Len(t, commands, 2, refused.Output())
	paste := func(command string) *waittest.Run {
		shell := exec.CommandContext(t.Context(), "bash", "-c", `kubectl() { shift; printf '%s\n' "$@"; }; `+command)
		shell.Env = []string{"PREVIOUS=" + c.id("HEAD^")}
		words, err := shell.Output()
		require.NoError(t, err)
		return h.start(strings.Fields(string(words))...)
	}

	forChange := paste(commands[0])
	throughout(t, forChange)
	h.applyAs("kustomize-controller", h.webAt("v1.32.2"))
	h.counts("web", 3, 1, 2)
	forPools := paste(commands[1])
	throughout(t, forPools)

	h.counts("web", 2, 2, 2)
	forChange.Exits(0)
	forPools.Exits(0)
}
