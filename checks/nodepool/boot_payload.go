package nodepool

import (
	"cmp"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// payloadFaults returns a fault if HyperShift's ignition server has not generated the payload, the
// configuration that new machines download when they boot. It reports that in the payload's token Secret:
//
//	data:
//	  reason: InvalidConfig  # decoded; AsExpected after a success
//	  message: ...
func payloadFaults(p *Pool) []health.Fault {
	const rule = "nodepool/payload-not-generated"

	status, failure := checkPayloadGeneration(p)
	if status == payloadUnverifiable {
		return []health.Fault{p.unverifiableFault(rule)}
	}
	if status == noPayloadFailure {
		return nil
	}

	fault := p.bootFault(rule, "PayloadNotGenerated", fix.PayloadNotGenerated, p.FindingAt(failure.object, failure.at, failure.secretName, failure.message()))
	// Quote the NodePool's own condition if it shows a problem. Otherwise take only its lastTransitionTime.
	condition := conditions.Of(p.Object).Get(ValidPayload)
	if conditions.IsAbnormal(condition) { // It shows a problem.
		fault.Condition = condition
	} else {
		fault.Condition.Changed = condition.Changed
	}

	if failure.reason == "" {
		fault.Remedy = "the ignition server has reported nothing about the payload, so read its log: " +
			shell.Command("kubectl logs deployment/ignition-server -n %s", p.ControlPlaneNamespace) + model.ContextFlag(p.Object)
	}
	if kind := failure.mismatchedContent(); kind != nil {
		fault.Remedy = p.hashMismatchRemedy(kind, failure.secretName)
	}
	fault.Finding.Fix = &model.Fix{Description: fault.Remedy}

	// Give the server time before the pool counts as stuck. Waiting does not repair an invalid configuration.
	if failure.reason != "InvalidConfig" {
		fault.Limit = health.PayloadLimit
	}
	return []health.Fault{fault}
}

// payloadStatus is what the objects show of the ignition server's attempt to generate a payload.
type payloadStatus int

const (
	noPayloadFailure    payloadStatus = iota
	payloadFailed                     // comes with a payloadFailure
	payloadUnverifiable               // the pool's conditions are stale or missing
)

// payloadFailure says why the ignition server has not generated a payload.
type payloadFailure struct {
	object *model.Object
	at     model.Value
	// secretName names the token Secret. It is empty if the hash is not certain.
	secretName string
	// label follows "the payload" in the message. It is the hash, if that is certain.
	label          string
	reason, detail string
}

func (f payloadFailure) message() string {
	return fmt.Sprintf("the ignition server has not generated the payload %s (%s: %s), so new machines cannot boot", f.label, cmp.Or(f.reason, "no reason yet"), Quoted(f.detail))
}

// checkPayloadGeneration checks the effective payload, whose Secrets the operator maintains. The ignition
// server writes its result to that payload's token Secret, which is therefore the best source.
//
// The NodePool's condition ValidGeneratedPayload is about the newest payload, which can be another one.
// After an upgrade that changes only the HAProxy image, an operator may keep the old payload. It never
// creates a token for the new one, so the condition says NotFound although machines boot normally.
func checkPayloadGeneration(p *Pool) (payloadStatus, payloadFailure) {
	if p.EffectiveHash == "" { // it is unknown which payload the operator maintains
		return checkOnlyForInvalidConfig(p)
	}
	token, tokenExists := p.Secret(TokenSecret, p.EffectiveHash)
	if tokenExists {
		switch reason, _ := payload.Text(token.Object, "reason"); reason {
		case "InvalidConfig", "CloudConfigPending":
			detail, _ := payload.Text(token.Object, "message")
			return payloadFailed, payloadFailure{
				object: token.Object, at: token.Object.Get("data", "reason"),
				label: p.EffectiveHash, secretName: token.Name,
				reason: reason, detail: mask.Message(detail),
			}
		case "AsExpected":
			return noPayloadFailure, payloadFailure{}
		}
	}

	// The token shows no result, so only the condition is left. Is it about a payload that machines need?
	switch p.State {
	case ManagementDrift, CompletedDrift: // No: the newest payload differs, but nothing asks to roll it out.
		return noPayloadFailure, payloadFailure{}
	case ContinuedRollout, AdoptedRollout, Undetermined: // Perhaps not: the rollout may be to an older payload.
		return checkOnlyForInvalidConfig(p)
	}
	return checkPayloadCondition(p, tokenExists)
}

// checkPayloadCondition reads ValidGeneratedPayload, once that is known to be about the effective payload.
func checkPayloadCondition(p *Pool, tokenExists bool) (payloadStatus, payloadFailure) {
	condition, upToDate := p.Current(ValidPayload)
	if !upToDate {
		_, hasStaleCondition := p.Conditions.Get(ValidPayload)
		hasNoStatus := len(p.Conditions) == 0
		if hasStaleCondition || hasNoStatus {
			return payloadUnverifiable, payloadFailure{}
		}
		return noPayloadFailure, payloadFailure{}
	}

	// Another rule reports a missing token.
	onlyLacksToken := !tokenExists && (condition.Reason == "NotFound" || condition.Reason == "FailedToGet")
	// Older ignition servers never report a result, which leaves the condition without a reason. A node that
	// has the payload then proves that it was generated.
	noStatusRecorded := !condition.False() && condition.Reason == ""
	servedToReadyNodes := noStatusRecorded && anyNodeHasEffectivePayload(p)
	if condition.True() || onlyLacksToken || servedToReadyNodes {
		return noPayloadFailure, payloadFailure{}
	}
	return payloadFailed, payloadFailure{
		object: p.Object, at: condition.Value,
		label: p.EffectiveHash, secretName: SecretName(TokenSecret, p.Name, p.EffectiveHash),
		reason: condition.Reason, detail: condition.Message,
	}
}

// checkOnlyForInvalidConfig finds the one failure that matters whichever payload the condition is about.
func checkOnlyForInvalidConfig(p *Pool) (payloadStatus, payloadFailure) {
	condition, invalid := p.InvalidPayload()
	if !invalid {
		return noPayloadFailure, payloadFailure{}
	}
	return payloadFailed, payloadFailure{
		object: p.Object, at: condition.Value,
		label:  "for the NodePool's current spec",
		reason: condition.Reason, detail: condition.Message,
	}
}
