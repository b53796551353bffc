package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// RenderSkipped returns the objects of some unchanged units of the head that ChangedOnly has left pending.
// They do not become part of the comparison.
func (c *Change) RenderSkipped(pending []*target.Unit) ([]target.DeliveredObject, error) {
	if len(pending) == 0 {
		return nil, nil
	}
	if err := c.head.renderUnits(lists.Map(pending, func(u *target.Unit) *render.Unit { return u.Unit })); err != nil {
		return nil, err
	}

	var objects []target.DeliveredObject
	rendered := c.head.Units()
	for _, u := range pending {
		if i := slices.IndexFunc(rendered, u.SameAs); i >= 0 {
			for _, o := range rendered[i].Objects {
				objects = append(objects, target.DeliveredObject{Object: o, Unit: u})
			}
		}
	}
	return objects, nil
}
