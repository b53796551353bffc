package livetest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
)

// rollbackScenes have writes that no push caused: edits by hand, and rollbacks.
var rollbackScenes = map[string]func(*testing.T, *hosted){
	"hand-flux": testApplyByHandUnderFlux, "hand-argocd": testApplyByHandUnderArgoCD, "hand-ahead": testNewValueSetByHand,
	"rollback": testHelmRollback, "rollback-pushed": testRevertThatHelmApplies, "rollback-new": testRollbackOfANewPool,
}

// asAdmin runs a real client against the test's server.
func (h *hosted) asAdmin(program, input string, args ...string) {
	home := h.t.TempDir()
	file := filepath.Join(home, "kubeconfig")
	require.NoError(h.t, os.WriteFile(file, h.env.KubeConfig, 0o600))

	cmd := exec.CommandContext(h.t.Context(), program, append(args, "--kubeconfig", file, "--namespace", h.namespace)...)
	cmd.Env = []string{"HOME=" + home}
	cmd.Stdin = strings.NewReader(input)
	out, err := cmd.CombinedOutput()
	require.NoError(h.t, err, "%s", out)
}

// applyByHand sets the size of web with kubectl apply.
func (h *hosted) applyByHand(replicas int, flags ...string) {
	args := append([]string{"apply", "--validate=false", "-f", "-"}, flags...)
	h.asAdmin(realtest.Kubectl(h.t), h.deployment("web", "", replicas, "v1.32.1"), args...)
	h.counts("web", replicas, replicas, replicas)
}

// poolOf is the Cluster plain with a Healthy pool that a tool applies on the server side.
func (h *hosted) poolOf(tool string) (cluster string) {
	cluster = h.plainCluster("")
	h.applyAs(tool, cluster, h.deployment("web", "", 2, "v1.32.1"))
	h.counts("web", 2, 2, 2)
	return cluster
}

func testApplyByHandUnderFlux(t *testing.T, h *hosted) {
	cluster := h.poolOf("kustomize-controller")
	changed := h.deployment("web", "", 3, "v1.32.2")

	run := h.wait(h.repository(h.web(2), cluster+changed)...)
	throughout(t, run,
		func() { h.applyByHand(3) },
		func() { h.applyByHand(4, "--server-side", "--force-conflicts") },
		func() { h.applyAs("kustomize-controller", changed) },
	)
	h.counts("web", 3, 3, 3)
	succeedsWithoutWarning(t, run)
}

func testApplyByHandUnderArgoCD(t *testing.T, h *hosted) {
	argo := client.FieldOwner("argocd-controller")
	cluster := h.plainCluster("")
	old := h.deployment("web", "", 2, "v1.32.1")
	h.deliver(cluster)
	require.NoError(t, h.client.Create(t.Context(), h.decode(old), argo))

	c := newClone(t).commit(time.Now().Add(-10*time.Minute), cluster+old, cluster+h.deployment("web", "", 3, "v1.32.2"))
	h.applyByHand(3)
	run := h.wait(c.lastChange()...)
	throughout(t, run, func() {
		require.NoError(t, h.client.Patch(t.Context(), h.decode(old), h.mergePatch("spec: {template: {spec: {version: v1.32.2}}}"), argo))
	})
	h.counts("web", 3, 3, 3)
	succeedsWithoutWarning(t, run)
}

// testNewValueSetByHand has a tool that restores the base before it gets to the change.
func testNewValueSetByHand(t *testing.T, h *hosted) {
	h.poolOf("argocd-controller")
	sync := func(replicas int) {
		h.applyAs("argocd-controller", h.deployment("web", "", replicas, "v1.32.1"))
		h.counts("web", replicas, replicas, replicas)
	}

	run := h.wait(h.repository(h.web(2), h.web(3))...)
	throughout(t, run,
		func() { h.applyAs("kubectl", h.deployment("web", "", 3, "v1.32.1")) },
		func() { sync(2) },
	)
	sync(3)
	succeedsWithoutWarning(t, run)
}

// requireRolledBack requires that the command fails because of a rollback, and that its result has the names.
func requireRolledBack(t *testing.T, run *waittest.Run, names ...string) {
	t.Helper()
	run.Exits(1)
	_, details, _ := strings.Cut(run.Output(), phrase.RolledBack)
	require.NotEmpty(t, waittest.LinesWith(details, names...), run.Output())
}

func testHelmRollback(t *testing.T, h *hosted) {
	helm := realtest.Helm(t)
	chart := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(chart, "Chart.yaml"), []byte("{apiVersion: v2, name: pools, version: 1.0.0}"), 0o600))
	require.NoError(t, os.Mkdir(filepath.Join(chart, "templates"), 0o700))
	upgrade := func(pool string) {
		// Helm reads a text that begins with a brace as JSON.
		data, err := h.decode(pool).MarshalJSON()
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(chart, "templates", "pool.yaml"), data, 0o600))
		h.asAdmin(helm, "", "upgrade", "--install", "pools", chart)
	}

	cluster := h.plainCluster("")
	old := h.deployment("web", "", 2, "v1.32.1")
	changed := h.deployment("web", "", 2, "v1.32.2")
	h.deliver(cluster)
	upgrade(old)
	h.counts("web", 2, 2, 2)

	change := h.repository(cluster+old, cluster+changed)
	run := h.wait(change...)
	patient := h.wait(append(change, "--keep-waiting")...)
	upgrade(changed)
	throughout(t, run)
	throughout(t, patient)

	h.asAdmin(helm, "", "rollback", "pools", "1")
	h.counts("web", 2, 2, 2)
	requireRolledBack(t, run, "rollback/web", "spec.template.spec.version")

	throughout(t, patient)
	upgrade(changed)
	h.counts("web", 2, 2, 2)
	patient.Exits(0)
}

// testRevertThatHelmApplies has a revert that reaches the clone while the command runs.
func testRevertThatHelmApplies(t *testing.T, h *hosted) {
	h.poolOf("helm")
	c := newClone(t).commit(time.Now(), h.web(2), h.web(3), h.web(2))
	c.git(time.Now(), "branch", "revert")
	c.git(time.Now(), "checkout", "--detach", "HEAD^")
	c.git(time.Now(), "branch", "--force", "main", "HEAD")

	run := h.wait(c.lastChange()...)
	throughout(t, run, func() { h.applyAs("helm", h.deployment("web", "", 3, "v1.32.1")) })
	c.git(time.Now(), "branch", "--force", "main", "revert")
	h.poolOf("helm")
	run.Exits(0)
	run.Prints(phrase.AppliedThenOvertaken)
}

func testRollbackOfANewPool(t *testing.T, h *hosted) {
	cluster := h.plainCluster("")
	pool := h.deployment("web", "", 2, "v1.32.1")
	h.deliver(cluster)

	run := h.wait(h.repository(cluster, cluster+pool)...)
	throughout(t, run, func() { h.applyAs("helm", pool) })
	h.remove(pool)
	run.Exits(1)
	run.Prints(phrase.CreatedThenDeleted)
}
