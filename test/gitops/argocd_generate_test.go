package gitops

import (
	"fmt"
	"strings"
)

// argoGenerator writes one Application or ApplicationSet, with a folder for every kind of source.
type argoGenerator struct {
	generator
	// gitURL is that of the generated repository, and chartsURL that of publishedChart.
	gitURL, chartsURL string
}

// definition is the file of the Application or ApplicationSet.
func (g argoGenerator) definition() string { return "apps/" + g.name() + ".yaml" }

// fixed is a choice that the second revision does not make again.
func (g argoGenerator) fixed(choice string, options ...string) string {
	g.edited = false
	return g.pick(choice, options...)
}

// fields writes the content of a flow mapping or list, without the empty entries.
func fields(entries ...string) string {
	var set []string
	for _, entry := range entries {
		if entry != "" {
			set = append(set, entry)
		}
	}
	return strings.Join(set, ", ")
}

// argoPool is a MachineDeployment that rolls if machine changes.
func argoPool(name, annotations, machine string) string {
	return fmt.Sprintf(`apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: %s
  annotations: {%s}
spec:
  clusterName: shop
  replicas: 2
  template:
    spec:
      clusterName: shop
      version: v1.32.1
      bootstrap:
        dataSecretName: %s
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: web}
`, name, annotations, machine)
}

// chartPool shows everything that a release was rendered with: in its spec, so that it rolls
// with them, and in an annotation, because a snapshot leaves such a text out of a spec.
func chartPool(prefix, annotations string) string {
	const values = `{{ list .Release.Namespace .Values | toJson | quote }}`
	return argoPool(prefix+"-{{ .Release.Name }}", fields("cluster.x-k8s.io/note: "+values+" ", annotations), values)
}

// publishedChart is the chart of the Helm repository.
var publishedChart = map[string]string{
	"Chart.yaml":          "{apiVersion: v2, name: published, version: 1.0.0}",
	"values.yaml":         "last: default",
	"sizes/z.yaml":        "{last: z, z: 1}",
	"sizes/a.yaml":        "{last: a, a: 1}",
	"sizes/more/m.yaml":   "{last: m, m: 1}",
	"templates/pool.yaml": chartPool("published", ""),
}

func (g argoGenerator) hooks(choice string) string {
	own := g.pick(choice+" own hook", "", "", "", "", "PreSync", `"PostSync, PostDelete"`, "PostDelete", "Sync", "SyncFail", "Skip", "presync")
	helm := g.pick(choice+" Helm hook", "", "", "", "post-install", `"pre-install, pre-upgrade"`, "Post-Upgrade", "test", "pre-delete", "crd-install", `"post-install,later"`)
	if own != "" {
		own = "argocd.argoproj.io/hook: " + own
	}
	if helm != "" {
		helm = "helm.sh/hook: " + helm
	}
	return g.maybe(choice+" hooked", fields(own, helm))
}

func (g argoGenerator) writeFolders() {
	write := func(name, content string) { g.files[g.name()+"/"+name] = content }
	pool := func(name string) string { return argoPool(name, g.hooks(name), g.version(name)) }
	for _, dir := range []string{"chart", "both"} {
		write(dir+"/Chart.yaml", "{apiVersion: v2, name: pools, version: 1.0.0}")
		write(dir+"/values.yaml", "{last: default, nested: {kept: 1, dropped: 1}}")
		write(dir+"/templates/pool.yaml", chartPool(dir, g.hooks(dir)))
	}
	for _, dir := range []string{"both", "overlay"} {
		write(dir+"/"+g.fixed("kustomization", "kustomization.yaml", "kustomization.yml", "Kustomization"), "{"+fields(
			"resources: [listed.yaml]", g.maybe("own prefix", "namePrefix: own-"), g.maybe("own labels", "commonLabels: {tier: own}"),
		)+"}")
		write(dir+"/listed.yaml", pool(dir+"-listed"))
	}
	write("overlay/unlisted.yaml", pool("unlisted"))
	write("component/kustomization.yaml", "{apiVersion: kustomize.config.k8s.io/v1alpha1, kind: Component, patches: ["+g.patch("component")+"]}")
	for i, name := range []string{"a.yaml", "b.yml", "c.txt", "sub/d.yaml", "sub/deep/e.yaml", ".hidden/f.yaml"} {
		skip := g.pick(name+" skipped", "", "", "", "", "", "# +argocd:skip-file-rendering\n")
		write("plain/"+name, skip+pool(fmt.Sprint("plain-", i)))
	}
	write("plain/list.yaml", "apiVersion: v1\nkind: List\nitems:\n- "+strings.ReplaceAll(pool("in-list"), "\n", "\n  "))
	if g.maybe("repeated", "yes") != "" {
		write("plain/sub/again.yaml", argoPool("plain-0", "", "repeated"))
	}
	for _, name := range []string{"a", "z", "m/b", "m/n/c", "zz/d"} {
		write("env/"+name+".yaml", fmt.Sprintf("{last: %s, %q: %s%s}", name, name, g.version(name), g.maybe(name+" null", ", nested: {dropped: null}")))
	}
	write("env/of/"+g.name()+"/chart.yaml", "byPath: "+g.version("by path"))
	write("text.txt", "some, text: "+g.version("text"))
}

