package live

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// BrokenTrustBundles reads the trust bundles of some pools, and returns those without certificates.
// Such a bundle fails every reconcile, and no condition shows it. One that cannot be read is left out.
func BrokenTrustBundles(ctx context.Context, c *source.Cluster, nodePools []*nodepool.Pool) []*checks.Object {
	var refs []checks.Reference
	for _, p := range nodePools {
		if p.HostedCluster == nil {
			continue
		}
		if name := payload.NewCluster(p.HostedCluster).TrustBundle(); name != "" {
			refs = append(refs, checks.Reference{GroupKind: nodepool.ConfigMapKind, Namespace: p.Namespace, Name: name})
		}
	}
	refs = lists.Distinct(refs)

	var broken []*checks.Object
	for i, read := range Causes(ctx, c, refs) {
		switch {
		case read.Err != nil, read.Refusal != "":
			continue
		case len(read.Objects) == 0:
			broken = append(broken, reconcile.NotFound(refs[i]))
		case !read.Objects[0].Find("data", "ca-bundle.crt").Present():
			broken = append(broken, read.Objects[0])
		}
	}
	return broken
}
