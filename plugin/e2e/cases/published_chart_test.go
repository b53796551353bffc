package cases

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/casetest"
)

// What the gate learns from an unchanged published chart, it learns in both modes.
func TestFactsOfAnUnchangedPublishedChart(t *testing.T) {
	const (
		app, web  = "apps/pools.yaml", "pools/web.yaml"
		operator  = "pools/operator.yaml"
		bootstrap = "{apiVersion: operator.cluster.x-k8s.io/v1alpha2, kind: BootstrapProvider, metadata: {name: kubeadm}, spec: {version: v1.15.0}}\n"
		limit     = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: machinedeployments.cluster.x-k8s.io}
spec:
  group: cluster.x-k8s.io
  names: {kind: MachineDeployment, plural: machinedeployments}
  scope: Namespaced
  versions:
  - name: v1beta2
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {replicas: {type: integer, maximum: 10}}}
`
		references = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: shop, namespace: prod}, spec: {paused: false}}
---
{apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachineTemplate, metadata: {name: web-1, namespace: prod}, spec: {template: {spec: {instanceType: m5.large}}}}
---
{apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, metadata: {name: web, namespace: prod}, spec: {template: {spec: {format: cloud-config}}}}
`
	)
	argoCD := func(version string) string {
		return "{apiVersion: v1, kind: ConfigMap, metadata: {name: argocd-cm, labels: {app.kubernetes.io/version: " + version + "}}}\n"
	}
	base := unreadCase(t, "argo-option-of-application-a").edited("apps/argocd.yaml", "v3.3.0", "v3.4.0").with("pools/references.yaml", references)
	base = base.with("apps/other.yaml", edit(base[app], "name: pools", "name: other", "path: pools", "chart: other",
		"https://git.example.com/platform.git", chartsURL, "targetRevision: main", "targetRevision: 1.0.0"))
	onlyChart := base.without("apps/argocd.yaml")
	old := base.edited(web, "v1.33.4", "v1.30.4", "dataSecretName: join", "configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: web}")
	scaled := func(files fileSet) fileSet { return files.edited(web, "replicas: 3", "replicas: 30") }
	hosted := readFiles(t, filepath.Join(casetest.Dir(t, "advisory-hypershift-proxy-pod-a"), "before"))
	withOperator := base.with(operator, hosted["operator.yaml"])
	for name, c := range map[string]struct {
		holds         string
		before, after fileSet
		passes        bool
	}{
		"an older Argo CD prunes a pool":        {argoCD("v3.3.0"), base, base.without(web), false},
		"an older Argo CD starts to prune":      {argoCD("v3.3.0"), base.edited(app, "prune: true", "prune: false"), base, false},
		"a newer Argo CD keeps a pool":          {argoCD("v3.4.0"), onlyChart, onlyChart.without(web), true},
		"a CRD refuses an edit":                 {limit, base, scaled(base), false},
		"a controller cannot make a machine":    {bootstrap, old, scaled(old), false},
		"the chart has the edited pool too":     {base[web], base, scaled(base), false},
		"an operator upgrade rolls its pools":   {hosted["pools.yaml"], withOperator, withOperator.edited(operator, "v0.1.75", "v0.1.76"), false},
		"the chart has the HyperShift operator": {hosted["operator.yaml"], base, scaled(base), true},
		"the chart has nothing of importance":   {webDeployment, base, scaled(base), true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			charts := map[string]string{}
			addChart(charts, "charts/other", c.holds)
			dir, source := commitAndEdit(t, c.before, c.after), "--source="+chartsURL+"="+writeFiles(t, charts)
			full := runGate(t, dir, source, "--fail-on=warning")
			assert.Equal(t, c.passes, full.code == 0, "%v", full.Findings)
			for _, cache := range []string{"cold", "warm"} {
				narrow := runGate(t, dir, source, "--fail-on=warning", "--changed-only")
				assert.Equal(t, full.code, narrow.code, "%s cache: %v", cache, narrow.Findings)
			}
		})
	}
}
