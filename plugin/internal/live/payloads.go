package live

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Payloads reads the full ignition Secrets of the payloads that each NodePool is rolling to, last
// completed or maintains, and its trust bundle.
func Payloads(ctx context.Context, c *source.Cluster, nodePools []*nodepool.Pool) ([]*model.Object, error) {
	return readEach(ctx, wantedPayloads(nodePools), func(ctx context.Context, w wantedPayload) (*model.Object, bool, error) {
		return c.Get(ctx, w.Resource, w.namespace, w.name)
	})
}

// wantedPayload is an object to read in full.
type wantedPayload struct {
	source.Resource
	namespace, name string
}

type wantedKey struct{ kind, namespace, name string }

func wantedPayloads(nodePools []*nodepool.Pool) []wantedPayload {
	var out []wantedPayload
	seen := map[wantedKey]bool{}
	want := func(r source.Resource, namespace, name string) {
		if key := (wantedKey{r.Kind, namespace, name}); name != "" && !seen[key] {
			seen[key] = true
			out = append(out, wantedPayload{r, namespace, name})
		}
	}
	for _, p := range nodePools {
		used := []string{p.Hashes.Deployed.Value, p.Hashes.Completed.Value, p.EffectiveHash}
		for _, s := range p.Secrets {
			if s.Hash != "" && slices.Contains(used, s.Hash) {
				want(source.SecretResource(), p.ControlPlaneNamespace, s.Name)
			}
		}
		if p.HostedCluster != nil {
			want(source.ConfigMapResource(), p.Namespace, payload.NewCluster(p.HostedCluster).TrustBundle())
		}
	}
	return out
}
