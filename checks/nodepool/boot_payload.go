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

	failure, unknown := findPayloadFailure(p)
	if unknown {
		return []health.Fault{p.unverifiableFault(rule)}
	}
	if failure == nil {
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

// payloadFailure says why the ignition server has not generated a payload.
type payloadFailure struct {
	object *model.Object
	at     model.Value
	// secretName names the token Secret. It is empty if the hash is not certain.
	hash, secretName string
	reason, detail   string
}

func (f *payloadFailure) message() string {
	return fmt.Sprintf("the ignition server has not generated the payload %s (%s: %s), so new machines cannot boot", f.hash, cmp.Or(f.reason, "no reason yet"), Quoted(f.detail))
}

// findPayloadFailure looks for a failure of the effective payload (whose Secrets the operator
// maintains): first in the status that the ignition server writes to the token Secret, and then in the
// pool's ValidGeneratedPayload condition. unknown is true if the pool's conditions are stale or
// missing.
func findPayloadFailure(p *Pool) (failure *payloadFailure, unknown bool) {
	if p.EffectiveHash == "" { // it is unknown which payload the operator maintains
		return invalidPayloadFailure(p), false
	}

	token, tokenExists := p.Secret(TokenSecret, p.EffectiveHash)
	if tokenExists {
		switch reason, _ := payload.Text(token.Object, "reason"); reason {
		case "InvalidConfig", "CloudConfigPending":
			detail, _ := payload.Text(token.Object, "message")
			return &payloadFailure{token.Object, token.Object.Get("data", "reason"), p.EffectiveHash, token.Name, reason, mask.Message(detail)}, false
		case "AsExpected":
			return nil, false
		}
	}

	// In these states the operator may maintain an older payload than it would generate now. The
	// condition may then refer to a payload that is never generated, or whose token Secret does not
	// exist yet.
	switch p.State {
	case ManagementDrift, CompletedDrift: // no rollout is requested, so no machine needs the newer payload
		return nil, false
	case ContinuedRollout, AdoptedRollout, Undetermined: // only an invalid configuration is a certain failure
		return invalidPayloadFailure(p), false
	}

	condition, isCurrent := p.Current(ValidPayload)
	tokenNotFound := condition.Reason == "NotFound" || condition.Reason == "FailedToGet"
	// Older ignition servers record no status, so a node with the payload proves more than the condition.
	noStatusRecorded := !condition.False() && condition.Reason == ""
	servedToReadyNodes := noStatusRecorded && anyNodeHasEffectivePayload(p)
	switch {
	case !isCurrent:
		_, isStale := p.Conditions.Get(ValidPayload)
		return nil, isStale || len(p.Conditions) == 0
	case condition.True(), tokenNotFound && !tokenExists, servedToReadyNodes:
		return nil, false
	}
	return &payloadFailure{p.Object, condition.Value, p.EffectiveHash, SecretName(TokenSecret, p.Name, p.EffectiveHash), condition.Reason, condition.Message}, false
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
	outdated := *rollout.Total - *rollout.Updated
	return *rollout.Available > outdated
}

// invalidPayloadFailure returns the failure of a payload that was rejected as invalid and whose hash is
// not certain, or nil.
func invalidPayloadFailure(p *Pool) *payloadFailure {
	if condition, invalid := p.InvalidPayload(); invalid {
		return &payloadFailure{p.Object, condition.Value, "for the NodePool's current spec", "", condition.Reason, condition.Message}
	}
	return nil
}
