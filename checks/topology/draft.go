package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// Two versions of the rules for pins (a worker pool's own version) exist: Cluster API's proposal, and
// its unreleased implementation, here called the draft (the profile DraftImpl). This file has the
// places where the draft differs. Source: its page of the Cluster API book, Worker Version Pinning.

// The rules about the update of a pin.
const (
	notStableID     = "pin/cluster-not-stable"
	pinDowngradeID  = "pin/downgrade"
	belowRunningID  = "pin/below-running"
	unpinMismatchID = "pin/unpin-mismatch"
	firstSetID      = "pin/first-set-mismatch"
)

// draftBypassable are the rules that the annotation disable-update-version-check turns off in the draft.
var draftBypassable = []string{notStableID, pinDowngradeID, belowRunningID, unpinMismatchID}

// unlessBypassed turns a rule of draftBypassable off if the Cluster's annotation makes the draft's
// webhook skip it.
func unlessBypassed(r Rule) Rule {
	check := r.Check
	r.Check = func(c *Change, out *model.Sink) {
		isBypassed := c.Profile == DraftImpl && c.bypassesVersionChecks()
		if !isBypassed {
			check(c, out)
		}
	}
	return r
}

// draftRequiresUnpin reports whether the draft's feature gate is off. Existing pins still apply, but the next
// update must remove them, so that is always allowed.
func (c *Change) draftRequiresUnpin() bool {
	return c.Profile == DraftImpl && c.Gates.isOff(PinningGate)
}

// whyNotStableInDraft says why the draft refuses to edit a pool's pin now, or returns "". Any rolling
// pool, pinned or not, blocks setting or raising a pin. Removing a pin waits only for its own pool.
func (c *Change) whyNotStableInDraft(p *Pool) string {
	if p.isPinRemoved() {
		unfinishedWork := c.stability.poolReasons[p] // as in "is at v1.31.4 and has not reached v1.32.1 yet"
		if unfinishedWork == "" || c.draftRequiresUnpin() {
			return ""
		}
		return p.String() + " " + unfinishedWork
	}

	if underProposal := c.whyNotStable(p); underProposal != "" {
		return underProposal
	}
	rollingPinnedPools := c.stability.pinnedReasons // The proposal does not wait for these.
	return abbreviateReasons(rollingPinnedPools)
}

// skipsControlPlaneSkew reports whether the preflight check ControlPlaneVersionSkew skips a pool
// without an annotation.
func (c *Change) skipsControlPlaneSkew(p *Pool) bool { return c.Profile == DraftImpl && p.isPinned() }

// pinComparisonMode is how a pin is compared with the control plane: the draft leaves pre-releases out.
func (c *Change) pinComparisonMode() version.Mode {
	if c.Profile == DraftImpl {
		return version.CoreOnly
	}
	return version.BuildTags
}

// celForDraftProfile returns a rule's CEL expression for an admission policy that follows the draft, or
// "" if the draft has no such rule. The expression yields a list of violations, so [] means that it passes.
func celForDraftProfile(m model.Meta) string {
	expression := m.CEL
	switch m.ID {
	case firstSetID:
		return ""
	case notStableID:
		expression = celNotStable("p.pin != ''") // only for pools that have a pin after the change
	}

	if expression == "" || !slices.Contains(draftBypassable, m.ID) {
		return expression
	}
	return "'" + skipVersionAnnotation + "' in object.?metadata.?annotations.orValue({}) ? [] : " + expression
}
