package topology

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// heldVersion returns the version at which a pool stays while the Cluster upgrades, or zero if it follows.
// For an upgrade from v1.31.4 to v1.32.1 (c.To):
//
//	machineDeployments:
//	- name: md-0
//	  version: v1.31.0  # held at this pinned version
//	- name: md-1        # held at the version that it runs now
//	  metadata: {annotations: {topology.cluster.x-k8s.io/defer-upgrade: ""}}
//
// The annotation hold-upgrade-sequence holds all later entries too.
func (c *Change) heldVersion(p *Pool) version.Version {
	if !p.isHeldByAnnotation() {
		return p.pin
	}
	running, _ := c.runningVersion(p)
	if version.SameNormalForm(running, c.To()) {
		return version.Version{}
	}
	return running
}

// mayAlreadyBeBehind reports whether the base defers a pool too, and does not show its version. The pool
// may then have missed an earlier upgrade, so the old topology version is only an upper bound.
func (c *Change) mayAlreadyBeBehind(p *Pool) bool {
	_, assumed := c.runningVersion(p)
	return assumed && p.isHeldByAnnotation() && p.Old.upgradeHeld && !p.wasPinned()
}

// heldVersionText is heldVersion for a message.
func (c *Change) heldVersionText(p *Pool) string {
	if c.mayAlreadyBeBehind(p) {
		return "its current version (" + c.heldVersion(p).String() + " or older)"
	}
	return c.heldVersion(p).String()
}

// isHeldBehind reports whether a pool is held below, or at another build of, the topology version.
func (c *Change) isHeldBehind(p *Pool) bool {
	at := c.heldVersion(p)
	if at.IsZero() || c.To().IsZero() {
		return false
	}
	if !version.SameMajor(at, c.To()) {
		return false
	}
	return !version.SameText(at, c.To()) && !version.Newer(at, c.To(), version.BuildTags)
}

// heldPoolFinding is a finding at the pin or the annotation that holds a pool.
func (c *Change) heldPoolFinding(p *Pool, format string, args ...any) model.Finding {
	if !p.isHeldByAnnotation() {
		return c.pinFinding(p, format, args...)
	}
	annotation, _ := p.New.holdingAnnotation()
	_, assumed := c.runningVersion(p)
	return markIfVersionAssumed(c.entryFinding(p, annotation, format, args...), assumed)
}

// catchUpAdvice says how a held pool gets to a minor version.
func (p *Pool) catchUpAdvice(minor string) string {
	if p.isHeldByAnnotation() {
		_, key := p.New.holdingAnnotation()
		return "remove the annotation " + key + p.New.holderSuffix()
	}
	return "raise the pin to at least " + minor
}

// skipPreflightAdvice says how preflight checks are switched off for a held pool. The topology
// controller does not update a deferred MachineDeployment, not even its annotations.
func (c *Change) skipPreflightAdvice(p *Pool) string {
	how := "set " + c.skipPreflightAnnotation(p) + " in metadata.annotations of the pool's entry in the Cluster"
	if p.isHeldByAnnotation() {
		return how + ". Make that edit before the upgrade; if the pool is already deferred, annotate the MachineDeployment itself"
	}
	return how
}

func (c *Change) skipPreflightAnnotation(p *Pool) string {
	// The annotation holds one list, so every finding must give the same value: all checks that fail,
	// after those that are already skipped.
	var checks []string
	if !c.skipsControlPlaneSkew(p) {
		checks = append(checks, "ControlPlaneVersionSkew")
	}
	if c.failsKubeadmSkew(p) {
		checks = append(checks, "KubeadmVersionSkew")
	}
	alreadySkipped := strings.Fields(strings.ReplaceAll(c.skippedPreflightChecks(p), ",", " "))
	value := strings.Join(lists.Distinct(append(alreadySkipped, checks...)), ",")
	return "`" + wellknown.SkipPreflightChecksAnnotation + ": " + value + "`"
}

// isHeldByAnnotation reports whether an annotation holds an existing pool without a pin.
func (p *Pool) isHeldByAnnotation() bool {
	return p.existsBeforeAndAfter() && !p.isPinned() && p.New.upgradeHeld
}

// holderSuffix names the earlier entry whose hold-upgrade-sequence holds e, as in " of
// MachineDeployment/md-0".
func (e *Entry) holderSuffix() string {
	if e.defersOrHolds() || e.heldBy == nil {
		return ""
	}
	return " of " + e.kind.String() + "/" + e.heldBy.name
}
