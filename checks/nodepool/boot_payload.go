package nodepool

import (
	"cmp"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// payloadFaults say that the ignition server has not generated the payload.
func payloadFaults(p *Pool) []health.Fault {
	const rule = "nodepool/payload-not-generated"

	found, unknown := ungeneratedPayload(p)
	if unknown {
		return []health.Fault{p.unprovenFault(rule)}
	}
	if found == nil {
		return nil
	}

	fault := p.bootFault(rule, "PayloadNotGenerated", fix.PayloadNotGenerated, p.findingAt(found.object, found.at, found.secret, found.message()))
	if c := conditions.Of(p.Object).Get(ValidPayload); c.Open() {
		fault.Condition = c
	} else {
		fault.Condition.Changed = c.Changed
	}

	// Waiting does not repair an invalid configuration.
	if found.reason != "InvalidConfig" {
		fault.Limit = health.PayloadLimit
	}
	return []health.Fault{fault}
}

// payloadFault says why the ignition server has not generated a payload.
type payloadFault struct {
	object *model.Object
	at     model.Value
	// secret names the token secret, "" when the hash is not certain.
	hash, secret  string
	reason, words string
}

func (f *payloadFault) message() string {
	return fmt.Sprintf("payload %s is not generated (%s: %s): machines cannot boot with it", f.hash, cmp.Or(f.reason, "no reason yet"), Quoted(f.words))
}

// ungeneratedPayload asks the token secret, and else the condition. It is nil if neither has a fault.
func ungeneratedPayload(p *Pool) (fault *payloadFault, unknown bool) {
	if p.EffectiveHash == "" {
		return invalidPayload(p), false
	}

	token, there := p.Secret(TokenSecret, p.EffectiveHash)
	if there {
		switch reason, _ := payload.Text(token.Object, "reason"); reason {
		case "InvalidConfig", "CloudConfigPending":
			words, _ := payload.Text(token.Object, "message")
			return &payloadFault{token.Object, token.Object.Get("data", "reason"), p.EffectiveHash, token.Name, reason, mask.Message(words)}, false
		case "AsExpected":
			return nil, false
		}
	}

	// While the operator keeps an older payload than it would make now, the condition may speak of
	// one that is never made; the same goes for a token secret that is still to come.
	switch p.State {
	case ManagementDrift, CompletedDrift:
		return nil, false
	case ContinuedRollout, AdoptedRollout, Undetermined:
		return invalidPayload(p), false
	}

	c, ok := p.Current(ValidPayload)
	absent := c.Reason == "NotFound" || c.Reason == "FailedToGet"
	// Older ignition servers record no status, so a ready pool proves more than the condition.
	unrecorded := !c.False() && c.Reason == ""
	served := unrecorded && conditions.HasReadyNodes(p.Object, p.Rollout.Desired, p.Rollout.Available)
	switch {
	case !ok:
		_, old := p.Conditions.Get(ValidPayload)
		return nil, old || len(p.Conditions) == 0
	case c.True(), absent && !there, served:
		return nil, false
	}
	return &payloadFault{p.Object, c.Value, p.EffectiveHash, SecretName(TokenSecret, p.Name, p.EffectiveHash), c.Reason, c.Message}, false
}

// invalidPayload finds a rejected payload whose hash is not certain.
func invalidPayload(p *Pool) *payloadFault {
	if c, invalid := p.InvalidPayload(); invalid {
		return &payloadFault{p.Object, c.Value, "for the current configuration", "", c.Reason, c.Message}
	}
	return nil
}
