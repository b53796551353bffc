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

// A script may install machines with a file that no unit reads. Failing on every such file would
// make the gate unusable, so each is judged by what speaks for that.

// suspicion says why a file that no unit reads may reach a machine, and what the user can do.
type suspicion struct {
	reason, how string
	// needsRelease is true if the remedy is an entry of releases.
	needsRelease bool
}

// unreadFiles holds what those files are compared with. Each part is found when first needed.
type unreadFiles struct {
	change *pipeline.Change
	// baseHasMachines and headHasMachines say whether a unit is known to deliver some.
	baseHasMachines, headHasMachines func() bool
	charts                           func() []machineChart
	// judgedWithChart are the values files that a chart without a unit accounts for.
	judgedWithChart func() map[string]bool
	// values are the values files of the head that no unit reads.
	values func() []string
}

func newUnreadFiles(change *pipeline.Change, machineKinds []kinds.Link) unreadFiles {
	return unreadFiles{
		change:          change,
		baseHasMachines: sync.OnceValue(func() bool { return deliversMachines(change.Units.Base, machineKinds) }),
		headHasMachines: sync.OnceValue(func() bool { return deliversMachines(change.Units.Head, machineKinds) }),
		charts:          sync.OnceValue(func() []machineChart { return findMachineCharts(change, machineKinds) }),
		judgedWithChart: sync.OnceValue(func() map[string]bool { return findJudgedWithChart(change) }),
		values:          sync.OnceValue(change.UnreadValues),
	}
}

// suspect returns nil if nothing speaks against the file.
func (f unreadFiles) suspect(name string) *suspicion {
	if !f.change.ComparesRevisions() {
		return nil
	}

	file := f.change.Files[name]
	if held := file.HeldManifests(); len(held) > 0 {
		return &suspicion{
			reason: "its text holds the manifest of a " + cmp.Or(held[0].Kind, "pool") + ", and no unit reads it",
			how:    "pipe the generated manifests to check -f -, or leave the file out with --ignore, or " + reviewIt,
		}
	}
	if found := f.suspectKeys(name, anyUnit); found != nil {
		return found
	}
	if f.isUnguarded(file) {
		return f.suspectValues(name, "no unit reads these values, and none is known to deliver machines")
	}
	return nil
}

// suspectYtt is also for a file that a unit reads, since the code of ytt is in its comments.
func (f unreadFiles) suspectYtt(name string) *suspicion {
	reason := f.change.ThroughYtt(name)
	if reason == "" {
		return nil
	}
	return &suspicion{reason: reason, how: "pipe the output of ytt to check -f -, or leave the file out with --ignore, or " + reviewIt}
}

// suspectValues adds the consequence and the remedy to the evidence against a values file.
func (f unreadFiles) suspectValues(name, evidence string) *suspicion {
	reason := evidence + ", so a script may install a cluster with them"
	if !f.change.Files[name].InHead() { // no entry of releases can name it
		return &suspicion{reason: reason, how: "check what becomes of a cluster that was installed with the removed file, and approve the change"}
	}
	return &suspicion{reason: reason, how: DeclareRelease(name, f.values()...), needsRelease: true}
}

// suspectInChart is for a file in the folder of a chart, which can be values only for that chart.
func (f unreadFiles) suspectInChart(name string) *suspicion {
	return f.suspectKeys(name, func(u *target.Unit) bool { return slices.Contains(u.Inputs, name) })
}

func anyUnit(*target.Unit) bool { return true }

// suspectKeys looks for a key of the file that the chart of one of some units has.
func (f unreadFiles) suspectKeys(name string, among func(*target.Unit) bool) *suspicion {
	before, after := f.change.Files[name].ChangedKeys()
	if len(before)+len(after) == 0 || f.judgedWithChart()[name] {
		return nil
	}

	for _, c := range f.charts() {
		if !among(c.unit) {
			continue
		}
		if key := c.keys.TellingKey(before, after); key != "" {
			return f.suspectValues(name, "no unit reads these values, but they set "+key+", a key of "+c.unit.String())
		}
	}
	return nil
}

