package evaluate

import (
	"slices"
	"strconv"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// Nothing to guard is not "nothing rolls": a repository without machines may hold the values
// with which a script installs them.

// guard says whether a unit of each side is known to deliver something machine-related.
type guard struct {
	revisions  bool
	base, head func() bool
}

func newGuard(change *pipeline.Change, options Options) guard {
	return guard{
		revisions: change.ComparesRevisions(),
		base:      sync.OnceValue(func() bool { return deliversMachines(change.Units.Base, options) }),
		head:      sync.OnceValue(func() bool { return deliversMachines(change.Units.Head, options) }),
	}
}

// misses reports whether a file that no unit reads may be the values of a cluster. A pool that
// the change adds excuses only the files that it adds too.
func (g guard) misses(file pipeline.ChangedFile) bool {
	switch {
	case !g.revisions, g.base():
		return false
	case !file.InBase() && g.head():
		return false
	}
	return file.ChangesValues()
}

// deliversMachines leaves out the entries of releases, which must not excuse the values of
// clusters without one.
func deliversMachines(units []*target.Unit, options Options) bool {
	for _, u := range units {
		if !u.IsDeclared() && slices.ContainsFunc(u.Objects, func(o *render.Object) bool { return options.describesMachines(o.Object) }) {
			return true
		}
	}
	return false
}

// DeclareRelease tells how to make a values file the input of a unit.
func DeclareRelease(file string) string {
	return "if Helm installs it, add `releases: [{name: NAME, namespace: NAMESPACE, repository: URL, chart: CHART, version: VERSION, values: [" +
		strconv.Quote(file) + "]}]` to the settings; otherwise leave it out with --ignore, or " + reviewIt
}
