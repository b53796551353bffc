// Command replay runs the gate on the public commits that testdata lists, and scores its answers.
// docs/accuracy.md has the method. It reads clones on disk, and downloads nothing.
package main

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
)

// setUp is what the gate gets beside the repository.
type setUp struct{ proposals, charts bool }

var setUps = map[string]setUp{
	"none":      {},
	"proposals": {proposals: true},
	"charts":    {charts: true},
	"both":      {proposals: true, charts: true},
}

type options struct{ program, lists, clones, setUp, repos string }

func main() {
	var o options
	flag.StringVar(&o.program, "program", "", "absolute path of the plugin")
	flag.StringVar(&o.lists, "lists", "testdata", "folder with the lists")
	flag.StringVar(&o.clones, "clones", "", "absolute path of a folder with a clone OWNER+NAME of each repository")
	flag.StringVar(&o.setUp, "setup", "charts", "none, proposals, charts or both")
	flag.StringVar(&o.repos, "repos", "", "regular expression for the repositories to replay")
	flag.Parse()

	total, err := run(o)
	if err != nil {
		fmt.Fprintln(os.Stderr, "replay:", err)
		os.Exit(2)
	}
	fmt.Print(total.summary())
	if total.results[unsafe]+total.results[missing] > 0 {
		os.Exit(1)
	}
}

func run(o options) (*tally, error) {
	given, known := setUps[o.setUp]
	if !known || o.clones == "" {
		return nil, errors.New("give CLONES=FOLDER, and as SETUP one of none, proposals, charts and both")
	}
	byRepo, err := readCommits(o.lists, o.repos)
	if err != nil {
		return nil, err
	}

	scratch, err := os.MkdirTemp("", "replay")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(scratch) }()

	r := &replayer{setUp: given, program: o.program, clones: clones{folder: o.clones, scratch: scratch}}
	if given.charts {
		if r.sources, err = r.clones.openSources(filepath.Join(o.lists, "chart-sources.tsv")); err != nil {
			return nil, err
		}
	}

	total := newTally()
	for _, repo := range slices.Sorted(maps.Keys(byRepo)) {
		if err := r.replay(repo, byRepo[repo], total); err != nil {
			return nil, fmt.Errorf("%s: %w", repo, err)
		}
	}
	return total, nil
}
