package check

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

const (
	siteSet = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: sites, namespace: argocd}
spec:
  generators: [{clusters: {}}]
  template:
    metadata: {name: "{{name}}"}
    spec:
      source: {repoURL: "https://example.com/fleet.git", path: "sites/{{name}}"}
      destination: {server: "{{server}}", namespace: tenants}
      syncPolicy: {automated: {prune: true}}
`
	sitePool = `apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: web, namespace: clusters}
spec:
  clusterName: shop
  replicas: 3
  management: {upgradeType: Replace}
  platform: {type: Agent}
  release: {image: "quay.io/openshift-release-dev/ocp-release:4.19.5-multi"}
  config: [{name: kubelet}]
`
	siteRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: shop, namespace: clusters}
spec:
  targetNamespace: monitoring
  chart: {spec: {chart: cluster, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}
  valuesFrom: [{kind: ConfigMap, name: alerts, valuesKey: config}]
`
)

func siteConfigMap(name, value string) string {
	return "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + ", namespace: clusters}, data: {config: 'size: " + value + "'}}\n"
}

func namespaceWith(metadata string) string {
	return "{apiVersion: v1, kind: Namespace, metadata: {" + metadata + "}}\n"
}

func TestAGeneratorsFolderIsComparedObjectByObject(t *testing.T) {
	const secret = "{apiVersion: v1, kind: Secret, metadata: {name: pager}, stringData: {token: first}}\n"
	site := edits{
		"argocd/sites.yaml":         siteSet,
		"sites/hub/pool.yaml":       sitePool,
		"sites/hub/kubelet.yaml":    siteConfigMap("kubelet", "small"),
		"sites/hub/alerts.yaml":     siteConfigMap("alerts", "small"),
		"sites/hub/pager.yaml":      secret,
		"sites/hub/clusters.yaml":   namespaceWith("name: clusters"),
		"sites/hub/monitoring.yaml": namespaceWith("name: monitoring"),
	}
	setWith := func(oldAndNew ...string) edits {
		return edits{"argocd/sites.yaml": textedit.First(siteSet, oldAndNew...)}
	}
	// A second set installs a chart with a pool, whose values name its ConfigMap and its Namespace.
	poolInChart := func(helm string) edits {
		return edits{
			"argocd/hosted.yaml":        textedit.First(siteSet, "name: sites", "name: hosted", `path: "sites/{{name}}"`, "path: chart, helm: "+helm),
			"chart/Chart.yaml":          "{apiVersion: v2, name: hosted, version: 1.0.0}\n",
			"chart/values.yaml":         "{config: none, namespace: hosted}\n",
			"chart/sites/east.yaml":     "{config: alerts, namespace: monitoring}\n",
			"chart/sites/west.yaml":     "{config: other}\n",
			"chart/templates/pool.yaml": textedit.First(sitePool, "kubelet", `"{{ .Values.config }}"`, "namespace: clusters", `namespace: "{{ .Values.namespace }}"`),
		}
	}
	const controllerSettings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: argocd-cmd-params-cm, namespace: argocd}, data: {applicationsetcontroller.policy: sync}}\n"
	var (
		poolInChild       = edits{"sites/hub/pool.yaml": argoApplication, "pools/pool.yaml": sitePool}
		poolInOtherFolder = edits{"sites/hub/pool.yaml": "", "sites/edge/pool.yaml": sitePool}
		poolInTarget      = edits{"sites/hub/pool.yaml": textedit.First(sitePool, ", namespace: clusters", "")}
		editsAlerts       = edits{"sites/hub/alerts.yaml": siteConfigMap("alerts", "large")}
		editsKubelet      = edits{"sites/hub/kubelet.yaml": siteConfigMap("kubelet", "large")}
		removesMonitoring = edits{"sites/hub/monitoring.yaml": ""}
		onlyTheSetReads   = []string{"--ignore", "sites/**", "--ignore", "pools/**"}
	)
	for name, tc := range map[string]struct {
		base, change edits
		flags        []string
		wantBlocked  bool
	}{
		"an unused ConfigMap is edited":                         {change: editsAlerts},
		"an unused ConfigMap is removed":                        {change: edits{"sites/hub/alerts.yaml": ""}},
		"an unused ConfigMap is added":                          {change: edits{"sites/hub/logs.yaml": siteConfigMap("logs", "small")}},
		"an unused Secret is edited":                            {change: edits{"sites/hub/pager.yaml": textedit.First(secret, "first", "second")}},
		"an unused Namespace is removed":                        {change: removesMonitoring},
		"a pool's Namespace gets a label":                       {change: edits{"sites/hub/clusters.yaml": namespaceWith("name: clusters, labels: {team: a}")}},
		"the target Namespace is added":                         {change: edits{"sites/hub/tenants.yaml": namespaceWith("name: tenants")}},
		"an edit beside an Application":                         {base: poolInChild, change: editsAlerts},
		"an edit beside the ConfigMap of another folder's pool": {base: poolInOtherFolder, change: editsAlerts},
		"a folder is copied for a new cluster":                  {base: plainFleet.and(edits{"sites/edge/app.yaml": argoApplication}), change: edits{"sites/lab/app.yaml": argoApplication}},

		"an edit that another set's chart does not use": {base: poolInChart(`{valuesObject: {config: "{{name}}-ca", cluster: "{{name}}"}}`), change: editsAlerts},
		"the target Namespace is added in a sync wave": {
			change: edits{"sites/hub/tenants.yaml": namespaceWith("name: tenants, annotations: {argocd.argoproj.io/sync-wave: '-1'}")},
		},
		"a pool has the name as a part of a word": {base: edits{"sites/hub/pool.yaml": sitePool + "  nodeLabels: {a: '{no-alerts}'}\n"}, change: editsAlerts},

		"another set's chart uses the ConfigMap":  {base: poolInChart("{valueFiles: [sites/east.yaml]}"), change: editsAlerts, wantBlocked: true},
		"another set's chart uses the Namespace":  {base: poolInChart("{valueFiles: [sites/east.yaml]}"), change: removesMonitoring, wantBlocked: true},
		"one cluster's values name the ConfigMap": {base: poolInChart(`{valueFiles: ["sites/{{name}}.yaml"]}`), change: editsAlerts, wantBlocked: true},
		"a cluster's name is a part of the ConfigMap's": {
			base: poolInChart(`{valuesObject: {config: "{{name}}-ca"}}`), change: edits{"sites/hub/ca.yaml": siteConfigMap("hub-ca", "small")}, wantBlocked: true,
		},
		"the ConfigMap of a generator is edited": {base: setWith("clusters: {}", "plugin: {configMapRef: {name: alerts}}"), change: editsAlerts, wantBlocked: true},
		"the controller's policy is edited": {
			base: setWith("  template:", "  syncPolicy: {applicationsSync: create-only}\n  template:").
				and(edits{"sites/hub/params.yaml": textedit.First(controllerSettings, "sync", "create-only")}),
			change: edits{"sites/hub/params.yaml": controllerSettings}, wantBlocked: true,
		},
		"a pool leaves one of two equal folders": {
			base: poolInOtherFolder.and(edits{"sites/lab/pool.yaml": sitePool}), change: edits{"sites/lab/pool.yaml": account}, wantBlocked: true,
		},
		"a pool is edited":              {change: edits{"sites/hub/pool.yaml": textedit.First(sitePool, "4.19.5", "4.19.6")}, wantBlocked: true},
		"a pool's ConfigMap is edited":  {change: editsKubelet, wantBlocked: true},
		"a pool's ConfigMap is removed": {change: edits{"sites/hub/kubelet.yaml": ""}, wantBlocked: true},
		"a pool's Namespace is removed": {change: edits{"sites/hub/clusters.yaml": ""}, wantBlocked: true},
		"a pool's Namespace becomes a hook": {
			change: edits{"sites/hub/clusters.yaml": namespaceWith("name: clusters, annotations: {argocd.argoproj.io/hook: PreSync}")}, wantBlocked: true,
		},
		"a pool's ConfigMap moves to another cluster": {
			change: edits{"sites/hub/kubelet.yaml": "", "sites/edge/kubelet.yaml": site["sites/hub/kubelet.yaml"]}, wantBlocked: true,
		},
		"a pool moves to another cluster": {
			base:   poolInOtherFolder.and(edits{"sites/edge/account.yaml": account}),
			change: edits{"sites/edge/pool.yaml": "", "sites/lab/pool.yaml": sitePool}, wantBlocked: true,
		},
		"the target Namespace is removed":                {base: setWith("tenants", "monitoring").and(poolInTarget), change: removesMonitoring, wantBlocked: true},
		"a Namespace is removed that may be the target":  {base: setWith("tenants", `"{{name}}"`).and(poolInTarget), change: removesMonitoring, wantBlocked: true},
		"the generator is edited":                        {change: setWith("clusters: {}", "clusters: {selector: {matchLabels: {a: b}}}"), wantBlocked: true},
		"the template is edited":                         {change: setWith("tenants", "others"), wantBlocked: true},
		"pruning is switched on too":                     {base: setWith("prune: true", "prune: false"), change: editsAlerts.and(setWith()), wantBlocked: true},
		"the ConfigMap of a child's pool is edited":      {base: poolInChild, change: editsKubelet, wantBlocked: true},
		"the Namespace of a child's pool is removed":     {base: poolInChild, change: edits{"sites/hub/clusters.yaml": ""}, wantBlocked: true},
		"the values of an unread chart are edited":       {base: edits{"sites/hub/pool.yaml": siteRelease}, change: editsAlerts, wantBlocked: true},
		"the Namespace of an unread chart is removed":    {base: edits{"sites/hub/pool.yaml": siteRelease}, change: removesMonitoring, wantBlocked: true},
		"only the set shows the pool of a ConfigMap":     {change: editsKubelet, flags: onlyTheSetReads, wantBlocked: true},
		"only the set shows the pool of a Namespace":     {change: edits{"sites/hub/clusters.yaml": ""}, flags: onlyTheSetReads, wantBlocked: true},
		"the Application beside an edit is not rendered": {base: poolInChild, change: editsKubelet, flags: onlyTheSetReads, wantBlocked: true},
		"the folder has a remote base": {
			base: edits{"sites/hub/kustomization.yaml": listing("alerts.yaml", "'https://example.com/base.git?ref=v1'")}, change: editsAlerts, wantBlocked: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			enterHistory(t, site.and(tc.base))
			tc.change.write(t)
			if tc.wantBlocked {
				gateBothWays(t, 1, "ApplicationSet argocd/sites", tc.flags...)
			} else {
				gateBothWays(t, 0, nothingRolls, tc.flags...)
			}
		})
	}
}
