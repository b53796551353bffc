package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
)

// hashedContent describes an object that the HostedCluster references, such as its pull secret, and
// whose content hash the token Secret records under key.
type hashedContent struct {
	key, description string
	nameIn           func(payload.Cluster) string
	// affectsPoolHash reports whether a NodePool's hashes cover the content. It may be nil.
	affectsPoolHash func(*model.Object) bool
	hash            func(name string) (hash string, o *model.Object, ok bool)
	// mayBeSynced is true for a pull secret that HyperShift may copy to the existing nodes.
	mayBeSynced bool
}

// checkContent reports a finding if the content has changed since the operator generated the effective
// payload (the ignition configuration whose Secrets it maintains).
func checkContent(p *nodepool.Pool, out *model.Sink, content hashedContent) {
	if p.Ended() || p.EffectiveHash == "" {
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

const (
	pullSecretHead  = "apiVersion: v1\nkind: Secret\nmetadata: {name: demo-pull-secret, namespace: clusters}\n"
	trustBundleHead = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: user-ca, namespace: clusters}\n"
)

// contentExample returns an example of an idle pool with the given pull secret or trust bundle. Its
// token Secret records the hashes of {"auths":{"example.com":{}}} and test-ca-bundle.
func contentExample(content string) model.Example {
	return example("", sampleCluster+sampleSettled+"---\n"+content,
		"  platform: {type: Azure}\n---\n", "  additionalTrustBundle: {name: user-ca}\n  platform: {type: Azure}\n---\n",
		userDataItemStart, "  stringData: {pull-secret-hash: \"b6059933\", additional-trust-bundle-hash: \"196fecff\"}\n"+userDataItemStart)
}
