package fetch

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
	chart "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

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

// versionsOf decides which published version of a chart each git tag supplies:
//
//	tag      Chart.yaml            published as
//	v1.2.3   1.2.3                 1.2.3
//	v5.0.0   1.2.4                 1.2.4: the tag is a release of the application
//	v1.2.3   0.0.0                 1.2.3: the publisher replaces the placeholder when packaging
//	v1.2.3   0.1.0 at every tag    likewise
//
// A wrong guess would compare charts that nobody installs, so an ambiguous version is left out.
func versionsOf(charts []taggedChart) taggedVersions {
	out := taggedVersions{charts: map[string]taggedChart{}}
	developedHere := isDevelopedHere(charts) // the tags say nothing about a vendored chart
	if developedHere {
		out.placeholder = placeholderOf(charts)
	}

	chartsByVersion := map[string][]taggedChart{}
	for _, c := range charts {
		version := c.metadata.Version
		isPlaceholder := version == out.placeholder || isZeroVersion(version)
		if developedHere && isPlaceholder {
			version = c.tagVersion()
			c.stamp = helm.Stamp{Version: version, AppVersion: appVersionIsPlaceholder(c.metadata)}
		}
		if version != "" {
			chartsByVersion[version] = append(chartsByVersion[version], c)
		}
	}

	for version, candidates := range chartsByVersion {
		if chosen, ok := chooseTag(candidates); ok {
			out.charts[version] = chosen
		}
	}
	return out
}

// chooseTag picks among the tags that supply one version, and prefers those named after it. ok is false
// if their charts differ.
func chooseTag(candidates []taggedChart) (chosen taggedChart, ok bool) {
	if named := lists.Filter(candidates, taggedChart.tagMatchesChartVersion); len(named) > 0 {
		candidates = named
	}
	first := candidates[0]
	return first, !slices.ContainsFunc(candidates, func(c taggedChart) bool { return c.treeID != first.treeID })
}

// versionTag is a version after an optional label, as in v1.2.3, pool-1.2.3 and charts/pool/v1.2.3.
var versionTag = regexp.MustCompile(`^(?:(.*?)[-_/@])??v?(\d+\.\d+\.\d+(?:[-+][\w.+-]+)?)$`)

// tagVersion returns the version in the tag's name, or "" if the tag's prefix names another chart.
func (c taggedChart) tagVersion() string { return versionInTag(c.tag, c.metadata.Name) }

func versionInTag(tag, chartName string) string {
	parts := versionTag.FindStringSubmatch(tag)
	label := path.Base(parts[1])
	isOfChart := func(word string) bool { return label == word || label == chartName+"-"+word }
	if parts[1] == "" || label == chartName || slices.ContainsFunc([]string{"chart", "helm", "helm-chart", "release"}, isOfChart) {
		return parts[2]
	}
	return ""
}

func (c taggedChart) tagMatchesChartVersion() bool {
	return c.tagVersion() == strings.TrimPrefix(c.metadata.Version, "v")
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
