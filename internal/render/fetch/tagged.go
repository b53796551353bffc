package fetch

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/Masterminds/semver/v3"
	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/repo/v1"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// A git clone of a chart's repository has the published versions in its tags. This file finds the tag
// from which a version was packaged. Many projects keep a placeholder version in Chart.yaml, and set
// the real one only when packaging.

// chartInClone is a chart's name, and the folder of --source.
type chartInClone struct{ folder, name string }

// taggedChart is a chart as one tag has it.
type taggedChart struct {
	tag string
	// dir is the chart's folder from the root of the clone, and treeID the git id of that folder.
	dir, treeID string
	// metadata is Chart.yaml at that tag.
	metadata *chart.Metadata
	// stamp is what the publisher sets when packaging. It is zero if Chart.yaml has the real version.
	stamp helm.Stamp
}

type taggedVersions struct {
	isClone bool
	charts  map[string]taggedChart
	// placeholder, if set, is the version that Chart.yaml has at every tag.
	placeholder string
}

// mergeWith adds the tagged versions to those in the folder's files, newest first. The former have no URL.
func (t taggedVersions) mergeWith(inFiles repo.ChartVersions) repo.ChartVersions {
	tagged := maps.Clone(t.charts)
	var all repo.ChartVersions
	for _, v := range inFiles {
		_, hasTag := tagged[v.Version]
		if hasTag && v.Version == t.placeholder {
			continue // the work tree only has the placeholder, and is not that release
		}
		delete(tagged, v.Version)
		all = append(all, v)
	}
	for _, version := range slices.Sorted(maps.Keys(tagged)) {
		all = append(all, &repo.ChartVersion{Metadata: &chart.Metadata{Version: version}})
	}
	sort.Stable(sort.Reverse(all))
	return all
}

// taggedVersions returns the versions of a chart that a clone's tags supply, as far as needed to choose
// one. exact is the wanted version, or empty for a range.
func (c *Client) taggedVersions(ctx context.Context, wanted chartInClone, inFiles repo.ChartVersions, exact string) (taggedVersions, error) {
	isRealVersion := cannotBePlaceholder(exact)
	if isRealVersion && slices.ContainsFunc(inFiles, func(v *repo.ChartVersion) bool { return v.Version == exact }) {
		return taggedVersions{}, nil
	}

	repository, err := c.clones.get(wanted.folder, func() (*clone, error) { return openClone(ctx, wanted.folder) })
	if err != nil || repository == nil {
		return taggedVersions{}, err
	}

	if isRealVersion {
		named, err := repository.versionFromTagsNamedAfterIt(ctx, wanted.name, exact)
		if err != nil || len(named.charts) > 0 {
			return named, err
		}
	}
	return c.chartTags.get(wanted, func() (taggedVersions, error) { return repository.allVersions(ctx, wanted.name) })
}

// cannotBePlaceholder reports whether a version is surely a real one. A chart in the folder's files, or
// else a tag named after the version, can then be used without reading all tags.
func cannotBePlaceholder(exact string) bool {
	if exact == "" || !shortcut.Allowed() {
		return false
	}
	return !mayBePlaceholder(exact) && !isZeroVersion(exact)
}

func (c *clone) versionFromTagsNamedAfterIt(ctx context.Context, name, version string) (taggedVersions, error) {
	tags := lists.Filter(c.tags, func(t gitTag) bool {
		return strings.HasSuffix(t.name, strings.TrimPrefix(version, "v")) && versionTag.MatchString(t.name)
	})
	charts, err := c.chartsAt(ctx, name, tags)
	if err != nil {
		return taggedVersions{}, err
	}

	named := lists.Filter(charts, func(c taggedChart) bool { return c.metadata.Version == version && c.tagMatchesChartVersion() })
	return versionsOf(named), nil
}

