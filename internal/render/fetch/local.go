package fetch

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
	"helm.sh/helm/v4/pkg/repo/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
)

// ErrNotInCopy says that the folder of --source lacks a version of a chart.
var ErrNotInCopy = errors.New("that version is not in the local copy")

// ErrUnusableTag accompanies ErrNotInCopy if the folder has a git tag for the version, but the chart cannot
// be built from it. Some projects generate Chart.yaml only when they publish the chart.
var ErrUnusableTag = errors.New("the tag of that version has no usable chart")

func withUnusableTag(err error) error {
	return &sourceError{err.Error(), errors.Join(err, ErrUnusableTag)}
}

func (c *Client) localCopyOfChart(ref chartRef) (string, bool) {
	if local, ok := c.localCopies[NormalizeURL(ref.request().source)]; ok {
		return local, true
	}
	local, ok := c.localCopies[NormalizeURL(ref.repository.String())]
	return local, ok
}

// localChart returns a chart from a local copy (--source URL=PATH), from its files or git tags. The
// version must match: if one copy stood for both sides of a version bump, the bump would seem empty.
func (c *Client) localChart(ctx context.Context, local string, ref chartRef) ([]byte, error) {
	filesIndex, err := c.localIndexes.get(local, func() (*repo.IndexFile, error) { return indexFolder(local) })
	if err != nil {
		return nil, fmt.Errorf("--source: %w", err)
	}

	filter, err := regexp.Compile(ref.tagFilter)
	if err != nil {
		return nil, fmt.Errorf("invalid semverFilter: %w", err)
	}
	name := path.Base(ref.name)
	version := helmVersionRange(ref.version)

	tagged, err := c.findTaggedVersions(ctx, chartInClone{local, name}, filesIndex.Entries[name], exactVersion(version, filter))
	if err != nil {
		return nil, fmt.Errorf("--source: cannot read the tags of %s: %w", local, err)
	}
	available := tagged.mergeWith(filesIndex.Entries[name])
	index := repo.NewIndexFile()
	index.Entries[name] = slices.DeleteFunc(slices.Clone(available), func(v *repo.ChartVersion) bool { return !filter.MatchString(v.Version) })
	found, err := index.Get(name, version)
	if err != nil {
		err = fmt.Errorf("%w that --source names (the folder %s), which has %s", ErrNotInCopy, local, describeVersions(name, version, available, tagged))
		if tagged.hasTagFor(name, exactVersion(version, filter)) {
			return nil, withUnusableTag(err)
		}
		return nil, err
	}

	c.recordResolution(ref.request(), cacheEntry{Resolved: ref.resolvedIfMutable(found.Version)}, false)
	if len(found.URLs) == 0 { // It comes from a git tag.
		return c.packageTag(ctx, local, tagged.charts[found.Version])
	}
	location := found.URLs[0]
	if info, err := os.Stat(location); err == nil && info.IsDir() {
		return packageFolder(ctx, location)
	}
	return os.ReadFile(location)
}

// helmVersionRange converts a registry's tag, or a range of Flux, to what a Helm index accepts.
func helmVersionRange(version string) string {
	version = strings.ReplaceAll(strings.TrimPrefix(version, semverPrefix), "_", "+")
	if version == "latest" {
		return "*"
	}
	return version
}

// exactVersion returns the version, or "" if it is a range or the filter excludes it.
func exactVersion(version string, filter *regexp.Regexp) string {
	_, err := semver.StrictNewVersion(strings.TrimPrefix(version, "v"))
	if err != nil || !filter.MatchString(version) {
		return ""
	}
	return version
}

func describeVersions(name, wanted string, available repo.ChartVersions, tagged taggedVersions) string {
	if len(available) == 0 {
		return "no chart " + name
	}

	versions := lists.Map(available, func(v *repo.ChartVersion) string { return v.Version })
	text := name + " " + strings.Join(nearestVersions(versions, wanted), ", ")
	if len(versions) > maxVersionsInError {
		text += fmt.Sprintf(" and %d more versions from %s to %s", len(versions)-maxVersionsInError, versions[len(versions)-1], versions[0])
	}
	if tagged.isClone && len(tagged.charts) == 0 {
		text += ", and no git tag for that chart"
	}
	return text
}

const maxVersionsInError = 6

// nearestVersions returns the versions around the wanted one, oldest first. Its input is newest first.
func nearestVersions(versions []string, wanted string) []string {
	newer := 0
	if target, err := semver.NewVersion(wanted); err == nil {
		for _, text := range versions {
			if v, err := semver.NewVersion(text); err == nil && v.GreaterThan(target) {
				newer++
			}
		}
	}

	start := max(0, min(newer-maxVersionsInError/2, len(versions)-maxVersionsInError))
	nearest := slices.Clone(versions[start:min(start+maxVersionsInError, len(versions))])
	slices.Reverse(nearest)
	return nearest
}

// packageFolder archives a chart folder. The user chose it, so its file:// dependencies may lie outside
// it.
func packageFolder(ctx context.Context, dir string) ([]byte, error) {
	dir, err := realpath.Abs(dir)
	if err != nil {
		return nil, err
	}
	root := filepath.VolumeName(dir) + string(filepath.Separator)
	loaded, err := helm.Load(ctx, newLocalFiles(ctx, root), filepath.ToSlash(strings.TrimPrefix(dir, root)), nil)
	if err != nil {
		return nil, err
	}
	return loaded.Archive()
}
