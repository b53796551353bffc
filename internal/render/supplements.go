package render

import (
	"maps"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Supplements has a digest for each input that Approval leaves out, by a name for the user.
// Approval cannot take them in: users have stored it, and a hook does not see them all.
func (u *Unit) Supplements() map[string]string {
	out := map[string]string{}
	maps.Copy(out, u.Unmodeled)
	if u.node == nil {
		return out
	}
	if u.Kind == manifest.ApplicationSet.Kind {
		out["the content of its files"] = u.node.contentOfInputs()
	}
	for _, l := range u.node.lookups {
		if l.ref == clusterSecrets {
			out["the list of its clusters"] = metadataOfClusters(l.found)
			continue
		}
		if l.ref.Kind != "OCIRepository" {
			continue
		}
		// These are unmodeled only until the artifact is downloaded, so they replace those entries.
		delete(out, "spec.ref.semverFilter of its OCIRepository")
		delete(out, "spec.layerSelector of its OCIRepository")
		for _, source := range l.found {
			filter, selector := source.Find("spec", "ref", "semverFilter"), source.Find("spec", "layerSelector")
			if !filter.Blank() || !selector.Blank() {
				out["the semverFilter or layerSelector of OCIRepository "+source.Name] += source.public(filter) + source.public(selector)
			}
		}
	}
	return out
}

func (n *node) contentOfInputs() string {
	var parts []string
	for _, name := range lists.Set(n.inputs) {
		if t := n.graph.Tree; !n.graph.isApproval(t, name) {
			parts = append(parts, name, t.ID(name))
		}
	}
	return manifest.Hash(parts...)
}

// metadataOfClusters covers what generators take from cluster Secrets, but none of their data.
func metadataOfClusters(secrets []provided) string {
	var parts []string
	for _, secret := range secrets {
		metadata := secret.Find("metadata")
		parts = append(parts, secret.Name+secret.public(metadata.Find("labels"))+secret.public(metadata.Find("annotations"), checks.LastApplied))
	}
	return manifest.Hash(lists.Set(parts)...)
}