func (c *clone) allVersions(ctx context.Context, name string) (taggedVersions, error) {
	tags := c.versionTags()
	if len(tags) == 0 {
		return taggedVersions{isClone: c.prefix == ""}, nil // prefix is the folder's path within the clone
	}

	charts, err := c.chartsAt(ctx, name, tags)
	if err != nil {
		return taggedVersions{}, err
	}
	out := versionsOf(charts)
	out.isClone = true
	return out, nil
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

	charts := make([]taggedChart, len(tags))
	parsed := map[string]*chart.Metadata{}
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

// parseChartFile returns empty metadata for invalid YAML.
func parseChartFile(text []byte) *chart.Metadata {
	metadata := new(chart.Metadata)
	if yaml.Unmarshal(text, metadata) != nil {
		return new(chart.Metadata)
	}
	return metadata
}

// versionTag is a version after an optional label, as in v1.2.3, pool-1.2.3 and charts/pool/v1.2.3.
var versionTag = regexp.MustCompile(`^(?:(.*?)[-_/@])??v?(\d+\.\d+\.\d+(?:[-+][\w.+-]+)?)$`)

// tagVersion returns the version in the tag's name, or "" if the tag's prefix names another chart.
func (c taggedChart) tagVersion() string {
	parts := versionTag.FindStringSubmatch(c.tag)
	label := parts[1]
	if label == "" || slices.Contains([]string{c.metadata.Name, c.metadata.Name + "-chart", "chart", "helm", "helm-chart", "release"}, path.Base(label)) {
		return parts[2]
	}
	return ""
}

func (c taggedChart) tagMatchesChartVersion() bool {
	return c.tagVersion() == strings.TrimPrefix(c.metadata.Version, "v")
}

// versionsOf decides which version each tag supplies. A wrong guess would compare charts that nobody
// installs, so a version that several different charts claim is left out.
func versionsOf(charts []taggedChart) taggedVersions {
	out := taggedVersions{charts: map[string]taggedChart{}}
	developedHere := isDevelopedHere(charts)
	if developedHere {
		out.placeholder = placeholderOf(charts)
	}

	chartsByVersion := map[string][]taggedChart{}
	for _, c := range charts {
		version := c.metadata.Version
		if developedHere && (version == out.placeholder || isZeroVersion(version)) {
			version = c.tagVersion()
			c.stamp = helm.Stamp{Version: version, AppVersion: appVersionIsPlaceholder(c.metadata)}
		}
		if version != "" {
			chartsByVersion[version] = append(chartsByVersion[version], c)
		}
	}

	for version, candidates := range chartsByVersion {
		if named := lists.Filter(candidates, taggedChart.tagMatchesChartVersion); len(named) > 0 {
			candidates = named
		}
		first := candidates[0]
		if !slices.ContainsFunc(candidates, func(c taggedChart) bool { return c.treeID != first.treeID }) {
			out.charts[version] = first
		}
	}
	return out
}

var vendorFolder = regexp.MustCompile(`(?i)(^|/)(vendor(ed)?|third[_-]?party|external|upstream)(/|$)`)

// isDevelopedHere reports whether the tags are releases of the chart itself, not of a project that
// vendors it: the chart is at the root, a tag names it, or its content changes between tags.
func isDevelopedHere(charts []taggedChart) bool {
	for _, c := range charts {
		label := versionTag.FindStringSubmatch(c.tag)[1]
		if c.dir == "." || path.Base(label) == c.metadata.Name {
			return true
		}
		if c.treeID != charts[0].treeID && !vendorFolder.MatchString(c.dir) {
			return true
		}
	}
	return false
}

const helmCreateVersion = "0.1.0"

// placeholderOf returns the version in Chart.yaml if it is a placeholder: it is the same at every tag,
// although a tag names another version.
func placeholderOf(charts []taggedChart) string {
	chartVersions := lists.Distinct(lists.Map(charts, func(c taggedChart) string { return c.metadata.Version }))
	if len(chartVersions) != 1 {
		return ""
	}
	if !mayBePlaceholder(chartVersions[0]) {
		return ""
	}

	for _, c := range charts {
		if c.tagVersion() != "" && !c.tagMatchesChartVersion() {
			return chartVersions[0]
		}
	}
	return ""
}

// mayBePlaceholder reports whether a version looks like a default. Any other one may really stay the
// same over several releases of the application.
func mayBePlaceholder(version string) bool {
	return version == helmCreateVersion || strings.HasPrefix(version, "0.0.")
}

func isZeroVersion(version string) bool {
	return strings.HasPrefix(strings.TrimPrefix(version, "v"), "0.0.0")
}

// appVersionIsPlaceholder reports whether appVersion, such as "main", is also set when packaging.
func appVersionIsPlaceholder(metadata *chart.Metadata) bool {
	if metadata.AppVersion == "" {
		return false
	}
	_, err := semver.NewVersion(metadata.AppVersion)
	return err != nil || metadata.AppVersion == metadata.Version || isZeroVersion(metadata.AppVersion)
}

// packageTag archives a chart as its publisher did: it adds the dependencies, and sets the version.
func (c *Client) packageTag(ctx context.Context, folder string, tagged taggedChart) ([]byte, error) {
	ctx, done := context.WithCancel(ctx) // ends the git process
	defer done()
	files, err := revision.Commit(ctx, folder, "refs/tags/"+tagged.tag)
	if err != nil {
		return nil, fmt.Errorf("--source: %w", err)
	}

	dependency := func(ctx context.Context, d helm.Dependency) ([]byte, error) {
		return c.dependencyOfTag(ctx, tagged.metadata.Name, d)
	}
	loaded, err := helm.Load(ctx, files, tagged.dir, dependency)
	if missing, ok := errors.AsType[*DependencyError](err); ok {
		return nil, missing
	}
	if err != nil {
		// The published archive may still be in the cache, and has its dependencies.
		return nil, fmt.Errorf("%w %s, whose tag %s cannot be packaged: %s", ErrNotInCopy, folder, tagged.tag, err.Error())
	}
	return loaded.StampedArchive(tagged.stamp)
}
