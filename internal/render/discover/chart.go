package discover

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// ChartFile makes a folder a Helm chart.
const ChartFile = "Chart.yaml"

// chartFolders hold parts of a chart, which are no manifests even if they parse.
var chartFolders = []string{"templates", "charts", "crds", "files", "ci", "tests"}

// IsChartData reports whether a file is in a chart's charts, crds or files folder, which templates may
// output.
func IsChartData(t *revision.Tree, name string) bool {
	return slices.Contains([]string{"charts", "crds", "files"}, chartFolder(t, name))
}

// IsChartTest reports whether a file belongs to the tests of a chart.
func IsChartTest(t *revision.Tree, name string) bool { return chartFolder(t, name) == "tests" }

// IsChartTemplate reports whether a file is a template of a chart that can output objects. Helm outputs nothing
// of a file whose name begins with an underscore.
func IsChartTemplate(t *revision.Tree, name string) bool {
	return chartFolder(t, name) == "templates" && !strings.HasPrefix(path.Base(name), "_")
}

// MayBeExtraValues reports whether a file lies in a chart, but is no part that Helm gives a meaning.
func MayBeExtraValues(t *revision.Tree, name string) bool {
	if chartFolder(t, name) != "" {
		return false
	}
	for dir := range revision.Ancestors(name) {
		if t.IsFile(path.Join(dir, ChartFile)) {
			return dir != path.Dir(name) || !slices.Contains(chartParts, path.Base(name))
		}
	}
	return false
}

var chartParts = []string{ChartFile, "values.yaml", "values.schema.json", "requirements.yaml"}

// chartFolder is the one of chartFolders that holds a file, or "".
func chartFolder(t *revision.Tree, name string) string {
	for dir := range revision.Ancestors(name) {
		if slices.Contains(chartFolders, path.Base(dir)) && t.IsFile(path.Join(path.Dir(dir), ChartFile)) {
			return path.Base(dir)
		}
	}
	return ""
}
