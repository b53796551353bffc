package delivery

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

var chartNotBumped = model.Meta{
	ID: "rollout/chart-not-bumped", Severity: model.Warning,
	Title: "A chart of pools is edited, but Flux ignores the edit until the chart's version changes",
	Why: "By default, Flux packages a chart from git again only when its version changes. The cluster keeps the old chart, while later pull requests are compared with the edited one. " +
		"They can then pass although they roll or delete a pool, and so can the commit that finally raises the version.",
	Fix:    "Raise the version in Chart.yaml in the same commit.",
	Source: "the reconcileStrategy of a HelmChart in Flux's source-controller",
	Fails:  editedChartExample("1.0.0"),
	Passes: editedChartExample("1.0.1"),
}

func editedChartExample(newVersion string) model.Example {
	repository := func(folder, version, replicas string) string {
		return "-- " + folder + "/release.yaml --\n" + model.ExampleObject("helm.toolkit.fluxcd.io/v2", "HelmRelease", "prod", `spec:
  chart:
    spec:
      chart: ./chart
      sourceRef: {kind: GitRepository, name: flux-system}
`) + "-- " + folder + "/chart/Chart.yaml --\napiVersion: v2\nname: pools\nversion: " + version + "\n" +
			"-- " + folder + "/chart/templates/pool.yaml --\n" + strings.Replace(examplePool("prod-md-0", "prod"), "replicas: 4", "replicas: "+replicas, 1)
	}
	return model.Example{Args: "check -R -f new --base base", Files: repository("new", newVersion, "5") + repository("base", "1.0.0", "4")}
}

// ChartNotBumped reports a release that does not get the edits of its chart.
func ChartNotBumped(release *model.Object, chartFile string) model.Finding {
	f := chartNotBumped.Finding("the chart is edited, but the version in " + chartFile + " stays the same, so Flux keeps the old chart")
	at := cmp.Or(release.Find("spec", "chart"), release.Get("spec", "chartRef"))
	f.Object, f.Field, f.Position = release.Ref(), at.Path(), release.At(at)
	return *f
}
