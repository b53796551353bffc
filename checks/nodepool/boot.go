package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const cannotDownload = ", so new machines cannot download their payload (the ignition server answers HTTP 511)"

// bootFaults returns the faults that keep new machines from booting. A machine boots with a user-data
// Secret, whose token the ignition server checks against a token Secret before it serves the payload.
// Both Secrets are named after the payload's hash. Package hazards has a rule for each fault.
func bootFaults(p *Pool) []health.Fault {
	if p.IsDeletingOrUnsupported() {
		return nil
	}
	return slices.Concat(payloadFaults(p), missingUserDataFaults(p), missingTokenFaults(p), staleBearerFaults(p))
}

func (p *Pool) bootFault(rule, reason, remedy string, finding model.Finding) health.Fault {
	return health.Fault{
		Step:      health.ServePayload,
		Object:    p.Object,
		Condition: health.Condition{Reason: reason, Message: finding.Message},
		Remedy:    remedy,
		Rule:      rule,
		Finding:   &finding,
	}
}

// unverifiableFault returns an advisory fault without a finding, for a problem that the input can neither
// prove nor exclude.
func (p *Pool) unverifiableFault(rule string) health.Fault {
	return health.Fault{Step: health.ServePayload, Object: p.Object, Rule: rule, Advisory: true}
}

// FindingAt returns a finding about the pool, positioned at a value in one of its objects.
func (p *Pool) FindingAt(o *model.Object, at model.Value, subject, message string) model.Finding {
	f := model.Finding{Object: p.Object.Ref(), Subject: subject, Message: message, Position: o.At(at)}
	if o == p.Object {
		f.Field = at.Path()
	}
	return f
}

// missingTokenFaults returns a fault for each token Secret that machines need and that does not exist.
func missingTokenFaults(p *Pool) []health.Fault {
	const rule = "nodepool/token-missing"

	var faults []health.Fault
	for _, hash := range neededTokenHashes(p) {
		name := SecretName(TokenSecret, p.Name, hash)
		if _, exists := p.Snapshot.Get(SecretKind, p.ControlPlaneNamespace, name); exists {
			continue
		}
		// Without a complete list of Secrets, the token may exist although the input lacks it.
		if !p.inputHasAllSecrets() {
			return []health.Fault{p.unverifiableFault(rule)}
		}

		f := p.FindingAt(p.Object, p.Object.Value, name,
			"token Secret "+name+" does not exist"+cannotDownload)
		if w := p.Workload; w != nil && w.Hash == hash {
			f = p.FindingAt(w.Object, workloadUser(w).at, name,
				"the machines of "+p.WorkloadName()+" need token Secret "+name+", which does not exist"+cannotDownload)
		}
		faults = append(faults, p.bootFault(rule, "SecretMissing", fix.TokenMissing, f))
	}
	return faults
}

// neededTokenHashes returns the payload hashes that need a token Secret: the one that the workload
// references and, if no reconcile will create its token, the one that the operator maintains.
func neededTokenHashes(p *Pool) []string {
	var out []string
	if d := p.Evidence.Hashes.Deployed; d.Set() {
		out = append(out, d.Value)
	}
	if p.Paused() {
		return out // no machine gets another payload before the pause ends
	}

	for _, v := range p.Verdicts {
		missingToken := v.Role == TokenSecret && v.Fate == Missing // absent, and no reconcile will create it
		if !missingToken || v.Hash != p.EffectiveHash {
			continue
		}
		if !slices.Contains(out, v.Hash) {
			out = append(out, v.Hash)
		}
	}
	return out
}

// staleBearerFaults returns a fault for each user-data Secret whose token the ignition server no longer
// accepts.
func staleBearerFaults(p *Pool) []health.Fault {
	var faults []health.Fault
	for _, u := range p.UserData() {
		if u.State != payload.Readable || u.Bearer != payload.BearerStale {
			continue
		}

		s := u.Secret
		f := p.FindingAt(s.Object, s.Object.Get("metadata", "name"), s.Name,
			"the token in Secret "+s.Name+" is too old"+cannotDownload)
		faults = append(faults, p.bootFault("nodepool/bearer-stale", "TokenStale", fix.BearerStale, f))
	}
	return faults
}
