package ownership

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Entry returns the ownership of one item of a list, whose items are identified by the field key.
// Inside an atomic list, the result is not Certain.
func (f Fields) Entry(key string, stored model.Value) Fields {
	out := Fields{showsApplier: f.showsApplier, mayBeRenamed: f.mayBeRenamed}
	for _, r := range f.ownershipRecords {
		var found model.Value
		if r.IsMap() && r.Blank() {
			found = r
			out.showsApplier = false
		}
		for name, set := range r.Fields() {
			if keyNamesItem(name, stored) {
				found = set
			}
		}
		for _, item := range r.Items() {
			if item.Find(key).Text() == stored.Find(key).Text() {
				found = item
			}
		}
		out.ownershipRecords = append(out.ownershipRecords, found)
	}
	return out
}
