package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/content"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

// hashedContent describes the HostedCluster's pull secret or trust bundle. HyperShift rolls
// nodes only if the name of such an object changes, so a user who rotates a certificate in place leaves
// them with the old one. That can be detected, because the pool's token Secret has a hash of the content.
type hashedContent struct {
	kind *content.Kind
	// mayBeSynced is true for a pull secret that HyperShift may copy to the existing nodes.
	mayBeSynced bool
}

// checkContent reports a finding if the content has changed since the operator generated the effective
// payload (the ignition configuration whose Secrets it maintains).
func checkContent(p *nodepool.Pool, out *model.Sink, hashed hashedContent) {
	if p.IsDeletingOrUnsupported() || p.EffectiveHash == "" {
		return
	}
	if p.HostedCluster == nil {
		if p.Params.Payloads { // the user passed --payloads
			out.Skip(missingCluster(p))
		}
		return
	}

	name := hashed.kind.NameIn(payload.NewCluster(p.HostedCluster))
	if name == "" {
		return
	}

	token, ok := p.Secret(nodepool.TokenSecret, p.EffectiveHash)
	if !ok {
		noteMissingPayloads(p, out)
		return
	}

	switch state, o := hashed.kind.Compare(p.Snapshot, p.HostedCluster, token.Object); state {
	case content.Unknown:
		noteMissingPayloads(p, out)
	case content.Unchanged:
	case content.Edited:
		consequence := "HyperShift compares only the name, so existing nodes keep the old content. " +
			"To roll out the new content, give it a new name and set that name in the HostedCluster, which rolls every NodePool of the cluster"
		var fix *model.Fix // nil selects the rule's advice
		if hashed.mayBeSynced {
			consequence = "Existing nodes may already receive the new content, but with older releases they keep the old content"
			fix = &model.Fix{Description: hosted.CheckPullSecretOnNode}
		}
		f := newFinding(p, o, o.Get("metadata", "name"), "the content of "+hashed.kind.Noun+" "+name+" has changed since the nodes' payload "+p.EffectiveHash+
			" was generated, so new machines cannot boot once the ignition server has restarted. "+consequence)
		f.Subject = token.Name
		f.Fix = fix
		out.Report(f)
	}
}
