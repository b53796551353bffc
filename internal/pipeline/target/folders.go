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

// An environment is a folder that stands for a management cluster. No manifest says which folders
// those are, so each of these rules names some. docs/repositories.md states them for users.
var environmentRules = []func(head, base *layout) []string{
	foldersWithOwnFlux,
	foldersWithSameNames,
	foldersWithNewCopies,
	foldersWithOwnControllers,
}

// assignTargets gives every unit its destination and the innermost environment around its home.
func (c *Comparison) assignTargets() {
	head := layoutOf(c.Head)
	base := layoutOf(c.Base)

	environments := map[string]bool{}
	for _, rule := range environmentRules {
		for _, folder := range rule(head, base) {
			environments[folder] = true
		}
	}
	// This rule comes last, as it only concerns folders that the others leave together.
	c.splitFrom = map[string]string{}
	for _, folder := range foldersThatKeepARemovedUnit(head, base, environments) {
		c.splitFrom[folder] = innermost(environments, folder)
	}
	for folder := range c.splitFrom {
		environments[folder] = true
	}

	for _, u := range slices.Concat(c.Head, c.Base) {
		u.Target = Key{Destination: u.Destination, Folder: innermost(environments, u.Home)}
	}
	if len(environments) == 0 {
		return
	}

	// A renamed environment is one target on both sides. A deleted one keeps its name, so
	// its units find no peer in the head.
	renamed := findRenames(head.units, base.units)
	for _, u := range c.Base {
		if to, ok := renamed[u.Target.Folder]; ok {
			u.Target.Folder = to
		}
	}
}

// innermost is the nearest of some folders around a path, "" if there is none.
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
	if len(before) > 1 || movesAmongSeveral(before, after) {
		return slices.Concat(before, after)
	}
	return nil
}

func movesAmongSeveral(before, after []string) bool {
	if len(before) != 1 || len(after) < 2 {
		return false
	}
	return before[0] != "." && !slices.Contains(after, before[0])
}

// foldersWithSameNames separates the folders that define one name in the base. The base is
// applied, and one cluster cannot hold both objects.
func foldersWithSameNames(_, base *layout) []string {
	var folders []string
	for _, units := range base.definers {
		folders = append(folders, distinguishingFolders(units)...)
	}
	return folders
}

// foldersWithNewCopies does the same for the head, unless the copy may be a mistake. That one
// stays in the target of its original, where it is reported as a duplicate.
func foldersWithNewCopies(head, base *layout) []string {
	var folders []string
	for name, units := range head.definers {
		if !mayBeMistake(name.GroupKind, units, base.definers[name]) {
			folders = append(folders, distinguishingFolders(units)...)
		}
	}
	return folders
}

// mayBeMistake takes the units that define a name, now and in the base.
func mayBeMistake(gk model.GroupKind, now, before []*Unit) bool {
	switch {
	case len(before) > 1:
		return false // environments already repeat this name
	case manifest.DefinesUnit(gk):
		return false // a second root unit of one name is how a new site starts
	}
	return len(lists.Filter(now, (*Unit).mayShareCluster)) > 1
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

// foldersThatKeepARemovedUnit sets a folder apart if the change removes its unit's namesake from
// another folder. In one target, the removal would seem to delete both. The folder that changes stays
// in its target if it can, so that the removal still reaches everything else there.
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
		inHead := lists.Set(remaining[id])
		for _, home := range lists.Set(homes) {
			if _, found := slices.BinarySearch(inHead, home); found {
				keeping = append(keeping, home)
			} else {
				losing = append(losing, home)
			}
		}

		for _, kept := range keeping {
			for _, lost := range losing {
				folders = append(folders, cmp.Or(branchOff(kept, lost), branchOff(lost, kept)))
			}
		}
	}
	return folders
}

// mayShareCluster reports whether nothing suggests that the unit is delivered separately.
func (u *Unit) mayShareCluster() bool {
	if u.belowFlux() || u.Kind == string(discover.Chart) {
		return false
	}
	return u.Selected
}

// belowFlux reports whether the topmost definition above a unit is one of a Flux installation.
func (u *Unit) belowFlux() bool {
	kind := u.seed().Kind
	return kind == manifest.Kustomization.Kind || kind == manifest.FluxInstance.Kind
}
