package gitops

import (
	"context"
	"io"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
)

// alwaysAvailable gives every MachineDeployment a status by default: Flux applies none.
const alwaysAvailable = `[{"op": "add", "path": "/spec/versions/0/schema/openAPIV3Schema/properties", "value": {"status": {
	"type": "object", "x-kubernetes-preserve-unknown-fields": true,
	"default": {"replicas": 0, "conditions": [{"type": "Available", "status": "True"}]}}}}]`

// restingPool has no machines, so it is Healthy whenever it exists. Only --revision or
// --base-ref keeps wait from returning.
func restingPool(name, version string) string { return pool(name, version, "0") }

// wait runs in the clone.
func (f *flux) wait(t *testing.T, args ...string) *waittest.Run {
	transport, err := rest.TransportFor(f.cfg)
	require.NoError(t, err)
	run := func(ctx context.Context, argv []string, _ io.Reader, out, _ io.Writer) int {
		cmd := exec.CommandContext(ctx, f.program, argv[1:]...)
		cmd.Dir, cmd.Stdout, cmd.Stderr = f.dir, out, out
		_ = cmd.Run() // the exit code tells
		return cmd.ProcessState.ExitCode()
	}
	return waittest.Start(t, run, &waittest.Cluster{URL: f.cfg.Host, Transport: transport}, append([]string{"wait", "-n", "waiting", "--interval", "100ms"}, args...)...)
}

func TestWaitForASync(t *testing.T) {
	t.Parallel()
	f := startFlux(t, "1s")
	f.run(t, "", f.kubectl, "patch", "crd", "machinedeployments.cluster.x-k8s.io", "--type=json", "--patch", alwaysAvailable)
	f.run(t, "", f.kubectl, "create", "namespace", "waiting")
	f.apply(t, "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: shop, namespace: waiting}}")
	version := func(name string) string {
		return f.run(t, "", f.kubectl, "get", "machinedeployment", name, "-n", "waiting", "-o", "jsonpath={.spec.template.spec.version}")
	}
	pools := func(name string, fields ...string) string {
		return kustomization(name, append(fields, "prune: true", "targetNamespace: waiting")...)
	}
	f.write(t, "README.md", "a fleet")
	previous := f.commit(t)
	// deliver starts wait in both ways before the sync, and returns when they have succeeded.
	deliver := func(t *testing.T, name, pool, want string) string {
		t.Helper()
		commit := f.commit(t)
		run := f.wait(t, name, "--revision", commit)
		require.True(t, run.Running(), run.Output())
		require.Contains(t, run.Output(), commit[:12])
		byChange := f.wait(t, "-f", ".", "--base-ref", previous)
		require.True(t, byChange.Running(), byChange.Output())
		f.notify(t, commit)
		byChange.Exits(0)
		require.Equal(t, want, version(pool), "wait -f returned early")
		require.Empty(t, byChange.Warnings())
		run.Exits(0)
		previous = commit
		return commit
	}
	f.write(t, "root/web.yaml", pools("web"))
	f.write(t, "web/pool.yaml", restingPool("web", "v1.32.1"))
	f.apply(t, kustomization("root", "prune: true"))
	f.write(t, "clusters/root.yaml", kustomization("root", "prune: true"))
	first := deliver(t, "md/web", "web", "v1.32.1")

	step(t, "an edit", func(t *testing.T) {
		f.write(t, "web/pool.yaml", restingPool("web", "v1.32.2"))
		deliver(t, "md/web", "web", "v1.32.2")
	})
	step(t, "an earlier commit", func(t *testing.T) { f.wait(t, "web", "--revision", first[:7]).Exits(0) })
	step(t, "a commit that one of the README follows", func(t *testing.T) {
		f.write(t, "README.md", "the fleet")
		readme := f.commit(t)
		f.notify(t, readme)
		f.wait(t, "web", "--revision", readme).Exits(0)
		f.wait(t, "web", "--revision", previous, "--timeout", "1ms").Exits(0)
	})
	step(t, "a patch from the parent", func(t *testing.T) {
		f.write(t, "root/web.yaml", pools("web",
			`patches: [{target: {kind: MachineDeployment}, patch: '[{"op": "replace", "path": "/spec/template/spec/version", "value": "v1.32.3"}]'}]`))
		deliver(t, "md/web", "web", "v1.32.3")
	})
	step(t, "a pool of a new Kustomization, whose health check never ends", func(t *testing.T) {
		f.write(t, "root/gpu.yaml", pools("gpu", "timeout: 30m", "healthChecks: [{apiVersion: v1, kind: ConfigMap, name: absent, namespace: waiting}]"))
		f.write(t, "gpu/pool.yaml", restingPool("gpu", "v1.32.4"))
		deliver(t, "md", "gpu", "v1.32.4")
	})
	step(t, "a commit that does not build", func(t *testing.T) {
		f.write(t, "web/pool.yaml", "kind: [")
		commit := f.commit(t)
		f.notify(t, commit)
		run := f.wait(t, "web", "--revision", commit)
		run.Prints("failed to decode")
		require.True(t, run.Running(), run.Output())
	})
	step(t, "a pool that Flux does not deliver", func(t *testing.T) {
		f.run(t, restingPool("manual", "v1.32.1"), f.kubectl, "apply", "-n", "waiting", "-f", "-")
		run := f.wait(t, "manual", "--revision", first)
		run.Exits(2)
		require.Contains(t, run.Output(), "Kustomization")
	})
}
