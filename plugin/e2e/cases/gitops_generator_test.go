package cases

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
	"strconv"
	"strings"
)

// gitops is the model of a repository, from which both its files and the right answer follow.
type gitops struct {
	apps []app
	// registry is a default of the ClusterClass. Nothing reads readme, or the ConfigMap with banner.
	registry, readme, banner string
	// publishedClass is true if a published chart delivers the ClusterClass.
	publishedClass bool
	// clusters are those of MachineDeployments that are in the repository. No edit changes them.
	clusters []string
}

// app delivers one pool, as a MachineDeployment or in the topology of a Cluster.
type app struct {
	name, folder, style, image, interval string
	replicas                             int
	topology                             bool
	// unlisted leaves the files in place, but takes the app's definition out of its parent.
	unlisted bool
}

// styles are the ways to deliver an app. Files that begin with "def" define its unit.
var styles = map[string]map[string]string{
	"plain": {"DIR/pool.yaml": "POOL"},
	"overlay": {
		"DIR/base/pool.yaml": "TEMPLATE", "DIR/base/kustomization.yaml": "resources: [pool.yaml]",
		"DIR/kustomization.yaml": "resources: [base]\npatches: [{path: patch.yaml}]", "DIR/patch.yaml": "POOL",
	},
	"helmCharts": {"DIR/kustomization.yaml": "helmGlobals: {chartHome: ../../charts}\nhelmCharts: [{name: CHART, releaseName: NAME, valuesInline: VALUES}]"},
	"flux":       {"def": fluxKustomization, "DIR/deep/pool.yaml": "POOL"},
	"flux substitute": {
		"def": fluxKustomization + "  postBuild: {substitute: {image: IMAGE, replicas: 'REPLICAS'}}", "DIR/pool.yaml": "TEMPLATE",
	},
	"flux substituteFrom": {
		"def": fluxKustomization + "  postBuild: {substituteFrom: [{kind: ConfigMap, name: NAME}]}", "DIR/pool.yaml": "TEMPLATE",
		"settings/NAME.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: NAME, namespace: flux-system}\ndata: {image: IMAGE, replicas: 'REPLICAS'}",
	},
	"flux values": {"def": helmRelease + "  values: VALUES"},
	"flux valuesFrom": {
		"def": fluxKustomization, "DIR/release.yaml": helmRelease + "  valuesFrom: [{kind: Secret, name: NAME}]", "DIR/values.yaml": "VALUES",
		"DIR/kustomization.yaml": "resources: [release.yaml]\nsecretGenerator: [{name: NAME, namespace: default, files: [values.yaml], options: {disableNameSuffixHash: true}}]",
	},
	"argo directory":  {"def": argoApplication + "path: DIR, directory: {recurse: true}}", "DIR/deep/pool.yaml": "POOL"},
	"argo valueFiles": {"def": argoApplication + "path: charts/CHART, helm: {valueFiles: [/DIR/values.yaml]}}", "DIR/values.yaml": "VALUES"},
	"argo parameters": {"def": argoApplication + "path: charts/CHART, helm: {parameters: [{name: image, value: IMAGE}, {name: replicas, value: 'REPLICAS'}]}}"},
	"flux published":  {"def": publishedRelease + "CHART}}\n  values: VALUES"},
	"argo published":  {"def": argoPublished},
	"flux substituteFrom an add-on": {
		"def": fluxKustomization + "  postBuild: {substituteFrom: [{kind: ConfigMap, name: NAME}]}", "DIR/pool.yaml": "TEMPLATE",
		"settings/NAME.yaml": publishedRelease + "settings}}\n  values: {data: VALUES}",
	},
	"argo set": {"generated/DIR.json": `{"name": "NAME", "chart": "CHART", "image": "IMAGE", "replicas": REPLICAS}`},
}

const (
	fluxKustomization = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: NAME, namespace: flux-system}
spec:
  interval: INTERVAL
  prune: true
  path: ./DIR
  sourceRef: {kind: GitRepository, name: flux-system}
`
	helmRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: NAME, namespace: default}
spec:
  interval: INTERVAL
  chart: {spec: {chart: ./charts/CHART, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}
`
	chartsURL = "https://charts.example.com"
	sources   = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {url: "https://git.example.com/fleet"}
