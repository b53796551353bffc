package check

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

const serviceSet = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: services, namespace: argocd}
spec:
  generators: [{list: {elements: [{service: pools}, {service: wiki}]}}]
  template:
    metadata: {name: "{{service}}"}
    spec:
      source: {repoURL: "https://example.com/fleet.git", path: "services/{{service}}"}
      destination: {server: "https://kubernetes.default.svc"}
      syncPolicy: {automated: {prune: true}}
`

func TestAGeneratorsChildIsJudgedByWhatItDelivers(t *testing.T) {
	site := edits{
		"argocd/sites.yaml":          siteSet,
		"sites/hub/services.yaml":    serviceSet,
		"sites/edge/account.yaml":    account,
		"services/pools/pool.yaml":   sitePool,
		"services/wiki/account.yaml": account,
	}
	servicesWith := func(oldAndNew ...string) edits {
		return edits{"sites/hub/services.yaml": textedit.First(serviceSet, oldAndNew...)}
	}
	addsChat := servicesWith("{service: wiki}", "{service: wiki}, {service: chat}")
	removesWiki := servicesWith(", {service: wiki}", "")
	addsChatWith := func(object string) edits { return addsChat.and(edits{"services/chat/object.yaml": object}) }
	application := func(name, source string) string {
		return textedit.First(argoApplication, "name: pools", "name: "+name, "path: pools", source)
	}
	// Only a second ApplicationSet shows this pool, its ConfigMap trust and its Namespace hosted.
	generatedPool := edits{
		"argocd/hosted.yaml":        textedit.First(siteSet, "name: sites", "name: hosted", `path: "sites/{{name}}"`, "path: chart, helm: {valuesObject: {config: trust, namespace: hosted}}"),
		"chart/Chart.yaml":          "{apiVersion: v2, name: hosted, version: 1.0.0}\n",
		"chart/values.yaml":         "{config: none, namespace: other}\n",
		"chart/templates/pool.yaml": textedit.First(sitePool, "kubelet", `"{{ .Values.config }}"`, "namespace: clusters", `namespace: "{{ .Values.namespace }}"`),
	}
	for name, tc := range map[string]struct {
		base, change edits
		flags        []string
		wantBlocked  bool
	}{
		"a service is added":                      {change: addsChatWith(siteConfigMap("chat", "small"))},
		"a service with its Namespace is added":   {change: addsChatWith(namespaceWith("name: chat"))},
		"a service is removed":                    {change: removesWiki},
		"an Application is added to the folder":   {change: edits{"sites/hub/chat.yaml": application("chat", "path: services/chat"), "services/chat/a.yaml": siteConfigMap("chat", "small")}},
		"a service is added beside a hidden pool": {base: generatedPool, change: addsChatWith(siteConfigMap("chat", "small"))},

		"the pools are removed":                {change: servicesWith("{service: pools}, ", ""), wantBlocked: true},
		"the service has a pool":               {change: addsChatWith(textedit.First(sitePool, "name: web", "name: chat")), wantBlocked: true},
		"the service has a pool's ConfigMap":   {change: addsChatWith(siteConfigMap("kubelet", "large")), wantBlocked: true},
		"it has a generated pool's ConfigMap":  {base: generatedPool, change: addsChatWith(textedit.First(siteConfigMap("trust", "large"), "clusters", "hosted")), wantBlocked: true},
		"a removed one has a pool's Namespace": {base: edits{"services/wiki/namespace.yaml": namespaceWith("name: clusters")}, change: removesWiki, wantBlocked: true},
		"it has a generated pool's Namespace": {
			base: generatedPool.and(edits{"services/wiki/namespace.yaml": namespaceWith("name: hosted")}), change: removesWiki, wantBlocked: true,
		},
		"the service defines an Application": {change: addsChatWith(application("inner", "path: services/wiki")), wantBlocked: true},
		"the service has a cluster Secret": {
			change:      addsChatWith("{apiVersion: v1, kind: Secret, metadata: {name: lab, namespace: argocd, labels: {argocd.argoproj.io/secret-type: cluster}}, stringData: {name: lab, server: 'https://lab.example.com'}}\n"),
			wantBlocked: true,
		},
		"the service's folder is missing": {change: addsChat, wantBlocked: true},
		"the service is a remote chart":   {change: edits{"sites/hub/chat.yaml": application("chat", "chart: chat, targetRevision: 1.0.0")}, wantBlocked: true},
		"the remote chart is called unrelated": {
			change: edits{"sites/hub/chat.yaml": application("chat", "chart: chat, targetRevision: 1.0.0")}, flags: []string{"--unrelated", "chat"}, wantBlocked: true,
		},
		"the folder is ignored":             {change: addsChatWith(account), flags: []string{"--ignore", "sites/**"}, wantBlocked: true},
		"the list moves to another cluster": {change: edits{"sites/hub/services.yaml": account, "sites/edge/services.yaml": serviceSet}, wantBlocked: true},
		"the list becomes a hook too": {
			change:      addsChatWith(account).and(servicesWith("{service: wiki}", "{service: wiki}, {service: chat}", "namespace: argocd", "namespace: argocd, annotations: {argocd.argoproj.io/hook: Sync}")),
			wantBlocked: true,
		},
		"the list is renamed":         {change: servicesWith("name: services", "name: others"), wantBlocked: true},
		"the list's policy is edited": {change: servicesWith("  template:", "  syncPolicy: {preserveResourcesOnDeletion: true}\n  template:"), wantBlocked: true},
		"the parent selects other clusters too": {
			change: addsChatWith(account).and(edits{"argocd/sites.yaml": textedit.First(siteSet, "clusters: {}", "clusters: {selector: {matchLabels: {a: b}}}")}), wantBlocked: true,
		},
		"the parent patches the list": {
			base: edits{
				"sites/hub/kustomization.yaml": listing("services.yaml"), "sites/edge/account.yaml": "",
				"argocd/sites.yaml": textedit.First(siteSet, `path: "sites/{{name}}"`, `path: "sites/{{name}}", kustomize: {namePrefix: eu-}`),
			},
			change: addsChatWith(account), wantBlocked: true,
		},
		"the list has a generator outside git": {
			base:   servicesWith("generators: [", "generators: [{clusters: {}}, "),
			change: addsChatWith(account).and(servicesWith("generators: [", "generators: [{clusters: {}}, ", "{service: wiki}", "{service: wiki}, {service: chat}")), wantBlocked: true,
		},
		"an Application takes the name of the pools'": {change: edits{"sites/hub/z.yaml": application("pools", "path: services/wiki")}, wantBlocked: true},
		"an Application takes the name of its parent": {change: edits{"sites/hub/z.yaml": application("hub", "path: services/wiki")}, wantBlocked: true},
		"a second list takes the name of the first":   {change: edits{"sites/hub/z.yaml": textedit.First(serviceSet, "{service: pools}, ", "")}, wantBlocked: true},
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
