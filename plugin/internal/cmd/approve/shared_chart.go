package approve

import (
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// warnOfSharedChart warns if dir belongs to a chart with several releases. Each would deliver
// the same ConfigMap, which Helm refuses and Argo CD reports as a shared resource.
func (o *approveOptions) warnOfSharedChart(run *gateRun, dir string) {
	chart, found := enclosingChart(dir)
	if !found {
		return
	}
	var problem string
	switch releases := releasesOf(chart, run); {
	case len(releases) > 1:
		problem = "is shared by " + lists.JoinAtMost(releases, cli.DefaultLimit) + ", and each of them"
	case len(releases) == 0 || run.Input.ChangedOnly: // Some releases may not have been rendered.
		problem = "may be shared by several releases, and each of them"
	default:
		return
	}
	o.warn("warning: the chart " + chart + " " + problem +
		" would apply the same approval ConfigMap: keep the approvals in a folder that only one HelmRelease or Application reads")
}

// releasesOf names the HelmReleases and Applications that render a template in the chart's folder. A
// chart that none of them installs is rendered on its own, which counts as one release named "".
func releasesOf(chart string, run *gateRun) []string {
	var releases []string
	for _, management := range run.managementClusters {
		for _, obj := range management.Change.New.All() {
			relative, err := filepath.Rel(chart, workdir.RelativePath(obj.Origin.File))
			isFromChart := err == nil && filepath.IsLocal(relative) && obj.Origin.Template != ""
			if !isFromChart {
				continue
			}
			release := ""
			if obj.Origin.By != "" { // It is installed.
				release = obj.Origin.Unit
			}
			releases = append(releases, release)
		}
	}
	return lists.SortedUnique(releases)
}

// enclosingChart returns the Helm chart whose templates folder is dir, or contains it.
func enclosingChart(dir string) (chart string, found bool) {
	dir, err := realpath.Canonical(dir)
	for ; err == nil && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		chart = filepath.Dir(dir)
		if filepath.Base(dir) == "templates" && workdir.IsRegularFile(filepath.Join(chart, discover.ChartFile)) {
			return workdir.RelativePath(chart), true
		}
	}
	return "", false
}
