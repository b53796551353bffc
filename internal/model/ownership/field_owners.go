package ownership

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// fieldOwners has the parts of the managedFields sets (fieldsV1) that describe one field of an object,
// split into the applier's and those of other managers.
type fieldOwners struct {
	applier, others []model.Value
	// unknown is true if the sets do not show single fields: without managedFields, and inside an
	// atomic list or map.
	unknown bool
}

// descend returns the owners of a child, whose key in the sets (such as "f:spec") matches. If a set of
// the applier is empty, the applier owns the value as a whole, and the child's owners are unknown.
func (o fieldOwners) descend(matches func(member string) bool) fieldOwners {
	if o.unknown {
		return o
	}
	if slices.ContainsFunc(o.applier, model.Value.Blank) {
		return fieldOwners{unknown: true}
	}
	return fieldOwners{applier: matchingMembers(o.applier, matches), others: matchingMembers(o.others, matches)}
}

func matchingMembers(sets []model.Value, matches func(string) bool) []model.Value {
	var out []model.Value
	for _, set := range sets {
		for member, below := range set.Fields() {
			if matches(member) {
				out = append(out, below)
			}
		}
	}
	return out
}

func (o fieldOwners) field(key string) fieldOwners {
	want := "f:" + key
	return o.descend(func(member string) bool { return member == want })
}

func (o fieldOwners) item(stored model.Value) fieldOwners {
	return o.descend(func(member string) bool { return member == "v:"+asJSON(stored) || keyNamesItem(member, stored) })
}

func (o fieldOwners) notOwnedByApplier() bool { return !o.unknown && len(o.applier) == 0 }
