package evaluate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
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

// Decide marks the Clusters whose change the findings refuse, and joins each upgrade plan
// with the verdicts about templates, so that a pool has one verdict.
func (v *Verdicts) Decide() {
	v.Rollouts = verdict.Decide(v.Clusters, v.Rollouts, v.Findings)
}

// Join adds the verdicts of another management cluster. Those about an ambiguous name get its folder,
// and of several with one name only the affected ones are kept.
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
	v.Rollouts = mergeSorted(v.Rollouts, other.Rollouts, compareIgnoringFolder,
		func(r rollout.Rollout) bool {
			return r.Rolls == rollout.No && r.ScaledDown == 0 && r.GatedScaleDown == nil
		})
	slices.SortStableFunc(v.Rollouts, func(a, b rollout.Rollout) int { return a.Compare(&b) })
	v.NodePools = mergeSorted(v.NodePools, other.NodePools, compareNodePools,
		func(n predict.Change) bool {
			return n.Rolls == nodepool.No && n.ScaledDown == 0 && n.GatedScaleDown == nil
		})
}

func (v *Verdicts) setFolderIfAmbiguous(folder string, ambiguous func(model.Reference) bool) {
	for i := range v.Clusters {
		if c := &v.Clusters[i]; ambiguous(c.New.Reference()) {
			c.Folder = folder
		}
	}
	for i := range v.Rollouts {
		if r := &v.Rollouts[i]; ambiguous(verdict.DefinitionOf(r)) || ambiguous(verdict.ClusterOf(r)) {
			r.Folder = folder
		}
	}
	for i := range v.Findings {
		if f := &v.Findings[i]; f.Object != nil && ambiguous(f.Object.Reference()) {
			f.Folder = folder
		}
	}
}

func compareIgnoringFolder(a, b rollout.Rollout) int {
	a.Folder = ""
	b.Folder = ""
	return a.Compare(&b)
}

func compareNodePools(a, b predict.Change) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
}

// mergeSorted merges two lists. An unaffected item is dropped if another item compares as equal.
func mergeSorted[T any](a, b []T, compare func(a, b T) int, unaffected func(T) bool) []T {
	rank := func(t T) int {
		if unaffected(t) {
			return 1
		}
		return 0
	}
	out := slices.Concat(a, b)
	slices.SortStableFunc(out, func(a, b T) int { return cmp.Or(compare(a, b), rank(a)-rank(b)) })
	return slices.CompactFunc(out, func(a, b T) bool { return compare(a, b) == 0 && rank(a)+rank(b) > 0 })
}

// allPools lists all verdicts in one form, NodePools last.
func (v *Verdicts) allPools(sides ...*model.Snapshot) []rollout.Rollout {
	out := slices.Clip(v.Rollouts)
	for _, n := range v.NodePools {
		out = append(out, *verdict.OfNodePool(n, sides...).Rollout)
	}
	return out
}
