package render

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// helmOfCharts says which Helm the published charts of Argo CD and Flux install by default. A row with UnknownHelm
// covers the releases around a switch, which a patch release of a chart can bring.
var helmOfCharts = []struct {
	chart, versions string
	helm            Helm
}{
	{"argo-cd", "<=10.1.3", Helm3}, // Argo CD v3.4.5
	{"argo-cd", ">=10.3.3", Helm4}, // Argo CD v3.5.1
	{"argo-cd", "10.x", UnknownHelm},
	{"flux2", "<2.18.0", Helm3}, // Flux 2.7
	{"flux2", "2.18.x", UnknownHelm},
}

// withinMinor matches a version or a range that stays within one minor version, and captures that.
var withinMinor = regexp.MustCompile(`^[~=]?v?(\d+\.\d+)(\.[\w*.+-]+)?$`)

// seriesOfChart is the same for two versions of a tool's chart if neither is expected to switch Helm.
// Outside helmOfCharts, any minor version may do so.
func seriesOfChart(c PublishedChart) string {
	v, err := semver.NewVersion(c.Version)
	for _, row := range helmOfCharts {
		if err != nil || row.chart != c.Name {
			continue
		}
		versions, _ := semver.NewConstraint(row.versions) // The table has only valid ranges.
		switch {
		case !versions.Check(v):
			continue
		case row.helm == UnknownHelm:
			return "chart " + v.String()
		}
		return seriesWithHelm(row.helm)
	}
	return "chart " + withinMinor.ReplaceAllString(c.Version, "$1")
}

func seriesWithHelm(helm Helm) string { return fmt.Sprint("chart with Helm ", helm) }

// fluxInstanceChart has the version of Flux's operator, and not that of Flux.
const fluxInstanceChart = "flux-instance"

// versionValues are the Helm values that choose the version of the tool which a chart installs. The first that
// is set counts.
var versionValues = map[string][]string{
	"argo-cd":         {"repoServer.image.tag", "global.image.tag"},
	"flux2":           {"helmController.tag"},
	fluxInstanceChart: {"instance.distribution.version"},
}

// seriesOfRelease is seriesOfChart with the values of a release. If those decide the kind of Helm, the chart's
// version does not matter. Otherwise an edit of either may switch Helm.
func (t tool) seriesOfRelease(c PublishedChart) string {
	chosen := chosenVersion(c)
	kinds := lists.Distinct(lists.Map(versionsChosenBy(c.Name, chosen.Text), t.helmOf))
	isEveryFlux := c.Name == fluxInstanceChart && chosen.Text == "2.x" // That is the chart's default.
	switch {
	case chosen.Text == "", isEveryFlux:
		return seriesOfChart(c)
	case len(kinds) != 1:
		return seriesOfChart(c) + " for " + chosen.Text
	case chosen.MayBeOverridden:
		return seriesOfChart(c) + " or " + seriesWithHelm(kinds[0])
	}
	return seriesWithHelm(kinds[0])
}

func chosenVersion(c PublishedChart) ChartValue {
	if c.Value == nil {
		return ChartValue{}
	}
	for _, path := range versionValues[c.Name] {
		if value := c.Value(strings.Split(path, ".")...); value.Text != "" {
			return value
		}
	}
	return ChartValue{}
}

// versionsChosenBy lists the versions of the tool that a range of Flux releases, or the tag of an image, allows.
func versionsChosenBy(chart, value string) []version.Version {
	if chart == fluxInstanceChart {
		return helmControllersIn(value)
	}
	tag, _, _ := strings.Cut(value, "@")
	if v := version.ParseOrZero(tag); !v.IsZero() {
		return []version.Version{v}
	}
	return nil
}
