package live

import (
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// readDeployedNodePoolConfig reads the machine templates and SSH keys that NodePools really run with,
// which may differ from their specs. A forbidden read only makes some verdicts unknown.
func readDeployedNodePoolConfig(ctx context.Context, c *source.Cluster, desired *model.Snapshot, r *source.Reading) ([]*model.Object, error) {
	if len(r.Objects(model.NodePoolKind)) == 0 {
		return nil, nil
	}

	base := r.Snapshot()
	templates, err := GetObjects(ctx, c, templatesOfStalledPools(base))
	if err != nil {
		return nil, err
	}

	keys, err := sshConfigs(ctx, c, namespacesWithSSHKey(desired, base))
	if err != nil {
		return nil, err
	}
	return append(templates, keys...), nil
}

// templatesOfStalledPools lists the machine templates of the NodePools whose spec the operator may not
// have applied. A pool's Workload is its MachineDeployment or MachineSet.
func templatesOfStalledPools(base *model.Snapshot) []model.Reference {
	var refs []model.Reference
	for _, p := range nodepool.NewFleet(base, nodepool.Parameters{}).Pools() {
		if p.Workload == nil || !mayBeStalled(p) {
			continue
		}

		workload := p.Workload.Object
		kind := model.RefKind(workload.Follow("spec.template.spec.infrastructureRef"))
		refs = append(refs, model.Reference{GroupKind: kind, Namespace: workload.Namespace, Name: p.Workload.Template})
	}
	return refs
}

// mayBeStalled reports whether the operator may stop reconciling a NodePool before it applies the spec.
func mayBeStalled(p *nodepool.Pool) bool {
	if _, blocked := p.Blocked(); blocked || p.Object.Find("spec", "pausedUntil").Exists() {
		return true
	}

	reconcileFailures := reconcile.Stops(reconcile.Input{Pool: p.Object, Cluster: p.HostedCluster, Snapshots: []*model.Snapshot{p.Snapshot}})
	return len(reconcileFailures) > 0
}

// namespacesWithSSHKey lists the control-plane namespaces of the HostedClusters whose SSH key is in the input.
func namespacesWithSSHKey(desired, base *model.Snapshot) []string {
	var namespaces []string
	for _, hc := range slices.Concat(base.List(nodepool.HostedClusterKind, ""), desired.List(nodepool.HostedClusterKind, "")) {
		if _, found := desired.Get(nodepool.SecretKind, hc.Namespace, hc.Follow("spec.sshKey.name").Text()); found {
			namespaces = append(namespaces, hosted.ControlPlaneNamespace(hc.Namespace, hc.Name))
		}
	}
	return lists.SortedUnique(namespaces)
}

// sshConfigs reads the ConfigMaps in which hosted control planes keep their public SSH keys. It uses a
// list request, because this project's RBAC role has no "get" on ConfigMaps.
func sshConfigs(ctx context.Context, c *source.Cluster, namespaces []string) ([]*model.Object, error) {
	if len(namespaces) == 0 {
		return nil, nil
	}

	resource := source.ConfigMapResource()
	resource.Labels = hosted.CoreConfigSelector
	r, err := c.List(ctx, []source.Listing{{Resource: resource, Namespaces: namespaces}})
	if err != nil {
		return nil, err
	}
	return lists.Filter(r.Objects(nodepool.ConfigMapKind), func(o *model.Object) bool { return o.Name == hosted.SSHConfigMap }), nil
}

// holdsSSHKey reports whether a Secret has a readable SSH key. An encrypted one does not count, or
// every check of a folder of Secrets would be unknown.
func holdsSSHKey(o *model.Object) bool {
	return o.GroupKind() == nodepool.SecretKind && hosted.HasReadableSSHKey(o)
}
