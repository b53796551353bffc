package evaluate

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// add adds the verdicts of another management cluster, which is named by its folder. If clusters/east and
// clusters/west both have a pool web, that name is ambiguous, so its verdicts get their folder. The caller sorts.
func (v *Verdicts) add(other *Verdicts, folder string, ambiguous func(model.Reference) bool) {
	other.setFolderIfAmbiguous(folder, ambiguous)
	v.Merge(other.Result)
	if v.Classes == nil {
		v.Classes = map[[2]string]string{}
	}
	maps.Copy(v.Classes, other.Classes)

	v.Clusters = append(v.Clusters, other.Clusters...)
	v.Rollouts = append(v.Rollouts, other.Rollouts...)
	v.NodePools = append(v.NodePools, other.NodePools...)
}

func (v *Verdicts) sort() {
	slices.SortStableFunc(v.Clusters, func(a, b upgrade.Judged) int { return a.New.Ref().Compare(b.New.Ref()) })
	pools := v.Pools()
	verdict.Sort(pools)
	v.setPools(pools)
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
