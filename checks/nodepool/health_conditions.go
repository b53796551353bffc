package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// conditionsWithOwnRules returns the condition types that the generic assessment must ignore.
// Their meaning depends on the state of the payloads, so rules of package hazards report them.
func (p *Pool) conditionsWithOwnRules() []string {
	out := append(slices.Clone(conditions.ReconcileStoppingTypes), ReachedIgnition)
	if p.payloadConditionHasOwnRule() {
		out = append(out, ValidPayload)
	}
	return out
}

// payloadConditionHasOwnRule is false if bootFaults cannot interpret ValidGeneratedPayload. The generic
// assessment then reads it like any other condition, so that a failure is not lost.
func (p *Pool) payloadConditionHasOwnRule() bool {
	c, _ := p.Conditions.Get(ValidPayload)
	// An operator that defers a payload still looks for its token Secret, and reports NotFound.
	mayBeDeferred := c.Reason == "NotFound" && p.Operator.Value != GenerationA
	_, invalid := p.InvalidPayload()
	if invalid || mayBeDeferred {
		return true
	}
	return p.Paused() || p.isPayloadCertain()
}

// isPayloadCertain reports whether it is certain which payload ValidGeneratedPayload is about.
func (p *Pool) isPayloadCertain() bool { return p.EffectiveHash != "" && p.State != Undetermined }

// InvalidPayload returns the ValidGeneratedPayload condition if it is current and reports an invalid
// configuration. The rejected payload has a token Secret, so the operator needs it in every state.
func (p *Pool) InvalidPayload() (Condition, bool) {
	c, ok := p.Current(ValidPayload)
	invalid := !c.True() && c.Reason == "InvalidConfig"
	return c, ok && invalid
}
