package check

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// In these tests, a set is an ApplicationSet with the clusters generator. The Application or set "namespaces"
// delivers what the pools need.
const (
	fleetRepo        = `repoURL: "https://git.example.com/fleet", `
	teamsTemplate    = "{{- range .Values.teams }}\n---\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: {{ . }}\n{{- end }}\n"
	siteValuesOption = `helm: {valueFiles: ["../sites/{{.name}}.yaml"]}`
	roleOption       = `helm: {parameters: [{name: role, value: "{{.metadata.labels.role}}"}]}`
)

// dependencyChange is a change of the Namespaces or ConfigMaps of pools.
type dependencyChange struct {
	name string
	base []edits
	// approved, if set, is applied and approved before the change.
	approved, change edits
	unrelated        string
	extraFlags       string
	// wantBlocked is a text in the report. It is empty for a change that passes.
	wantBlocked string
	wantOffer   bool
}

func (tc dependencyChange) run(t *testing.T, pools edits) {
	t.Helper()
	base := pools.and(edits{"root.yaml": textedit.First(namespacesApplication, "name: namespaces", "name: root", "path: namespaces", "path: apps")})
	for _, more := range tc.base {
		base = base.and(more)
	}
	enterHistory(t, base)
	flags := " -f . --base-ref HEAD --source https://git.example.com/fleet=." + tc.extraFlags
	if base[".copies/namespaces/Chart.yaml"] != "" {
		flags += " --source https://charts.example.com=.copies"
	}
	if tc.unrelated != "" {
		flags += " --unrelated argocd/" + tc.unrelated
	}
	approve := func() {
		program.RunPiped(t, "", "approve --reason reviewed"+flags)
		got := program.RunPiped(t, "", "check --require-approval"+flags)
		require.Equal(t, program.ExitOK, got.Code, got)
	}
	if tc.approved != nil {
		tc.approved.write(t)
		approve()
	}
	tc.change.write(t)

	for _, mode := range []string{"", " --changed-only"} {
		got := program.RunPiped(t, "", "check --require-approval"+mode+flags)
		if tc.wantBlocked == "" {
			require.Equal(t, program.ExitOK, got.Code, got)
			continue
		}
		report := strings.Join(strings.Fields(got.Stdout), " ")
		require.Equal(t, program.ExitFindings, got.Code, got)
		assert.Contains(t, report, tc.wantBlocked)
		assert.Equal(t, tc.wantOffer, strings.Contains(report, "with --unrelated"), report)
	}
	if tc.wantBlocked != "" {
		approve()
	}
}

func namespacesSet(oldAndNew ...string) edits {
	return edits{"apps/namespaces.yaml": textedit.First(setForEachCluster("namespaces", fleetRepo+"path: namespaces", "agent"), oldAndNew...)}
}

func namespacesSetWith(option string) edits {
	return namespacesSet("path: namespaces", "path: namespaces, "+option)
}

func poolsSet(namespace string, oldAndNew ...string) edits {
	return edits{"apps/pools.yaml": textedit.First(setForEachCluster("pools", fleetRepo+"path: pools", namespace), oldAndNew...)}
}

func namespacesFolder(names ...string) edits {
	return edits{"namespaces/all.yaml": strings.Join(lists.Map(names, func(name string) string { return namespaceWith("name: " + name) }), "---\n")}
}

func namespacesChart(template, values string) edits {
	return edits{"Chart.yaml": "{apiVersion: v2, name: teams, version: 1.0.0}\n", "templates/all.yaml": template, "values.yaml": values}.below("namespaces")
}

// poolDeliveries are the two ways in which a pool gets into the Namespace fleet.
func poolDeliveries(pool string) map[string]edits {
	application := textedit.First(namespacesApplication, "name: namespaces", "name: pools", "path: namespaces", "path: pools", `svc"`, `svc", namespace: fleet`)
	return map[string]edits{
		"plain pools":    {"apps/pools.yaml": application, "pools/pool.yaml": pool},
		"pools in a set": poolsSet("fleet").and(edits{"pools/pool.yaml": pool}),
	}
}

func runWithEachDelivery(t *testing.T, pool string, tests []dependencyChange) {
	t.Helper()
	for _, tc := range tests {
		hasOwnPools := slices.ContainsFunc(tc.base, func(e edits) bool { return e["apps/pools.yaml"] != "" })
		for delivery, pools := range poolDeliveries(pool) {
			if !hasOwnPools || delivery == "pools in a set" {
				t.Run(tc.name+"/"+delivery, func(t *testing.T) { tc.run(t, pools) })
			}
		}
	}
}