---
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: flux-system}
spec: {url: "` + chartsURL + `"}
`
	publishedRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: NAME, namespace: default}
spec:
  chart: {spec: {sourceRef: {kind: HelmRepository, name: charts, namespace: flux-system}, version: 1.0.0, chart: `
	argoPublished = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: NAME, namespace: argocd, finalizers: [resources-finalizer.argocd.argoproj.io]}
spec:
  destination: {name: in-cluster, namespace: default}
  syncPolicy: {automated: {prune: true}}
  source: {repoURL: "` + chartsURL + `", chart: CHART, targetRevision: 1.0.0, helm: {valuesObject: VALUES}}`
	settingsTemplate = `apiVersion: v1
kind: ConfigMap
metadata: {name: {{ .Release.Name }}, namespace: flux-system}
data:
{{- range $key, $value := .Values.data }}
  {{ $key }}: {{ quote $value }}
{{- end }}
`
	plainCluster = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: %s, namespace: default}
spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerCluster, name: shared}}
`
	machineTemplate = `apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: DockerMachineTemplate
metadata: {name: %[1]s, namespace: default}
spec: {template: {spec: {customImage: %[1]s}}}
`
	argoApplication = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: NAME, namespace: argocd, finalizers: [resources-finalizer.argocd.argoproj.io]}
spec:
  destination: {name: in-cluster, namespace: default}
  syncPolicy: {automated: {prune: true}}
  source: {repoURL: "https://git.example.com/fleet", `
	applicationSet = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: generated, namespace: argocd}
spec:
  generators: [{git: {repoURL: "https://git.example.com/fleet", files: [{path: generated/*.json}]}}]
  template:
    metadata: {name: "{{name}}"}
    spec:
      destination: {name: in-cluster, namespace: default}
      source:
        repoURL: https://git.example.com/fleet
        path: "charts/{{chart}}"
        helm: {values: "image: {{image}}\nreplicas: {{replicas}}"}
`
)

func poolManifest(topology bool, name, image, replicas string) string {
	text := `kind: MachineDeployment
spec:
  clusterName: %[1]s
  replicas: %[3]s
  template:
    spec:
      clusterName: %[1]s
      version: v1.32.1
      bootstrap: {dataSecretName: workers}
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: DockerMachineTemplate
        name: %[2]s
`
	if topology {
		text = `kind: Cluster
spec:
  topology:
    classRef: {name: general}
    version: v1.32.1
    controlPlane: {replicas: 3}
    variables:
    - name: image
      value: %[2]s
    workers:
      machineDeployments:
      - class: default-worker
        name: md-0
        replicas: %[3]s
`
	}
	return fmt.Sprintf("apiVersion: cluster.x-k8s.io/v1beta2\nmetadata:\n  name: %[1]s\n  namespace: default\n"+text, name, image, replicas)
}

// poolCharts are the names of the charts of apps, by whether they have a topology.
var poolCharts = map[bool]string{false: "pool", true: "cluster"}

func addChart(files map[string]string, dir, template string) {
	files[dir+"/Chart.yaml"] = "apiVersion: v2\nversion: 1.0.0\nname: " + path.Base(dir)
	files[dir+"/values.yaml"] = "{image: default, replicas: 1}"
	files[dir+"/templates/pool.yaml"] = template
}

func addPoolCharts(files map[string]string) {
	for topology, chart := range poolCharts {
		addChart(files, "charts/"+chart, poolManifest(topology, "{{ .Release.Name }}", "{{ .Values.image }}", "{{ .Values.replicas }}"))
	}
}

// publishedCharts are the files of the charts at chartsURL.
func publishedCharts(class string) map[string]string {
	files := map[string]string{"charts/class/class.yaml": class}
	addPoolCharts(files)
	addChart(files, "charts/settings", settingsTemplate)
	addChart(files, "charts/class", `{{ .Files.Get "class.yaml" | replace "docker.io" .Values.registry }}`)
	return files
}

func newGitops(r *rand.Rand) gitops {
	g := gitops{registry: "docker.io", banner: "hello", publishedClass: r.IntN(3) == 0}
	for i := range 3 + r.IntN(4) {
		a := newApp(r, i)
		g.apps = append(g.apps, a)
		if !a.topology && r.IntN(3) > 0 {
			g.clusters = append(g.clusters, a.name)
		}
	}
	return g
}

