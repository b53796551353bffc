package check

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// classGroup holds the Clusters of one ClusterClass that are affected only by changes of the class or
// its templates. A diagram shows them as one node.
type classGroup struct {
	class    string
	clusters []ClusterSummary
}

// onlyClassChanges reports whether the Cluster itself is unchanged and loses no pool.
func (s ClusterSummary) onlyClassChanges() bool {
	return !s.isChanged() && len(s.PoolsWithAnswer(Deleted)) == 0
}

// groupByClass moves Clusters into a classGroup where a class has many of which only the class changes.
// It returns the remaining Clusters, and the groups.
func (d *Check) groupByClass(all []ClusterSummary) ([]ClusterSummary, []classGroup) {
	byClass := map[string][]ClusterSummary{}
	for _, s := range all {
		if class := d.classOf(s); class != "" && s.onlyClassChanges() {
			byClass[class] = append(byClass[class], s)
		}
	}
	maps.DeleteFunc(byClass, func(_ string, list []ClusterSummary) bool { return len(list) <= display.Few })
	rest := slices.DeleteFunc(all, func(s ClusterSummary) bool {
		return s.onlyClassChanges() && byClass[d.classOf(s)] != nil
	})
	return rest, lists.Map(slices.Sorted(maps.Keys(byClass)), func(class string) classGroup { return classGroup{class, byClass[class]} })
}

// String is "ClusterClass default/general: 214 Clusters, 1,240 machines in 610 pools
// roll, 3 control planes".
func (g classGroup) String() string { return g.title() + ": " + g.rolloutText() }

func (g classGroup) poolsWithAnswer(answer rollout.Answer) []rollout.Rollout {
	return lists.FlatMap(g.clusters, func(s ClusterSummary) []rollout.Rollout { return s.PoolsWithAnswer(answer) })
}

func (g classGroup) title() string { return "ClusterClass " + g.class }

func (g classGroup) rolloutText() string {
	var pools, controlPlanes []rollout.Rollout
	for _, r := range g.poolsWithAnswer(rollout.Yes) {
		if r.Pool == "" { // It is the control plane.
			controlPlanes = append(controlPlanes, r)
		} else {
			pools = append(pools, r)
		}
	}
	later, unknown, refused := g.poolsWithAnswer(Later), g.poolsWithAnswer(rollout.Unknown), g.poolsWithAnswer(rollout.Refused)
	text := display.Count(len(g.clusters), "Cluster")
	switch {
	case len(pools) > 0:
		text += ", " + machineCountText(pools) + " in " + display.Count(len(pools), "pool") + " roll" + PaceSuffix(pools)
	case len(controlPlanes) > 0:
		text += ", no pool rolls"
	case len(later)+len(unknown)+len(refused) == 0:
		text += ", nothing rolls" + g.clusters[0].Proviso // " as far as is known", or empty
	}
	if len(controlPlanes) > 0 {
		text += ", " + display.Count(len(controlPlanes), "control plane")
		if len(pools) == 0 {
			text += " roll"
		}
	}
	if len(later) > 0 {
		text += ", " + machineCountText(later) + " later"
	}
	if len(unknown) > 0 {
		text += ", unknown for " + display.Thousands(len(unknown))
	}
	if len(refused) > 0 {
		text += ", refused for " + display.Thousands(len(refused))
	}
	return text
}

func (d *Check) classOf(s ClusterSummary) string { return d.Classes[[2]string{s.namespace, s.name}] }