// isUnguarded reports whether a file may hold values while the gate knows no machine to guard. A
// pool that the change adds excuses only the files that it adds too.
func (f unreadFiles) isUnguarded(file pipeline.ChangedFile) bool {
	switch {
	case f.baseHasMachines():
		return false
	case !file.InBase() && f.headHasMachines():
		return false
	}
	return file.ChangesValues()
}

func findJudgedWithChart(change *pipeline.Change) map[string]bool {
	names := map[string]bool{}
	for _, u := range target.Awake(slices.Concat(change.Units.Head, change.Units.Base)) {
		for _, gap := range u.Gaps {
			if gap.Reason == chart.UnusedValues {
				names[change.WithoutRevision(gap.File)] = true
			}
		}
	}
	return names
}

// machineChart has the keys of a unit whose chart has machine-related objects, or may have some.
type machineChart struct {
	unit *target.Unit
	keys *valuesfile.Chart
}

// findMachineCharts lists the charts that are at hand first, since they explain best.
func findMachineCharts(change *pipeline.Change, machineKinds []kinds.Link) []machineChart {
	var known, unknown []machineChart
	for _, u := range slices.Concat(change.Units.Head, change.Units.Base) {
		hasMachines := target.HoldsPools(u.Unit, target.ShapesMachines(machineKinds))
		if u.Pending {
			continue
		}
		if !hasMachines && !target.MayHidePools(u.Unit) {
			continue
		}

		charts := render.ChartsOf(u.Unit)
		lacksChart := len(charts) == 0 && mayInstallChart(u)
		for _, c := range charts {
			keys, atHand := chart.KeysOf(c)
			switch {
			case keys != nil:
				known = append(known, withValuesOf(u, keys.Clone()))
			case !atHand, hasMachines: // its values may bring the objects
				lacksChart = true
			}
		}

		// Most charts that were not downloaded are add-ons. One that the user declares is not.
		if lacksChart {
			unknown = append(unknown, withValuesOf(u, &valuesfile.Chart{AnyKeyReachesPools: u.IsDeclared()}))
		}
	}
	return append(known, unknown...)
}

// mayInstallChart is for a unit that names none which could be loaded. A kustomization reads the
// values of other units.
func mayInstallChart(u *target.Unit) bool {
	isKustomization := u.Kind == manifest.Kustomization.Kind || u.Kind == string(discover.Kustomize)
	return !u.Rendered() && !isKustomization
}

func withValuesOf(u *target.Unit, keys *valuesfile.Chart) machineChart {
	for _, file := range render.ValuesOf(u.Unit) {
		keys.AddFile(file)
	}
	return machineChart{unit: u, keys: keys}
}

// deliversMachines leaves out the entries of releases, which must not excuse the values of
// clusters without one.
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
	return lists.Pick(changes, func(c Change) (string, bool) { return c.Name, c.needsRelease })
}

// DeclareRelease tells how to make a values file the input of a unit. The unread files beside it
// are only named: they may be the rest of its values, or those of other clusters, which would override it.
func DeclareRelease(file string, unread ...string) string {
	values := strconv.Quote(file)
	candidates := ""
	beside := lists.Filter(unread, func(name string) bool { return name != file && path.Dir(name) == path.Dir(file) })
	if len(beside) > 0 {
		values += ", OTHER_FILES"
		candidates = " (its folder also has " + lists.Few(lists.Map(beside, path.Base), fewValuesFiles) + ")"
	}
	return "if Helm installs it, add `releases: [{name: NAME, namespace: NAMESPACE, repository: URL, chart: CHART, version: VERSION, values: [" + values +
		"]}]` to the settings, with every file that helm gets with -f, in that order" + candidates + "; otherwise leave it out with --ignore, or " + reviewIt
}

const fewValuesFiles = 5
