package target

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// DependsOn lists the units that a Flux unit waits for.
func DependsOn(u *Unit) []render.ID {
	if u.Definition == nil {
		return nil
	}

	var ids []render.ID
	for _, ref := range u.Definition.Find("spec", "dependsOn").Items() {
		namespace := cmp.Or(ref.Find("namespace").Text(), u.Namespace)
		ids = append(ids, render.ID{Kind: u.Kind, Namespace: namespace, Name: ref.Find("name").Text()})
	}
	return ids
}

// LostDependencies finds the units that a change leaves waiting for one that the repository lacks.
// A dependency that the base lacked too is taken to come from elsewhere.
func LostDependencies(base, head []*Unit) map[*Unit]render.Stop {
	inBase := idsOf(base)
	inHead := idsOf(head)

	lost := map[*Unit]render.Stop{}
	for _, u := range head {
		if u.Peer == nil || u.Peer.Observed {
			continue
		}
		for _, id := range DependsOn(u) {
			if inHead[id] {
				continue
			}
			if !inBase[id] && slices.Contains(DependsOn(u.Peer), id) {
				continue
			}
			lost[u] = render.Stop{
				Position: u.Position(), Kind: render.LostDependency,
				Reason: "it waits for " + id.Kind + " " + id.Name + ", which the repository does not define",
				How:    "correct dependsOn",
				Unless: "the cluster has that " + id.Kind,
			}
		}
	}
	return lost
}

func idsOf(units []*Unit) map[render.ID]bool {
	ids := make(map[render.ID]bool, len(units))
	for _, u := range units {
		ids[u.ID] = true
	}
	return ids
}
