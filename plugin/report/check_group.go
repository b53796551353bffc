package report

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
)

// few is how many Clusters of one class are told one by one although the input does
// not change them.
const few = 5

// group is all Clusters of a ClusterClass that only their class or its templates
// change.
type group struct {
	class    string
	outlooks []outlook
}

// followsClass reports whether only its class can have changed a Cluster.
func (s outlook) followsClass() bool { return !s.changed() && len(s.which(deleted)) == 0 }

// grouped takes the Clusters out that are better told by their class: many, and none
// of them changed itself.
func (d *Check) grouped(all []outlook) ([]outlook, []group) {
	byClass := map[string][]outlook{}
	for _, s := range all {
		if class := d.Classes[[2]string{s.namespace, s.name}]; class != "" && s.followsClass() {
			byClass[class] = append(byClass[class], s)
		}
	}
	maps.DeleteFunc(byClass, func(_ string, list []outlook) bool { return len(list) <= few })
	rest := slices.DeleteFunc(all, func(s outlook) bool {
		return s.followsClass() && byClass[d.Classes[[2]string{s.namespace, s.name}]] != nil
	})
	return rest, lists.Map(slices.Sorted(maps.Keys(byClass)), func(class string) group { return group{class, byClass[class]} })
}

// String is "ClusterClass default/general: 214 Clusters, 1,240 machines in 610 pools
// roll, 3 control planes".
func (g group) String() string { return g.title() + ": " + g.answer() }

// which are the verdicts of all Clusters with an answer.
func (g group) which(answer rollout.Answer) []rollout.Rollout {
	return lists.Concat(g.outlooks, func(s outlook) []rollout.Rollout { return s.which(answer) })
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
	timed, unknown, refused := g.which(later), g.which(rollout.Unknown), g.which(rollout.Refused)
	text := count(len(g.outlooks), "Cluster")
	switch {
	case len(pools) > 0:
		text += ", " + machines(pools) + " in " + count(len(pools), "pool") + " roll"
	case len(planes) > 0:
		text += ", no pool rolls"
	case len(timed)+len(unknown)+len(refused) == 0:
		text += ", nothing rolls" + g.outlooks[0].proviso
	}
	if len(planes) > 0 {
		text += ", " + count(len(planes), "control plane")
		if len(pools) == 0 {
			text += " roll"
		}
	}
	if len(timed) > 0 {
		text += ", " + machines(timed) + " later"
	}
	if len(unknown) > 0 {
		text += ", not known of " + thousands(len(unknown))
	}
	if len(refused) > 0 {
		text += ", refused for " + thousands(len(refused))
	}
	return text
}
