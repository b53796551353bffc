package gitops

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// versioned is a ConfigMap, and a Service and a Deployment to which the API server adds many defaults.
func versioned(version, data, port string) string {
	return strings.NewReplacer("VERSION", version, "DATA", data, "PORT", port).Replace(`---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kubelet
  annotations: {VERSION}
data: {DATA}
---
apiVersion: v1
kind: Service
metadata:
  name: agent
  annotations: {VERSION}
spec:
  ports: [{port: PORT}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: agent
  annotations: {VERSION}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      hostNetwork: false
      containers:
      - {name: agent, image: agent, ports: [{containerPort: PORT}], resources: {limits: {cpu: 0.5}}}
`)
}

// testMissingBump needs a preflight with --checks render.
func (g gated) testMissingBump(t *testing.T) {
	const (
		first  = `rollout-pin.dev/render-version: "1"`
		second = `rollout-pin.dev/render-version: "2"`
		data   = `maxPods: "110", swap: none`
	)
	maxPods := func(t *testing.T) string {
		return g.shell(t, "kubectl get configmap kubelet -n clusters -o 'jsonpath={.data.maxPods}'")
	}
	g.shell(t, `kubectl create role services -n clusters --verb get --resource services
kubectl create rolebinding services -n clusters --role services --group system:serviceaccounts`)

	step(t, "defaults and the marks of the controller are no change", func(t *testing.T) {
		g.write(t, "clusters/node.yaml", versioned(first, data, "80"))
		g.requireApplied(t)
		g.write(t, "clusters/web.yaml", pool("web", "v1.32.1", "2"))
		g.requireApplied(t)
		for _, note := range g.kubelet.lastReport(t).NotEvaluated {
			require.NotContains(t, []string{"kubelet", "agent"}, note.Object.Name, "the object was not compared: %+v", note)
		}
	})
	step(t, "a missing bump is blocked", func(t *testing.T) {
		g.write(t, "clusters/node.yaml", versioned(first, `maxPods: "200", swap: none`, "81"))
		g.requireBlocked(t, "render/missing-bump")
		require.ElementsMatch(t, []string{"ConfigMap/kubelet", "Service/agent", "Deployment/agent"}, g.kubelet.lastReport(t).objectsOf("error", "render/missing-bump"))
		require.Equal(t, "110", maxPods(t))
	})
	step(t, "removing the version hides no removed key", func(t *testing.T) {
		g.write(t, "clusters/node.yaml", versioned("", `maxPods: "110"`, "80"))
		require.NotContains(t, g.requireBlocked(t, "render/version-unreadable", "kubelet"), "agent")
	})
	step(t, "a bump is applied", func(t *testing.T) {
		g.write(t, "clusters/node.yaml", versioned(second, `maxPods: "200"`, "81"))
		g.requireApplied(t)
		require.Equal(t, "200", maxPods(t))
	})
}

func TestFluxChecks(t *testing.T) {
	t.Parallel()
	f := startFlux(t, "1s")
	g := gated{f.repo, f}

	f.write(t, "clusters/README.md", "")
	f.write(t, "root/clusters.yaml", kustomization("clusters", "prune: true", "targetNamespace: clusters"))
	f.write(t, "root/root.yaml", kustomization("root", "prune: true"))
	f.shell(t, "kubectl apply --server-side -f root/root.yaml")
	g.requireApplied(t)

	f.shell(t, `kubectl rollout-pin preflight init flux --kustomization flux-system/clusters --image rollout-pin --write -- --checks render,lint
kubectl apply -k rollout-pin/clusters`)
	f.write(t, "root/clusters.yaml", kustomization("clusters", "prune: true", "targetNamespace: clusters", "dependsOn: [{name: clusters-preflight}]"))
	g.requireApplied(t)

	g.testMissingBump(t)
	step(t, "the pins and modules of the artifact count", func(t *testing.T) {
		f.writeChart(t, "1.0.0", "v1.32.1")
		f.shell(t, "kubectl rollout-pin render-version init --chart pool")
		g.requireApplied(t)

		f.writeChart(t, "1.0.0", "v1.32.2")
		module := os.DirFS(filepath.Join(repository, "testdata/cases/check-pools/module-added-a/after/modules"))
		require.NoError(t, os.CopyFS(filepath.Join(f.dir, "modules"), module))
		g.requireBlocked(t, "render/missing-bump", "pool/bootstrap-rolls", "modules/pool/main.tf")
	})
}

func TestArgoCDChecks(t *testing.T) {
	p, login := startArgoCD(t)
	a := argoCD{newRepo(t, p), "clusters"}
	a.install(t, login, "source: {REPO, path: clusters}", "--checks", "render,lint")
	a.shell(t, "mkdir clusters; mv rollout-pin/clusters/hook/job.yaml clusters")

	gated{a.repo, a}.testMissingBump(t)
	require.Contains(t, p.kubelet.lastReport(t).noteIDs(), "lint-check", "Argo CD gives a hook no files")
}