// Rows with the same number are variants of one situation, including its harmful twins.
func TestNamespaceThatLeavesAHomeOfPools(t *testing.T) {
	const fleetGoes, kept = "Namespace fleet", "fleet, annotations: {argocd.argoproj.io/sync-options: Prune=false}"
	values := func(text string) edits { return edits{"namespaces/values.yaml": text} }
	addOn := func(name string) edits {
		return namespacesChart(addOnWorkload+"{{- if .Values.create }}\n---\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: "+name+"\n{{- end }}\n", "create: true")
	}
	published := func(deliverer edits, teams string) edits {
		source := `repoURL: "https://charts.example.com", chart: teams, targetRevision: 1.0.0, helm: {valuesObject: {teams: [` + teams + "]}}"
		return edits{"apps/namespaces.yaml": textedit.First(deliverer["apps/namespaces.yaml"], fleetRepo+"path: namespaces", source)}
	}
	teamsIf := func(condition string) edits {
		return namespacesChart("{{- if "+condition+" }}\n"+teamsTemplate+"{{- end }}\n", "teams: [fleet, web]")
	}
	patchOfHub := func(destination string) string {
		return `templatePatch: '{{ if eq .name "hub" }}{spec: {destination: {` + destination + "}}}{{ end }}'\n  generators:"
	}
	setForRoles := func(elements string) edits {
		return namespacesSet("clusters: {}", "matrix: {generators: [{list: {elements: ["+elements+`]}}, {clusters: {selector: {matchLabels: {role: "{{.role}}"}}}}]}`)
	}
	var (
		optionalValues = namespacesSetWith(textedit.First(siteValuesOption, "{", "{ignoreMissingValueFiles: true, "))
		application    = edits{"apps/namespaces.yaml": textedit.First(namespacesApplication, "argocd}", "argocd, finalizers: [resources-finalizer.argocd.argoproj.io]}")}
		set            = namespacesSet()
		withoutPruning = namespacesSet("prune: true", "prune: false")
		folder         = namespacesFolder("fleet", "web")
		chart          = namespacesChart(teamsTemplate, "teams: [fleet, web]")
		ownDestination = addOn("{{ .Release.Namespace }}")
		poolsInEast    = poolsSet("fleet", "{{.server}}", "https://east.example.com")
		missingChart   = edits{"apps/dns.yaml": setForEachCluster("dns", `repoURL: "https://charts.example.com", chart: dns, targetRevision: 1.0.0`, "web")}
		poolsPerSite   = poolsSet("argocd", "path: pools", "path: pools, "+siteValuesOption).and(edits{
			"pools/pool.yaml": "", "pools/Chart.yaml": "{apiVersion: v2, name: pool, version: 1.0.0}\n",
			"pools/templates/pool.yaml": textedit.First(poolWithoutNamespace, "workers", `workers, namespace: "{{ .Values.namespace }}"`),
			"sites/east.yaml":           "namespace: fleet", "sites/west.yaml": "namespace: shop",
		})

		losesFleet, losesWeb  = namespacesFolder("web"), namespacesFolder("fleet")
		dropsFleet, gainsShop = values("teams: [web]"), values("teams: [fleet, web, shop]")
		switchesOff           = values("create: false")
		isRemoved             = edits{"apps/namespaces.yaml": ""}
	)
	runWithEachDelivery(t, poolWithoutNamespace, []dependencyChange{
		{
			name: "1 and 2, an Application loses fleet",
			base: []edits{application, folder}, change: losesFleet,
			wantBlocked: "Namespace",
		},
		{
			name: "1 and 2, an Application is removed",
			base: []edits{application, folder}, change: isRemoved,
			wantBlocked: "Namespace",
		},
		{
			name: "1 and 2, a set loses fleet",
			base: []edits{set, folder}, change: losesFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "1 and 2, a set is removed",
			base: []edits{set, folder}, change: isRemoved,
			wantBlocked: fleetGoes,
		},
		{
			name: "1 and 2, fleet leaves one of two equal folders",
			base: []edits{namespacesSet("path: namespaces", `path: "sites/{{.name}}/namespaces"`), losesWeb.below("sites/east"), losesWeb.below("sites/west")}, change: edits{"sites/east/namespaces/all.yaml": addOnWorkload},
			wantBlocked: fleetGoes,
		},
		{
			name: "3, an Application loses web",
			base: []edits{application, folder}, change: losesWeb,
		},
		{
			name: "3, a set loses web, gains shop and labels fleet",
			base: []edits{set, folder}, change: namespacesFolder("fleet, labels: {team: a}", "shop"),
		},
		{
			name: "3, web has the hosts",
			base: []edits{set, folder, {"pools/host.yaml": "{apiVersion: metal3.io/v1alpha1, kind: BareMetalHost, metadata: {name: a, namespace: web}}"}}, change: losesWeb,
			wantBlocked: "Namespace web",
		},
		{
			name: "4, an Application does not prune",
			base: []edits{{"apps/namespaces.yaml": textedit.First(namespacesApplication, "true", "false")}, folder}, change: losesFleet,
		},
		{
			name: "5, a set does not prune",
			base: []edits{withoutPruning, folder}, change: losesFleet,
		},
		{
			name: "5, fleet opts out of pruning",
			base: []edits{set, folder}, change: namespacesFolder(kept, "web"),
		},
		{
			name: "5, fleet leaves after it has opted out",
			base: []edits{set, namespacesFolder(kept, "web")}, change: losesFleet,
		},
		{
			name: "5, fleet leaves, and Argo CD has skipped its opt-out",
			base: []edits{set, namespacesFolder(textedit.First(kept, "}", ", argocd.argoproj.io/hook: Skip}"), "web")}, change: losesFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "5, pruning ends in the same commit",
			base: []edits{set, folder}, change: losesFleet.and(withoutPruning),
			wantBlocked: fleetGoes,
		},
		{
			name: "5, pruning starts in the same commit",
			base: []edits{withoutPruning, folder}, change: losesFleet.and(set),
			wantBlocked: fleetGoes,
		},
		{
			name: "5, a manual sync may prune",
			base: []edits{namespacesSet("automated: {prune: true}", ""), folder}, change: losesFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "5, the Applications are renamed",
			base: []edits{withoutPruning, folder}, change: namespacesSet("prune: true", "prune: false", ".name", ".nameNormalized"),
			wantBlocked: fleetGoes,
		},
		{
			name: "6, an unrelated set's folder loses fleet",
			base: []edits{set, folder}, change: losesFleet,
			unrelated: "namespaces", wantBlocked: fleetGoes,
		},
		{
			name: "7, an unrelated set's chart drops fleet",
			base: []edits{set, chart}, change: dropsFleet,
			unrelated: "namespaces", wantBlocked: fleetGoes,
		},
		{
			name: "7, it switches fleet off",
			base: []edits{namespacesSetWith(roleOption), addOn("fleet")}, change: switchesOff,
			unrelated: "namespaces", wantBlocked: fleetGoes,
		},
		{
			name: "7, one cluster's values drop fleet",
			base: []edits{namespacesSetWith(siteValuesOption), chart, {"sites/east.yaml": "teams: [fleet, web]", "sites/west.yaml": "teams: [web]"}}, change: edits{"sites/east.yaml": "teams: [web]"},
			unrelated: "namespaces", wantBlocked: fleetGoes,
		},
		{
			name: "7, a new values file drops fleet",
			base: []edits{optionalValues, chart}, change: edits{"sites/east.yaml": "teams: [web]"},
			unrelated: "namespaces", wantBlocked: fleetGoes,
		},
		{
			name: "7, a new values file keeps fleet",
			base: []edits{optionalValues, chart}, change: edits{"sites/east.yaml": "teams: [fleet]"},
			unrelated: "namespaces",
		},
		{
			name: "7, only a deleted values file had fleet",
			base: []edits{optionalValues, chart, dropsFleet, {"sites/east.yaml": "teams: [fleet]"}}, change: edits{"sites/east.yaml": ""},
			unrelated: "namespaces", wantBlocked: fleetGoes,
		},
		{
			name: "7, the default keeps fleet when a values file is deleted",
			base: []edits{optionalValues, chart, {"sites/east.yaml": "tag: v2"}}, change: edits{"sites/east.yaml": ""},
			unrelated: "namespaces",
		},
		{
			name: "7, its published chart drops fleet",
			base: []edits{published(set, "fleet, web"), chart.below(".copies")}, change: published(set, "web"),
			unrelated: "namespaces", wantBlocked: fleetGoes,
		},
		{
			name: "7, its published chart drops web",
			base: []edits{published(set, "fleet, web"), chart.below(".copies")}, change: published(set, "fleet"),
			unrelated: "namespaces",
		},
		{
			name: "7, an Application's published chart drops fleet",
			base: []edits{published(application, "fleet, web"), chart.below(".copies")}, change: published(application, "web"),
			unrelated: "namespaces", wantBlocked: "Namespace",
		},
		{
			name: "8, an unrelated set narrows its selector",
			base: []edits{set, folder}, change: namespacesSet("clusters: {}", "clusters: {selector: {matchLabels: {role: edge}}}"),
			unrelated: "namespaces", wantBlocked: fleetGoes,
		},
		{
			name: "8, an unrelated set with a chart is removed",
			base: []edits{set, chart}, change: isRemoved,
			unrelated: "namespaces", wantBlocked: fleetGoes,
		},
		{
			name: "8, a matrix stops selecting some clusters",
			base: []edits{setForRoles("{role: hub}, {role: edge}"), folder}, change: setForRoles("{role: edge}"),
			unrelated: "namespaces", wantBlocked: fleetGoes,
		},
		{
			name: "8, a matrix changes another parameter",
			base: []edits{setForRoles("{role: hub, tag: v1}"), folder}, change: setForRoles("{role: hub, tag: v2}"),
			unrelated: "namespaces",
		},
		{
			name: "9 and 10, a chart keeps fleet",
			base: []edits{set, chart}, change: gainsShop,
		},
		{
			name: "9 and 10, inline values drop fleet",
			base: []edits{set, chart}, change: namespacesSetWith("helm: {valuesObject: {teams: [web]}}"),
			wantBlocked: fleetGoes,
		},
		{
			name: "9 and 10, the name of the release selects fleet",
			base: []edits{set, teamsIf(`hasPrefix "hub" .Release.Name`)}, change: dropsFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "9 and 10, fleet gets a condition on the date",
			base: []edits{set, chart}, change: teamsIf(`lt (now | date "2006") "2999"`),
			wantBlocked: fleetGoes,
		},
		{
			name: "9 and 10, fleet gets a condition on the cluster",
			base: []edits{set, chart}, change: teamsIf(`not (.Capabilities.APIVersions.Has "example.com/v1")`),
			wantBlocked: fleetGoes,
		},
		{
			name: "9 and 10, each sync replaces fleet",
			base: []edits{set, chart}, change: namespacesSet("true}}", "true}, syncOptions: [Force=true, Replace=true]}"),
			wantBlocked: fleetGoes,
		},
		{
			name: "9 and 10, fleet becomes a hook that no sync runs",
			base: []edits{set, addOn("fleet")}, change: addOn("fleet\n  annotations: {helm.sh/hook: test}"),
			wantBlocked: fleetGoes,
		},
		{
			name: "9 and 10, the set moves to one server",
			base: []edits{set, chart}, change: namespacesSet("{{.server}}", "https://west.example.com"),
			wantBlocked: fleetGoes,
		},
		{
			name: "9 and 10, only another generator's clusters keep fleet",
			base: []edits{chart, {"sites/hub.yaml": "teams: [fleet, web]", "sites/edge.yaml": "teams: [fleet, web]"}, namespacesSet(
				"{clusters: {}}", "{clusters: {selector: {matchLabels: {role: hub}}, values: {role: hub}}}, {clusters: {selector: {matchLabels: {role: edge}}, values: {role: edge}}}",
				"path: namespaces", `path: namespaces, helm: {valueFiles: ["../sites/{{.values.role}}.yaml"]}`,
			)},
			change: edits{"sites/hub.yaml": "teams: [web]"}, wantBlocked: fleetGoes,
		},
		{
			name: "9 and 10, a build variable selects fleet",
			base: []edits{set, teamsIf(`eq .Values.app "hub"`), {"namespaces/.argocd-source.yaml": "helm: {parameters: [{name: app, value: $ARGOCD_APP_NAME}]}"}}, change: dropsFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "9 and 10, a value that was set by hand selects fleet",
			base: []edits{namespacesSet("generators:", "ignoreApplicationDifferences: [{jsonPointers: [/spec/source/helm]}]\n  generators:"), teamsIf(".Values.hub")}, change: dropsFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "9 and 10, a label decides whether a sync replaces fleet",
			base: []edits{set, chart}, change: namespacesSet("true}}", `true}, syncOptions: ["Force={{.metadata.labels.force}}", Replace=true]}`),
			wantBlocked: fleetGoes,
		},
		{
			name: "9 and 10, the new revision cannot be read",
			base: []edits{set, chart}, change: namespacesSetWith("targetRevision: other"),
			wantBlocked: fleetGoes,
		},
		{
			name: "11, a patch makes fleet its destination",
			base: []edits{namespacesSet("generators:", patchOfHub("namespace: fleet")), ownDestination}, change: switchesOff,
			wantBlocked: "may delete the Namespace",
		},
		{
			name: "11, a chart that creates its destination is edited",
			base: []edits{set, ownDestination}, change: values("{create: true, tag: v2}"),
		},
		{
			name: "11, it has no destination, and the run selects a namespace",
			base: []edits{namespacesSet("agent", ""), ownDestination}, change: switchesOff, extraFlags: " -n fleet",
			wantBlocked: "may delete the Namespace",
		},
		{
			name: "11, it has no destination, and Argo CD may run in fleet",
			base: []edits{namespacesSet("agent", ""), ownDestination}, change: switchesOff,
			wantBlocked: "may delete the Namespace",
		},
		{
			name: "11, its destination was fleet",
			base: []edits{namespacesSet("agent", "fleet"), ownDestination}, change: set,
			wantBlocked: fleetGoes,
		},
		{
			name: "12, a chart switches off agent-NAME",
			base: []edits{namespacesSet("agent", "agent-{{.name}}"), ownDestination}, change: switchesOff,
		},
		{
			name: "12, the pools are in NAME-pools",
			base: []edits{namespacesSet("agent", "agent-{{.name}}"), ownDestination, poolsSet("{{.name}}-pools")}, change: switchesOff,
			wantBlocked: "Namespace agent-{{...}}",
		},
		{
			name: "13, a chart switches off NAME",
			base: []edits{namespacesSet("agent", "{{.name}}"), ownDestination}, change: switchesOff,
			wantBlocked: "Namespace {{...}}",
		},
		{
			name: "14, a parameter selects fleet",
			base: []edits{namespacesSetWith(roleOption), teamsIf(`eq .Values.role "hub"`)}, change: dropsFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "14, an unrelated set is not assumed to lose it",
			base: []edits{namespacesSetWith(roleOption), teamsIf(`eq .Values.role "hub"`)}, change: gainsShop,
			unrelated: "namespaces",
		},
		{
			name: "15, fleet leaves another address",
			base: []edits{namespacesSet("{{.server}}", "https://west.example.com"), folder, poolsInEast}, change: losesFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "15, Argo CD may run on that server",
			base: []edits{application, folder, poolsInEast}, change: losesFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "15, a patch sends pools to that server",
			base: []edits{namespacesSet("{{.server}}", "https://west.example.com"), folder, poolsSet("fleet", "{{.server}}", "https://east.example.com", "generators:", patchOfHub(`server: "https://west.example.com"`))}, change: losesFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "16, fleet matches a prefix",
			base: []edits{application, folder, poolsSet("fl{{.name}}")}, change: losesFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "17, web does not match it",
			base: []edits{application, folder, poolsSet("fl{{.name}}")}, change: losesWeb,
		},
		{
			name: "18, the pools are in NAME",
			base: []edits{application, folder, poolsSet("{{.name}}")}, change: losesFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "18, a label names their namespace",
			base: []edits{set, folder, poolsSet("{{.metadata.labels.team}}")}, change: losesFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "18, a patch names their namespace",
			base: []edits{set, folder, poolsSet("shop", "generators:", patchOfHub("namespace: fleet"))}, change: losesFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "19, one of several values files names fleet",
			base: []edits{application, folder, poolsPerSite}, change: losesFleet,
			wantBlocked: fleetGoes,
		},
		{
			name: "19, none names web",
			base: []edits{application, folder, poolsPerSite}, change: losesWeb,
		},
		{
			name: "20, the names of folders do not limit NAME",
			base: []edits{application, folder, poolsSet("{{.name}}", "path: pools", `path: "pools/{{.name}}"`), {"pools/pool.yaml": "", "pools/hub/pool.yaml": poolWithoutNamespace}}, change: losesWeb,
			wantBlocked: "Namespace web",
		},
		{
			name: "21, a missing chart deploys to web",
			base: []edits{application, folder, missingChart}, change: losesWeb,
			wantBlocked: "Namespace web", wantOffer: true,
		},
		{
			name: "22, that chart is unrelated",
			base: []edits{application, folder, missingChart}, change: losesWeb,
			unrelated: "dns",
		},
		{
			name: "23, a second Namespace leaves an Application",
			base: []edits{application, namespacesFolder("site-dev", "site-prod", "web"), poolsSet("site-{{.name}}")}, change: namespacesFolder("web"),
			approved: namespacesFolder("site-prod", "web"), wantBlocked: "site-prod",
		},
		{
			name: "23, a second Namespace leaves a set",
			base: []edits{set, namespacesFolder("site-dev", "site-prod", "web"), poolsSet("site-{{.name}}")}, change: namespacesFolder("web"),
			approved: namespacesFolder("site-prod", "web"), wantBlocked: "site-prod",
		},
		{
			name: "23, the pools are edited too",
			base: []edits{application, folder, poolsSet("fleet")}, change: losesFleet.and(edits{"pools/pool.yaml": textedit.First(poolWithoutNamespace, "replicas: 3", "replicas: 4")}),
			wantBlocked: fleetGoes,
		},
	})
}

