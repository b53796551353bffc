package check

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// group is all Clusters of a ClusterClass that only their class or its templates
// change.
type group struct {
	class    string
	outlooks []Outlook
}

// followsClass reports whether only its class can have changed a Cluster.
func (s Outlook) followsClass() bool { return !s.changed() && len(s.Which(Deleted)) == 0 }

// grouped takes the Clusters out that are better told by their class: many, and none
// of them changed itself.
func (d *Check) grouped(all []Outlook) ([]Outlook, []group) {
	byClass := map[string][]Outlook{}
	for _, s := range all {
		if class := d.Classes[[2]string{s.namespace, s.name}]; class != "" && s.followsClass() {
			byClass[class] = append(byClass[class], s)
		}
	}
	maps.DeleteFunc(byClass, func(_ string, list []Outlook) bool { return len(list) <= display.Few })
	rest := slices.DeleteFunc(all, func(s Outlook) bool {
		return s.followsClass() && byClass[d.Classes[[2]string{s.namespace, s.name}]] != nil
	})
	return rest, lists.Map(slices.Sorted(maps.Keys(byClass)), func(class string) group { return group{class, byClass[class]} })
}

// String is "ClusterClass default/general: 214 Clusters, 1,240 machines in 610 pools
// roll, 3 control planes".
func (g group) String() string { return g.title() + ": " + g.answer() }

// which are the verdicts of all Clusters with an answer.
func (g group) which(answer rollout.Answer) []rollout.Rollout {
	return lists.Concat(g.outlooks, func(s Outlook) []rollout.Rollout { return s.Which(answer) })
}

func (g group) title() string { return "ClusterClass " + g.class }

func (g group) answer() string {
	var pools, planes []rollout.Rollout
	for _, r := range g.which(rollout.Yes) {
		if r.Pool == "" {
			planes = append(planes, r)
		} else {
			pools = append(pools, r)
		}
	}
	timed, unknown, refused := g.which(Later), g.which(rollout.Unknown), g.which(rollout.Refused)
	text := display.Count(len(g.outlooks), "Cluster")
	switch {
	case len(pools) > 0:
		text += ", " + machines(pools) + " in " + display.Count(len(pools), "pool") + " roll"
	case len(planes) > 0:
		text += ", no pool rolls"
	case len(timed)+len(unknown)+len(refused) == 0:
		text += ", nothing rolls" + g.outlooks[0].Proviso
	}
	if len(planes) > 0 {
		text += ", " + display.Count(len(planes), "control plane")
		if len(pools) == 0 {
			text += " roll"
		}
	}
	if len(timed) > 0 {
		text += ", " + machines(timed) + " later"
	}
	if len(unknown) > 0 {
		text += ", unknown for " + display.Thousands(len(unknown))
	}
	if len(refused) > 0 {
		text += ", refused for " + display.Thousands(len(refused))
	}
	return text
}