func (g argoGenerator) helmOptions(choice string, files []string, parameters string) string {
	var listed []string
	for i := range 3 {
		listed = append(listed, g.fixed(fmt.Sprint(choice, " has file ", i), "", `"`+g.pick(fmt.Sprint(choice, " file ", i), files...)+`"`))
	}
	value := g.pick(choice+" value", "1", "true", "null", "a,b", "{a,b}", "$$x", "$UNKNOWN", "$ARGOCD_APP_NAME", "${ARGOCD_APP_NAMESPACE}", "$ARGOCD_APP_PROJECT_NAME",
		"$ARGOCD_APP_SOURCE_PATH", "$ARGOCD_APP_SOURCE_TARGET_REVISION", "$ARGOCD_APP_SOURCE_REPO_URL", "007", "1e3", "", "$KUBE_VERSION")
	revision, setFile := "", ""
	if choice != "published" {
		setFile = g.maybe(choice+" set file", "fileParameters: [{name: file, path: ../text.txt}]")
		revision = g.fixed(choice+" revision", "", "", "", "", "", "", "", `{name: commit, value: "at-$ARGOCD_APP_REVISION_SHORT"}`)
	}
	return "helm: {" + fields(
		"ignoreMissingValueFiles: true", "valueFiles: ["+fields(listed...)+"]",
		g.fixed(choice+" release", "", "", "releaseName: release"), g.maybe(choice+" namespace", "namespace: other"),
		g.maybe(choice+" values", `values: "{last: text, text: 1}"`), g.maybe(choice+" object", "valuesObject: {last: object, nested: {added: 1}}"),
		"parameters: ["+fields(parameters, revision, g.pick(choice+" parameter", "", `{name: nested.set, value: "`+value+`"`+g.maybe(choice+" string", ", forceString: true")+"}"))+"]",
		setFile, g.maybe(choice+" tests", "skipTests: true"),
	) + "}"
}

func (g argoGenerator) kustomizeOptions() string {
	labels := g.pick("labels", "", "", `forceCommonLabels: true, commonLabels: {tier: "of-$ARGOCD_APP_NAME"}`,
		"labelWithoutSelector: true, commonLabels: {team: a}", "labelWithoutSelector: true, labelIncludeTemplates: true, commonLabels: {team: b}")
	return "kustomize: {" + fields(
		g.maybe("prefix", "namePrefix: x-"), g.maybe("suffix", "nameSuffix: -y"), labels,
		g.maybe("note", `commonAnnotations: {cluster.x-k8s.io/note: "in $ARGOCD_APP_SOURCE_PATH"}`), g.maybe("envsubst", "commonAnnotationsEnvsubst: true"),
		g.maybe("patches", "patches: ["+g.patch("application")+"]"),
		g.pick("components", "", "", "components: [../component]", "ignoreMissingComponents: true, components: [../missing, ../component]"),
	) + "}"
}

func (g argoGenerator) directoryOptions() string {
	return "directory: {" + fields(
		g.pick("recurse", "", "recurse: false", "recurse: true", "recurse: true"),
		g.pick("include", "", "", `include: "*.yaml"`, `include: "{a.yaml,sub/*}"`), g.pick("exclude", "", "", `exclude: "sub/deep/*"`, `exclude: "?.yml"`),
	) + "}"
}

