package health

import (
	"cmp"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

func pauseOf(o *checks.Object) checks.Value {
	return o.Get("metadata", "annotations", conditions.PausedAnnotation)
}

// pausedPart reports whether a part of the pool is paused while the pool needs its controller
// to act. A pause that holds nothing yet is only recorded.
func (a *assessor) pausedPart(o *checks.Object) bool {
	at := pauseOf(o)
	if !at.Present() || a.Paused || o == a.Pool || o == a.Infrastructure {
		return false
	}
	c := Condition{Reason: "Paused", Message: "annotation " + conditions.PausedAnnotation + " stops the reconciliation of this " + o.Kind, Value: at}
	p := problem{Step: Unpause, Object: o, Condition: c, effect: byDesign}
	switch {
	case deleting(o):
		p.effect, p.since = holdsWork, deleted(o)
		p.late = a.late(p.since, grace)
	case a.Current[o] && hasNode(o):
		p.effect = besideWork
		a.add(p)
		return false
	case a.Work != NoWork || isMachine(o) && !hasNode(o):
		a.holdForPause(p)
	}
	a.add(p)
	return true
}

// pausedCluster finds a paused Cluster below a NodePool that is not paused itself. At rest
// that is no problem: pausing a HostedCluster pauses its Cluster.
func (a *assessor) pausedCluster() {
	if a.Paused || !a.moves() {
		return
	}
	p := problem{Step: Unpause, effect: byDesign, Remedy: "end the pause of the HostedCluster (spec.pausedUntil), or of its Cluster if that was paused directly"}
	told := a.condition(a.Workload, "Paused")
	switch {
	case a.clusterPaused():
		p.Object, p.Condition = a.Cluster, Condition{Message: "spec.paused stops the reconciliation of all its machines", Value: a.Cluster.Get("spec", "paused")}
	case a.Cluster == nil && told.True() && !pauseOf(a.Workload).Present():
		p.Object, p.Condition = a.Workload, told
	default:
		return
	}
	a.holdForPause(p)
	a.add(p)
}

func (a *assessor) holdForPause(p problem) {
	c := p.Condition
	c.Reason = cmp.Or(c.Reason, "Paused")
	a.Holds = append(a.Holds, Hold{Kind: HoldPaused, Object: p.Object, Condition: c, Until: "the pause of " + subject(p.Object) + " to end", Advice: a.advice(p)})
}

// unpaused is when a Machine's controller last took it up again, zero if that is not recorded.
func (a *assessor) unpaused(m *checks.Object) time.Time {
	if c := a.condition(m, "Paused"); c.False() {
		return c.Changed
	}
	return time.Time{}
}
