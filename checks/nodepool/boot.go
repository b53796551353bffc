package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// bootFaults keep new machines from booting. Each has a rule in package hazards.
func bootFaults(p *Pool) []health.Fault {
	if p.Ended() {
		return nil
	}
	return slices.Concat(payloadFaults(p), userDataFaults(p), tokenFaults(p), bearerFaults(p))
}

func (p *Pool) bootFault(rule, reason, remedy string, f model.Finding) health.Fault {
	return health.Fault{
		Step:      health.ServePayload,
		Object:    p.Object,
		Condition: health.Condition{Reason: reason, Message: f.Message},
		Remedy:    remedy,
		Rule:      rule,
		Finding:   &f,
	}
}

// unprovenFault is one that the input can neither prove nor exclude.
func (p *Pool) unprovenFault(rule string) health.Fault {
	return health.Fault{Step: health.ServePayload, Object: p.Object, Rule: rule, Advisory: true}
}

// findingAt is a finding about the pool that points at a place in one of its objects.
func (p *Pool) findingAt(o *model.Object, at model.Value, subject, message string) model.Finding {
	f := model.Finding{Object: p.Object.Ref(), Subject: subject, Message: message, Position: o.At(at)}
	if o == p.Object {
		f.Field = at.Path()
	}
	return f
}

// tokenFaults are the token secrets that are needed, and do not exist.
func tokenFaults(p *Pool) []health.Fault {
	const rule = "nodepool/token-missing"

	var faults []health.Fault
	for _, hash := range tokensNeeded(p) {
		name := SecretName(TokenSecret, p.Name, hash)
		if _, exists := p.Snapshot.Get(SecretKind, p.ControlPlaneNamespace, name); exists {
			continue
		}
		if !p.Has.Secrets {
			return []health.Fault{p.unprovenFault(rule)}
		}

		f := p.findingAt(p.Object, p.Object.Value, name,
			"token secret "+name+" does not exist: the ignition server answers 511 to machines that boot with this payload")
		if w := p.Workload; w != nil && w.Hash == hash {
			f = p.findingAt(w.Object, workloadUser(w).at, name,
				"the workload boots machines with hash "+hash+", whose token secret does not exist: the ignition server answers them with 511")
		}
		faults = append(faults, p.bootFault(rule, "SecretMissing", fix.TokenMissing, f))
	}
	return faults
}

// tokensNeeded lists the deployed hash, and the effective one where no pass
// would make its token.
func tokensNeeded(p *Pool) []string {
	var out []string
	if d := p.Evidence.Hashes.Deployed; d.Set() {
		out = append(out, d.Value)
	}
	if p.Paused() {
		return out // no machine gets another payload before the pause ends
	}

	for _, v := range p.Verdicts {
		missingToken := v.Role == TokenSecret && v.Fate == Missing
		if !missingToken || v.Hash != p.EffectiveHash {
			continue
		}
		if !slices.Contains(out, v.Hash) {
			out = append(out, v.Hash)
		}
	}
	return out
}

// bearerFaults are the user-data secrets whose token the ignition server no longer accepts.
func bearerFaults(p *Pool) []health.Fault {
	var faults []health.Fault
	for _, u := range p.UserData() {
		if u.State != payload.Readable || u.Bearer != payload.BearerStale {
			continue
		}

		s := u.Secret
		f := p.findingAt(s.Object, s.Object.Get("metadata", "name"), s.Name,
			"machines that boot with "+s.Name+" send a token that is neither the current nor the previous one: the ignition server answers 511")
		faults = append(faults, p.bootFault("nodepool/bearer-stale", "TokenStale", fix.BearerStale, f))
	}
	return faults
}
