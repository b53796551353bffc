package main

import (
	"fmt"
	"os/exec"
	"path/filepath"
)

const (
	managementClusters = 100
	approvedPools      = 5 // in each management cluster
	poolCharts         = 300
	valuesPerChart     = 3
	pluginApplications = 80
	pluginFiles        = 200
)

// scalingWorks compare an input with a smaller one, where work could be repeated for each pair of its parts.
func (s suite) scalingWorks() []work {
	return []work{
		{
			id: "approvals/scale", name: fmt.Sprintf("approved upgrade in %d management clusters; a tenth of them", managementClusters),
			ours: s.approvedUpgrade(managementClusters), peer: s.approvedUpgrade(managementClusters / 10), ratio: 10,
		},
		s.approvalHistoryWork(commitPerWeek),
		s.approvalHistoryWork(commitPerApproval),
		{
			id: "values/scale", name: fmt.Sprintf("one folder beside %d pool charts and %d values files; a tenth of them", poolCharts, poolCharts*valuesPerChart),
			ours: s.folderBesideCharts(poolCharts), peer: s.folderBesideCharts(poolCharts / 10), ratio: 10,
		},
		{
			id: "plugins/scale", name: fmt.Sprintf("%d plugin Applications that may read the whole repository; a tenth of them", pluginApplications),
			ours: s.editBesidePlugins(pluginApplications), peer: s.editBesidePlugins(pluginApplications / 10), ratio: 15,
		},
	}
}

const pluginApplication = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: app-%[1]d, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: app-%[1]d}
  source: {repoURL: "https://git.example.com/platform.git", path: ., plugin: {name: render}}
`

// editBesidePlugins edits a file that every Application may read. The gate cannot run their plugin, so it fails.
func (s suite) editBesidePlugins(applications int) command {
	generate := func(dir string) error {
		files := map[string]string{"pool.yaml": fmt.Sprintf(standalonePool, "shop", "pool", "v1.33.1")}
		for i := range applications {
			files[fmt.Sprintf("apps/app-%d.yaml", i)] = fmt.Sprintf(pluginApplication, i)
		}
		for i := range pluginFiles {
			files[fmt.Sprintf("config/values-%d.yaml", i)] = "replicas: 1\n"
		}
		if err := commitBranches(dir, files, nil); err != nil {
			return err
		}
		return writeFile(filepath.Join(dir, "config/values-0.yaml"), "replicas: 2\n")
	}
	c := s.passingCheck(fmt.Sprint("plugins-", applications), generate, "--base-ref", "main", "--no-rollout")
	c.exits = []int{1}
	return c
}

// passingCheck runs check in a generated repository, and insists that it passes.
func (s suite) passingCheck(repository string, generate func(dir string) error, flags ...string) command {
	c := s.plugin(append([]string{"check"}, flags...)...)
	c.dir, c.exits = filepath.Join(s.dir, repository), []int{0}
	c.prepare = func() error { return ensure(c.dir, generate) }
	return c
}

func (s suite) approvedUpgrade(clusters int) command {
	generate := func(dir string) error {
		if err := commitBranches(dir, managementClusterFiles(clusters, "v1.33.1"), nil); err != nil {
			return err
		}
		for name, text := range managementClusterFiles(clusters, "v1.33.2") {
			if err := writeFile(filepath.Join(dir, name), text); err != nil {
				return err
			}
		}
		if err := s.approveWorkTree(dir); err != nil {
			return err
		}
		return git(dir, "switch -c upgrade", "add -A", "commit -m upgrade")
	}
	return s.passingCheck(fmt.Sprint("approvals-", clusters), generate, "--base-ref", "main", "--require-approval")
}

func (s suite) approveWorkTree(dir string) error {
	approve := exec.Command(s.binary, "approve", "--base-ref", "main", "--reason", "patch release")
	approve.Dir = dir
	if out, err := approve.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", approve, err, out)
	}
	return nil
}

// managementClusterFiles gives each management cluster a folder, from which it has bootstrapped Flux.
// The names of the pools repeat, so that each cluster is evaluated by itself.
func managementClusterFiles(clusters int, version string) map[string]string {
	files := map[string]string{}
	for i := range clusters {
		dir := fmt.Sprint("clusters/m", i)
		files[dir+"/sync.yaml"] = fmt.Sprintf(fluxKustomization, "flux-system", dir)
		for j := range approvedPools {
			files[dir+"/pools.yaml"] += fmt.Sprintf(standalonePool, "shop", fmt.Sprint("pool-", j), version)
		}
	}
	return files
}

func (s suite) folderBesideCharts(charts int) command {
	generate := func(dir string) error {
		files := map[string]string{
			"old/pool.yaml": fmt.Sprintf(standalonePool, "shop", "web", "v1.33.1"),
			"new/pool.yaml": fmt.Sprintf(standalonePool, "shop", "web", "v1.33.2"),
		}
		for i := range charts {
			chart := fmt.Sprint("charts/c", i)
			files[chart+"/Chart.yaml"] = fmt.Sprintf("apiVersion: v2\nname: c%d\nversion: 1.0.0\n", i)
			files[chart+"/values.yaml"] = "version: v1.33.1\n"
			files[chart+"/templates/pool.yaml"] = fmt.Sprintf(standalonePool, fmt.Sprint("c", i), "web", "{{ .Values.version }}")
		}
		for i := range charts * valuesPerChart {
			files[fmt.Sprintf("apps/a%d/values.yaml", i)] = fmt.Sprintf("image: example.com/a:%d\nport: 8080\ningress: {enabled: true}\n", i)
		}
		return commitBranches(dir, files, nil)
	}
	return s.passingCheck(fmt.Sprint("values-", charts), generate, "-f", "new", "--base", "old")
}

// standalonePool takes the names of a Cluster and a pool, and a Kubernetes version.
const standalonePool = `---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: %[1]s-%[2]s, namespace: default}
spec:
  clusterName: %[1]s
  replicas: 3
  selector: {matchLabels: {pool: %[2]s}}
  template:
    metadata: {labels: {pool: %[2]s}}
    spec:
      clusterName: %[1]s
      version: %[3]s
      bootstrap: {dataSecretName: workers}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: workers}
`
