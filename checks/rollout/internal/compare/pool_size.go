package compare

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// DesiredMachines returns a pool's desired size, or nil if it is unknown. If an autoscaler decides or
// the manifest has no replicas, it returns the size of old.
func DesiredMachines(o, old *model.Object) *int {
	if !hasMachines(o) {
		return new(int)
	}

	size := poolspec.SizeOf(o)
	if size.Encrypted() {
		return nil
	}

	replicas, hasReplicas := size.Replicas.Int()
	autoscaled := size.Min.Present()
	sizeNotManaged := autoscaled || !hasReplicas
	if old != nil && sizeNotManaged {
		if observed, ok := poolspec.SizeOf(old).Replicas.Int(); ok {
			return &observed
		}
	}

	switch {
	case hasReplicas:
		return &replicas
	case autoscaled, mayHideReplicas(o):
		return nil
	}

	return new(1) // the webhooks' default
}

// hasMachines reports whether a pool has Machines. Hosted and managed control planes have none.
func hasMachines(o *model.Object) bool {
	return o.Group() == wellknown.ClusterAPIGroup || provider.ControlPlane(o.Group(), o.Kind).HasMachines()
}

// mayHideReplicas reports whether a field of o was dropped because it held an unresolved variable.
func mayHideReplicas(o *model.Object) bool {
	return slices.ContainsFunc(o.Placeholders, func(p model.Placeholder) bool { return p.Use == model.FieldDropped })
}
