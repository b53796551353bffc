package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// The loops that a user would write instead of running check. Each argument is a checkout.
const (
	buildEach = `for checkout; do
  for unit in "$checkout"/clusters/* "$checkout"/apps/*; do
    "$0" build "$unit" || exit 2
  done
done`
	templateEach = `for checkout; do
  for unit in "$checkout"/clusters/*; do
    "$0" template "${unit##*/}" "$checkout/chart" --namespace default --values "$unit/values.yaml" || exit 2
  done
done`
)

func (s suite) scriptWorks() []work {
	clusters := max(1, s.clusters/5) // the loops would take minutes for the whole fleet
	row := func(l layout, program, loop, name string) work {
		return work{
			id: "script/" + string(l), name: fmt.Sprintf("`%s/class` with a fifth of the Clusters; `%s` for every unit at both revisions", l, name),
			ours: s.gate(l, clusters, "class"), peer: s.script(l, clusters, program, loop), once: true, ratio: 0.1,
		}
	}
	// Most real repositories have a few dozen folders, so that start-up counts.
	const fewClusters = 20
	small := work{
		id: "script/small", name: "`flux/one` with 20 Clusters; `kustomize build` for every unit at both revisions",
		ours: s.gate(flux, fewClusters, "one", "--changed-only"), peer: s.script(flux, fewClusters, s.kustomize, buildEach), ratio: 0.5,
	}
	return []work{row(flux, s.kustomize, buildEach, "kustomize build"), row(helm, s.helm, templateEach, "helm template"), small}
}

// script runs a loop over main and the branch with the ClusterClass edit.
func (s suite) script(l layout, clusters int, program, loop string) command {
	dir := filepath.Join(s.dir, fmt.Sprint("checkouts-", l, "-", clusters))
	prepare := func() error {
		return ensure(dir, func(dir string) error { return writeCheckouts(dir, l, clusters) })
	}
	return command{dir: dir, args: []string{"sh", "-c", loop, program, "main", "class"}, exits: []int{0}, prepare: prepare}
}

// writeCheckouts writes the files of each branch, and the values of each HelmRelease beside it.
func writeCheckouts(dir string, l layout, clusters int) error {
	files := l.files(clusters)
	var err error
	for name, text := range files {
		edited := text
		if name == classEdit.file {
			edited = strings.ReplaceAll(text, classEdit.from, classEdit.to)
		}
		for branch, text := range map[string]string{"main": text, classEdit.branch: edited} {
			path := filepath.Join(dir, branch, name)
			err = errors.Join(err, writeFile(path, text))
			if _, values, found := strings.Cut(text, "\n  values:\n"); found {
				err = errors.Join(err, os.WriteFile(filepath.Join(filepath.Dir(path), "values.yaml"), []byte(values), 0o600))
			}
		}
	}
	return err
}