// source writes a source of one kind. Parameters, if any, are Helm parameters.
func (g argoGenerator) source(kind, parameters string, several bool) string {
	root := "/" + g.name()
	files := []string{"../env/a.yaml", root + "/env/z.yaml", "../env/missing.yaml", "../env/*.yaml", "../env/**/*.yaml", "../env/[am]/**/?.yaml", "../env/of/$ARGOCD_APP_SOURCE_PATH.yaml"}
	published := []string{"sizes/a.yaml", "/sizes/z.yaml", "sizes/*.yaml", "sizes/**/*.yaml", "none/*.yaml"}
	if several {
		shared := []string{"$shared" + root + "/env/m/b.yaml", "$shared" + root + "/env/**/*.yaml"}
		files, published = append(files, shared...), append(published, shared...)
	}
	empty := g.pick(kind+" empty", "", "helm: {}", "kustomize: {}", "helm: {valueFiles: []}", "directory: {recurse: false}", "kustomize: {forceCommonLabels: true}")
	options := empty
	switch kind {
	case "published":
		return fmt.Sprintf(`{repoURL: %q, chart: published, targetRevision: 1.0.0, %s}`, g.chartsURL, g.helmOptions(kind, published, parameters))
	case "chart":
		if parameters != "" || g.fixed("chart options", "", "set", "set") != "" {
			options = g.helmOptions(kind, files, parameters)
		}
		if override := g.maybe("override", "helm: {parameters: [{name: overridden, value: "+g.version("override")+"}]}"); parameters == "" && override != "" {
			g.files[g.name()+"/chart/.argocd-source"+g.fixed("override name", "", "-"+g.name(), "-other")+".yaml"] = override
		}
	case "both":
		options = g.pick("both options", empty, empty, "helm: {releaseName: explicit}", "kustomize: {namePrefix: explicit-}")
	case "overlay":
		options = g.pick("overlay options", empty, g.kustomizeOptions(), g.kustomizeOptions(), `directory: {include: "*listed.yaml"}`)
		if !strings.HasPrefix(options, "directory") && g.maybe("overlay override", "yes") != "" {
			g.files[g.name()+"/overlay/.argocd-source.yaml"] = "kustomize: {nameSuffix: -overridden, patches: null}"
		}
	case "plain":
		options = g.pick("plain options", empty, g.directoryOptions(), g.directoryOptions())
	}
	return "{" + fields(fmt.Sprintf("repoURL: %q, targetRevision: main, path: %s/%s", g.gitURL, g.name(), kind), options) + "}"
}

func (g argoGenerator) spec(namespace, parameters string) string {
	kinds := []string{"chart", "chart", "published", "both", "overlay", "plain"}
	first := g.fixed("kind", kinds...)
	if parameters != "" {
		first = "chart"
	}
	sources := "source: " + g.source(first, parameters, false)
	if second := g.fixed("second kind", kinds...); second != first && g.fixed("several", "", "several") != "" {
		ref := fmt.Sprintf("{repoURL: %q, targetRevision: main, ref: shared}", g.gitURL)
		a, b := g.source(first, parameters, true), g.source(second, "", true)
		sources = "sources: [" + g.fixed("order", fields(ref, a, b), fields(b, a, ref)) + "]"
	}
	return fmt.Sprintf(`{project: default, destination: {server: "https://kubernetes.default.svc", namespace: %q}, syncPolicy: {automated: {prune: true}}, %s}`, namespace, sources)
}

