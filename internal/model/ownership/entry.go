package ownership

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Entry descends into the stored entry of a list in which a field, the key, tells entries apart.
// Inside a list that is owned as a whole, it is not certain who wrote what.
func (f Fields) Entry(key string, stored model.Value) Fields {
	out := Fields{Certain: f.Certain}
	for _, r := range f.records {
		var found model.Value
		if r.IsMap() && r.Blank() {
			found, out.Certain = r, false
		}
		for name, set := range r.Fields() {
			if identifies(name, stored) {
				found = set
			}
		}
		for _, item := range r.Items() {
			if item.Find(key).Text() == stored.Find(key).Text() {
				found = item
			}
		}
		out.records = append(out.records, found)
	}
	return out
}
