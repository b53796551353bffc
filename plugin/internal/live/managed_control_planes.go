package live

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

const managedControlPlaneEvidence = "managed-control-planes"

// IsManagedControlPlaneRefusal reports whether the user may not get a control plane of AKS, GKE or OKE.
// A role that is written for other pools may lack that permission, so this must not fail a command.
func IsManagedControlPlaneRefusal(p model.Problem) bool {
	return p.Evidence == managedControlPlaneEvidence
}

// listWithManagedControlPlanes runs the listings, and adds the control planes of the AKS, GKE and OKE
// Clusters among the results. Those are in the infrastructure group, where our roles allow get but not list.
func listWithManagedControlPlanes(ctx context.Context, c *source.Cluster, wanted []source.Listing) (*source.Reading, error) {
	r, err := c.List(ctx, wanted)
	if err != nil {
		return nil, err
	}

	var refs []model.Reference
	for _, cluster := range r.Objects(model.ClusterKind) {
		ref := cluster.Find("spec", "controlPlaneRef")
		if gk, name := model.RefKind(ref), ref.Find("name").Text(); gk.Group == wellknown.InfrastructureGroup && name != "" {
			refs = append(refs, model.Reference{GroupKind: gk, Namespace: cluster.Namespace, Name: name})
		}
	}
	controlPlanes, err := c.FollowAll(ctx, lists.Distinct(refs), managedControlPlaneEvidence)
	if err != nil {
		return nil, err
	}
	r.Add(controlPlanes)
	return r, nil
}
