package hazards

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// content is something whose hash a token secret records.
type content struct {
	key, what string
	name      func(payload.Cluster) string
	// counts tells whether the content takes part in the pool's hashes.
	counts func(*model.Object) bool
	hash   func(name string) (hash string, o *model.Object, ok bool)
}

// checkContent compares the content of now with the hash in the effective token
// secret.
func checkContent(p *nodepool.Pool, out *model.Sink, c content) {
	if p.Ended() || p.EffectiveHash == "" {
		return
	}
	if p.HostedCluster == nil {
		if p.Params.Payloads {
			out.Skip(lackCluster(p))
		}
		return
	}

	name := c.name(payload.NewCluster(p.HostedCluster))
	if name == "" {
		return
	}

	s, ok := p.Secret(nodepool.TokenSecret, p.EffectiveHash)
	if !ok {
		skipPayloads(p, out)
		return
	}

	recorded, readable := payload.Text(s.Object, c.key)
	hasRecord := readable && isHash(recorded)
	present, o, known := c.hash(name)
	switch {
	case !hasRecord || !known:
		skipPayloads(p, out)
	case recorded != present:
		follows := "only its name is hashed, so nothing rolls; use a new name to roll it out"
		if c.counts != nil && c.counts(p.Object) {
			follows = "this NodePool's hashes include the content, so its next change rolls the nodes"
		}
		f := finding(p, o, o.Get("metadata", "name"), "the content of "+c.what+" "+name+" has changed since payload "+p.EffectiveHash+" was generated: "+follows)
		f.Subject = s.Name
		out.Report(f)
	}
}

const (
	pullSecretHead  = "apiVersion: v1\nkind: Secret\nmetadata: {name: demo-pull-secret, namespace: clusters}\n"
	trustBundleHead = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: user-ca, namespace: clusters}\n"
)

// contentExample is a settled pool with a content of the cluster. The token
// secret records the hashes of {"auths":{"example.com":{}}} and test-ca-bundle.
func contentExample(content string) model.Example {
	return example("", sampleCluster+sampleSettled+"---\n"+content,
		"  platform: {type: Azure}\n---\n", "  additionalTrustBundle: {name: user-ca}\n  platform: {type: Azure}\n---\n",
		userDataHead, "  stringData: {pull-secret-hash: \"b6059933\", additional-trust-bundle-hash: \"196fecff\"}\n"+userDataHead)
}
