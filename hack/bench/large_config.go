package main

import (
	"fmt"
	"path/filepath"
	"strings"
)

// largeConfigWork edits a small object beside a large ConfigMap. A ${variable} in the ConfigMap makes the whole
// build go through YAML, which must not cost much more than the same build without one.
func (s suite) largeConfigWork() work {
	check := func(name, datasource string) command {
		c := s.plugin("check", "-f", ".", "--base-ref", "main", "--no-rollout", "--changed-only")
		c.dir, c.exits = filepath.Join(s.dir, "configmap-"+name), []int{0}
		c.prepare = func() error {
			if err := ensure(c.dir, func(dir string) error { return writeLargeConfig(dir, datasource) }); err != nil {
				return err
			}
			return git(c.dir, "switch edit")
		}
		return c
	}
	return work{
		id: "configmap/variable", name: "edit beside a ConfigMap of 900 kB with `${`; the same without `${`", ratio: 2,
		ours: check("variable", "${DS_PROMETHEUS}"), peer: check("plain", "prometheus"),
	}
}

func writeLargeConfig(dir, datasource string) error {
	var dashboard strings.Builder
	for i := 0; dashboard.Len() < 900_000; i++ {
		fmt.Fprintf(&dashboard, `{"id": %d, "datasource": %q, "expr": "sum(rate(requests_total{code=\"%d\"}[5m]))"}`+"\n", i, datasource, i)
	}
	files := map[string]string{
		"management/kustomization.yaml": "resources: [sync.yaml, pool.yaml, viewer.yaml]\nconfigMapGenerator: [{name: dashboard, namespace: monitoring, files: [dashboard.txt]}]\n",
		"management/sync.yaml":          addOnSync,
		"management/pool.yaml":          addOnPool,
		"management/viewer.yaml":        "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: viewer, namespace: apps}\n",
		"management/dashboard.txt":      dashboard.String(),
	}
	return commitBranches(dir, files, []pullRequest{{"edit", "management/viewer.yaml", "name: viewer", "name: reader"}})
}
