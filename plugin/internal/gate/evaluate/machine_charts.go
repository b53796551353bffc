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

// findMachineCharts lists the top-level values keys of each chart that may produce machines.
//
// Suppose that a change edits prod.yaml, to which nothing in the repository refers. A script may still
// pass it to `helm install`. If it sets controlPlane, and a cluster chart reads that key, it may roll pools.
//
// If a chart's templates do not show its keys, they are guessed from the release's known values files.
// Such guesses come last in the result.
func findMachineCharts(change *pipeline.Change, machineKinds []kinds.Link) []machineChart {
	var fromCharts, fromValuesOnly []machineChart
	for _, u := range headAndBaseUnits(change) {
		if u.Pending { // Rendering was not attempted.
			continue
		}
		hasMachines := target.HoldsPools(u.Unit, target.ShapesMachines(machineKinds))
		mayHaveMachines := hasMachines || target.MayHidePools(u.Unit) // in a part that could not be rendered
		if !mayHaveMachines {
			continue
		}

		charts := u.Charts()
		mustGuessKeys := len(charts) == 0 && mayInstallChart(u)
		for _, c := range charts {
			keysOfMachineTemplates, isAvailable := chart.KeysOf(c)
			switch {
			case keysOfMachineTemplates != nil:
				fromCharts = append(fromCharts, withValuesOf(u, keysOfMachineTemplates.Clone()))
			case !isAvailable:
				mustGuessKeys = true
			case hasMachines: // No template names them, so they may come whole from the values.
				mustGuessKeys = true
			}
		}

		if mustGuessKeys {
			// Most unavailable charts are add-ons, but one that the user lists in the setting `releases` is not.
			isClusterChart := u.IsDeclared()
			fromValuesOnly = append(fromValuesOnly, withValuesOf(u, &valuesfile.Chart{AnyKeyReachesPools: isClusterChart}))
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

// withValuesOf adds the keys of the unit's own values files to keys.
func withValuesOf(u *target.Unit, keys *valuesfile.Chart) machineChart {
	for _, file := range u.ValuesKeys() {
		keys.AddFile(file)
	}
	return machineChart{unit: u, keys: keys}
}
