package main

import (
	"fmt"
	"path/filepath"
	"strings"
)

// historyLength is the default of `init --history`.
const historyLength = 30

// writeHistory adds commits to a new repository. Each tenth edits the ClusterClass, and the others
// edit one Cluster, one application or the README in turn.
func writeHistory(dir string, l layout, clusters int) error {
	if err := writeRepository(dir, l, clusters); err != nil {
		return err
	}
	files := l.files(clusters)
	for i := range historyLength {
		var name, from string
		switch n := i % clusters; {
		case i%10 == 9:
			name, from = classFile, "/node"
		case i%3 == 0:
			name, from = fmt.Sprintf("clusters/c%d/cluster.yaml", n), "build-"
		case i%3 == 1:
			name, from = fmt.Sprintf("apps/a%d/app.yaml", n), "example.com/a"
		default:
			name, from = "README.md", "fleet"
		}
		files[name] = strings.ReplaceAll(files[name], from, from+"x")
		if err := writeFile(filepath.Join(dir, name), files[name]); err != nil {
			return err
		}
		if err := git(dir, fmt.Sprint("commit -am edit-", i)); err != nil {
			return err
		}
	}
	return nil
}

// separateRuns is what the CI job would have done for each commit.
const separateRuns = `for commit in $(git rev-list --reverse --max-count=$1 main); do
  git checkout -q "$commit" || exit 2
  "$0" check -f . --base-ref HEAD^ --no-rollout --changed-only
  [ $? -le 1 ] || exit 2
done`

func (s suite) historyWork() work {
	dir, clusters := filepath.Join(s.dir, "history"), max(1, s.clusters/10)
	prepare := func() error {
		return ensure(dir, func(dir string) error { return writeHistory(dir, flux, clusters) })
	}
	return work{
		id: "init", name: fmt.Sprintf("`init`, which replays %[1]d commits; %[1]d runs of `check --changed-only`", historyLength),
		ours:  command{dir: dir, args: []string{s.binary, "init"}, exits: []int{0}, prepare: prepare},
		peer:  command{dir: dir, args: []string{"sh", "-c", separateRuns, s.binary, fmt.Sprint(historyLength)}, exits: []int{0}, prepare: prepare},
		ratio: 0.5, resident: 300,
	}
}
