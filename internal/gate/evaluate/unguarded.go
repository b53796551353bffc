package evaluate

import (
	"path"
	"slices"
	"strconv"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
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
	// unread are the values files of the head that no unit reads.
	unread func() []string
}

func newGuard(change *pipeline.Change, options Options) guard {
	return guard{
		revisions: change.ComparesRevisions(),
		base:      sync.OnceValue(func() bool { return deliversMachines(change.Units.Base, options) }),
		head:      sync.OnceValue(func() bool { return deliversMachines(change.Units.Head, options) }),
		unread:    sync.OnceValue(change.UnreadValues),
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

// DeclareRelease tells how to make a values file the input of a unit. The unread files beside it
// are only named: they may be the rest of its values, or those of other clusters, which would override it.
func DeclareRelease(file string, unread ...string) string {
	values, candidates := strconv.Quote(file), ""
	beside := lists.Filter(unread, func(name string) bool { return name != file && path.Dir(name) == path.Dir(file) })
	if len(beside) > 0 {
		values += ", OTHER_FILES"
		candidates = " (its folder also has " + lists.Few(lists.Map(beside, path.Base), fewValuesFiles) + ")"
	}
	return "if Helm installs it, add `releases: [{name: NAME, namespace: NAMESPACE, repository: URL, chart: CHART, version: VERSION, values: [" + values +
		"]}]` to the settings, with every file that helm gets with -f, in that order" + candidates + "; otherwise leave it out with --ignore, or " + reviewIt
}

const fewValuesFiles = 5
