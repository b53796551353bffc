package fetch

import (
	"context"
	"os"
	"path"
	"slices"
	"strings"
	"sync"

	chart "helm.sh/helm/v4/pkg/chart/v2"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// clone is the git repository around a folder that the user gave as a local copy of charts (--source
// URL=PATH). Its tags hold their earlier versions.
type clone struct {
	// prefix is that folder's path from the repository's root.
	prefix string
	tags   []gitTag
	// versionTags are those that end in a version.
	versionTags func() []gitTag
	// chartsOfHead are the folders with a Chart.yaml at HEAD, relative to prefix.
	chartsOfHead []string
	folder       string

	// mu guards objects, which caches the trees and files that have been read.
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
		return nil, ctx.Err() // git fails outside a repository, which is no error here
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

const chartFile = "Chart.yaml"

// chartsAt reads the chart from each tag that has it, in the first of its folders.
func (c *clone) chartsAt(ctx context.Context, name string, tags []gitTag) ([]taggedChart, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	objects, err := startReader(ctx, c.folder, c.objects)
	if err != nil {
		return nil, err
	}
	defer objects.stop()

	roots, err := objects.read(lists.Map(tags, func(t gitTag) string { return t.id + "^{tree}" }))
	if err != nil {
		return nil, err
	}

	// roots, folders, files and charts have one item for each tag. A missing git object is a zero value.
	charts := make([]taggedChart, len(tags))
	parsed := map[string]*chart.Metadata{} // by the id of the file, which most tags share
	for _, dir := range c.chartFolders(name) {
		folders, err := objects.readPath(roots, dir)
		if err != nil {
			return nil, err
		}
		files, err := objects.readPath(folders, chartFile)
		if err != nil {
			return nil, err
		}

		for i, file := range files {
			if parsed[file.id] == nil {
				parsed[file.id] = parseChartFile(file.data)
			}
			if metadata := parsed[file.id]; metadata.Name == name {
				charts[i] = taggedChart{tag: tags[i].name, dir: dir, treeID: folders[i].id, metadata: metadata}
				roots[i] = gitObject{} // the other folders are not searched
			}
		}
	}
	return lists.Filter(charts, func(c taggedChart) bool { return c.metadata != nil }), nil
}

// chartFolders lists where a chart may be: where HEAD has it, and the usual places where it may have been.
func (c *clone) chartFolders(name string) []string {
	dirs := slices.Clone(c.chartsOfHead)
	// A repository of many charts names their folders after them. Searching all at every tag would be slow.
	if named := lists.Filter(dirs, func(dir string) bool { return path.Base(dir) == name }); len(named) > 0 {
		dirs = named
	}
	// A vendored copy lies deeper than the chart itself.
	slices.SortStableFunc(dirs, func(a, b string) int { return strings.Count(a, "/") - strings.Count(b, "/") })

	const maxFolders = 20
	dirs = append(dirs[:min(len(dirs), maxFolders)], ".", name, "charts/"+name)
	return lists.Distinct(lists.Map(dirs, func(dir string) string { return path.Join(c.prefix, dir) }))
}

// parseChartFile returns empty metadata for invalid YAML.
func parseChartFile(text []byte) *chart.Metadata {
	metadata := new(chart.Metadata)
	if yaml.Unmarshal(text, metadata) != nil {
		return new(chart.Metadata)
	}
	return metadata
}
