package size

import (
	"fmt"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/delivery"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// This file counts the machines that a lower size removes. Removing the replicas field is another
// matter: that counts as a deletion, which the rules report.

// Risk is a scale-down that may be a mistake, such as one to zero.
type Risk struct {
	Warning model.Finding
	// ScaleDown is what the gate counts if the setting gateScaleDown is on.
	ScaleDown poolspec.ScaleDown
}

// ScaleDown counts the machines that a pool is known to lose. The risk is nil for an ordinary scale-down.
func (s *Reader) ScaleDown(r *rollout.Rollout) (machines int, risk *Risk) {
	if !IsScalable(r) || s.mgmt.IsUnaffected(verdict.DefinitionOf(r)) {
		return 0, nil
	}

	before, after := s.sizeIn(r, s.findBefore), s.sizeIn(r, s.findAfter)
	if before.object == nil || after.object == nil {
		return 0, nil
	}
	if isHosted(r) && !after.scaling.Declared.ScaledToZero() {
		return 0, nil
	}

	change := compareSizes(before, after, isControlPlane(r))
	if change.warning == "" {
		return change.machines, nil
	}

	warning := delivery.ScaleDown(after.object, change.field, r, change.warning)
	warning.Position = change.holder.At(change.field)
	scaleDown := poolspec.ScaleDown{To: &change.target, Holder: change.holder.Reference(), Position: warning.Position}
	scaleDown.From, scaleDown.FromAtMost = s.Before(r)
	return change.machines, &Risk{Warning: warning, ScaleDown: scaleDown}
}

// IsScalable reports whether a new size matters for a pool. It does not if the change is refused, or if
// the verdict already counts the pool's machines as deleted.
func IsScalable(r *rollout.Rollout) bool {
	countsAsDeleted := r.How == rollout.Deleted && !r.Empty()
	return !countsAsDeleted && r.Rolls != rollout.Refused
}

// Before returns the real size of a pool before the change, or else its autoscaling maximum, or else neither.
func (s *Reader) Before(r *rollout.Rollout) (machines *int, maximum int) {
	before := s.sizeIn(r, s.findBefore)
	switch {
	case r.Hosted, before.object == nil:
		return new(0), 0
	case before.current() != nil && (before.isFromCluster() || !s.sizeMayDrift(r, before)):
		return before.current(), 0
	case before.maximum() != nil:
		return nil, max(*before.maximum(), ptr.Deref(before.current(), 0))
	}
	return nil, 0
}

// Shrinks reports whether a pool of workers, which exists on both sides, loses machines or may.
func (s *Reader) Shrinks(r *rollout.Rollout) bool {
	const controlPlane = false
	return compareSizes(s.sizeIn(r, s.findBefore), s.sizeIn(r, s.findAfter), controlPlane).shrinks()
}

// reduction is an edit that removes machines, or may. The zero value removes none.
type reduction struct {
	// target is the new size, which the field of the object holder sets.
	target int
	field  model.Value
	holder *model.Object
	// machines is 0 if the number is not known.
	machines int
	// warning, if set, says why the change may be a mistake.
	warning string
}

func (r reduction) shrinks() bool { return r.machines > 0 || r.warning != "" }

// compareSizes returns the edit that leaves the fewest machines: that of the replicas, or of the maximum.
func compareSizes(before, after size, controlPlane bool) reduction {
	byReplicas, byMaximum := lowerReplicas(before, after, controlPlane), lowerMaximum(before, after)
	if !byReplicas.shrinks() || byMaximum.shrinks() && byMaximum.target < byReplicas.target {
		return byMaximum
	}
	return byReplicas
}

func lowerReplicas(before, after size, controlPlane bool) reduction {
	wanted := after.replicas().Count()
	if wanted == nil || poolspec.IgnoresEditOfReplicas(before.scaling, after.scaling) {
		return reduction{}
	}

	current := before.current()
	if before.scaling.IgnoresReplicas() && !before.isFromCluster() {
		current = nil // The change turns the autoscaler off, and the manifest's replicas had no effect so far.
	}
	if atMost := before.upperBound(current); atMost != nil && *wanted >= *atMost {
		return reduction{}
	}

	change := reduction{target: *wanted, field: after.replicas(), holder: after.object}
	if current != nil {
		change.machines = *current - *wanted
	}
	addsReplicas := before.replicas().Count() == nil
	switch {
	case current != nil && *wanted == 0:
		change.warning = fmt.Sprintf("the pool is scaled from %d to zero, which deletes all its machines", *current)
	case current != nil && controlPlane:
		change.warning = fmt.Sprintf("the control plane shrinks from %d machines to %d", *current, *wanted)
	case turnsOffAutoscaler(before, after):
		change.warning = fmt.Sprintf("the change turns off the pool's autoscaler, so replicas takes effect and deletes every machine above %d", *wanted)
	case addsReplicas && (before.scaling.Autoscaled() || before.scaling.Limits().Max.Exists()):
		change.warning = fmt.Sprintf("the change sets replicas on an autoscaled pool, so applying the manifest deletes every machine above %d", *wanted)
	case *wanted == 0:
		change.warning = "the pool is scaled to zero, which deletes all its machines"
	}
	return change
}

// turnsOffAutoscaler reports whether a provider begins to apply the replicas that it ignored. An
// annotation that only the live pool has does not show that, because applying the manifest leaves it.
func turnsOffAutoscaler(before, after size) bool {
	if !ownership.Removes(before.object, after.object, "metadata", "annotations", poolspec.ReplicasManagedBy) {
		before.scaling.Declared.ManagedBy = model.Value{}
	}
	return before.scaling.IgnoresReplicas() && !after.scaling.IgnoresReplicas()
}

// upperBound returns the most machines that the pool can have, or nil. The current size may be nil too.
func (s size) upperBound(current *int) *int {
	declaresNoSize := !s.replicas().Exists() && !s.scaling.Autoscaled() && len(s.object.Placeholders) == 0
	switch {
	case current != nil:
		return current
	case declaresNoSize && s.object.Kind == manifest.NodePool.Kind:
		return new(0) // That is the default of a NodePool.
	}
	return s.maximum()
}

// lowerMaximum finds a new autoscaling maximum that is known to be below the pool's size.
func lowerMaximum(before, after size) reduction {
	oldMaximum, maximum := before.maximum(), after.maximum()
	if maximum == nil || oldMaximum != nil && *maximum >= *oldMaximum {
		return reduction{}
	}

	limits := after.scaling.Limits()
	change := reduction{target: *maximum, field: limits.Max, holder: limits.Holder}
	current := before.current()
	oldMinimum := ptr.Deref(poolspec.Number(before.scaling.Limits().Min), 0)
	switch {
	case current != nil && *maximum < *current:
		change.machines = *current - *maximum
		change.warning = fmt.Sprintf("the autoscaling maximum of %d is below the pool's current size of %d, so the pool may shrink to that maximum", *maximum, *current)
	case current != nil && before.isFromCluster(), !before.scaling.Autoscaled():
		return reduction{} // The real size is within the maximum.
	case *maximum < oldMinimum:
		change.warning = fmt.Sprintf("the autoscaling maximum of %d is below the pool's previous minimum of %d, so the pool may shrink to that maximum", *maximum, oldMinimum)
	case *maximum == 0:
		change.warning = "the autoscaling maximum is zero, so the pool may lose all its machines"
	}
	return change
}
