package onboard

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

// saveCRDsNote is for a repository whose settings name no CRDs.
const saveCRDsNote = "To validate the templates of your providers, the gate needs their CRDs. Save the CRDs of the management cluster with " +
	"`kubectl get crds -l cluster.x-k8s.io/provider -o yaml > " + savedCRDs + "`, and add `crds: [" + savedCRDs + "]` to the settings."

// usesProviders reports whether any pool belongs to Cluster API. NodePools need no CRDs.
func (s Survey) usesProviders() bool {
	for _, m := range s.ManagementClusters {
		if slices.ContainsFunc(m.Pools, func(p Pool) bool { return p.Kind != "NodePool" }) {
			return true
		}
	}
	return false
}

// crdsNote warns if Flux would apply the saved CRDs, and prune them with the file.
func (s Survey) crdsNote() string {
	if slices.ContainsFunc(s.units, func(u *render.Unit) bool { return u.WouldPickUp(savedCRDs) }) {
		return saveCRDsNote + " Flux must not apply the saved file, so init --write lists the file in .sourceignore."
	}
	return saveCRDsNote
}

const savedCRDs = ".rollout-pin-crds.yaml"
