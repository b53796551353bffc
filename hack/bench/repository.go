package main

import (
	_ "embed"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

//go:embed class.yaml
var clusterClass string

// layout is how a repository defines its Clusters.
type layout string

const (
	plain layout = "plain" // one file each
	flux  layout = "flux"  // one overlay and Flux Kustomization each
	helm  layout = "helm"  // one HelmRelease each, from a local chart

	// fluxAddOn is like flux, but each overlay also has the HelmRelease of an add-on.
	fluxAddOn layout = "flux-addon"
)

const classFile = "classes/general.yaml"

// pullRequest is a branch that replaces some text in one file.
type pullRequest struct{ branch, file, from, to string }

var classEdit = pullRequest{"class", classFile, "/node:", "/node-v2:"}

// pullRequests are the branches besides main.
var pullRequests = []pullRequest{
	{"docs", "README.md", "fleet", "the fleet"},
	{"one", "clusters/c0/cluster.yaml", "build-0", "build-next"},
	classEdit,
}

// writeRepository commits Clusters that all differ, and as many unrelated applications.
func writeRepository(dir string, l layout, clusters int) error {
	return commitBranches(dir, l.files(clusters), pullRequests)
}

// commitBranches commits files to main, and each pull request to a branch of its own.
func commitBranches(dir string, files map[string]string, requests []pullRequest) error {
	for name, text := range files {
		if err := writeFile(filepath.Join(dir, name), text); err != nil {
			return err
		}
	}
	if err := git(dir, "init -b main", "add -A", "commit -m base"); err != nil {
		return err
	}
	for _, pr := range requests {
		if err := writeFile(filepath.Join(dir, pr.file), strings.ReplaceAll(files[pr.file], pr.from, pr.to)); err != nil {
			return err
		}
		if err := git(dir, "switch -c "+pr.branch, "commit -am "+pr.branch, "switch main"); err != nil {
			return err
		}
	}
	return git(dir, "gc")
}

// git runs commands without the user's configuration.
func git(dir string, commands ...string) error {
	for _, command := range commands {
		cmd := exec.Command("git", strings.Fields("-c user.name=bench -c user.email=bench@example.com -c gc.auto=0 "+command)...)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull)
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("git %s: %w: %s", command, err, out)
		}
	}
	return nil
}

func (l layout) files(clusters int) map[string]string {
	files := map[string]string{"README.md": "fleet\n", classFile: clusterClass}
	deliver := func(dirs ...string) {
		for _, dir := range dirs {
			files["flux/"+filepath.Base(dir)+".yaml"] = fmt.Sprintf(fluxKustomization, filepath.Base(dir), dir)
		}
	}
	switch l {
	case plain:
	case flux, fluxAddOn:
		files["base/cluster.yaml"] = classCluster("c", "version: v1.31.0\n")
		files["base/kustomization.yaml"] = "resources:\n- cluster.yaml\n"
		if l == fluxAddOn {
			files["base/kustomization.yaml"] += "- addon.yaml\n"
			files["base/addon.yaml"] = overlayAddOn
			files["addon/Chart.yaml"] = "apiVersion: v2\nname: addon\nversion: 1.0.0\n"
			files["addon/templates/app.yaml"] = fmt.Sprintf(application, 0)
		}
		deliver("classes")
	case helm:
		files["chart/Chart.yaml"] = "apiVersion: v2\nname: cluster\nversion: 1.0.0\n"
		files["chart/templates/cluster.yaml"] = classCluster("{{ .Release.Name }}", "{{- toYaml .Values.topology | nindent 4 }}\n")
		deliver("classes", "clusters")
	}
	random := rand.New(rand.NewPCG(1, 1))
	for i := range clusters {
		app, dir, topology := fmt.Sprintf("apps/a%d", i), fmt.Sprintf("clusters/c%d", i), randomTopology(random, i)
		files[app+"/app.yaml"] = fmt.Sprintf(application, i)
		switch l {
		case plain:
			files[dir+"/cluster.yaml"] = classCluster(fmt.Sprintf("c-%d", i), topology)
		case flux, fluxAddOn:
			files[dir+"/cluster.yaml"] = classCluster("c", topology)
			files[dir+"/kustomization.yaml"] = fmt.Sprintf("resources:\n- ../../base\nnameSuffix: \"-%d\"\npatches:\n- path: cluster.yaml\n", i)
			files[app+"/kustomization.yaml"] = "resources:\n- app.yaml\n"
			deliver(dir, app)
		case helm:
			files[dir+"/cluster.yaml"] = fmt.Sprintf(helmRelease, i) + indent(topology, "      ")
		}
	}
	return files
}

func randomTopology(random *rand.Rand, i int) string {
	var b strings.Builder
	fmt.Fprintf(&b, "version: v1.%d.%d\ncontrolPlane:\n  replicas: 3\n", 31+random.IntN(3), random.IntN(10))
	fmt.Fprintf(&b, "variables:\n- name: image\n  value: build-%d\n- name: auditDays\n  value: %d\n", i, 1+random.IntN(90))
	b.WriteString("workers:\n  machineDeployments:\n")
	for _, pool := range random.Perm(100)[:2+random.IntN(7)] {
		fmt.Fprintf(&b, "  - class: default-worker\n    name: pool-%d\n    replicas: %d\n", pool, 1+random.IntN(30))
	}
	return b.String()
}

func classCluster(name, topology string) string {
	return "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata:\n  name: " + name +
		"\n  namespace: default\nspec:\n  topology:\n    classRef:\n      name: general\n" + indent(topology, "    ")
}

func indent(text, prefix string) string {
	return prefix + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n"+prefix) + "\n"
}

const application = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: a%[1]d
  namespace: apps
spec:
  selector:
    matchLabels: {app: a%[1]d}
  template:
    metadata:
      labels: {app: a%[1]d}
    spec:
      containers:
      - name: main
        image: example.com/a:%[1]d
`

const fluxKustomization = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: %s
  namespace: flux-system
spec:
  interval: 10m
  prune: true
  path: ./%s
  sourceRef:
    kind: GitRepository
    name: flux-system
`

// overlayAddOn installs a local chart in a workload cluster.
const overlayAddOn = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: addon
  namespace: default
spec:
  interval: 10m
  kubeConfig:
    secretRef:
      name: workload-kubeconfig
  chart:
    spec:
      chart: ./addon
      sourceRef:
        kind: GitRepository
        name: flux-system
        namespace: flux-system
`

const helmRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: c-%d
  namespace: default
spec:
  interval: 10m
  chart:
    spec:
      chart: ./chart
      reconcileStrategy: Revision
      sourceRef:
        kind: GitRepository
        name: flux-system
        namespace: flux-system
  values:
    topology:
`
