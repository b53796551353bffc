package main

import (
	"fmt"
	"path/filepath"
	"slices"
)

// work is one row: a command, the peer that it is compared with, and the goals.
type work struct {
	id, name   string
	ours, peer command
	// once limits a slow row to a single run.
	once bool
	// ratio of the CPU times, CPU seconds and resident megabytes above those of
	// `version` that are not to be exceeded; 0 for none.
	ratio, seconds, resident float64
	// limits are those of figures, by their format.
	limits map[string]float64
}

// suite knows the programs, and the directory of the inputs.
type suite struct {
	binary, conform, kustomize, helm, dir string
	// kube is the folder of kube-apiserver, etcd and kubectl.
	kube string
	// pools is the size of the must-gather, clusters that of the repositories, and watched that of the live fleet.
	pools, clusters, watched int
}

// command runs in the directory of the inputs, and needs those that its arguments name.
func (s suite) command(args ...string) command {
	return command{dir: s.dir, args: args, exits: []int{0, 1, 3}, prepare: func() error { return s.writeInputs(args) }}
}

func (s suite) plugin(args ...string) command {
	return s.command(append([]string{s.binary}, args...)...)
}

func (s suite) kubeconform(input string) command {
	return s.command(s.conform, "-schema-location", "schemas/{{.ResourceKind}}.json", "-ignore-missing-schemas", "-summary", input)
}

// gate checks a branch of a repository against main, and insists on the right exit code.
func (s suite) gate(l layout, clusters int, branch string, flags ...string) command {
	c := s.plugin(append([]string{"check", "-f", ".", "--base-ref", "main", "--no-rollout"}, flags...)...)
	c.dir, c.exits = filepath.Join(s.dir, fmt.Sprint(l, "-", clusters)), []int{1}
	if branch == "docs" {
		c.exits = []int{0}
	}
	c.prepare = func() error {
		if err := ensure(c.dir, func(dir string) error { return writeRepository(dir, l, clusters) }); err != nil {
			return err
		}
		return git(c.dir, "switch "+branch)
	}
	return c
}

func (s suite) works() []work {
	return slices.Concat(s.repositoryWorks(), s.addOnWorks(), s.chartSourceWorks(), s.releaseWorks(), s.tagWorks(), s.scriptWorks(), s.scalingWorks(), s.fluxInstallationWorks(), []work{s.hiddenValuesWork(), s.checksWork(), s.largeConfigWork(), s.historyWork(), s.functionWork()}, s.fileWorks(), s.workloadWorks(), s.watchWorks())
}

func (s suite) repositoryWorks() []work {
	oneCluster := map[layout]float64{plain: 0.8, flux: 0.7, helm: 0.8}

	var out []work
	for _, l := range []layout{plain, flux, helm} {
		add := func(id, name string, ratio float64, branch string, flags ...string) {
			ours := s.gate(l, s.clusters, branch, flags...)
			out = append(out, work{id: string(l) + "/" + id, name: name + "; kubeconform", ours: ours, peer: s.kubeconform(ours.dir), ratio: ratio, resident: 300})
		}
		add("docs", "README edit, `--changed-only`", 0.8, "docs", "--changed-only")
		add("one", "edit of one Cluster, `--changed-only`", oneCluster[l], "one", "--changed-only")
		add("full", "edit of one Cluster, full run", 6, "one")
		add("class", "ClusterClass edit that rolls every worker, full run", 4, "class")
	}
	withAddOns := s.gate(fluxAddOn, s.clusters, "one", "--changed-only")
	return append(out, work{
		id: "flux/addon", name: "`flux/one` with an add-on in each overlay; kubeconform",
		ours: withAddOns, peer: s.kubeconform(withAddOns.dir),
	}, work{
		id: "scale", name: "`plain/class` with ten times the Clusters; `plain/class`",
		ours: s.gate(plain, 10*s.clusters, "class"), peer: s.gate(plain, s.clusters, "class"), ratio: 12, resident: 400,
	})
}

func (s suite) fileWorks() []work {
	count := func(read string) command { return s.command("sh", "-c", read+" | grep -c '^kind:'") }
	table := s.plugin("check", "-f", "mixed.yaml", "--base", "none")
	return []work{
		{
			id: "identical/mixed", name: "`check` of 20 MB of mixed manifests; kubeconform",
			ours: table, peer: s.kubeconform("mixed.yaml"), ratio: 0.1, resident: 64,
		},
		{
			id: "identical/json", name: "the same with `-o json`; the table",
			ours: s.plugin("check", "-f", "mixed.yaml", "--base", "none", "-o", "json"), peer: table, ratio: 3,
		},
		{
			id: "identical/new", name: "`check` of 2,000 new Clusters with 20 pools each; kubeconform",
			ours: s.plugin("check", "-f", "fleet.yaml", "--base", "none"), peer: s.kubeconform("fleet.yaml"), ratio: 1.0 / 3, resident: 100,
		},
		{
			id: "identical/one", name: "`check` of that fleet after an edit of one Cluster; kubeconform",
			ours: s.plugin("check", "-f", "edited.yaml", "--base", "fleet.yaml"), peer: s.kubeconform("edited.yaml"), ratio: 2, resident: 100,
		},
		{
			id: "explain/folder", name: fmt.Sprintf("must-gather of %d pools; `cat` and `grep`", s.pools),
			ours: s.plugin("explain", "-f", "must-gather"), peer: count("find must-gather -type f | xargs cat"), ratio: 3, resident: 300,
		},
		{
			id: "explain/archive", name: "the same as an archive; `gzip -dc` and `grep`",
			ours: s.plugin("explain", "-f", "must-gather.tar.gz"), peer: count("gzip -dc must-gather.tar.gz"), ratio: 3, resident: 300,
		},
		{id: "explain/list", name: "4,100 pools in one list", ours: s.plugin("explain", "-f", "list.yaml"), seconds: 8, resident: 300},
		{id: "explain/json", name: "1,200 pools in one JSON list", ours: s.plugin("explain", "-f", "list.json"), seconds: 8, resident: 600},
		{
			id: "lint", name: "200 modules; `terraform fmt -check -recursive`",
			ours: s.plugin("lint", "--recursive", "modules"), peer: s.command("terraform", "fmt", "-check", "-recursive", "modules"), ratio: 1,
		},
		{id: "version", name: "start-up; `kubectl version --client`", ours: s.plugin("version"), peer: s.command("kubectl", "version", "--client"), ratio: 1},
	}
}