func newApp(r *rand.Rand, i int) app {
	names := slices.Sorted(maps.Keys(styles))
	return app{
		name: "app-" + strconv.Itoa(i), folder: "apps", style: names[r.IntN(len(names))], image: "image-a", interval: "10m",
		replicas: 1 + r.IntN(9), topology: r.IntN(2) == 0,
	}
}

// edit makes one random change.
func (g gitops) edit(r *rand.Rand) gitops {
	g.apps = slices.Clone(g.apps)
	i := r.IntN(len(g.apps))
	switch a := &g.apps[i]; r.IntN(12) {
	case 0, 1:
		a.image = "image-b"
	case 2, 10:
		a.replicas++
	case 3:
		a.folder = "moved"
	case 4:
		a.interval, g.readme = "1h", "edited"
	case 5:
		a.unlisted = styles[a.style]["def"] != ""
	case 6:
		g.apps = slices.Delete(g.apps, i, i+1)
	case 7:
		a.name += "-renamed"
	case 8:
		g.apps = append(g.apps, newApp(r, 100+r.IntN(1000)))
	case 9:
		g.registry = "registry.example.com"
	case 11:
		g.banner = "welcome"
	}
	return g
}

func (g gitops) files(class string) map[string]string {
	files := map[string]string{
		"README.md": g.readme, "classes/general.yaml": strings.ReplaceAll(class, "docker.io", g.registry),
		"root/set.yaml": applicationSet, "generated/README.md": "", "root/sources.yaml": sources,
		"settings/banner.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: banner, namespace: default}\ndata: {text: " + g.banner + "}",
		"settings/add-on.yaml": strings.ReplaceAll(publishedRelease, "NAME", "add-on") + "settings}}\n",
	}
	if g.publishedClass {
		files["classes/general.yaml"] = strings.ReplaceAll(publishedRelease, "NAME", "general") + "class}}\n  values: {registry: " + g.registry + "}"
	}
	for _, image := range []string{"image-a", "image-b"} {
		files["classes/"+image+".yaml"] = fmt.Sprintf(machineTemplate, image)
	}
	for _, name := range g.clusters {
		files["settings/cluster-"+name+".yaml"] = fmt.Sprintf(plainCluster, name)
	}
	listed := []string{"set.yaml", "sources.yaml"}
	for _, name := range []string{"root", "classes", "settings"} {
		files["root/"+name+".yaml"] = strings.NewReplacer("NAME", name, "DIR", name, "INTERVAL", "10m").Replace(fluxKustomization)
		listed = append(listed, name+".yaml")
	}
	addPoolCharts(files)
	for _, a := range g.apps {
		replicas := strconv.Itoa(a.replicas)
		fill := strings.NewReplacer(
			"NAME", a.name, "DIR", a.folder+"/"+a.name, "CHART", poolCharts[a.topology], "IMAGE", a.image, "REPLICAS", replicas, "INTERVAL", a.interval,
			"VALUES", "{image: "+a.image+", replicas: "+replicas+"}",
			"POOL", poolManifest(a.topology, a.name, a.image, replicas), "TEMPLATE", poolManifest(a.topology, a.name, "${image}", "${replicas}"),
		).Replace
		for name, text := range styles[a.style] {
			if name == "def" {
				if name = "root/NAME.yaml"; !a.unlisted {
					listed = append(listed, a.name+".yaml")
				}
			}
			files[fill(name)] = fill(text) + "\n"
		}
	}
	files["root/kustomization.yaml"] = "resources: [" + strings.Join(listed, ", ") + "]\n"
	return files
}

// disrupted says of each app that loses machines whether they roll or vanish.
func (g gitops) disrupted(after gitops) map[string]string {
	out := map[string]string{}
	for _, was := range g.apps {
		switch i := slices.IndexFunc(after.apps, func(a app) bool { return a.name == was.name && !a.unlisted }); {
		case i < 0:
			out[was.name] = "vanishes"
		case after.apps[i].image != was.image, was.topology && after.registry != g.registry:
			out[was.name] = "rolls"
		}
	}
	return out
}
