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

// assignTargets decides which management cluster each Kustomization, chart or other unit is for. No manifest
// says that, so it looks for environments: folders that cannot be applied to the same cluster.
//
//	eu/a.yaml       pool a    environment eu
//	us/a.yaml       pool a    environment us, since one cluster cannot have this pool twice
//	eu/gpu/b.yaml   pool b    environment eu, the innermost above it
//	shared/c.yaml   pool c    no environment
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
	// Its folders are separate only for this change, so splitFrom keeps the environment to report them under.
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

// environmentRules each list folders that are environments. docs/limits/repositories.md summarises them.
var environmentRules = []func(head, base *layout) []string{
	foldersWithOwnFlux,
	foldersWithSameNames,
	foldersWithNewCopies,
	foldersWithOwnControllers,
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

// foldersWithOwnFlux makes an environment of each folder with a Flux installation, if the base has
// several. It also does if the change reorganizes one into several, as from cluster to eu and us.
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
	for _, unitsWithSameObject := range base.definers {
		folders = append(folders, distinguishingFolders(unitsWithSameObject)...)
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
		return false // a new cluster's folder starts with its own flux-system, or root Application
	}
	return len(lists.Filter(headDefiners, (*Unit).mayShareCluster)) > 1
}

// foldersWithOwnControllers separates the folders that each have pools and install the same
// controller, such as Cluster API. A management cluster runs it once.
func foldersWithOwnControllers(head, base *layout) []string {
	before := base.foldersWithPoolsAndController()
	wasOneCluster := len(before) == 0
	if wasOneCluster && !head.keepsPoolFoldersOf(base) {
		return nil // Its pools move to another folder. If that were a new environment, they would look deleted.
	}
	return append(before, head.foldersWithPoolsAndController()...)
}

// foldersThatKeepARemovedUnit handles folders that seem to be one cluster, but repeat a Flux or Argo CD object:
//
//	eu/cni.yaml   HelmRelease cni   stays
//	us/cni.yaml   HelmRelease cni   is removed by the change
//
// In one cluster, that would delete the release of eu too. So eu becomes an environment. It is eu that is
// split off, and not us, so that the removal still affects the rest of the old environment.
func foldersThatKeepARemovedUnit(head, base *layout, environments map[string]bool) []string {
	repeatedInBase := base.foldersByDefinition(environments)
	maps.DeleteFunc(repeatedInBase, func(_ entryKey, folders []string) bool { return len(folders) < 2 })
	if len(repeatedInBase) == 0 {
		return nil
	}
	inHead := head.foldersByDefinition(environments)

	var separated []string
	for definition, folders := range repeatedInBase {
		keeping, losing := splitByPresence(folders, inHead[definition])
		for _, kept := range keeping {
			for _, lost := range losing {
				// If lost is inside kept, only lost can be separated.
				separated = append(separated, cmp.Or(outermostFolderWithout(kept, lost), outermostFolderWithout(lost, kept)))
			}
		}
	}
	return separated
}

// splitByPresence divides the folders into those that are among the remaining ones, and the others.
func splitByPresence(folders, remaining []string) (present, absent []string) {
	remaining = lists.SortedUnique(remaining)
	for _, folder := range lists.SortedUnique(folders) {
		if _, found := slices.BinarySearch(remaining, folder); found {
			present = append(present, folder)
		} else {
			absent = append(absent, folder)
		}
	}
	return present, absent
}

// mayShareCluster reports whether a unit may be applied to the same cluster as its neighbors. The signs
// against that are a Flux installation above it, being a standalone chart, and lying outside of --filename.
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
