package argocd

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// supplementSet adds digests of what an ApplicationSet's generators read, which its approval digest
// omits.
func supplementSet(r *render.Recipe, supplements map[string]string) {
	supplements["the content of its files"] = contentOfInputs(r)
	for ref, secrets := range r.Lookups() {
		if ref == render.ClusterSecrets {
			supplements["the list of its clusters"] = metadataOfClusters(secrets)
		}
	}
}

func contentOfInputs(r *render.Recipe) string {
	g := r.Graph
	var parts []string
	for _, name := range lists.SortedUnique(r.Inputs()) {
		if !g.IsApproval(g.Tree, name) {
			parts = append(parts, name, g.Tree.ID(name))
		}
	}
	return manifest.Hash(parts...)
}

// metadataOfClusters covers what generators take from cluster Secrets, but none of their data.
func metadataOfClusters(secrets []*render.Object) string {
	var parts []string
	for _, secret := range secrets {
		metadata := secret.Find("metadata")
		parts = append(parts, secret.Name+secret.Public(metadata.Find("labels"))+secret.Public(metadata.Find("annotations"), model.LastApplied))
	}
	return manifest.Hash(lists.SortedUnique(parts)...)
}
