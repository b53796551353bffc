package fetch

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sort"
	"strings"

	chart "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/repo/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

// The user may give a git clone in place of a chart repository (--source URL=PATH). Its work tree has only
// one version of a chart, but a version bump needs two. This file finds the others in the clone's tags,
// and packages them.

// chartInClone is a chart's name, and the folder of --source.
type chartInClone struct{ folder, name string }

// taggedVersions are the versions of one chart that the tags of a clone supply.
type taggedVersions struct {
	// charts is keyed by the published version.
	charts map[string]taggedChart
	// placeholder, if set, is the version that Chart.yaml has at every tag, such as 0.1.0.
	placeholder string
	// isClone is true if the folder was expected to have tags, so that an error may say that none fits.
	isClone bool
	// tags are all tags that end in a version, with or without the chart.
	tags []gitTag
}

// hasTagFor reports whether a tag is named after a version of a chart.
func (t taggedVersions) hasTagFor(name, version string) bool {
	return version != "" && slices.ContainsFunc(t.tags, func(tag gitTag) bool {
		return versionInTag(tag.name, name) == strings.TrimPrefix(version, "v")
	})
}

// findTaggedVersions returns as many of a chart's tagged versions as are needed to choose one. exact is
// the wanted version, or empty for a range. inFiles are the versions in the folder itself.
//
// A clone may have thousands of tags. So for a version such as 1.2.3 it first looks in inFiles, and then
// at tags such as v1.2.3. It reads all tags only if that fails.
func (c *Client) findTaggedVersions(ctx context.Context, wanted chartInClone, inFiles repo.ChartVersions, exact string) (taggedVersions, error) {
	tryQuickSearch := isReleaseVersion(exact) && shortcut.Allowed() // only tests forbid shortcuts
	if tryQuickSearch && slices.ContainsFunc(inFiles, func(v *repo.ChartVersion) bool { return v.Version == exact }) {
		return taggedVersions{}, nil
	}

	repository, err := c.clones.get(wanted.folder, func() (*clone, error) { return openClone(ctx, wanted.folder) })
	if err != nil || repository == nil {
		return taggedVersions{}, err
	}

	if tryQuickSearch {
		named, err := repository.versionFromTagsNamedAfterIt(ctx, wanted.name, exact)
		if err != nil || len(named.charts) > 0 {
			return named, err
		}
	}
	return c.chartTags.get(wanted, func() (taggedVersions, error) { return repository.allVersions(ctx, wanted.name) })
}

// mergeWith adds the tagged versions to those in the folder's files, newest first. A version that
// only a tag supplies has no URL.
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

// isReleaseVersion is false for a range, and for possible placeholders such as 0.0.0 and 0.1.0. Many projects
// keep one in Chart.yaml and set the real version when packaging, which only a look at all tags can show.
func isReleaseVersion(exact string) bool {
	return exact != "" && !mayBePlaceholder(exact) && !isZeroVersion(exact)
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
		isRootOfClone := c.prefix == "" // a subfolder may just happen to lie in some repository
		return taggedVersions{isClone: isRootOfClone}, nil
	}

	charts, err := c.chartsAt(ctx, name, tags)
	if err != nil {
		return taggedVersions{}, err
	}
	out := versionsOf(charts)
	out.isClone = true
	out.tags = tags
	return out, nil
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
		return nil, withUnusableTag(fmt.Errorf("%w %s, whose tag %s cannot be packaged: %s", ErrNotInCopy, folder, tagged.tag, err.Error()))
	}
	return loaded.StampedArchive(tagged.stamp)
}
