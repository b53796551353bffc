package gitops

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// preflightDependency is the entry of dependsOn that is advised for a Kustomization that does not wait.
const preflightDependency = "{name: clusters-preflight, namespace: flux-system}"

// testNestedDependency continues with the Kustomization clusters/nested and its pool inner.
func (f *flux) testNestedDependency(t *testing.T) {
	g := gated{f.repo, f}
	dependOn := func(name string) {
		nested := kustomization("nested", "prune: true", "targetNamespace: team", "dependsOn: [{name: "+name+", namespace: flux-system}]")
		f.write(t, "clusters/nested.yaml", strings.Replace(nested, "name: fleet", "name: fleet, namespace: flux-system", 1))
		g.requireApplied(t)
	}
	version := func() string {
		return f.shell(t, "kubectl get -n team machinedeployment/inner -o 'jsonpath={.spec.template.spec.version}'")
	}

	// A dependency on anything else does not count.
	dependOn("root")
	require.Contains(t, f.kubelet.lastMessage(), preflightDependency)
	f.runDoctor(t, "--kustomization clusters").require(t, "problem", "bypasses", "clusters/nested", preflightDependency)

	dependOn("clusters-preflight")
	require.NotContains(t, f.kubelet.lastMessage(), preflightDependency)
	f.runDoctor(t, "--kustomization clusters").requireNoProblem(t)

	f.write(t, "nested/inner.yaml", pool("inner", "v1.32.9", "1"))
	message := g.requireBlocked(t, "inner", "v1.32.9")
	f.shell(t, `kubectl wait -n clusters kustomization/nested --timeout=3m --for='jsonpath={.status.conditions[?(@.type=="Ready")].reason}=DependencyNotReady'`)
	require.Equal(t, "v1.32.1", version())

	g.approveAsTold(t, message, fromGit)
	g.requireApplied(t)
	eventually(t, "the nested Kustomization", func() bool { return version() == "v1.32.9" })
}
