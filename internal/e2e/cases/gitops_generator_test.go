package cases

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
)

// gitops is the model of a repository, from which both its files and the right answer follow.
type gitops struct {
	apps []app
	// registry is a default of the ClusterClass, and readme is read by nothing.
	registry, readme string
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
	"argo set":        {"generated/DIR.json": `{"name": "NAME", "chart": "CHART", "image": "IMAGE", "replicas": REPLICAS}`},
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
	switch a := &g.apps[i]; r.IntN(10) {
	case 0, 1:
		a.image = "image-b"
	case 2:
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
	}
	return g
}

func (g gitops) files(class string) map[string]string {
	files := map[string]string{
		"README.md": g.readme, "classes/general.yaml": strings.ReplaceAll(class, "docker.io", g.registry),
		"root/set.yaml": applicationSet, "generated/README.md": "", "settings/README.md": "",
	}
	listed := []string{"set.yaml"}
	for _, name := range []string{"root", "classes", "settings"} {
		files["root/"+name+".yaml"] = strings.NewReplacer("NAME", name, "DIR", name, "INTERVAL", "10m").Replace(fluxKustomization)
		listed = append(listed, name+".yaml")
	}
	charts := map[bool]string{false: "pool", true: "cluster"}
	for topology, chart := range charts {
		files["charts/"+chart+"/Chart.yaml"] = "apiVersion: v2\nversion: 1.0.0\nname: " + chart
		files["charts/"+chart+"/values.yaml"] = "{image: default, replicas: 1}"
		files["charts/"+chart+"/templates/pool.yaml"] = poolManifest(topology, "{{ .Release.Name }}", "{{ .Values.image }}", "{{ .Values.replicas }}")
	}
	for _, a := range g.apps {
		replicas := strconv.Itoa(a.replicas)
		fill := strings.NewReplacer(
			"NAME", a.name, "DIR", a.folder+"/"+a.name, "CHART", charts[a.topology], "IMAGE", a.image, "REPLICAS", replicas, "INTERVAL", a.interval,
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
