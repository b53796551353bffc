package gitops

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const variables = `
apiVersion: v1
kind: ConfigMap
metadata: {name: variables, namespace: flux-system}
data: {WEB: v1.32.2}`

func clustersKustomization(fields ...string) string {
	// Pruning fails once if the garbage collector deletes a removed Cluster's templates first.
	return kustomization("clusters", append(fields, "prune: true", "retryInterval: 2s", "targetNamespace: clusters",
		"postBuild: {substituteFrom: [{kind: ConfigMap, name: variables}, {kind: Secret, name: private}]}")...)
}

func TestFlux(t *testing.T) {
	t.Parallel()
	f := startFlux(t, "1s")
	g := gated{f.repo, f}

	// The repository before the preflight is installed.
	f.shell(t, "kubectl create secret generic private -n flux-system --from-literal=PRIVATE=v1.32.77")
	f.write(t, "clusters/README.md", "")
	f.write(t, "root/variables.yaml", variables)
	f.write(t, "root/clusters.yaml", clustersKustomization())
	f.write(t, "root/root.yaml", kustomization("root", "prune: true"))
	f.shell(t, "kubectl apply --server-side -f root/root.yaml")
	g.requireApplied(t)

	const dependsOn = "dependsOn: [{name: clusters-preflight}]"
	f.shell(t, `kubectl rollout-pin preflight init flux --kustomization flux-system/clusters --image rollout-pin --write -- --fetch
		kubectl apply -k rollout-pin/clusters`)
	f.write(t, "root/clusters.yaml", clustersKustomization(dependsOn))
	g.requireApplied(t)

	step(t, "the account only reads", func(t *testing.T) {
		for _, request := range []string{"list secrets", "get secret/other", "patch kustomizations", "delete machinedeployments", "create pods"} {
			require.Equal(t, "no\n", f.shell(t, "kubectl auth can-i -n flux-system --as system:serviceaccount:flux-system:rollout-pin-clusters "+request+" || true"), request)
		}
	})
	g.testScenarios(t, "", gated.requireDeletedAfterApproval)
	step(t, "rapid revisions", g.testRapidRevisions)
	step(t, "a patch from the parent is blocked", func(t *testing.T) {
		f.write(t, "root/clusters.yaml", clustersKustomization(dependsOn,
			`patches: [{target: {kind: MachineDeployment}, patch: '[{"op": "replace", "path": "/spec/template/spec/version", "value": "v1.32.5"}]'}]`))
		g.requireBlocked(t, "v1.32.5")
		f.write(t, "root/clusters.yaml", clustersKustomization(dependsOn))
	})
	step(t, "a variable from the parent is blocked", func(t *testing.T) {
		f.write(t, "clusters/web.yaml", pool("web", "${WEB}", "5"))
		f.write(t, "root/variables.yaml", strings.Replace(variables, "v1.32.2", "v1.32.6", 1))
		g.approveAsTold(t, g.requireBlocked(t, "v1.32.6"), fromGit)
		g.requireApplied(t)
	})
	step(t, "a variable from a Secret is blocked and not shown", func(t *testing.T) {
		f.write(t, "clusters/web.yaml", pool("web", "${PRIVATE}", "5"))
		message := g.requireBlocked(t, "web")
		require.Equal(t, "v1.32.6 5", f.livePool(t, "web"))
		g.approveAsTold(t, message, fromGit)
		g.requireApplied(t)
		require.Equal(t, "v1.32.77 5", f.livePool(t, "web"))

		f.shell(t, `git rm -rq rollout-approvals; kubectl patch secret private -n flux-system -p '{"stringData": {"PRIVATE": "v1.32.78"}}'`)
		g.approveAsTold(t, g.requireBlocked(t, "web"), byDigest)
		g.requireApplied(t)
	})
	step(t, "a revision cannot weaken the gate through its settings", func(t *testing.T) {
		f.write(t, ".rollout-pin.yaml", "failOn: never\nrequireApproval: false\napprovalsDir: reviewed")
		f.write(t, "clusters/web.yaml", pool("web", "v1.32.80", "5"))
		g.approveAsTold(t, g.requireBlocked(t, "web"), byDigest)
		f.shell(t, "mv reviewed unreviewed")
		g.requireBlocked(t, "web")
		f.shell(t, "mv unreviewed reviewed")
		g.requireApplied(t)
		f.git(t, "rm", "-q", ".rollout-pin.yaml")
	})
	require.NotRegexp(t, `v1\.32\.7[78]`, f.kubelet.allLogs())
	step(t, "removing a nested Kustomization or a Namespace is a deletion", func(t *testing.T) {
		nested := strings.Replace(kustomization("nested", "prune: true", "targetNamespace: team"), "name: fleet", "name: fleet, namespace: flux-system", 1)
		const team = "{apiVersion: v1, kind: Namespace, metadata: {name: team}}"
		f.write(t, "clusters/nested.yaml", nested)
		f.write(t, "nested/namespace.yaml", "---\n"+team)
		f.write(t, "nested/inner.yaml", pool("inner", "v1.32.1", "1"))
		g.requireApplied(t)
		require.Contains(t, f.kubelet.lastMessage(), preflightDependency)
		f.shell(t, "kubectl wait -n clusters kustomization/nested --for=condition=Ready --timeout=3m")
		f.run(t, pool("manual", "v1.32.1", "1"), f.kubectl, "apply", "-n", "team", "-f", "-")
		f.git(t, "rm", "-q", "clusters/nested.yaml")
		g.requireDeletionBlocked(t, "team/inner (1)", "team/manual (1)")
		f.write(t, "clusters/nested.yaml", nested)
	})
	step(t, "a nested Kustomization that depends on the preflight waits for it", f.testNestedDependency)
	step(t, "HelmReleases", f.testHelmReleases)
	step(t, "a parent that waits for its children only delays a revision", func(t *testing.T) {
		f.write(t, "root/root.yaml", kustomization("root", "prune: true", "wait: true", "timeout: 30s"))
		g.requireApplied(t)
		f.write(t, "root/clusters.yaml", clustersKustomization(dependsOn, "timeout: 4m"))
		g.requireApplied(t)
	})
	step(t, "the emergency bypass lets a rollout through", func(t *testing.T) {
		f.write(t, "clusters/web.yaml", pool("web", "v1.32.81", "5"))
		f.shell(t, "kubectl rollout-pin preflight init flux --kustomization flux-system/clusters --image rollout-pin --overwrite --report-only")
		g.requireApplied(t)
		require.Contains(t, f.kubelet.lastMessage(), "WOULD BLOCK")
		require.Contains(t, f.kubelet.lastLog(), "Verdict: passes only because of --report-only: ")
		require.Equal(t, "v1.32.81 5", f.livePool(t, "web"))
	})
}
