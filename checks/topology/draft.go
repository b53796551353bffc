package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// This file has the webhook of the draft implementation where it differs from the proposal.
// Source: its page of the Cluster API book, Worker Version Pinning.

// The rules about the update of a pin.
const (
	notStableID     = "pin/cluster-not-stable"
	pinDowngradeID  = "pin/downgrade"
	belowRunningID  = "pin/below-running"
	unpinMismatchID = "pin/unpin-mismatch"
	firstSetID      = "pin/first-set-mismatch"
)

// draftBypassable are the rules that disable-update-version-check skips: stability, decrease, first pin and unpin.
var draftBypassable = []string{notStableID, pinDowngradeID, belowRunningID, unpinMismatchID}

// unlessBypassed silences a rule of draftBypassable where the webhook skips it.
func unlessBypassed(r Rule) Rule {
	check := r.Check
	r.Check = func(c *Change, out *model.Sink) {
		if c.Profile != DraftImpl || !c.bypassed() {
			check(c, out)
		}
	}
	return r
}

// mustUnpin is true while the gate is off. Existing pins still hold, but the next update
// has to remove them, so that is always allowed.
func (c *Change) mustUnpin() bool { return c.Profile == DraftImpl && c.Gates.off(PinningGate) }

// whyNotStableInDraft is whyNotStable. Any pool that rolls keeps a pin from being set or
// raised, a pinned one too. An unpin waits only for its own pool.
func (c *Change) whyNotStableInDraft(p *Pool) string {
	if p.unpinned() {
		if state := c.stability.pools[p]; state != "" && !c.mustUnpin() {
			return p.String() + " " + state
		}
		return ""
	}

	if reasons := c.whyNotStable(p); reasons != "" {
		return reasons
	}
	return enumerate(c.stability.pinned)
}

// skipsControlPlaneSkew reports whether the preflight check ControlPlaneVersionSkew leaves a pool out by itself.
func (c *Change) skipsControlPlaneSkew(p *Pool) bool { return c.Profile == DraftImpl && p.pinned() }

// ceilingMode is how a pin is compared with the control plane: the draft leaves pre-releases out.
func (c *Change) ceilingMode() version.Mode {
	if c.Profile == DraftImpl {
		return version.CoreOnly
	}
	return version.BuildTags
}

// draftCEL is the expression of a rule for the draft, and empty if it has no such rule.
func draftCEL(m model.Meta) string {
	expression := m.CEL
	switch m.ID {
	case firstSetID:
		return ""
	case notStableID:
		expression = celNotStable("p.pin != ''")
	}

	if expression == "" || !slices.Contains(draftBypassable, m.ID) {
		return expression
	}
	return "'" + skipVersionAnnotation + "' in object.?metadata.?annotations.orValue({}) ? [] : " + expression
}
