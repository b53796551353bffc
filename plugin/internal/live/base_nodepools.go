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

// deployedOfNodePools reads what shows the deployed state of NodePools where their specs do not.
// A refusal is no problem of the whole base: it makes only those verdicts unknown that need the object.
func deployedOfNodePools(ctx context.Context, c *source.Cluster, desired *model.Snapshot, r *source.Reading) ([]*model.Object, error) {
	if len(r.Objects(nodepool.NodePoolKind)) == 0 {
		return nil, nil
	}

	base := r.Snapshot()
	templates, err := Objects(ctx, c, heldTemplates(base))
	if err != nil {
		return nil, err
	}

	keys, err := sshConfigs(ctx, c, planesWithSSHKey(desired, base))
	if err != nil {
		return nil, err
	}
	return append(templates, keys...), nil
}

// heldTemplates lists the machine templates of the pools that the operator may have left behind their specs.
func heldTemplates(base *model.Snapshot) []model.Reference {
	var refs []model.Reference
	for _, p := range nodepool.NewFleet(base, nodepool.Parameters{}).Pools() {
		if p.Workload == nil || !mayBeHeld(p) {
			continue
		}

		workload := p.Workload.Object
		kind := model.RefKind(workload.Follow("spec.template.spec.infrastructureRef"))
		refs = append(refs, model.Reference{GroupKind: kind, Namespace: workload.Namespace, Name: p.Workload.Template})
	}
	return refs
}

func mayBeHeld(p *nodepool.Pool) bool {
	if _, blocked := p.Blocked(); blocked || p.Object.Find("spec", "pausedUntil").Exists() {
		return true
	}

	stops := reconcile.Stops(reconcile.Input{Pool: p.Object, Cluster: p.HostedCluster, Places: []*model.Snapshot{p.Snapshot}})
	return len(stops) > 0
}

// planesWithSSHKey lists the control-plane namespaces of the HostedClusters whose SSH key is in the input.
func planesWithSSHKey(desired, base *model.Snapshot) []string {
	var planes []string
	for _, hc := range slices.Concat(base.List(nodepool.HostedClusterKind, ""), desired.List(nodepool.HostedClusterKind, "")) {
		if _, found := desired.Get(nodepool.SecretKind, hc.Namespace, hc.Follow("spec.sshKey.name").Text()); found {
			planes = append(planes, nodepool.ControlPlaneNamespace(hc.Namespace, hc.Name))
		}
	}
	return lists.Set(planes)
}

// sshConfigs reads the control planes' copies of their public keys. The role may list ConfigMaps, but not get one.
func sshConfigs(ctx context.Context, c *source.Cluster, planes []string) ([]*model.Object, error) {
	if len(planes) == 0 {
		return nil, nil
	}

	resource := source.ConfigMapResource()
	resource.Labels = hosted.CoreConfigSelector
	r, err := c.List(ctx, []source.Listing{{Resource: resource, Namespaces: planes}})
	if err != nil {
		return nil, err
	}
	return lists.Filter(r.Objects(nodepool.ConfigMapKind), func(o *model.Object) bool { return o.Name == hosted.SSHConfigMap }), nil
}

// holdsSSHKey is false for a hidden key, which would make every check of a folder of Secrets unknown.
func holdsSSHKey(o *model.Object) bool {
	return o.GroupKind() == nodepool.SecretKind && hosted.ShowsSSHKey(o)
}
