package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
)

// hiddenValuesWork compares the edit of an add-on that has a values Secret with the same edit of one that has none.
func (s suite) hiddenValuesWork() work {
	check := func(name, valuesFrom string) command {
		dir := filepath.Join(s.dir, name)
		c := s.plugin("check", "-f", ".", "--base-ref", "main", "--no-rollout", "--changed-only", "--source", chartsURL+"=../charts")
		c.dir, c.exits = filepath.Join(dir, "repository"), []int{0}
		c.prepare = func() error {
			if err := ensure(dir, func(dir string) error { return writeLargeAddOn(dir, valuesFrom) }); err != nil {
				return err
			}
			return git(c.dir, "switch value")
		}
		return c
	}
	return work{
		id: "addons/hidden", name: "edit of an add-on with a values Secret; the same edit with readable values", ratio: 1.5,
		ours: check("addon-hidden", "[{kind: Secret, name: credentials}]"), peer: check("addon-readable", "[]"),
	}
}

// writeLargeAddOn writes a Flux repository with one pool and one add-on, and the add-on's chart.
func writeLargeAddOn(dir, valuesFrom string) error {
	if err := os.MkdirAll(filepath.Join(dir, "charts"), 0o755); err != nil {
		return err
	}
	const components = 200
	chart := chartOfComponents(components, rand.New(rand.NewPCG(1, 0)))
	chart["Chart.yaml"] = chartFile("addon", "1.0.0")
	if err := packChart(filepath.Join(dir, "charts", "addon-1.0.0.tgz"), "addon", chart); err != nil {
		return err
	}

	values := "  values: {components: {component-0: {image: 'agent:1'}}}\n  valuesFrom: " + valuesFrom + "\n"
	files := map[string]string{
		"management/flux-system/sync.yaml": addOnSync,
		"management/pool.yaml":             addOnPool,
		"management/addon.yaml":            fmt.Sprintf(addOnRelease, "addon") + values,
	}
	return commitBranches(filepath.Join(dir, "repository"), files, []pullRequest{{"value", "management/addon.yaml", "agent:1", "agent:2"}})
}
