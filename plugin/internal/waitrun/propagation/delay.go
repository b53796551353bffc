package propagation

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// Stage says how far an edit has come on its way to a pool.
type Stage int

const (
	// Arrived means that the pool's health describes the latest edit.
	Arrived Stage = iota
	// Unseen means that a controller has yet to look at the edit, which may repair the pool.
	Unseen
	// Underway means that the controllers have seen the edit, and are not done with it.
	Underway
	// Failed means that a controller has seen the edit, and cannot pass it on.
	Failed
	// Paused means that the edit goes no further until a pause ends.
	Paused
)

// Delay says where an edit is held up on its way to a pool. The zero value is no delay.
type Delay struct {
	Stage Stage
	// Object is "Kind/name".
	Object, Reason, Message string
	// GracePeriod is set if the delay simply ends after this time, because no controller reports progress.
	GracePeriod time.Duration
}

func newDelay(stage Stage, o *model.Object, reason, format string, args ...any) Delay {
	return Delay{Stage: stage, Object: o.Kind + "/" + o.Name, Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// newGracePeriodDelay returns a delay that ends after a grace period.
func newGracePeriodDelay(d time.Duration, o *model.Object, format string, args ...any) Delay {
	out := newDelay(Unseen, o, "JustEdited", format, args...)
	out.GracePeriod = d
	return out
}

// firstDelay returns the first of the delays that is not zero.
func firstDelay(delays ...Delay) Delay {
	for _, d := range delays {
		if d.Stage != Arrived {
			return d
		}
	}
	return Delay{}
}

// markPaused returns a delay as it is for a paused object: nothing happens until the pause ends. A grace
// period runs out regardless.
func markPaused(d Delay) Delay {
	if d.Stage != Arrived && d.GracePeriod == 0 {
		d.Stage = Paused
	}
	return d
}

// observedGenerationDelay is the delay of an object whose controller reports only earlier generations. An
// object that reports no generation has none.
func observedGenerationDelay(o *model.Object) Delay {
	if o == nil {
		return Delay{}
	}
	seen, _ := o.Get("status", "observedGeneration").Int()
	for _, c := range conditions.Of(o) {
		seen = max(seen, c.ObservedGeneration)
	}
	if seen == 0 || seen >= generation(o) {
		return Delay{}
	}
	return newGenerationDelay(o)
}

func newGenerationDelay(o *model.Object) Delay {
	return newDelay(Unseen, o, "NotObserved", "its controller has not seen generation %d yet", generation(o))
}
