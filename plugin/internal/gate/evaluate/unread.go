package evaluate

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/valuesfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A script may run `helm install -f envs/prod.yaml`, with a file that no Kustomization, HelmRelease or
// Application reads. Failing on every unread file would make the gate unusable, so a changed one fails only
// with one of these signs:
//
//   - Its text contains the manifest of a pool or cluster.
//   - It sets a key that identifies it as values for a chart with machines.
//   - It has Helm values, and no unit of the repository delivers machines.
//   - It may reach machines through ytt.
//
// The remedy for values is to list the release in the setting `releases`. It then is a unit for which
// IsDeclared is true, and is rendered like any other.

// suspicion says why a file that no unit reads may reach a machine, and what the user can do.
type suspicion struct {
	reason, how string
	// needsRelease is true if the remedy is to add the file to the setting `releases`.
	needsRelease bool
}

// unreadFiles looks for those signs. Its function fields compute their results when first needed.
type unreadFiles struct {
	change *pipeline.Change
	// baseHasMachines and headHasMachines say whether a unit is known to deliver some.
	baseHasMachines, headHasMachines func() bool
	charts                           func() []machineChart
	valuesOfUninstalledCharts        func() map[string]bool
	unreadValues                     func() []string
}

func newUnreadFiles(change *pipeline.Change, machineKinds []kinds.Link) unreadFiles {
	return unreadFiles{
		change:                    change,
		baseHasMachines:           sync.OnceValue(func() bool { return deliversMachines(change.Units.Base, machineKinds) }),
		headHasMachines:           sync.OnceValue(func() bool { return deliversMachines(change.Units.Head, machineKinds) }),
		charts:                    sync.OnceValue(func() []machineChart { return findMachineCharts(change, machineKinds) }),
		valuesOfUninstalledCharts: sync.OnceValue(func() map[string]bool { return findValuesOfUninstalledCharts(change) }),
		unreadValues:              sync.OnceValue(change.UnreadValues),
	}
}

// findSuspicion returns nil if nothing suggests that the file affects machines.
func (f unreadFiles) findSuspicion(name string) *suspicion {
	if !f.change.ComparesRevisions() {
		return nil
	}

	file := f.change.Files[name]
	if embedded := file.EmbeddedManifests(); len(embedded) > 0 {
		return &suspicion{
			reason: "the text of this file contains the manifest of a " + cmp.Or(embedded[0].Kind, "pool") + ", but " + nothingReads + " the file",
			how:    "pipe the generated manifests to check -f -, or leave the file out with --ignore if it affects no machines, or " + reviewAdvice,
		}
	}
	if found := f.keySuspicion(name, anyUnit); found != nil {
		return found
	}
	if f.mayBeOnlyMachineSource(file) {
		return f.valuesSuspicion(name, nothingReads+" these Helm values, and no pool was found in the repository")
	}
	return nil
}

// yttSuspicion also applies to a file that a unit reads, since the code of ytt is in YAML comments.
func (f unreadFiles) yttSuspicion(name string) *suspicion {
	reason := f.change.EffectThroughYtt(name)
	if reason == "" {
		return nil
	}
	return &suspicion{reason: reason, how: "pipe the output of ytt to check -f -, or leave the file out with --ignore if it affects no machines, or " + reviewAdvice}
}

// valuesSuspicion adds the consequence and the remedy to the evidence against a values file.
func (f unreadFiles) valuesSuspicion(name, evidence string) *suspicion {
	reason := evidence + ". If you install a cluster with this file, for example from a script, the change might replace machines"
	if !f.change.Files[name].InHead() { // the setting `releases` cannot name a removed file
		return &suspicion{reason: reason, how: "find out what happens to any cluster that was installed with the removed file, and then approve the change"}
	}
	return &suspicion{reason: reason, how: DeclareRelease(name, f.unreadValues()...), needsRelease: true}
}

// suspicionInChart checks a file in the folder of a chart, which can be values only for that chart.
func (f unreadFiles) suspicionInChart(name string) *suspicion {
	return f.keySuspicion(name, func(u *target.Unit) bool { return slices.Contains(u.InputFiles, name) })
}

func anyUnit(*target.Unit) bool { return true }