func TestUnrelatedSetThatEditsTheConfigMapOfANodePool(t *testing.T) {
	const kubeletChanges = "ConfigMap kubelet"
	configMap := func(name, size string) string {
		return "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: " + name + "\ndata:\n  config: 'size: " + size + "'\n"
	}
	var (
		set         = namespacesSet("agent", "fleet")
		application = edits{"apps/namespaces.yaml": textedit.First(namespacesApplication, `svc"`, `svc", namespace: fleet`)}
		setPerSite  = namespacesSet("agent", "fleet", "path: namespaces", "path: namespaces, "+siteValuesOption)
		folder      = edits{"namespaces/kubelet.yaml": configMap("kubelet", "small")}
		chart       = namespacesChart(configMap("kubelet", "{{ .Values.size }}")+"---\n"+configMap("alerts", "{{ .Values.alerts }}"), "size: small")
		editsFolder = edits{"namespaces/kubelet.yaml": configMap("kubelet", "large")}
		editsChart  = edits{"namespaces/values.yaml": "size: large"}
	)
	runWithEachDelivery(t, textedit.First(sitePool, ", namespace: clusters", ""), []dependencyChange{
		{name: "the flag is not offered for a folder", base: []edits{set, folder}, change: editsFolder, wantBlocked: kubeletChanges},
		{name: "the flag is not offered for a chart", base: []edits{set, chart}, change: editsChart, wantBlocked: kubeletChanges},
		{name: "in a folder", base: []edits{set, folder}, change: editsFolder, unrelated: "namespaces", wantBlocked: kubeletChanges},
		{name: "in a chart", base: []edits{set, chart}, change: editsChart, unrelated: "namespaces", wantBlocked: kubeletChanges},
		{
			name:   "in one cluster's values",
			base:   []edits{setPerSite, chart, {"sites/east.yaml": "size: small", "sites/west.yaml": "size: small"}},
			change: edits{"sites/east.yaml": "size: large"}, unrelated: "namespaces", wantBlocked: kubeletChanges,
		},
		{name: "in an Application", base: []edits{application, folder}, change: editsFolder, unrelated: "namespaces", wantBlocked: kubeletChanges},
		{
			name: "an Application edits it again after the approval", base: []edits{application, folder},
			approved: edits{"namespaces/kubelet.yaml": configMap("kubelet", "medium")}, change: editsFolder, wantBlocked: kubeletChanges,
		},
		{name: "another ConfigMap of an Application", base: []edits{application, chart}, change: edits{"namespaces/values.yaml": "{size: small, alerts: many}"}},
		{name: "another ConfigMap", base: []edits{set, chart}, change: edits{"namespaces/values.yaml": "{size: small, alerts: many}"}, unrelated: "namespaces"},
		{
			name: "a namesake in another namespace",
			base: []edits{namespacesSet(), chart, poolDeliveries(sitePool)["plain pools"]}, change: editsChart, unrelated: "namespaces",
		},
	})
}
