package target

import (
	"cmp"
	"maps"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// findRenames recognizes that the folder of a management cluster, its environment, was renamed. After
// `git mv old/eu new/eu`, its pools must be compared with their old selves, and not look deleted.
//
// A folder that only the base has was renamed if the name of one of its Clusters, pools or templates is
// new in another folder. Clusters often use the same names, so there may be several candidates. The result
// maps each old folder to its best one, and no two get the same.
func findRenames(head, base []*Unit) map[string]string {
	candidates := possibleRenames(allIdentifyingObjects(head), allIdentifyingObjects(base))
	sortBestFirst(candidates)

	renamed := map[string]string{}
	taken := map[string]bool{}
	for _, r := range candidates {
		if _, alreadyRenamed := renamed[r.from]; alreadyRenamed || taken[r.to] {
			continue
		}
		renamed[r.from] = r.to
		taken[r.to] = true
	}
	return renamed
}

// rename is a possible new folder of an environment.
type rename struct {
	from, to string
	// oldCount counts the identifying objects of the old folder, and newCount those that the new folder gains.
	oldCount, newCount int
	// common counts the names in both folders, and unchanged those whose objects are equal.
	common, unchanged int
	// competitors counts the equally good renames that involve from or to.
	competitors int
}

// renameRules choose between renames that compete for a folder. The first rule that prefers
// one, by sorting it first, decides. If none does, breakTie does.
var renameRules = []func(a, b *rename) int{
	sameFolderName,
	sameObjects,
	mostUnchangedObjects,
	mostCommonNames,
	fewestOtherNames,
}

// sameFolderName prefers old/eu -> new/eu.
func sameFolderName(a, b *rename) int { return trueFirst(a.keepsFolderName(), b.keepsFolderName()) }

// sameObjects prefers a move without any edit.
func sameObjects(a, b *rename) int { return trueFirst(a.onlyMoves(), b.onlyMoves()) }

func mostUnchangedObjects(a, b *rename) int { return cmp.Compare(b.unchanged, a.unchanged) }

func mostCommonNames(a, b *rename) int { return cmp.Compare(b.common, a.common) }

func fewestOtherNames(a, b *rename) int { return cmp.Compare(a.otherNames(), b.otherNames()) }

// breakTie sorts equally good renames: first those with the fewest competitors, then by name.
func breakTie(tied []*rename) {
	leaving := map[string]int{}
	arriving := map[string]int{}
	for _, r := range tied {
		leaving[r.from]++
		arriving[r.to]++
	}
	for _, r := range tied {
		r.competitors = (leaving[r.from] - 1) + (arriving[r.to] - 1)
	}

	slices.SortFunc(tied, func(a, b *rename) int {
		return cmp.Or(cmp.Compare(a.competitors, b.competitors), cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to))
	})
}

func (r *rename) keepsFolderName() bool { return path.Base(r.from) == path.Base(r.to) }

func (r *rename) onlyMoves() bool { return r.otherNames() == 0 && r.unchanged == r.common }

// otherNames counts the objects that the rename would remove or add.
func (r *rename) otherNames() int {
	removed := r.oldCount - r.common
	added := r.newCount - r.common
	return removed + added
}

func trueFirst(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return -1
	}
	return 1
}

func sortBestFirst(renames []*rename) {
	slices.SortFunc(renames, byRenameRules)

	for len(renames) > 0 {
		tied := 1
		for tied < len(renames) && byRenameRules(renames[0], renames[tied]) == 0 {
			tied++
		}
		breakTie(renames[:tied])
		renames = renames[tied:]
	}
}

func byRenameRules(a, b *rename) int {
	for _, rule := range renameRules {
		if order := rule(a, b); order != 0 {
			return order
		}
	}
	return 0
}

// possibleRenames pairs each vanished environment with the folders in which one of its names is new.
func possibleRenames(head, base []DeliveredObject) []*rename {
	departures := inVanishedFolders(head, base)
	if len(departures) == 0 {
		return nil
	}
	arrivals := newInTheirTargets(head, base)
	left := countByFolder(departures)
	arrived := countByFolder(arrivals)

	arrivalsByName := map[model.Reference][]DeliveredObject{}
	for _, m := range arrivals {
		arrivalsByName[m.Reference()] = append(arrivalsByName[m.Reference()], m)
	}

	// Two folders that each had the same root are two clusters, so one cannot be the other's new name.
	roots := namesByFolder(lists.Filter(base, func(m DeliveredObject) bool { return m.Object == m.Unit.Definition }))

	renames := map[[2]string]*rename{}
	for _, was := range departures {
		for _, now := range arrivalsByName[was.Reference()] {
			from := was.Unit.Target.Folder
			to := now.Unit.Target.Folder
			if roots.areSeparate(from, to) {
				continue
			}
			pair := [2]string{from, to}
			if renames[pair] == nil {
				renames[pair] = &rename{from: from, to: to, oldCount: left[from], newCount: arrived[to]}
			}

			renames[pair].common++
			if manifest.Equal(was.Object.Object, now.Object.Object) {
				renames[pair].unchanged++
			}
		}
	}
	return slices.Collect(maps.Values(renames))
}

// inVanishedFolders lists the objects of the base whose environment has none in the head.
func inVanishedFolders(head, base []DeliveredObject) []DeliveredObject {
	remaining := countByFolder(head)
	return lists.Filter(base, func(m DeliveredObject) bool {
		folder := m.Unit.Target.Folder
		return folder != "" && remaining[folder] == 0
	})
}

// newInTheirTargets lists the objects of the head whose name their target lacks in the base.
func newInTheirTargets(head, base []DeliveredObject) []DeliveredObject {
	known := map[entryKey]bool{}
	for _, m := range base {
		known[m.key()] = true
	}
	return lists.Filter(head, func(m DeliveredObject) bool { return !known[m.key()] })
}

func allIdentifyingObjects(units []*Unit) []DeliveredObject {
	var all []DeliveredObject
	for _, u := range units {
		for _, o := range identifyingObjects(u) {
			all = append(all, DeliveredObject{o, u})
		}
	}
	return all
}

func countByFolder(all []DeliveredObject) map[string]int {
	counts := map[string]int{}
	for _, m := range all {
		counts[m.Unit.Target.Folder]++
	}
	return counts
}
