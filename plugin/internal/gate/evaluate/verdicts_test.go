package evaluate

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/upgrade"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestJoiningTheVerdictsOfTwoTargets(t *testing.T) {
	type answer struct {
		name, rolls string
		scaledDown  int
	}
	verdicts := func(a answer) *Verdicts {
		return &Verdicts{
			Rollouts:  []rollout.Rollout{{Group: "cluster.x-k8s.io", Kind: "MachineDeployment", Cluster: a.name, Name: a.name, Rolls: rollout.Answer(a.rolls), ScaledDown: a.scaledDown}},
			NodePools: []predict.Change{{Name: a.name, Rolls: nodepool.Answer(a.rolls), ScaledDown: a.scaledDown}},
		}
	}
	stays, rolls, shrinks, another := answer{"web", "no", 0}, answer{"web", "yes", 0}, answer{"web", "no", 2}, answer{"gpu", "no", 0}
	for name, c := range map[string]struct {
		east, west answer
		want       []answer
	}{
		"different pools are sorted":       {stays, another, []answer{another, stays}},
		"unaffected pools are both listed": {stays, stays, []answer{stays, stays}},
		"a rollout keeps its namesake":     {stays, rolls, []answer{stays, rolls}},
		"so does a scale-down":             {stays, shrinks, []answer{stays, shrinks}},
		"two rollouts both count":          {rolls, rolls, []answer{rolls, rolls}},
	} {
		t.Run(name, func(t *testing.T) {
			var joined Verdicts
			for i, a := range []answer{c.east, c.west} {
				joined.add(verdicts(a), fmt.Sprint(i), func(model.Reference) bool { return true })
			}
			joined.sort()
			var pools, nodePools []answer
			for _, r := range joined.Rollouts {
				pools = append(pools, answer{r.Name, string(r.Rolls), r.ScaledDown})
			}
			for _, n := range joined.NodePools {
				nodePools = append(nodePools, answer{n.Name, string(n.Rolls), n.ScaledDown})
			}
			assert.Equal(t, c.want, pools)
			assert.Equal(t, c.want, nodePools)
		})
	}
}

func TestOnlyAnAmbiguousNameGetsItsFolder(t *testing.T) {
	for name, c := range map[string]struct{ ambiguous, ofCluster, ofPool, ofFinding string }{
		"no name":                      {},
		"the name of a pool":           {"MachineDeployment", "", "east", ""},
		"the name of a pool's Cluster": {"Cluster", "east", "east", "east"},
	} {
		t.Run(name, func(t *testing.T) {
			shop := parse(t, cluster+one)
			var joined Verdicts
			joined.add(&Verdicts{
				Clusters: []upgrade.Judged{{Change: &topology.Change{New: &topology.Cluster{Object: shop}}}},
				Rollouts: []rollout.Rollout{{Group: "cluster.x-k8s.io", Kind: "MachineDeployment", Name: "web", Cluster: shop.Name}},
				Result:   model.Result{Findings: []model.Finding{{Object: shop.Ref()}}},
			}, "east", func(ref model.Reference) bool { return ref.Kind == c.ambiguous })
			assert.Equal(t, c.ofCluster, joined.Clusters[0].Folder)
			assert.Equal(t, c.ofPool, joined.Rollouts[0].Folder)
			assert.Equal(t, c.ofFinding, joined.Findings[0].Folder)
		})
	}
}
