package evaluate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// Verdicts say whether each cluster and pool rolls, with the findings behind that.
type Verdicts struct {
	// Clusters are those with a topology, sorted by namespace and name.
	Clusters []upgrade.Judged
	// Rollouts are sorted by namespace, cluster, kind and name.
	Rollouts []rollout.Rollout
	// NodePools are sorted by namespace and name.
	NodePools []predict.Change
	// Classes names the ClusterClass of Clusters, by namespace and name.
	Classes map[[2]string]string
	model.Result
}

// Pools lists the verdicts about all pools, NodePools last. Rollouts and NodePools are only the form in
// which reports publish this list. The sides are those of verdict.OfNodePool.
func (v *Verdicts) Pools(snapshots ...*model.Snapshot) []verdict.Pool {
	return verdict.Join(v.Rollouts, v.NodePools, snapshots...)
}

func (v *Verdicts) setPools(pools []verdict.Pool) {
	v.Rollouts, v.NodePools = verdict.Split(pools)
	slices.SortStableFunc(v.NodePools, compareNodePools)
}

// Decide marks the Clusters whose change the findings refuse, and joins each upgrade plan
// with the verdicts about templates, so that a pool has one verdict.
func (v *Verdicts) Decide() {
	v.Rollouts = verdict.Decide(v.Clusters, v.Rollouts, v.Findings)
}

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

func compareNodePools(a, b predict.Change) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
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

// allPools is Pools in the form that the gate's rules take.
func (v *Verdicts) allPools(snapshots ...*model.Snapshot) []rollout.Rollout {
	out := slices.Clip(v.Rollouts)
	for _, n := range v.NodePools {
		out = append(out, *verdict.OfNodePool(n, snapshots...).Rollout)
	}
	return out
}
