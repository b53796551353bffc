package render

import (
	"fmt"
	"regexp"

	"github.com/Masterminds/semver/v3"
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
		return fmt.Sprint("chart with Helm ", row.helm)
	}
	return "chart " + withinMinor.ReplaceAllString(c.Version, "$1")
}
