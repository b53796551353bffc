package cases

import (
	"maps"
	"path"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

// deliveryEdit is one commit. It replaces from by to in a file, and removes the file if both are empty.
type deliveryEdit struct {
	title, file, from, to string
	// blocked is a text in the report of a gate that fails, "" if the gate passes.
	blocked string
}

// testEdits applies each edit to a repository in txtar format.
func testEdits(t *testing.T, repository string, edits ...deliveryEdit) {
	before := map[string]string{}
	for _, f := range txtar.Parse([]byte(repository)).Files {
		before[f.Name] = string(f.Data)
	}
	for _, e := range edits {
		t.Run(e.title, func(t *testing.T) {
			after := maps.Clone(before)
			require.Contains(t, after[e.file], e.from)
			if after[e.file] = strings.Replace(after[e.file], e.from, e.to, 1); e.from+e.to == "" {
				delete(after, e.file)
			}
			dir := commitAndEdit(t, before, after)
			for _, scope := range []string{"--changed-only=false", "--changed-only"} {
				a, err := pool.run(request{dir, []string{"check", "-f", ".", "--base-ref", "HEAD", "--no-rollout", "-o", "json", scope}, nil})
				require.NoError(t, err)
				require.Equal(t, min(1, len(e.blocked)), a.Code, "%s\n%s%s", scope, a.Stdout, a.Stderr)
				assert.Contains(t, string(a.Stdout), e.blocked, scope)
			}
		})
	}
}

func deliveredPool(name, image string) string {
	return `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: ` + name + `
  namespace: fleet
spec:
  clusterName: shop
  replicas: 2
  template:
    spec:
      clusterName: shop
      version: v1.32.1
      bootstrap: {dataSecretName: boot}
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: ` + image + "\n"
}

func deliveredChart(dir, template string) string {
	return "-- " + dir + "/Chart.yaml --\n{apiVersion: v2, name: " + path.Base(dir) + ", version: 1.0.0}\n" +
		"-- " + dir + "/values.yaml --\nimage: small\n-- " + dir + "/templates/all.yaml --\n" + template
}

func argoSet(generators, source, more string) string {
	return `-- argo/set.yaml --
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: set, namespace: argocd}
spec:
  generators: [` + generators + `]
  template:
    metadata: {name: "app-{{name}}"}
    spec:
      destination: {server: "https://kubernetes.default.svc"}
      syncPolicy: {automated: {prune: true}}
      source: {repoURL: "https://git.example.com/fleet.git", ` + source + "}\n" + more
}

func argoApp(source string) string {
	return `-- argo/app.yaml --
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: app, namespace: argocd}
spec:
  syncPolicy: {automated: {prune: true}}
  source: {repoURL: "https://git.example.com/fleet.git", ` + source + "}\n-- README.md --\nold\n"
}

const (
	addOn      = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {image: 'old-{{ .Values.image }}'}\n"
	setUnknown = "ApplicationSet argocd/set"
)

func TestSetWithOutsideData(t *testing.T) {
	const listed = `{matrix: {generators: [{clusterDecisionResource: {}}, {list: {elements: [{chart: web}, {chart: CHART}]}}]}}`
	charts := deliveredChart("charts/web", addOn) + deliveredChart("charts/dns", addOn) + deliveredChart("charts/pools", deliveredPool("a", "{{ .Values.image }}")) +
		"-- sites/east/web.yaml --\nimage: old\n-- sites/east/pools.yaml --\nimage: old\n"
	source := `path: "charts/{{chart}}", helm: {valueFiles: ["/sites/{{name}}/{{chart}}.yaml"]}`
	testEdits(t, charts+argoSet(strings.Replace(listed, "CHART", "dns", 1), source, ""),
		deliveryEdit{"template of a set of add-ons", "argo/set.yaml", "/sites/", "/other/", ""},
		deliveryEdit{"a set of add-ons is removed", "argo/set.yaml", "", "", ""},
		deliveryEdit{"the set takes in pools", "argo/set.yaml", "chart: dns", "chart: pools", setUnknown},
		deliveryEdit{"an add-on gets a pool for some values", "charts/dns/templates/all.yaml", addOn, "{{ if .Values.pool }}\n" + deliveredPool("b", "b") + "{{ end }}", setUnknown},
	)
	testEdits(t, charts+argoSet(strings.Replace(listed, "CHART", "pools", 1), source, ""),
		deliveryEdit{"an add-on beside pools", "charts/web/templates/all.yaml", "old", "new", ""},
		deliveryEdit{"its values", "sites/east/web.yaml", "old", "new", ""},
		deliveryEdit{"values of the pools", "sites/east/pools.yaml", "old", "new", setUnknown},
		deliveryEdit{"the generator", "argo/set.yaml", "Resource: {}", "Resource: {name: other}", setUnknown},
		deliveryEdit{"the set drops the pools", "argo/set.yaml", "chart: pools", "chart: dns", setUnknown},
		deliveryEdit{"the set is removed", "argo/set.yaml", "", "", setUnknown},
	)
	folders := "-- sites/east/kustomization.yaml --\nresources: [web.yaml, ../../base]\n-- sites/east/web.yaml --\n" + strings.Replace(addOn, "{{ .Values.image }}", "1", 1) +
		"-- base/kustomization.yaml --\nresources: [pool.yaml]\n-- base/pool.yaml --\n" + deliveredPool("a", "old")
	testEdits(t, folders+argoSet("{pullRequest: {}}", `path: "sites/{{branch}}"`, "  syncPolicy: {preserveResourcesOnDeletion: true}\n"),
		deliveryEdit{"an add-on in a folder with pools", "sites/east/web.yaml", "old", "new", ""},
		deliveryEdit{"a base outside the path", "base/pool.yaml", "replicas: 2", "replicas: 3", setUnknown},
		deliveryEdit{"a set that preserves its resources is removed", "argo/set.yaml", "", "", ""},
	)
	testEdits(t, charts+argoSet("{clusters: {}}", `path: charts/web, targetRevision: "{{metadata.labels.ref}}"`, ""),
		deliveryEdit{"an opaque revision", "argo/set.yaml", "labels.ref", "labels.next", setUnknown},
	)
}

func TestSetThatDeliversWhatAPoolReads(t *testing.T) {
	secret := func(name string) string {
		return "apiVersion: v1\nkind: Secret\nmetadata:\n  name: " + name + "\n  namespace: fleet\nstringData: {value: '{{ .Values.image }}'}\n"
	}
	nodePool := `-- pools/a.yaml --
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: a, namespace: fleet}
spec: {clusterName: shop, replicas: 2, config: [{name: tuning}], release: {image: "release:4.18.1"}, platform: {type: None}, management: {upgradeType: Replace}}
`
	config := "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: tuning\n  namespace: fleet\ndata: {config: '{{ .Values.image }}'}\n"
	testEdits(t, nodePool+deliveredChart("charts/tuning", config)+deliveredChart("charts/login", secret("login"))+
		"-- sites/east/tuning.yaml --\nimage: old\n-- sites/east/login.yaml --\nimage: old\n"+
		argoSet(`{matrix: {generators: [{clusters: {}}, {list: {elements: [{chart: tuning}, {chart: login}]}}]}}`, `path: "charts/{{chart}}", helm: {valueFiles: ["/sites/{{name}}/{{chart}}.yaml"]}`, ""),
		deliveryEdit{"a ConfigMap of a pool", "sites/east/tuning.yaml", "old", "new", setUnknown},
		deliveryEdit{"another Secret", "sites/east/login.yaml", "old", "new", ""},
	)
}

func TestSetThatDeliversANamespace(t *testing.T) {
	const template, site = "charts/web/templates/all.yaml", "sites/east/web.yaml"
	files := func(name, helm, values string) string {
		return "-- pools/a.yaml --\n" + deliveredPool("a", "old") +
			deliveredChart("charts/web", "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: "+name+"\n---\n"+addOn) +
			"-- charts/web/values.yaml --\nweb: {space: web}\n" +
			"-- " + site + " --\nimage: old\n" + values + "\n" +
			argoSet("{clusters: {}}", `path: charts/web, helm: {valueFiles: ["/sites/{{name}}/web.yaml"]`+helm+"}", "")
	}
	const plain = "{{ .Values.web.space }}"
	testEdits(t, files(plain, "", "web: {space: web}"),
		deliveryEdit{"a value beside a name that no pool has", site, "old", "new", ""},
		deliveryEdit{"a template beside it", template, "old", "new", ""},
		deliveryEdit{"the name becomes that of a pool", site, "space: web", "space: fleet", setUnknown},
	)
	testEdits(t, files(plain, "", "web: {space: fleet}"), deliveryEdit{"the name was that of a pool", site, "space: fleet", "space: web", setUnknown})
	for name, text := range map[string]string{
		"another cluster gives a pool's": files(plain, "", "web: {space: web}") + "-- sites/west/web.yaml --\nweb: {space: fleet}\n",
		"a parameter sets it":            files(plain, ", parameters: [{name: web.space, value: fleet}]", "web: {space: web}"),
		"outside data may set it":        files(plain, `, values: "{{metadata.annotations.values}}"`, "web: {space: web}"),
		"it is encrypted":                files(plain, "", "web: {space: 'ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]'}"),
		"it has a default":               files(`{{ .Values.web.space | default "fleet" }}`, "", "web: {space: web}"),
		"it is the release's":            files("{{ .Release.Name }}", "", ""),
		"a template modifies it":         files(plain+"\n{{ $_ := set .Values.web `space` `fleet` }}", "", "web: {space: web}"),
	} {
		testEdits(t, text, deliveryEdit{name, site, "old", "new", "may delete the Namespace fleet"})
	}
}

func TestSetWithSomeClusters(t *testing.T) {
	const secret = `-- argo/east.yaml --
apiVersion: v1
kind: Secret
metadata: {name: east, namespace: argocd, labels: {argocd.argoproj.io/secret-type: cluster, role: hub}}
stringData: {name: east, server: "https://east.example.com"}
-- sites/east.yaml --
{image: old, unused: 1}
-- sites/west.yaml --
{image: old, unused: 1}
`
	testEdits(t, secret+deliveredChart("charts/pools", deliveredPool("{{ .Release.Name }}", "{{ .Values.image }}"))+
		argoSet("{clusters: {selector: {matchLabels: {role: hub}}}}", `path: charts/pools, helm: {valueFiles: ["/sites/{{name}}.yaml"]}`, ""),
		deliveryEdit{"harmless values of a known cluster", "sites/east.yaml", "unused: 1", "unused: 2", ""},
		deliveryEdit{"its image", "sites/east.yaml", "old", "new", `"rolls": "yes"`},
		deliveryEdit{"values of another cluster", "sites/west.yaml", "old", "new", "whose Secrets are not in the input"},
	)
}

func TestSetPolicies(t *testing.T) {
	const generator = "{list: {elements: [{name: pools}, {name: web}]}}"
	folders := "-- apps/pools/a.yaml --\n" + deliveredPool("a", "old") + deliveredChart("apps/web", addOn)
	set := func(more string) string { return folders + argoSet(generator, `path: "apps/{{name}}"`, more) }
	params := func(data string) string {
		return "-- argo/params.yaml --\n{apiVersion: v1, kind: ConfigMap, metadata: {name: argocd-cmd-params-cm, namespace: argocd}, data: {" + data + "}}\n"
	}
	testEdits(t, set("  ignoreApplicationDifferences: [{jsonPointers: [/spec/syncPolicy]}, {name: app-web, jsonPointers: [/spec/source]}, {jqPathExpressions: [.spec.source.path]}]\n"),
		deliveryEdit{"the sync policy is no longer ignored", "argo/set.yaml", "{jsonPointers: [/spec/syncPolicy]}, ", "", ""},
		deliveryEdit{"nor the source of an add-on", "argo/set.yaml", "{name: app-web, jsonPointers: [/spec/source]}, ", "", ""},
		deliveryEdit{"nor the path of the pools", "argo/set.yaml", ", {jqPathExpressions: [.spec.source.path]}", "", "ignoreApplicationDifferences for .spec.source.path no longer blocks updates"},
	)
	keeping := set("  syncPolicy: {applicationsSync: create-update}\n")
	for title, c := range map[string][2]string{
		"default controller":       {params(""), ""},
		"controller with policy":   {params("applicationsetcontroller.policy: sync"), "argocd-cmd-params-cm does not show"},
		"controller with override": {params(`applicationsetcontroller.policy: sync, applicationsetcontroller.enable.policy.override: "true"`), ""},
		"unknown controller":       {"", "argocd-cmd-params-cm does not show"},
	} {
		testEdits(t, keeping+c[0], deliveryEdit{"create-update with " + title, "argo/set.yaml", "{name: pools}, ", "", c[1]})
	}
}

func TestEitherFileGlobbing(t *testing.T) {
	sites := "-- sites/east/site.json --\n{\"name\": \"east\", \"image\": \"old\"}\n-- sites/site.json --\n{\"name\": \"top\", \"image\": \"old\"}\n"
	testEdits(t, sites+deliveredChart("charts/pools", deliveredPool("{{ .Release.Name }}", "{{ .Values.image }}"))+
		argoSet(`{git: {repoURL: "https://git.example.com/fleet.git", files: [{path: "sites/**/site.json"}]}}`, `path: charts/pools, helm: {parameters: [{name: image, value: "{{image}}"}]}`, ""),
		deliveryEdit{"a file of the newer globbing", "sites/site.json", "old", "new", `"rolls": "yes"`},
		deliveryEdit{"a harmless edit of it", "sites/site.json", `"top"`, `"top", "note": "a"`, ""},
		deliveryEdit{"only the newer globbing selects a site", "argo/set.yaml", "**/site.json", "{east/,}site.json", "file globbing"},
	)
}

func TestArgoVariants(t *testing.T) {
	revision := argoApp(`path: charts/pools, helm: {parameters: [{name: image, value: "at-$ARGOCD_APP_REVISION_SHORT"}]}`)
	testEdits(t, revision+deliveredChart("charts/pools", deliveredPool("a", "{{ .Values.image }}")),
		deliveryEdit{"the revision names a template", "README.md", "old", "new", "ARGOCD_APP_REVISION"})
	labeled := strings.Replace(deliveredPool("a", "fixed"), "  namespace: fleet\n", "  namespace: fleet\n  labels: {commit: '{{ .Values.image }}'}\n", 1)
	testEdits(t, revision+deliveredChart("charts/pools", labeled),
		deliveryEdit{"the revision is a label", "charts/pools/templates/all.yaml", "replicas: 2", "replicas: 3", ""})
	testEdits(t, argoApp("path: charts/pools, helm: {valueFiles: [/a.yaml, /b.yaml, /a.yaml]}")+deliveredChart("charts/pools", deliveredPool("a", "{{ .Values.image }}"))+
		"-- a.yaml --\n{image: old, unused: 1}\n-- b.yaml --\nimage: old\n",
		deliveryEdit{"a repeated values file wins before Argo CD 3.5", "a.yaml", "old", "new", "listed twice"},
		deliveryEdit{"both versions agree", "a.yaml", "unused: 1", "unused: 2", ""},
	)
	testEdits(t, argoApp("path: pools, kustomize: {namePrefix: a-}")+"-- pools/kustomization.yaml --\nresources: [a.yaml]\n-- pools/a.yaml --\n"+deliveredPool("a", "old"),
		deliveryEdit{"a field that is not modeled", "argo/app.yaml", "path: pools", "tagPrefix: prod/, path: pools", "spec.source.tagPrefix"},
		deliveryEdit{"a harmless field", "argo/app.yaml", "spec:\n", "spec:\n  revisionHistoryLimit: 3\n", ""},
	)
}

func TestHookAnnotations(t *testing.T) {
	annotated := func(annotations string) string {
		return textedit.First(deliveredPool("a", "old"), "  namespace: fleet\n", "  namespace: fleet\n  annotations: {"+annotations+"}\n")
	}
	const plain, template, deleted = "pools/a.yaml", "charts/pools/templates/all.yaml", `"how": "Deleted"`
	testEdits(t, argoApp("path: pools")+"-- "+plain+" --\n"+annotated("a: b"),
		deliveryEdit{"Argo CD prunes what becomes a Helm test", plain, "a: b", "helm.sh/hook: test", deleted},
		deliveryEdit{"and what becomes a hook of no known type", plain, "a: b", "argocd.argoproj.io/hook: presync", deleted},
		deliveryEdit{"and a hook of failed syncs", plain, "a: b", "argocd.argoproj.io/hook: SyncFail", deleted},
		deliveryEdit{"crd-install is no hook", plain, "a: b", "helm.sh/hook: crd-install", ""},
		deliveryEdit{"Skip wins over Helm's hooks", plain, "a: b", "argocd.argoproj.io/hook: Skip, helm.sh/hook: post-upgrade", ""},
	)
	for _, annotations := range []string{"helm.sh/hook: test, argocd.argoproj.io/hook: Sync", "helm.sh/hook: post-install, argocd.argoproj.io/hook: PostDelete"} {
		testEdits(t, argoApp("path: charts/pools")+deliveredChart("charts/pools", annotated(annotations)),
			deliveryEdit{"every sync runs " + annotations, template, "name: old", "name: new", deleted})
	}
	testEdits(t, fluxRelease("interval: 1m")+deliveredChart("charts/pools", annotated("a: b")),
		deliveryEdit{"Helm removes what becomes an install hook", template, "a: b", "helm.sh/hook: post-install", deleted},
		deliveryEdit{"and drops an unknown hook", template, "a: b", "helm.sh/hook: crd-install", deleted},
		deliveryEdit{"Helm does not read Argo CD's annotation", template, "a: b", "argocd.argoproj.io/hook: PostDelete", ""},
	)
}

const fluxSource = `-- flux/source.yaml --
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {url: "https://git.example.com/fleet.git", interval: 1m}
`

func fluxUnit(file, name, spec string) string {
	return "-- " + file + " --\napiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: " + name + ", namespace: flux-system}\nspec: {" + spec + "}\n"
}

func fluxRelease(spec string) string {
	return fluxSource + "-- flux/release.yaml --\napiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: pools, namespace: flux-system}\n" +
		"spec: {chart: {spec: {chart: charts/pools, sourceRef: {kind: GitRepository, name: flux-system}}}, " + spec + "}\n"
}

func TestFluxInstance(t *testing.T) {
	instance := func(site string) string {
		return "-- clusters/" + site + `/flux.yaml --
apiVersion: fluxcd.controlplane.io/v1
kind: FluxInstance
metadata: {name: flux, namespace: flux-system}
spec:
  distribution: {version: 2.x}
  kustomize:
    patches:
    - {target: {kind: Deployment}, patch: '[{"op": "add", "path": "/spec/replicas", "value": 1}]'}
    - {target: {kind: Kustomization}, patch: '[{"op": "add", "path": "/spec/postBuild", "value": {"substitute": {"IMAGE": "old"}}}]'}
  sync: {kind: GitRepository, url: "https://git.example.com/fleet.git", ref: refs/heads/main, path: clusters/` + site + "}\n" +
			"-- clusters/" + site + "/pool.yaml --\n" + deliveredPool("a", "${IMAGE}")
	}
	const file = "clusters/prod/flux.yaml"
	testEdits(t, instance("prod")+instance("test"),
		deliveryEdit{"another version of Flux", file, "2.x", "2.7.x", ""},
		deliveryEdit{"a patch of the controllers", file, `"value": 1`, `"value": 2`, ""},
		deliveryEdit{"a patch of the Kustomization", file, `"old"`, `"new"`, `"rolls": "yes"`},
		deliveryEdit{"another branch", file, "heads/main", "heads/next", "revision of its source"},
		deliveryEdit{"a pool is pruned", "clusters/prod/pool.yaml", "", "", `"how": "Deleted"`},
		deliveryEdit{"sync ends", file, "  sync:", "  # sync:", "rollout/not-"},
	)
}

func TestUnmodeledFieldsOfFlux(t *testing.T) {
	testEdits(t, fluxSource+fluxUnit("flux/pools.yaml", "pools", "path: pools, prune: true, sourceRef: {kind: GitRepository, name: flux-system}")+"-- pools/a.yaml --\n"+deliveredPool("a", "old"),
		deliveryEdit{"of a unit", "flux/pools.yaml", "prune: true", "prune: true, future: 1", "spec.future"},
		deliveryEdit{"of a source", "flux/source.yaml", "interval: 1m", "recurseSubmodules: true", "spec.recurseSubmodules of its GitRepository"},
		deliveryEdit{"harmless", "flux/source.yaml", "interval: 1m", "interval: 5m, secretRef: {name: key}", ""},
	)
	testEdits(t, fluxRelease("interval: 1m")+deliveredChart("charts/pools", deliveredPool("a", "old")),
		deliveryEdit{"of a release", "flux/release.yaml", "interval: 1m", "postRenderStrategy: nohooks", "spec.postRenderStrategy"},
	)
}

func TestArtifactGenerator(t *testing.T) {
	generator := func(to, path string) string {
		return fluxSource + fluxUnit("flux/pools.yaml", "pools", "path: "+path+", prune: true, sourceRef: {kind: ExternalArtifact, name: pools}") +
			"-- pools/a.yaml --\n" + deliveredPool("a", "old") + `-- flux/generator.yaml --
apiVersion: source.extensions.fluxcd.io/v1beta1
kind: ArtifactGenerator
metadata: {name: fleet, namespace: flux-system}
spec:
  sources: [{alias: repo, kind: GitRepository, name: flux-system}]
  artifacts:
  - {name: web, copy: [{from: "@repo/web/**", to: "@artifact/"}]}
  - {name: pools, copy: [{from: "@repo/pools/**", to: "` + to + "\"}]}\n"
	}
	for to, path := range map[string]string{"@artifact/pools/": "pools", "@artifact/": "./"} {
		testEdits(t, generator(to, path),
			deliveryEdit{"a copied folder is rendered", "pools/a.yaml", "replicas: 2", "replicas: 3", ""},
			deliveryEdit{"another artifact", "flux/generator.yaml", "@repo/web/", "@repo/www/", ""},
			deliveryEdit{"a file is excluded", "flux/generator.yaml", `pools/**"`, `pools/**", exclude: [a.yaml]`, `"how": "Deleted"`},
		)
	}
	nested := "-- pools/legacy/b.yaml --\n" + deliveredPool("b", "old")
	for from, to := range map[string]string{"pools/**": "@artifact/pools/", "pools/": "@artifact/", "p*": "@artifact/", "pools/*": "@artifact/"} {
		repository := strings.Replace(generator(to, "pools"), `"@repo/pools/**"`, `"@repo/`+from+`"`, 1) + nested
		testEdits(t, repository,
			deliveryEdit{from + " is rendered", "pools/legacy/b.yaml", "replicas: 2", "replicas: 3", ""},
			deliveryEdit{from + " rolls a pool", "pools/legacy/b.yaml", "name: old", "name: new", `"rolls": "yes"`},
			deliveryEdit{from + " without a folder", "flux/generator.yaml", from + `"`, from + `", exclude: [legacy]`, `"how": "Deleted"`},
			deliveryEdit{from + " without other files", "flux/generator.yaml", from + `"`, from + `", exclude: ["*.md"]`, ""},
			deliveryEdit{from + " becomes a single file", "flux/generator.yaml", from + `", to: "` + to, `pools/a.yaml", to: "@artifact/pools/`, `"how": "Deleted"`},
		)
	}
	testEdits(t, strings.Replace(generator("@artifact/b.yaml", "./"), "pools/**", "pools/a.yaml", 1),
		deliveryEdit{"a renamed file is not rendered", "pools/a.yaml", "replicas: 2", "replicas: 3", "ArtifactGenerator"})
	testEdits(t, generator("@artifact/renamed/", "renamed"),
		deliveryEdit{"nor is a renamed folder", "pools/a.yaml", "replicas: 2", "replicas: 3", "ArtifactGenerator"},
		deliveryEdit{"a file that is not copied", "web/a.yaml", "", "{apiVersion: v1, kind: Service, metadata: {name: web}}", ""},
	)
}

func TestPreserveValues(t *testing.T) {
	template := strings.Replace(deliveredPool("a", "{{ .Values.image }}"), "replicas: 2", "replicas: {{ .Values.count }}", 1)
	testEdits(t, deliveredChart("charts/pools", template)+fluxRelease("upgrade: {preserveValues: true}, values: {count: 2}"),
		deliveryEdit{"scaling", "flux/release.yaml", "count: 2", "count: 3", ""},
		deliveryEdit{"a default may replace an earlier value", "flux/release.yaml", "count: 2", "count: 2, image: small", "preserveValues"},
		deliveryEdit{"it ends", "flux/release.yaml", "preserveValues: true", "", "preserveValues"},
	)
}

func TestUninstallRemediation(t *testing.T) {
	template := "---\napiVersion: infrastructure.cluster.x-k8s.io/v1beta2\nkind: AWSMachineTemplate\nmetadata: {name: one, namespace: fleet}\nspec: {template: {spec: {instanceType: '{{ .Values.image }}'}}}\n"
	// Whether an unknown provider refuses an edit of its template is not known.
	chart := deliveredChart("charts/pools", strings.ReplaceAll(deliveredPool("a", "one")+"---\n"+deliveredPool("b", "two")+template, "AWS", "Example"))
	testEdits(t, chart+fluxRelease("upgrade: {remediation: {retries: 1, strategy: uninstall}}"),
		deliveryEdit{"an accepted edit", "charts/pools/templates/all.yaml", "replicas: 2", "replicas: 3", ""},
		deliveryEdit{"a template is edited in place", "charts/pools/values.yaml", "small", "large", "is uninstalled"},
		deliveryEdit{"a pool is refused", "charts/pools/templates/all.yaml", "clusterName: shop", "clusterName: other", "is uninstalled"},
	)
	testEdits(t, chart+fluxRelease("upgrade: {remediation: {strategy: uninstall}}"),
		deliveryEdit{"no retry, so no remediation", "charts/pools/values.yaml", "small", "large", ""})
}

func TestRemovedUnitThatStays(t *testing.T) {
	const source = "sourceRef: {kind: GitRepository, name: flux-system}"
	release := `-- apps/release.yaml --
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: notes, namespace: flux-system}
spec: {chart: {spec: {chart: notes, version: 1.0.0, sourceRef: {kind: HelmRepository, name: notes}}}}
-- apps/keep.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: keep, namespace: flux-system}}
`
	testEdits(t, fluxSource+release+fluxUnit("flux/apps.yaml", "apps", "path: apps, prune: false, "+source),
		deliveryEdit{"without pruning", "apps/release.yaml", "", "", ""})
	testEdits(t, fluxSource+release+fluxUnit("flux/apps.yaml", "apps", "path: apps, prune: true, "+source),
		deliveryEdit{"with pruning", "apps/release.yaml", "", "", "HelmRelease flux-system/notes"})
}

func TestFileThatNoUnitDelivers(t *testing.T) {
	unit := fluxUnit("flux/pools.yaml", "pools", "path: pools, prune: true, sourceRef: {kind: GitRepository, name: flux-system}")
	before := map[string]string{}
	for _, f := range txtar.Parse([]byte(fluxSource + unit)).Files {
		before[f.Name] = string(f.Data)
	}
	before["pools/kustomization.yaml"], before["pools/a.yaml"] = "resources: [a.yaml]\n", deliveredPool("a", "old")
	after := maps.Clone(before)
	before["pools/unlisted.yaml"] = deliveredPool("b", "old")

	dir := commitAndEdit(t, before, after)
	a, err := pool.run(request{dir, []string{"check", "-f", ".", "--base-ref", "HEAD", "--no-rollout", "-o", "json"}, nil})
	require.NoError(t, err)
	assert.Zero(t, a.Code, "%s%s", a.Stdout, a.Stderr)
	assert.Contains(t, string(a.Stdout), "no Kustomization, HelmRelease or Application applies this file")
}

func TestCauseIsNoFixtureOfAChart(t *testing.T) {
	chart := func(image string) map[string]string {
		return map[string]string{
			"pools/Chart.yaml":          "{apiVersion: v2, name: pools, version: 1.0.0}\n",
			"pools/files/image":         image,
			"pools/templates/pool.yaml": deliveredPool("a", `{{ .Files.Get "files/image" }}`),
			"pools/tests/expected.txt":  "name: " + image + "\n",
		}
	}
	errors := runGate(t, commitAndEdit(t, chart("small"), chart("large"))).errors()
	require.Len(t, errors, 1)
	assert.Equal(t, "pools/files/image", errors[0]["file"])
}
