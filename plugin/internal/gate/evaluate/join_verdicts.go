package evaluate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Join adds the verdicts of another management cluster, which is named by its folder. If clusters/east and
// clusters/west both have a pool web, that name is ambiguous, so its verdicts get their folder. If only one
// of the two pools is affected, the verdict of the other is dropped.
func (v *Verdicts) Join(other *Verdicts, folder string, ambiguous func(model.Reference) bool) {
	other.setFolderIfAmbiguous(folder, ambiguous)
	v.Merge(other.Result)
	if v.Classes == nil {
		v.Classes = map[[2]string]string{}
	}
	maps.Copy(v.Classes, other.Classes)

	v.Clusters = mergeSorted(v.Clusters, other.Clusters,
		func(a, b upgrade.Judged) int { return a.New.Ref().Compare(b.New.Ref()) },
		func(c upgrade.Judged) bool { return c.Kind == topology.Unchanged })
	pools := mergeSorted(v.Pools(), other.Pools(), compareIgnoringFolder, isUnaffected)
	verdict.Sort(pools)
	v.setPools(pools)
}

func isUnaffected(p verdict.Pool) bool {
	return p.Rolls == rollout.No && p.ScaledDown == 0 && p.GatedScaleDown == nil
}

// findingNeedsFolder reports whether another management cluster may have an object of the same name.
// The function ambiguous knows that only for clusters, pools and templates. It also misses a deleted pool,
// whose finding has no API group.
func findingNeedsFolder(ref model.Reference, ambiguous func(model.Reference) bool) bool {
	return ambiguous(ref) || !kinds.DescribesMachines(ref.GroupKind)
}

func (v *Verdicts) setFolderIfAmbiguous(folder string, ambiguous func(model.Reference) bool) {
	for i := range v.Clusters {
		if c := &v.Clusters[i]; ambiguous(c.New.Reference()) {
			c.Folder = folder
		}
	}
	pools := v.Pools()
	for _, p := range pools {
		if ambiguous(verdict.DefinitionOf(p.Rollout)) || ambiguous(verdict.ClusterOf(p.Rollout)) {
			p.Folder = folder
		}
	}
	v.setPools(pools)
	for i := range v.Findings {
		if f := &v.Findings[i]; f.Object != nil && findingNeedsFolder(f.Object.Reference(), ambiguous) {
			f.Folder = folder
		}
	}
}

func compareIgnoringFolder(a, b verdict.Pool) int {
	inSameFolder := *a.Rollout
	inSameFolder.Folder = b.Folder
	return inSameFolder.Compare(b.Rollout)
}

// mergeSorted merges two lists. An unaffected item is dropped if another item compares as equal.
func mergeSorted[T any](a, b []T, compare func(a, b T) int, unaffected func(T) bool) []T {
	affectedFirst := func(t T) int {
		if unaffected(t) {
			return 1
		}
		return 0
	}
	out := slices.Concat(a, b)
	slices.SortStableFunc(out, func(a, b T) int { return cmp.Or(compare(a, b), affectedFirst(a)-affectedFirst(b)) })
	return slices.CompactFunc(out, func(a, b T) bool { return compare(a, b) == 0 && (unaffected(a) || unaffected(b)) })
}
