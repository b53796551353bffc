package apply

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// affectsMachines reports whether a field can replace machines. Labels, annotations and
// sizes are updated in place.
func affectsMachines(field []string) bool {
	i := slices.Index(field, "metadata")
	inPlace := i >= 0 && i+1 < len(field) && (field[i+1] == "labels" || field[i+1] == "annotations")
	return !inPlace && (len(field) == 0 || field[len(field)-1] != "replicas" && field[0] != "status")
}

// compareOpaque handles the fields whose real values are not known. Where they may have
// changed, the object is in doubt, and stand-ins do not count as a difference.
func (o *Outcome) compareOpaque(stored bool) {
	now, before := o.Head[0].Opaque, []render.Opaque(nil)
	if len(o.Base) > 0 {
		before = o.Base[0].Opaque
	}
	var masked [][]string
	for _, sides := range [][2][]render.Opaque{{now, before}, {before, now}} {
		for _, field := range sides[0] {
			// Against a cluster, the rules themselves report a variable without a value.
			if stored && !field.Masked || slices.ContainsFunc(sides[1], func(other render.Opaque) bool { return other.Token == field.Token }) {
				continue
			}
			keys := manifest.Keys(field.Field)
			if field.Masked && manifest.Get(o.Desired[0].Value, keys).Present() {
				masked = append(masked, keys)
			}
			if affectsMachines(keys) {
				o.Doubt = cmp.Or(o.Doubt, field.Field+" "+field.Reason+", and may have changed")
			}
		}
	}
	o.Desired[0] = restore(o.Desired[0], o.Old[0], masked)
}

func (o *Outcome) findUnstable() {
	if !kinds.OwnsMachines(o.GroupKind) && o.GroupKind != manifest.ClusterClass {
		return
	}
	for _, field := range o.Head[0].Opaque {
		if field.Random && affectsMachines(manifest.Keys(field.Field)) {
			o.Unstable = &field
			return
		}
	}
}