// keySuspicion looks for a key that the file shares with the chart of an included unit.
func (f unreadFiles) keySuspicion(name string, includeUnit func(*target.Unit) bool) *suspicion {
	before, after := f.change.Files[name].ChangedKeys()
	if len(before)+len(after) == 0 || f.valuesOfUninstalledCharts()[name] { // those are evaluated with their chart
		return nil
	}

	for _, c := range f.charts() {
		if !includeUnit(c.unit) {
			continue
		}
		if key := c.keys.IdentifyingKey(before, after); key != "" {
			return f.valuesSuspicion(name, nothingReads+" this file, but it sets "+key+", which is a Helm value of "+c.unit.String())
		}
	}
	return nil
}

// mayBeOnlyMachineSource reports whether a values file changes in a repository where no unit delivers
// machines, which suggests that a script installs them. A pool that the change adds excuses only new files.
func (f unreadFiles) mayBeOnlyMachineSource(file pipeline.ChangedFile) bool {
	switch {
	case f.baseHasMachines():
		return false
	case !file.InBase() && f.headHasMachines():
		return false
	}
	return file.ChangesValues()
}

func findValuesOfUninstalledCharts(change *pipeline.Change) map[string]bool {
	names := map[string]bool{}
	for _, u := range target.DeliveredUnits(headAndBaseUnits(change)) {
		for _, gap := range u.Gaps {
			if gap.Kind == render.UnusedValues {
				names[change.WithoutRevision(gap.File)] = true
			}
		}
	}
	return names
}

// machineChart has the values keys of a unit whose chart has, or may have, machine-related objects.
type machineChart struct {
	unit *target.Unit
	keys *valuesfile.Chart
}

// findMachineCharts lists the keys of each chart that may produce machines. For a chart that is not
// available, the keys of the unit's values files stand in. Those come last, as they explain less.
func findMachineCharts(change *pipeline.Change, machineKinds []kinds.Link) []machineChart {
	var known, unknown []machineChart
	for _, u := range headAndBaseUnits(change) {
		hasMachines := target.HoldsPools(u.Unit, target.ShapesMachines(machineKinds))
		if u.Pending {
			continue
		}
		if !hasMachines && !target.MayHidePools(u.Unit) {
			continue
		}

		charts := u.Charts()
		lacksChart := len(charts) == 0 && mayInstallChart(u)
		for _, c := range charts {
			keys, available := chart.KeysOf(c)
			switch {
			case keys != nil:
				known = append(known, withValuesOf(u, keys.Clone()))
			case !available, hasMachines: // the values alone may contain the machine objects
				lacksChart = true
			}
		}

		// Most charts that were not downloaded are add-ons, but one in the setting `releases` is not.
		if lacksChart {
			unknown = append(unknown, withValuesOf(u, &valuesfile.Chart{AnyKeyReachesPools: u.IsDeclared()}))
		}
	}
	return append(known, unknown...)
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

// deliversMachines ignores the units of the setting `releases`, which must not excuse the values files
// of undeclared clusters.
func deliversMachines(units []*target.Unit, machineKinds []kinds.Link) bool {
	for _, u := range units {
		if !u.IsDeclared() && target.HoldsPools(u.Unit, target.ShapesMachines(machineKinds)) {
			return true
		}
	}
	return false
}

// UndeclaredValues lists the changed files that fail the gate with the remedy of DeclareRelease.
func UndeclaredValues(changes []Change) []string {
	return lists.FilterMap(changes, func(c Change) (string, bool) { return c.Name, c.needsRelease })
}

// DeclareRelease returns the advice on how to add a values file to the setting `releases`. It only
// mentions the unread files beside it: they may be more of its values, or those of other clusters,
// which would override it.
func DeclareRelease(file string, unread ...string) string {
	values := strconv.Quote(file)
	candidates := ""
	beside := lists.Filter(unread, func(name string) bool { return name != file && path.Dir(name) == path.Dir(file) })
	if len(beside) > 0 {
		values += ", OTHER_FILES"
		candidates = " (the same folder also has " + lists.JoinAtMost(lists.Map(beside, path.Base), maxNamedValuesFiles) + ")"
	}
	return "if you pass this file to helm, add `releases: [{name: NAME, namespace: NAMESPACE, repository: URL, chart: CHART, version: VERSION, values: [" + values +
		"]}]` to .rollout-pin.yaml, and list all values files in the order of helm's -f flags" + candidates + "; otherwise leave the file out with --ignore if it affects no machines, or " + reviewAdvice
}

const maxNamedValuesFiles = 5
