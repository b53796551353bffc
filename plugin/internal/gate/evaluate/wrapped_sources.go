package evaluate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/embedded"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// This file lists the changed objects and files whose content wrapped_objects.go compares. A wrapper that needs an
// approval as a whole is left out, so that one edit needs one approval.

// findWrappers lists the wrappers of a change. entries are the report's other entries.
//
// Against a live base there are none. The role may not read a wrapper, which would then look new at every sync. For a
// like reason, a base file counts only if it has the wrapper too.
func findWrappers(change *pipeline.Change, mgmtResults []mgmtResult, entries []Change, gaps []Gap, digests *unitDigests, set kinds.Set) []*changedWrapper {
	if !change.HasBase() || change.Live {
		return nil
	}
	reporter := objectReporter{digests: digests}
	objects := lists.FlatMap(mgmtResults, func(evaluated mgmtResult) []*changedWrapper {
		return reporter.wrappersAmongObjects(evaluated.mgmt, entries, gaps, set)
	})
	files := lists.Filter(entries, func(entry Change) bool { return entry.Type == File })
	return append(objects, wrappersAmongFiles(change, files, gaps, set)...)
}

// wrappersAmongObjects lists the changed objects of one management cluster that embed those of other managers.
func (r objectReporter) wrappersAmongObjects(mgmt management.Cluster, entries []Change, gaps []Gap, set kinds.Set) []*changedWrapper {
	isBlocked := blockedObjects(entries, mgmt.Scope.Folder)
	return lists.FilterMap(everyChangedObject(mgmt, gaps), func(c *objectChange) (*changedWrapper, bool) {
		o := c.object()
		c.base = baseKindOf(mgmt, c)
		isValuesOfUnit := manifest.DefinesUnit(o.GroupKind()) && !manifest.IsWrapper(o.GroupKind())
		switch {
		case set.RoleOf(o.GroupKind()) != kinds.Unrelated, isValuesOfUnit, c.action == kept, isBlocked[o.Reference()], !mgmt.Selects(o):
			return nil, false
		case !mgmt.Change.ComparesRevisions() && c.action != updated:
			return nil, false
		case c.mayEqualStored(), c.base == clusterBase && o.GroupKind() == manifest.Secret: // A dump may mask its values.
			return nil, false
		}
		w := &changedWrapper{old: manifestsIn(c.old, set), new: manifestsIn(c.new, set)}
		if len(w.old)+len(w.new) == 0 {
			return nil, false
		}
		r.describeWrapper(w, c, mgmt)
		return w, true
	})
}

// everyChangedObject is changedObjects with the objects that define units, such as a ManifestWork with a ConfigMap.
func everyChangedObject(mgmt management.Cluster, gaps []Gap) []*objectChange {
	return changedObjects(mgmt, &relations{}, findUnitsWithoutOutput(gaps))
}

// blockedObjects has the objects of a management cluster that need an approval, by themselves or as units.
func blockedObjects(entries []Change, folder string) map[model.Reference]bool {
	isBlocked := map[model.Reference]bool{}
	for _, entry := range entries {
		if entry.needed != nil && entry.needed.request.Object != nil && cmp.Or(entry.Target, folder) == folder {
			isBlocked[entry.needed.request.Object.Reference()] = true
		}
	}
	return isBlocked
}

// manifestsIn searches a wrapper, which may be nil. It skips the ConfigMaps and releases that a ManifestWork or the like
// delivers, because they are compared by themselves.
func manifestsIn(wrapper *model.Object, set kinds.Set) []embedded.Manifest {
	if wrapper == nil {
		return nil
	}
	var carried []model.Value
	if manifest.IsWrapper(wrapper.GroupKind()) {
		carried, _ = manifest.Unwrap(wrapper)
	}
	return embedded.InObject(set, wrapper, carried)
}

