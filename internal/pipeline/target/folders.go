package target

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// environmentRules find the environments: the folders that stand for a management cluster each. No
// manifest says which folders those are. docs/repositories.md states the rules for users.
var environmentRules = []func(head, base *layout) []string{
	foldersWithOwnFlux,
	foldersWithSameNames,
	foldersWithNewCopies,
	foldersWithOwnControllers,
}

// assignTargets gives every unit its destination and the innermost environment above its home folder.
func (c *Comparison) assignTargets() {
	head := layoutOf(c.Head)
	base := layoutOf(c.Base)

	environments := map[string]bool{}
	for _, rule := range environmentRules {
		for _, folder := range rule(head, base) {
			environments[folder] = true
		}
	}
	// This rule comes last, as it only concerns folders that the others leave in one environment.
	c.splitFrom = map[string]string{}
	for _, folder := range foldersThatKeepARemovedUnit(head, base, environments) {
		c.splitFrom[folder] = innermost(environments, folder)
	}
	for folder := range c.splitFrom {
		environments[folder] = true
	}

	for _, u := range slices.Concat(c.Head, c.Base) {
		u.Target = Key{Destination: u.Destination, Folder: innermost(environments, u.ManagementClusterPath)}
	}
	if len(environments) == 0 {
		return
	}

	// A renamed environment is one target on both sides. A deleted one keeps its name, so its units
	// find no match in the head.
	renamed := findRenames(head.units, base.units)
	for _, u := range c.Base {
		if to, ok := renamed[u.Target.Folder]; ok {
			u.Target.Folder = to
		}
	}
}

// innermost returns the nearest of the folders at or above a path, or "".
func innermost(folders map[string]bool, name string) string {
	for dir := range revision.Ancestors(name) {
		if folders[dir] {
			return dir
		}
	}
	return ""
}

// foldersWithOwnFlux makes an environment of each Flux installation, if the base has several or
// its only one moves to become one of several.
func foldersWithOwnFlux(head, base *layout) []string {
	before := base.fluxFolders()
	after := head.fluxFolders()
	if len(before) > 1 || onlyInstallationMoves(before, after) {
		return slices.Concat(before, after)
	}
	return nil
}

func onlyInstallationMoves(before, after []string) bool {
	if len(before) != 1 || len(after) < 2 {
		return false
	}
	return before[0] != "." && !slices.Contains(after, before[0])
}

// foldersWithSameNames separates the folders that define the same object name in the base. The base is
// applied, and one cluster cannot contain both objects.
func foldersWithSameNames(_, base *layout) []string {
	var folders []string
	for _, units := range base.definers {
		folders = append(folders, distinguishingFolders(units)...)
	}
	return folders
}

// foldersWithNewCopies separates the folders that define the same object name in the head, unless the
// copy may be a mistake. Such a copy stays in the original's target, and is reported as a duplicate.
func foldersWithNewCopies(head, base *layout) []string {
	var folders []string
	for name, units := range head.definers {
		if !mayBeMistake(name.GroupKind, units, base.definers[name]) {
			folders = append(folders, distinguishingFolders(units)...)
		}
	}
	return folders
}

// mayBeMistake reports whether a name that several units define may be an accidental duplicate.
func mayBeMistake(gk model.GroupKind, headDefiners, baseDefiners []*Unit) bool {
	switch {
	case len(baseDefiners) > 1:
		return false // environments already repeat this name
	case manifest.DefinesUnit(gk):
		return false // a new cluster's folder starts with a root unit of the same name
	}
	return len(lists.Filter(headDefiners, (*Unit).mayShareCluster)) > 1
}

// foldersWithOwnControllers separates the folders that each have pools and install the same
// controller, such as Cluster API. A management cluster runs it once.
func foldersWithOwnControllers(head, base *layout) []string {
	before := base.foldersWithPoolsAndController()
	if len(before) == 0 && !head.keepsPoolHomesOf(base) {
		return nil // the only cluster moves, and must not look deleted
	}
	return append(before, head.foldersWithPoolsAndController()...)
}

// foldersThatKeepARemovedUnit separates a folder that keeps a unit while the change removes a unit of
// the same name from another folder. In one target, the removal would seem to delete both. The changed
// folder stays in its target if it can, so that the removal still affects everything else there.
func foldersThatKeepARemovedUnit(head, base *layout, environments map[string]bool) []string {
	shared := base.unitHomes(environments)
	maps.DeleteFunc(shared, func(_ entryKey, homes []string) bool { return len(homes) < 2 })
	if len(shared) == 0 {
		return nil
	}
	remaining := head.unitHomes(environments)

	var folders []string
	for id, homes := range shared {
		var keeping, losing []string
		inHead := lists.SortedUnique(remaining[id])
		for _, home := range lists.SortedUnique(homes) {
			if _, found := slices.BinarySearch(inHead, home); found {
				keeping = append(keeping, home)
			} else {
				losing = append(losing, home)
			}
		}

		for _, kept := range keeping {
			for _, lost := range losing {
				folders = append(folders, cmp.Or(outermostFolderWithout(kept, lost), outermostFolderWithout(lost, kept)))
			}
		}
	}
	return folders
}

// mayShareCluster reports whether nothing suggests that the unit is delivered separately.
func (u *Unit) mayShareCluster() bool {
	if u.isBelowFlux() || u.Kind == string(discover.Chart) {
		return false
	}
	return u.Selected
}

// isBelowFlux reports whether the topmost definition above a unit is one of a Flux installation.
func (u *Unit) isBelowFlux() bool {
	kind := u.topmostDefinition().Kind
	return kind == manifest.Kustomization.Kind || kind == manifest.FluxInstance.Kind
}
