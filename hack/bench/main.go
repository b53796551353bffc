// Command bench measures whole processes beside the tools that people know, and
// writes one table. Ratios are those of runs in turn: the machine may be busy.
package main

import (
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"regexp"
	"slices"
	"time"
)

func main() {
	var s suite
	flag.StringVar(&s.binary, "binary", "", "absolute path of kubectl-rollout_pin as released")
	flag.StringVar(&s.conform, "kubeconform", "kubeconform", "absolute path of kubeconform")
	flag.StringVar(&s.kustomize, "kustomize", "kustomize", "absolute path of kustomize")
	flag.StringVar(&s.helm, "helm", "helm", "absolute path of helm")
	flag.StringVar(&s.kube, "kube", "", "absolute path of the folder with kube-apiserver, etcd and kubectl")
	flag.StringVar(&s.dir, "inputs", "", "absolute path of a folder that keeps the generated inputs for later runs")
	flag.IntVar(&s.pools, "pools", 21_700, "pools of the must-gather; 21,700 make about 850 MB")
	flag.IntVar(&s.clusters, "clusters", 1_000, "Clusters in each repository")
	flag.IntVar(&s.watched, "watched", 1_000, "pools on the API server; the large row has five times as many")
	runs := flag.Int("runs", 5, "runs of each pair")
	only := flag.String("rows", "", "regular expression that selects rows; by default, those of the page")
	out := flag.String("out", "", "file for the page; not written with -rows")
	flag.Parse()
	if err := run(s, max(1, *runs), *only, *out); err != nil {
		log.Fatal(err)
	}
}

func run(s suite, runs int, only, out string) (err error) {
	selected, err := regexp.Compile(only)
	if err != nil {
		return err
	}
	if s.dir == "" {
		if s.dir, err = os.MkdirTemp("", "bench"); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, os.RemoveAll(s.dir)) }()
	}
	if err := os.MkdirAll(s.dir, 0o755); err != nil {
		return err
	}
	isSelected := selected.MatchString
	if only == "" {
		isSelected = isHeadline
	}
	works := slices.DeleteFunc(s.works(), func(w work) bool { return !isSelected(w.id) })
	if len(works) == 0 {
		return fmt.Errorf("no row matches %q: see hack/bench/README.md", only)
	}
	idle, err := s.plugin("version").measure()
	if err != nil {
		return err
	}
	rows := map[string]row{}
	fmt.Print(goalsHeader)
	for _, w := range works {
		r, err := compare(w, runs, idle)
		if err != nil {
			return fmt.Errorf("%s: %w", w.id, err)
		}
		goal, met := r.judge()
		fmt.Printf("%s %s | %s |\n", r, goal, met)
		rows[w.id] = r
	}
	if out == "" || only != "" {
		return nil
	}
	return writeFile(out, fmt.Sprintf(page, pageTable(rows), s.clusters, s.pools, time.Now().Format("January 2006"), runs, hardware()))
}