func (r objectReporter) describeWrapper(w *changedWrapper, c *objectChange, mgmt management.Cluster) {
	o := c.object()
	w.id = o.Kind + "/" + o.Namespace + "/" + o.Name
	w.title = Change{Kind: o.Kind, Namespace: o.Namespace, Name: o.Name}.Title()
	w.entry = Change{Target: mgmt.Scope.CopyName(c.outcome), managementCluster: mgmt.Change.ClusterName(c.outcome.Whole())}
	w.peers = manifest.Hash(w.entry.Target, o.Kind, o.Namespace)
	w.hidesNames = o.GroupKind() == manifest.Secret
	w.coveredBy = r.requestOfDeliveringUnit(mgmt, c)
	w.locate = func(m embedded.Manifest, isOld bool) model.Position {
		if isOld {
			return c.old.At(m.At)
		}
		return c.new.At(m.At)
	}
	if c.action == updated && c.mayChangeInvisibly() {
		_, digests := asWritten(mgmt, c)
		w.hiddenChange, w.hiddenDigests = c.hiddenChange, slices.Sorted(maps.Values(digests))
	}
}

// wrappersAmongFiles lists the changed files with objects of other managers that no output shows, such as a script, a
// Jinja template, or a manifest in a hidden folder. entries are the report's entries for files.
func wrappersAmongFiles(change *pipeline.Change, entries []Change, gaps []Gap, set kinds.Set) []*changedWrapper {
	uses := findFileUses(change, gaps)
	return lists.FilterMap(entries, func(entry Change) (*changedWrapper, bool) {
		name := entry.Name
		file, use := change.Files[name], uses[name]
		isEdited := file.InBase() && file.InHead()
		switch {
		case entry.Disposition == Unaccounted, file.Ignored(), file.IsDocumentation(), file.IsChartTest():
			return nil, false
		case !change.ComparesRevisions() && !isEdited:
			return nil, false
		case use.inherits(Evaluated) && !file.IsChartData(): // Its objects are compared.
			return nil, false
		case use.onlyByUnappliedUnits() && (!isEdited || file.IsInFolderOfController()): // It is a draft, or a spare.
			return nil, false
		}
		before, after := file.Texts()
		w := &changedWrapper{id: name, title: "the file " + name + ", which was not rendered", peers: "files"}
		w.old, w.new = embedded.InText(set, string(before)), embedded.InText(set, string(after))
		if len(w.old)+len(w.new) == 0 {
			return nil, false
		}
		isJudged := judgedThroughUnits(change, name, set)
		w.old, w.new = slices.DeleteFunc(w.old, isJudged), slices.DeleteFunc(w.new, isJudged)
		w.locate = func(m embedded.Manifest, isOld bool) model.Position {
			if isOld {
				return model.Position{File: name, Line: 1, Column: 1}
			}
			return model.Position{File: name, Line: m.Line, Column: 1}
		}
		return w, true
	})
}

// judgedThroughUnits returns a test for the manifests of a file that need no entry of their own: the output of a unit
// which reads the file changes that kind too, or the user ignores the unit, or the object only moves to or from a
// rendered file.
func judgedThroughUnits(change *pipeline.Change, name string, set kinds.Set) func(embedded.Manifest) bool {
	isReader := func(u *target.Unit) bool {
		return !u.NotApplied && (slices.Contains(u.InputFiles, name) || u.IsControllerManaged() && change.WithoutRevision(u.Position().File) == name)
	}
	oldReaders, newReaders := lists.Filter(change.Units.Base, isReader), lists.Filter(change.Units.Head, isReader)
	readers := slices.Concat(oldReaders, newReaders)
	isIgnored := func(u *target.Unit) bool { return u.Excluded && !u.IsClaimedUnrelated() }
	if len(readers) > 0 && len(lists.Filter(readers, isIgnored)) == len(readers) {
		return func(embedded.Manifest) bool { return true }
	}

	isShown := map[model.GroupKind]bool{}
	for _, c := range changesBetween(outputOf(oldReaders), outputOf(newReaders)) {
		gk := c.object().GroupKind()
		isShown[gk] = true
		if !manifest.DefinesUnit(gk) || manifest.IsWrapper(gk) {
			for _, m := range slices.Concat(manifestsIn(c.old, set), manifestsIn(c.new, set)) {
				isShown[m.GroupKind()] = true
			}
		}
	}
	file := change.Files[name]
	return func(m embedded.Manifest) bool {
		return isShown[m.GroupKind()] || !file.InBase() && existsUnchangedInBase(change, m.Object)
	}
}

func outputOf(units []*target.Unit) (objects []*model.Object) {
	for _, u := range units {
		for _, o := range u.Objects {
			objects = append(objects, o.Object)
		}
	}
	return objects
}
