package compare

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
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
	case autoscaled, o.HasUnsetSize():
		return nil
	}

	return new(1) // the webhooks' default
}

// hasMachines reports whether a pool has Machines. Hosted and managed control planes have none.
func hasMachines(o *model.Object) bool {
	return o.Group() == wellknown.ClusterAPIGroup || provider.ControlPlane(o.Group(), o.Kind).HasMachines()
}

// ExceededLimits returns the limits of a MachinePool's infrastructure that exclude its replicas before and after the
// change. Each is zero if there is none, or if the size is unknown.
func (p Pool) ExceededLimits() (before, after poolspec.ExceededLimit) {
	if p.Kind != model.MachinePoolKind.Kind {
		return before, after
	}
	if p.Old != nil {
		before = p.exceededLimit(p.assessment.oldStore, p.Old, p.Before())
	}
	return before, p.exceededLimit(p.assessment.newStore, p.Object, p.After())
}

func (p Pool) exceededLimit(store *objectStore, definition *model.Object, machine *MachineSpec) poolspec.ExceededLimit {
	scaling := p.pool.scalingIn(store, definition, p.DefinitionIn(definition))
	if p.InTopology() {
		generated, err := withContent(definition, engine.Object{"spec": machine.Infrastructure.Field("spec")})
		if err != nil || machine.IncompleteClass {
			return poolspec.ExceededLimit{}
		}
		scaling = scaling.WithGenerated(machine.Infrastructure.GroupKind, generated)
	}
	if p.IsCreated() {
		scaling = scaling.AtCreation()
	}

	if replicas := poolspec.Number(scaling.Declared.Replicas); replicas != nil {
		return scaling.ExceededLimit(*replicas)
	}
	if p.IsCreated() && !scaling.Declared.Replicas.Exists() && !scaling.Autoscaled() && !definition.HasUnsetSize() {
		return scaling.ExceededLimit(1) // That is the webhook's default.
	}
	return poolspec.ExceededLimit{}
}
