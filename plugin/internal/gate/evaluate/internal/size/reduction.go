package size

import (
	"fmt"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// compareSizes finds the edit that removes machines from a pool, if the pool has the size that the base states:
//
//	Before        After                   Machines removed  Warning
//	replicas: 5   replicas: 3             2                 no
//	replicas: 5   replicas: 0             5                 yes
//	replicas: 12  autoscaling maximum 3   9                 yes
//	maximum 9     maximum 9, replicas: 3  not known         yes
//
// If both the replicas and the maximum are lowered, the one that leaves fewer machines counts.
// Stored approvals record this result, so further risks belong in withAutoscalerRisks or Reader.ScaleDown.
func compareSizes(before, after size, controlPlane bool) reduction {
	byReplicas, byMaximum := lowerReplicas(before, after, controlPlane), lowerMaximum(before, after)
	maximumIsLower := byMaximum.shrinks() && byMaximum.newSize < byReplicas.newSize
	if maximumIsLower || !byReplicas.shrinks() {
		return byMaximum
	}
	return byReplicas
}

// reduction is an edit that removes machines, or may. The zero value removes none.
type reduction struct {
	// newSize is set by field, which is in the object holder.
	newSize int
	field   model.Value
	holder  *model.Object
	// machines is 0 if the number is not known.
	machines int
	// isMaximum is true if field is the autoscaling maximum, and false if it is replicas.
	isMaximum bool
	// warning, if set, says why the change may be a mistake.
	warning string
	// advice, if set, replaces that of the rule.
	advice string
}

func (r reduction) shrinks() bool { return r.machines > 0 || r.warning != "" }

// oldSize equals newSize if the number of machines is not known.
func (r reduction) oldSize() int { return r.newSize + r.machines }

// lowerReplicas finds a value of replicas that is, or may be, below the pool's size.
func lowerReplicas(before, after size, controlPlane bool) reduction {
	wanted := after.replicas().Count()
	if wanted == nil || poolspec.IgnoresEditOfReplicas(before.scaling, after.scaling) {
		return reduction{}
	}

	current := before.current() // nil if the pool's size is unknown
	if before.scaling.IgnoresReplicas() && !before.isFromCluster() {
		current = nil // The change turns the autoscaler off, and the manifest's replicas had no effect so far.
	}
	if atMost := before.upperBound(current); atMost != nil && *wanted >= *atMost {
		return reduction{}
	}

	change := reduction{newSize: *wanted, field: after.replicas(), holder: after.object}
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

// turnsOffAutoscaler reports whether a provider begins to apply the replicas that it ignored.
func turnsOffAutoscaler(before, after size) bool {
	// A live pool may have the annotation replicas-managed-by from elsewhere. Applying a manifest without
	// it then does not remove it, so it is left out of the comparison.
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
	case declaresNoSize && s.object.Kind == model.NodePoolKind.Kind:
		return new(0) // That is the default of a NodePool.
	}
	return s.maximum()
}

// lowerMaximum finds a new autoscaling maximum that is known to be below the pool's size.
func lowerMaximum(before, after size) reduction {
	if !lowersMaximum(before, after) {
		return reduction{}
	}

	maximum, change := after.maximum(), reductionToMaximum(after)
	current := before.current()
	oldMinimum := ptr.Deref(poolspec.Number(before.scaling.Limits().Min), 0)
	switch {
	case current != nil && *maximum < *current:
		return change.fromSize(*current)
	case current != nil && before.isFromCluster():
		return reduction{} // The real size is within the maximum.
	case !before.scaling.Autoscaled():
		return reduction{} // No autoscaler can have taken the pool above its replicas.
	case *maximum < oldMinimum:
		change.warning = fmt.Sprintf("the autoscaling maximum of %d is below the pool's previous minimum of %d, so the pool may shrink to that maximum", *maximum, oldMinimum)
	case *maximum == 0:
		change.warning = "the autoscaling maximum is zero, so the pool may lose all its machines"
	}
	return change
}

// lowersMaximum is also true for a pool's first maximum.
func lowersMaximum(before, after size) bool {
	return after.maximum() != nil && (before.maximum() == nil || *after.maximum() < *before.maximum())
}

func reductionToMaximum(after size) reduction {
	limits := after.scaling.Limits()
	change := reduction{newSize: *limits.Maximum(), field: limits.Max, holder: limits.Holder, isMaximum: true}
	if limits.DefaultMax != 0 {
		change.field = limits.Holder.Get("spec")
		change.advice = fmt.Sprintf("give %s %s a maximum, or switch its autoscaler off; by default, the provider autoscales up to %d", limits.Holder.Kind, limits.Holder.Name, limits.DefaultMax)
	}
	return change
}

// fromSize completes the reduction to a maximum that is below the pool's size.
func (r reduction) fromSize(current int) reduction {
	r.machines = current - r.newSize
	r.warning = fmt.Sprintf("the autoscaling maximum of %d is below the pool's current size of %d, so the pool may shrink to that maximum", r.newSize, current)
	return r
}
