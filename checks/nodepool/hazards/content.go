package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

// hashedContent describes the HostedCluster's pull secret or trust bundle. HyperShift normally rolls
// nodes only if the name of such an object changes, so a user who rotates a certificate in place leaves
// them with the old one. That can be detected, because the pool's token Secret has a hash of the content.
type hashedContent struct {
	// key is where the token Secret has the hash, such as "pull-secret-hash".
	key string
	// description names the object in messages.
	description string
	// nameIn returns the object's name in the HostedCluster, or "".
	nameIn func(payload.Cluster) string
	// hash finds the object in the input, and hashes its present content.
	hash func(name string) (hash string, o *model.Object, ok bool)
	// affectsPoolHash reports whether a new content does roll the nodes of a NodePool. Nil means never.
	affectsPoolHash func(*model.Object) bool
	// mayBeSynced is true for a pull secret that HyperShift may copy to the existing nodes.
	mayBeSynced bool
}

// checkContent reports a finding if the content has changed since the operator generated the effective
// payload (the ignition configuration whose Secrets it maintains).
func checkContent(p *nodepool.Pool, out *model.Sink, content hashedContent) {
	if isDeletingOrUnsupported(p) || p.EffectiveHash == "" {
		return
	}
	if p.HostedCluster == nil {
		if p.Params.Payloads { // the user passed --payloads
			out.Skip(missingCluster(p))
		}
		return
	}

	name := content.nameIn(payload.NewCluster(p.HostedCluster))
	if name == "" {
		return
	}

	token, ok := p.Secret(nodepool.TokenSecret, p.EffectiveHash)
	if !ok {
		noteMissingPayloads(p, out)
		return
	}

	recorded, readable := payload.Text(token.Object, content.key)
	hasRecord := readable && isHash(recorded)
	currentHash, contentObject, known := content.hash(name)
	switch {
	case !hasRecord || !known:
		noteMissingPayloads(p, out)
	case recorded != currentHash:
		consequence := "HyperShift compares only the name, so existing nodes keep the old content. To roll out the new content, give it a new name and set that name in the HostedCluster"
		if content.affectsPoolHash != nil && content.affectsPoolHash(p.Object) {
			consequence = "For this NodePool, HyperShift compares the content too, so the next change of the content rolls the nodes"
		}
		var fix *model.Fix // nil selects the rule's advice
		if content.mayBeSynced {
			consequence = "Existing nodes may already receive the new content, but with older releases they keep the old content"
			fix = &model.Fix{Description: hosted.CheckPullSecretOnNode}
		}
		f := newFinding(p, contentObject, contentObject.Get("metadata", "name"), "the content of "+content.description+" "+name+" has changed since the nodes' payload "+p.EffectiveHash+" was generated. "+consequence)
		f.Subject = token.Name
		f.Fix = fix
		out.Report(f)
	}
}
