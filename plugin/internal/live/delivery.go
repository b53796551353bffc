package live

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/synced"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// SyncStatus lists the Flux and Argo CD objects that show which commit is applied. If a cluster-wide
// list is forbidden, it tries the tools' usual namespaces.
func SyncStatus(ctx context.Context, c *source.Cluster, fluxNamespaces []string) (*source.Reading, error) {
	if len(fluxNamespaces) == 0 {
		fluxNamespaces = []string{"flux-system"}
	}
	var out []source.Listing
	for name, kind := range synced.Kinds() {
		l := source.Listing{Resource: source.Resource{Group: kind.Group, Kind: kind.Kind, Name: name, Optional: true}, Otherwise: fluxNamespaces}
		if kind.Kind == "Application" {
			l.Otherwise = []string{"argocd", "openshift-gitops"}
		}
		out = append(out, l)
	}
	return c.List(ctx, out)
}

// Prunable lists the metadata of all clusters, pools and classes. A refusal is an error.
func Prunable(ctx context.Context, cluster *source.Cluster) ([]*model.Object, error) {
	var wanted []source.Listing
	seen := map[string]bool{}
	for _, r := range source.CheckResources() {
		prunable := r.Name == "*" || r.GroupKind() == model.ClusterClassKind || kinds.OwnsMachines(r.GroupKind()) && r.Kind != "Machine"
		if r.List && prunable && !seen[r.String()] {
			seen[r.String()] = true
			r.Metadata, r.Primary, r.Optional = true, true, true
			wanted = append(wanted, source.Listing{Resource: r})
		}
	}
	reading, err := cluster.List(ctx, wanted)
	if err != nil {
		return nil, err
	}
	return reading.Snapshot().All(), nil
}
