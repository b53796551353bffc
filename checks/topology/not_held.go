package topology

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

var clusterNotStable = Rule{Meta: model.Meta{
	ID: notStableID, Severity: model.Error,
	Title: "A pin is edited during an upgrade",
	Why: "The proposal allows setting, raising or removing a pin only when the control plane, the unpinned pools and the pool itself are stable, and no lifecycle hook is pending. " +
		"Another pinned pool may roll. The draft implementation waits for that one too, but removes a pin as soon as its own pool is stable.",
	Fix:    "Wait until the upgrade in progress has ended.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Behavior",
	Fails:  update(cluster("v1.32.1", "md-0@v1.32.1", "md-1"), cluster("v1.32.1", "md-0@v1.31.4", "md-1"), controlPlane("v1.32.1", "v1.32.1"), runs("md-0", "v1.31.4"), runs("md-1", "v1.31.4")),
	Passes: update(cluster("v1.32.1", "md-0@v1.32.1", "md-1"), cluster("v1.32.1", "md-0@v1.31.4", "md-1"), controlPlane("v1.32.1", "v1.32.1"), runs("md-0", "v1.31.4"), runs("md-1", "v1.32.1")),
	CEL:    celNotStable("(!p.set || p.pin != '')"),
}, Check: func(c *Change, out *model.Sink) {
	if c.editsPins() {
		c.skipControlPlane(out)
		c.skipStability(out)
		c.skipKubelets(out)
	}
	for _, p := range c.Pools {
		if !p.pinEdited() {
			continue
		}
		reasons := c.whyNotStable(p)
		if c.Profile == DraftImpl {
			reasons = c.whyNotStableInDraft(p)
		}
		if reasons == "" {
			continue
		}
		f := c.findPin(p, "the pin of %s cannot change while the cluster is not settled: %s", p, reasons)
		out.Report(fix(f, "wait until the upgrade in progress has ended"))
	}
}}

// celNotStable takes the condition for the edits that need a stable cluster.
func celNotStable(edits string) string {
	return eachPinned("variables.updates && "+edits+" && p.pin != p.old && size(variables.unsettled) > 0",
		"'the pin cannot change while the cluster is not settled: ' + variables.unsettled.join(', ')")
}

// noRolloutID is told only when nothing is refused; see precedence.
const noRolloutID = "pin/no-rollout-expected"

var noRolloutExpected = Rule{Meta: model.Meta{
	ID: noRolloutID, Severity: model.Info,
	Title:  "Pinning or unpinning rolls nothing",
	Why:    "Setting the first pin to the running version, and removing a pin that equals the topology version, only change where the pool's version comes from. Other edits of the entry apply at once: a pinned pool is never frozen by an upgrade.",
	Fix:    "Nothing.",
	Source: "Cluster API proposal 20260706 (worker version pinning), Workflow",
	Fails:  update(cluster("v1.32.0", "md-0@v1.32.0"), cluster("v1.32.0", "md-0"), runs("md-0", "v1.32.0")),
	Passes: update(cluster("v1.32.0", "md-0"), cluster("v1.32.0", "md-0"), runs("md-0", "v1.32.0")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	running, assumed := c.running(p)
	var f model.Finding
	switch {
	case p.firstPin() && version.SameString(p.pin, running):
		f = c.findPin(p, "%s is pinned to the version that it runs: that alone rolls nothing", p)
	case p.unpinned() && version.SameString(p.oldPin, running):
		f = c.findPin(p, "%s follows the topology again at the version that it runs: that alone rolls nothing", p)
	default:
		return
	}
	if other := p.otherEdits(); len(other) > 0 {
		f.Message += "; the other edits of the entry (" + list(other) + ") apply at once"
	}
	out.Report(assumeRunning(f, assumed))
})}

// otherEdits lists the fields of the entry, except its pin, that differ.
func (p *Pool) otherEdits() []string {
	var out []string
	seen := map[string]bool{"version": true}
	for _, side := range []*Entry{p.New, p.Old} {
		for key := range side.Fields() {
			if !seen[key] && !same(p.New.Get(key), p.Old.Get(key)) {
				out = append(out, key)
			}
			seen[key] = true
		}
	}
	return out
}

var notHeld = Rule{Meta: model.Meta{
	ID: "pin/not-held", Severity: model.Info,
	Title:  "A hold on an earlier entry does not hold a pinned pool",
	Why:    "hold-upgrade-sequence holds every later entry in its list, except pinned ones, which follow only their pin.",
	Fix:    "None. To hold the pool, leave its pin unchanged.",
	Source: "Cluster API proposal 20260706 (worker version pinning)",
	Fails:  update(cluster("v1.32.1", "md-0+"+holdAnnotation, "md-1@v1.32.1"), cluster("v1.32.1", "md-0+"+holdAnnotation, "md-1@v1.31.4")),
	Passes: update(cluster("v1.32.1", "md-0+"+holdAnnotation, "md-1@v1.31.4"), cluster("v1.32.1", "md-0+"+holdAnnotation, "md-1@v1.31.4")),
}, Check: eachPool(func(c *Change, p *Pool, out *model.Sink) {
	if !p.pinned() || p.New.heldBy == nil {
		return
	}
	if p.New.heldBy.pin.valid() {
		return // annotationConflict refuses that hold
	}
	if !c.bumps() && !p.pinEdited() {
		return
	}

	v, key := p.New.heldBy.annotation(holdAnnotation), holdAnnotation
	f := c.findPin(p, "%s is pinned, so the annotation %s of %s/%s does not hold it", p, key, p.Lane, p.New.heldBy.name)
	f.Related = []model.Related{{Position: c.New.At(v), Message: "the hold"}}
	out.Report(f)
})}
