package poolspec

import (
	"strconv"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// PausedAnnotation stops the reconciliation of the Cluster API object that has it, whatever its value.
const PausedAnnotation = "cluster.x-k8s.io/paused"

// Pause is what keeps a controller from acting. The zero value is no pause.
type Pause struct {
	// Object asks for the pause, in Field.
	Object *model.Object
	Field  model.Value
	// Until is zero if somebody has to end the pause.
	Until time.Time
}

// Active reports whether there is a pause.
func (p Pause) Active() bool { return p.Field.Present() }

// PauseOf finds what pauses a pool: its own field or annotation, or spec.paused of its Cluster.
// Either object may be nil. Only a NodePool's pause depends on the time.
func PauseOf(pool, cluster *model.Object, now time.Time) Pause {
	if pool != nil && pool.Kind == nodePool {
		return PausedUntil(pool, now)
	}
	if own := OwnPause(pool); own.Active() {
		return own
	}
	return ClusterPause(cluster)
}

// OwnPause is the pause that a Cluster API object asks for itself.
func OwnPause(o *model.Object) Pause {
	if o == nil {
		return Pause{}
	}
	if pause := specPaused(o); pause.Active() {
		return pause
	}
	if field := PauseAnnotation(o.Value); field.Present() {
		return Pause{Object: o, Field: field}
	}
	return Pause{}
}

// ClusterPause is the pause of all objects of a Cluster. The Cluster's annotation does not reach them.
func ClusterPause(cluster *model.Object) Pause { return specPaused(cluster) }

// TopologyPause is what keeps an edit of a Cluster's topology from its pools. The topology
// controller reconciles the Cluster itself, so the annotation counts too.
func TopologyPause(cluster *model.Object) Pause { return OwnPause(cluster) }

// PauseAnnotation finds the annotation on an object, or on an entry of a topology.
func PauseAnnotation(holder model.Value) model.Value { return annotation(holder, PausedAnnotation) }

// PausedUntil reads the pause of a NodePool or HostedCluster. HyperShift ignores a text that is
// neither a boolean nor a time.
func PausedUntil(o *model.Object, now time.Time) Pause {
	field := o.Find("spec", "pausedUntil")
	if !field.Exists() {
		return Pause{}
	}
	if paused, _ := strconv.ParseBool(Text(field)); paused {
		return Pause{Object: o, Field: field}
	}
	if until := field.Time(); now.Before(until) {
		return Pause{Object: o, Field: field, Until: until}
	}
	return Pause{}
}

func specPaused(o *model.Object) Pause {
	if o == nil {
		return Pause{}
	}
	if field := o.Find("spec", "paused"); IsTrue(field) {
		return Pause{Object: o, Field: field}
	}
	return Pause{}
}