// setGenerator returns a generator, an expression that is unique among its results, and one that varies.
func (g argoGenerator) setGenerator(goTemplate bool) (generator, key, value string) {
	// syntax picks the spelling for the template syntax of the set.
	syntax := func(flat, nested string) string {
		if goTemplate {
			return "{{" + nested + "}}"
		}
		return "{{" + flat + "}}"
	}
	sites := g.name() + "/sites"
	for _, site := range []string{"east", "west", "eu/north", "Lab_1"} {
		if site == "east" || g.pick(site+" exists", "", "yes", "yes", "yes") != "" {
			g.files[sites+"/"+site+"/site.json"] = fmt.Sprintf(`{"site": %q, "pool": {"size": %q, "count": 3}}`, site, g.version(site))
		}
	}
	g.files[sites+"/site.json"] = `{"site": "top", "pool": {"size": "top", "count": 1}}`
	git := func(selection string) string {
		return fmt.Sprintf("{git: {repoURL: %q, revision: main, %s}}", g.gitURL, strings.ReplaceAll(selection, "SITES", sites))
	}
	files := git("files: [" + fields(
		`{path: "SITES/`+g.pick("files", "*/site.json", "**/site.json", "{east,west}/site.json", "*.json", "east/site.json")+`"}`,
		g.maybe("excluded files", `{path: "SITES/`+g.pick("excluded", "west/*", "e*/site.json")+`", exclude: true}`),
	) + `], values: {own: "of ` + syntax("site", ".site") + `"}`)
	directories := git("directories: [" + fields(`{path: "SITES/*"}`, g.maybe("deep", `{path: "SITES/*/*"}`), g.maybe("excluded folders", `{path: SITES/west, exclude: true}`)) + "]")
	list := fmt.Sprintf("{list: {elements: [{zone: a, size: %s}, {zone: b, size: %s}]}%s}", g.version("a"), g.version("b"),
		g.maybe("selector", ", selector: {matchExpressions: [{key: zone, operator: NotIn, values: [b]}]}"))
	clusters := "{clusters: {" + fields(g.pick("clusters", "selector: {matchLabels: {env: prod}}", "selector: {matchExpressions: [{key: env, operator: Exists}]}"),
		`values: {own: "`+syntax("name", ".name")+`"}`) + "}}"
	folder, zone := syntax("path.basenameNormalized", ".path.basenameNormalized"), syntax("zone", ".zone")
	switch g.fixed("generator", "list", "files", "files", "directories", "clusters", "matrix", "dependent", "merge", "entries", "prefixed", "nested") {
	case "list":
		return list, zone, syntax("size", `.size | upper`)
	case "files":
		return files, folder, syntax("pool.size", ".pool.size") + syntax("pool.count", ".pool.count") + syntax("path.filename", ".path.filename") + syntax("values.own", ".values.own")
	case "directories":
		return directories, folder, syntax("path", ".path.path") + syntax("path[1]", "index .path.segments 1")
	case "clusters":
		return clusters, syntax("nameNormalized", ".nameNormalized"), syntax("server", ".server") + syntax("metadata.labels.env", ".metadata.labels.env") + syntax("values.own", ".values.own")
	case "matrix":
		return "{matrix: {generators: [" + fields(directories, list) + "]}}", folder + "-" + zone, syntax("size", ".size")
	case "entries":
		g.files[sites+"/all.yaml"] = fmt.Sprintf("[{zone: a, sizes: [%s, 1.0]}, {zone: b, sizes: [%s, true]}]", g.version("a"), g.version("b"))
		return git(`files: [{path: SITES/all.yaml}]`), zone, syntax("sizes.0", "index .sizes 0") + syntax("sizes.1", "index .sizes 1")
	case "prefixed":
		both := fields(git(`pathParamPrefix: at, directories: [{path: "SITES/e*"}]`), git(`files: [{path: SITES/east/site.json}]`))
		return "{matrix: {generators: [" + both + "]}}", syntax("at.path.basename", ".at.path.basename"), syntax("path.basename", ".path.basename") + syntax("pool.size", ".pool.size")
	case "nested":
		element := "tier: web"
		if goTemplate {
			element += ", size: shadowed" // the flat syntax refuses a parameter of both generators
		}
		matrix := "{matrix: {generators: [" + fields(list, "{list: {elements: [{"+element+"}]}}") + "]}}"
		tiers := "{list: {elements: [{zone: b, tier: " + g.version("tier") + "}]}}"
		return "{merge: {mergeKeys: [zone], generators: [" + fields(matrix, tiers) + "]}}", zone, syntax("size", ".size") + syntax("tier", ".tier")
	case "dependent":
		inner := git(`files: [{path: "SITES/` + syntax("where", ".where") + `/site.json"}]`)
		return "{matrix: {generators: [{list: {elements: [{where: east}, {where: west}]}}, " + inner + "]}}", folder, syntax("pool.size", ".pool.size")
	}
	override := "{list: {elements: [{zone: a, size: " + g.version("merged") + "}, {zone: c, size: unused}]}}"
	return "{merge: {mergeKeys: [zone], generators: [" + fields(list, override) + "]}}", zone, syntax("size", ".size")
}

func (g argoGenerator) generate() {
	g.writeFolders()
	head := fmt.Sprintf("apiVersion: argoproj.io/v1alpha1\nmetadata: {name: %s, namespace: argocd}\n", g.name())
	syntax := g.fixed("set", "", "", "", "flat", "go")
	if syntax == "" {
		g.files[g.definition()] = head + "kind: Application\nspec: " + g.spec(g.name(), "")
		return
	}
	generator, key, value := g.setGenerator(syntax == "go")
	name := g.name() + "-" + key
	patch := ""
	if syntax == "go" {
		patch = g.fixed("template patch", "", `templatePatch: 'spec: {destination: {namespace: "patched-`+name+`"}}'`)
	}
	g.files[g.definition()] = head + "kind: ApplicationSet\nspec: {" + fields(
		fmt.Sprintf("goTemplate: %t, generators: [%s]", syntax == "go", generator), patch,
		fmt.Sprintf("template: {metadata: {name: %q}, spec: %s}", name, g.spec(name, fmt.Sprintf("{name: generated, value: %q}", value))),
	) + "}"
}
