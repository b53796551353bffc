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
func findMachineCharts(change *pipeline.Change, machineKinds kinds.Set) []machineChart {
	var known, guessed []machineChart
	for _, u := range change.Units.HeadAndBase() { // each Helm release or Kustomization, after and before the change
		if u.Pending || u.HasOnlyOtherManagers() { // Its render was skipped, or is partial.
			continue
		}
		isPoolOrTemplate := machineKinds.ShapesMachines
		outputHasMachines := target.HoldsPools(u.Unit, isPoolOrTemplate)
		mayHaveMachines := outputHasMachines || target.MayHidePools(u.Unit) // in a part that could not be rendered
		if !mayHaveMachines {
			continue
		}

		found, isComplete := keysFromTemplates(u, outputHasMachines)
		known = append(known, found...)
		if !isComplete {
			guessed = append(guessed, guessKeysFromValues(u))
		}
	}
	return append(known, guessed...)
}

// keysFromTemplates returns an entry for each chart of u that has templates for machines. isComplete is
// false if other keys may affect machines too.
func keysFromTemplates(u *target.Unit, outputHasMachines bool) (found []machineChart, isComplete bool) {
	charts := u.Charts()
	if len(charts) == 0 {
		return nil, !mayInstallChart(u)
	}

	isComplete = true
	for _, c := range charts {
		keys, isChartAvailable := chart.KeysOf(c)
		if keys != nil { // It has machine templates.
			found = append(found, withValuesOf(u, keys.Clone()))
			continue
		}
		// If machines are rendered although no template names them, whole manifests may come from the values.
		if !isChartAvailable || outputHasMachines {
			isComplete = false
		}
	}
	return found, isComplete
}

// guessKeysFromValues assumes that a chart reads the keys that the release's values files set.
func guessKeysFromValues(u *target.Unit) machineChart {
	// Most unavailable charts are add-ons. But one that the user lists in the setting `releases` is taken
	// for a cluster chart, in which any value may roll pools.
	isListedInSettings := u.IsDeclared()
	return withValuesOf(u, &valuesfile.Chart{AnyKeyReachesPools: isListedInSettings})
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
	failedToRender := !u.Rendered()
	return failedToRender && !isKustomization
}

// withValuesOf adds the keys of the unit's own values files to keys.
func withValuesOf(u *target.Unit, keys *valuesfile.Chart) machineChart {
	for _, file := range u.ValuesKeys() {
		keys.AddFile(file)
	}
	return machineChart{unit: u, keys: keys}
}
