package hazards

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

var tokenMissing = checks.Rule[*nodepool.Pool]{Meta: checks.Meta{
	ID: "nodepool/token-missing", Severity: checks.Error,
	Title:  "The token secret of the payload in use does not exist",
	Why:    "The ignition server identifies a payload by its token secret. Without it every new machine gets HTTP 511 and never joins.",
	Fix:    "Check why the operator does not create it: a failing condition, a pause, or missing permissions. The next reconcile recreates a deleted secret of the effective payload.",
	Source: "NodePool Rollout State Machine, resolveEffectiveHash",
	CEL:    celDeleted("token"),
	Fails:  example("", sampleSettled, "name: token-workers-c3481e6f", "name: token-workers-00000000"),
	Passes: example("", sampleSettled),
}, Check: unlessEnded(func(p *nodepool.Pool, out *checks.Sink) {
	for _, hash := range missingTokens(p) {
		f := finding(p, p.Object, p.Object.Value, tokenMessage(p, hash))
		if w := p.Workload; w != nil && w.Hash == hash {
			f = finding(p, w.Object, workloadUser(w).at, f.Message)
		}
		f.Subject = nodepool.SecretName(nodepool.TokenSecret, p.Name, hash)
		out.Report(f)
	}
	if !p.Has.Secrets && len(tokensNotSeen(p)) > 0 {
		out.Skip(lackSecrets(p))
	}
})}

func tokenMessage(p *nodepool.Pool, hash string) string {
	if w := p.Workload; w != nil && w.Hash == hash {
		return "the workload boots machines with hash " + hash + ", whose token secret does not exist: the ignition server answers them with 511"
	}
	return "token secret " + nodepool.SecretName(nodepool.TokenSecret, p.Name, hash) + " does not exist: the ignition server answers 511 to machines that boot with this payload"
}

// missingTokens are the hashes whose token secret is needed, and known not to exist.
func missingTokens(p *nodepool.Pool) []string {
	if !p.Has.Secrets {
		return nil
	}
	return tokensNotSeen(p)
}

func tokensNotSeen(p *nodepool.Pool) []string {
	return lists.Filter(tokensNeeded(p), func(hash string) bool {
		_, seen := p.Snapshot.Get(nodepool.SecretKind, p.ControlPlaneNamespace, nodepool.SecretName(nodepool.TokenSecret, p.Name, hash))
		return !seen
	})
}

// tokensNeeded lists the deployed hash, and the effective one where no pass
// would make its token.
func tokensNeeded(p *nodepool.Pool) []string {
	var out []string
	if d := p.Evidence.Hashes.Deployed; d.Set() {
		out = append(out, d.Value)
	}
	for _, v := range p.Verdicts {
		if v.Role == nodepool.TokenSecret && v.Fate == nodepool.Missing && v.Hash == p.EffectiveHash && !slices.Contains(out, v.Hash) {
			out = append(out, v.Hash)
		}
	}
	return out
}
