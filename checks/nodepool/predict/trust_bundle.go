package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// bundleEffects returns the effects of new certificates in a ConfigMap of unchanged name. They roll
// nodes only if the operator hashes contents.
func (p *pool) bundleEffects() []effect {
	if !nodepool.ContentCounts(p.before) {
		return nil
	}

	var out []effect
	for _, name := range trustBundleNames(p.cluster.after) {
		now, before := p.snapshots.afterAndBefore(nodepool.ConfigMapKind, p.after.Namespace, name)
		if dataDiffers(now, before, "ca-bundle.crt") {
			out = append(out, effect{rolls: nodepool.Yes, edits: editAt(now, now.Get("data", "ca-bundle.crt")), reason: trustBundleEdited.With(name)})
		}
	}
	return out
}

func trustBundleNames(hc *model.Object) []string {
	var out []string
	for _, path := range [][]string{{"additionalTrustBundle", "name"}, {"configuration", "proxy", "trustedCA", "name"}} {
		if hc != nil {
			out = append(out, hc.Get("spec").Get(path...).Text())
		}
	}
	return out
}
