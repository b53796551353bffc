package nodepool

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// payloadFaults returns a fault if the ignition server has not generated the payload that new machines
// boot with.
func payloadFaults(p *Pool) []health.Fault {
	const rule = "nodepool/payload-not-generated"

	status, failure := checkPayloadGeneration(p)
	if status == payloadUnverifiable {
		return []health.Fault{p.unverifiableFault(rule)}
	}
	if status == noPayloadFailure {
		return nil
	}

	fault := p.bootFault(rule, "PayloadNotGenerated", fix.PayloadNotGenerated, p.findingAt(failure.object, failure.at, failure.secretName, failure.message()))
	// Prefer the pool's own condition if it shows a problem.
	if condition := conditions.Of(p.Object).Get(ValidPayload); condition.Open() { // Open means abnormal
		fault.Condition = condition
	} else {
		fault.Condition.Changed = condition.Changed
	}

	if failure.reason == "" {
		fault.Remedy = "the ignition server has reported nothing about the payload, so read its log: kubectl logs deployment/ignition-server -n " + p.ControlPlaneNamespace
		fault.Finding.Fix = &model.Fix{Description: fault.Remedy}
	}

	// Waiting does not repair an invalid configuration.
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
	hash, secretName string
	reason, detail   string
}

func (f payloadFailure) message() string {
	return fmt.Sprintf("the ignition server has not generated the payload %s (%s: %s), so new machines cannot boot", f.hash, cmp.Or(f.reason, "no reason yet"), Quoted(f.detail))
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
				hash: p.EffectiveHash, secretName: token.Name,
				reason: reason, detail: mask.Message(detail),
			}
		case "AsExpected":
			return noPayloadFailure, payloadFailure{}
		}
	}

	switch p.State {
	case ManagementDrift, CompletedDrift: // no rollout is requested, so no machine needs the newest payload
		return noPayloadFailure, payloadFailure{}
	case ContinuedRollout, AdoptedRollout, Undetermined: // the rollout may be to an older payload
		return checkOnlyForInvalidConfig(p)
	}
	return checkPayloadCondition(p, tokenExists)
}

// checkPayloadCondition reads ValidGeneratedPayload, once that is known to be about the effective payload.
func checkPayloadCondition(p *Pool, tokenExists bool) (payloadStatus, payloadFailure) {
	condition, isCurrent := p.Current(ValidPayload)
	if !isCurrent {
		if _, isStale := p.Conditions.Get(ValidPayload); isStale || len(p.Conditions) == 0 {
			return payloadUnverifiable, payloadFailure{}
		}
		return noPayloadFailure, payloadFailure{}
	}

	// Another rule reports a missing token.
	onlyLacksToken := !tokenExists && (condition.Reason == "NotFound" || condition.Reason == "FailedToGet")
	// Older ignition servers record no status, so a node with the payload proves more than the condition.
	noStatusRecorded := !condition.False() && condition.Reason == ""
	servedToReadyNodes := noStatusRecorded && anyNodeHasEffectivePayload(p)
	if condition.True() || onlyLacksToken || servedToReadyNodes {
		return noPayloadFailure, payloadFailure{}
	}
	return payloadFailed, payloadFailure{
		object: p.Object, at: condition.Value,
		hash: p.EffectiveHash, secretName: SecretName(TokenSecret, p.Name, p.EffectiveHash),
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
		hash:   "for the NodePool's current spec",
		reason: condition.Reason, detail: condition.Message,
	}
}

// anyNodeHasEffectivePayload reports whether a node proves that the ignition server has served the
// effective payload. During a rollout, the ready nodes may all have the previous one.
func anyNodeHasEffectivePayload(p *Pool) bool {
	rollout := p.Rollout
	if completed := p.Hashes.Completed; !completed.Set() || completed.Is(p.EffectiveHash) {
		return conditions.HasReadyNodes(p.Object, rollout.Desired, rollout.Available)
	}

	userData := SecretName(UserDataSecret, p.Name, p.EffectiveHash)
	switch {
	case slices.ContainsFunc(p.Machines, func(m *Machine) bool { return m.Node != "" && m.Reference == userData }):
		return true
	case p.Hashes.Deployed.Set() && !p.Hashes.Deployed.Is(p.EffectiveHash):
		return false // the counters below describe the rollout of another payload
	case rollout.Complete == Yes:
		return true
	case p.UpgradeType == "InPlace":
		_, updated, _ := p.inPlaceProgress()
		return updated > 0
	case rollout.Available == nil || !bothCounted(rollout.Total, rollout.Updated):
		return false
	}
	// If 3 machines are available and only 2 are outdated, an updated one has booted.
	outdated := *rollout.Total - *rollout.Updated
	return *rollout.Available > outdated
}
