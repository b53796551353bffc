package topology

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A pin and the annotations defer-upgrade and hold-upgrade-sequence all keep a pool from the
// topology version. The rules about the resulting skew treat them alike.

// heldAt is the version at which a pin or an annotation keeps a pool, zero if neither does.
func (c *Change) heldAt(p *Pool) version.Version {
	if !p.keptBack() {
		return p.pin
	}
	running, _ := c.running(p)
	if version.SamePrinted(running, c.To()) {
		return version.Version{}
	}
	return running
}

// behind reports whether a pool is held below, or at another build of, the topology version.
func (c *Change) behind(p *Pool) bool {
	at := c.heldAt(p)
	if at.IsZero() || c.To().IsZero() {
		return false
	}
	if !version.SameMajor(at, c.To()) {
		return false
	}
	return !version.SameString(at, c.To()) && !version.Newer(at, c.To(), version.BuildTags)
}

// findHeld is a finding at the pin or the annotation that holds a pool.
func (c *Change) findHeld(p *Pool, format string, args ...any) model.Finding {
	if !p.keptBack() {
		return c.findPin(p, format, args...)
	}
	annotation, _ := p.New.keeper()
	_, assumed := c.running(p)
	return assumeRunning(c.findEntry(p, annotation, format, args...), assumed)
}

// catchUp says how a held pool gets to a minor version.
func (p *Pool) catchUp(minor string) string {
	if p.keptBack() {
		_, key := p.New.keeper()
		return "remove the annotation " + key + p.New.onWhom()
	}
	return "raise the pin to at least " + minor
}

// howToSkip says how preflight checks are switched off for a held pool. The topology
// controller does not update a deferred MachineDeployment, not even its annotations.
func (c *Change) howToSkip(p *Pool, names ...string) string {
	// The annotation holds one list, so a value without the checks that are off would switch them on.
	off := strings.Fields(strings.ReplaceAll(c.skipped(p), ",", " "))
	value := strings.Join(lists.Distinct(append(off, names...)), ",")

	how := "set `" + skipPreflight + ": " + value + "` in metadata.annotations of the pool's entry in the Cluster"
	if p.keptBack() {
		return how + " in a change before the upgrade, or on the MachineDeployment itself once it is deferred"
	}
	return how
}

// keptBack reports whether an annotation holds a pool that follows the topology.
func (p *Pool) keptBack() bool { return p.kept() && !p.pinned() && p.New.back }

// onWhom says where a hold stands that is not the entry's own.
func (e *Entry) onWhom() string {
	if e.defersOrHolds() || e.heldBy == nil {
		return ""
	}
	return " of " + e.lane.String() + "/" + e.heldBy.name
}
