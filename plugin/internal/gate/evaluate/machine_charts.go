package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// findMachineCharts lists the values keys of each chart that may produce machines. A changed file that sets
// one of those keys may be passed to `helm install` by a script.
//
// If the chart of a release is not available, the keys of the release's values files stand in for it.
// Those come last, as they explain less.
func findMachineCharts(change *pipeline.Change, machineKinds []kinds.Link) []machineChart {
	var fromCharts, fromValuesOnly []machineChart
	for _, u := range headAndBaseUnits(change) {
		if u.Pending { // Rendering was not attempted.
			continue
		}
		hasMachines := target.HoldsPools(u.Unit, target.ShapesMachines(machineKinds))
		if !hasMachines && !target.MayHidePools(u.Unit) {
			continue
		}

		charts := u.Charts()
		needsStandIn := len(charts) == 0 && mayInstallChart(u)
		for _, c := range charts {
			keys, available := chart.KeysOf(c)
			switch {
			case keys != nil:
				fromCharts = append(fromCharts, withValuesOf(u, keys.Clone()))
			case !available, hasMachines: // A generic chart may take whole machine objects from its values.
				needsStandIn = true
			}
		}

		// Most charts that were not downloaded are add-ons, but one declared in the setting `releases` is not.
		if needsStandIn {
			fromValuesOnly = append(fromValuesOnly, withValuesOf(u, &valuesfile.Chart{AnyKeyReachesPools: u.IsDeclared()}))
		}
	}
	return append(fromCharts, fromValuesOnly...)
}

// machineChart has the values keys of a unit whose chart has, or may have, machine-related objects.
type machineChart struct {
	unit *target.Unit
	keys *valuesfile.Chart
}

// mayInstallChart reports whether a unit without a loadable chart may install one. A kustomization does
// not: it only reads the values of other units.
func mayInstallChart(u *target.Unit) bool {
	isKustomization := u.Kind == manifest.Kustomization.Kind || u.Kind == string(discover.Kustomize)
	return !u.Rendered() && !isKustomization
}

func withValuesOf(u *target.Unit, keys *valuesfile.Chart) machineChart {
	for _, file := range u.ValuesKeys() {
		keys.AddFile(file)
	}
	return machineChart{unit: u, keys: keys}
}
