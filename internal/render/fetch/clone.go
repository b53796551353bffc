package fetch

import (
	"context"
	"os"
	"path"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// clone is the git repository that contains a folder of --source. All of its charts share it.
type clone struct {
	// prefix is that folder's path from the repository's root.
	prefix string
	tags   []gitTag
	// versionTags are those that end in a version.
	versionTags func() []gitTag
	// chartsOfHead are the folders with a Chart.yaml at HEAD, relative to prefix.
	chartsOfHead []string
	folder       string

	// mu is held while an objectReader uses objects.
	mu      sync.Mutex
	objects map[string]gitObject
}

type gitTag struct{ name, id string }

// openClone returns nil for a folder that is not in a clone.
func openClone(ctx context.Context, folder string) (*clone, error) {
	info, err := os.Stat(folder)
	isFolder := err == nil && info.IsDir()
	if !isFolder {
		return nil, nil
	}

	prefix, err := git.Run(ctx, folder, "rev-parse", "--show-prefix")
	if err != nil {
		return nil, ctx.Err()
	}
	listing, err := git.Run(ctx, folder, "for-each-ref", "--format=%(objectname) %(refname:strip=2)", "refs/tags")
	if err != nil {
		return nil, err
	}

	c := &clone{prefix: prefix, folder: folder, objects: map[string]gitObject{}}
	for line := range strings.Lines(listing) {
		id, name, _ := strings.Cut(strings.TrimSpace(line), " ")
		c.tags = append(c.tags, gitTag{name: name, id: id})
	}
	c.versionTags = sync.OnceValue(func() []gitTag {
		return lists.Filter(c.tags, func(t gitTag) bool { return versionTag.MatchString(t.name) })
	})
	if len(c.tags) > 0 {
		c.chartsOfHead = chartsOfHead(ctx, folder)
	}
	return c, nil
}

func chartsOfHead(ctx context.Context, folder string) []string {
	listing, _ := git.Run(ctx, folder, "ls-tree", "-r", "-z", "--name-only", "HEAD") // it may have no HEAD
	var dirs []string
	for file := range strings.SplitSeq(listing, "\x00") {
		if path.Base(file) == chartFile {
			dirs = append(dirs, path.Dir(file))
		}
	}
	return dirs
}
