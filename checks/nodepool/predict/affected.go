package predict

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
)

// isAffectedByManifests reports whether an existing NodePool that the manifests lack depends on an object
// that they have. Applying a single ConfigMap, for example, can roll every pool that names it.
func (r *poolPairer) isAffectedByManifests(o *model.Object) bool {
	if getObject(r.snapshots.manifests, nodepool.HostedClusterKind, o.Namespace, clusterName(o)) != nil {
		return true
	}

	for _, field := range []string{"config", "tuningConfig"} {
		for _, name := range referenceNames(o.Get("spec", field)) {
			if getObject(r.snapshots.manifests, nodepool.ConfigMapKind, o.Namespace, name) != nil {
				return true
			}
		}
	}

	hc := getObject(r.snapshots.base, nodepool.HostedClusterKind, o.Namespace, clusterName(o))
	if hc != nil && getObject(r.snapshots.manifests, nodepool.SecretKind, o.Namespace, sshSecretName(hc)) != nil {
		return true
	}
	return r.changesReconcileErrors(o) || suppliesPullSecret(r.snapshots.manifests, r.basePools[namespacedName{o.Namespace, o.Name}])
}

// changesReconcileErrors reports whether the manifests break or repair the pull secret or trust bundle of a pool
// of the base.
func (r *poolPairer) changesReconcileErrors(o *model.Object) bool {
	before := reconcile.Input{Pool: o, Cluster: getObject(r.snapshots.base, nodepool.HostedClusterKind, o.Namespace, clusterName(o)), Snapshots: []*model.Snapshot{r.snapshots.base}}
	after := before
	after.Snapshots = []*model.Snapshot{r.snapshots.manifests, r.snapshots.base}
	return !slices.EqualFunc(reconcile.Stops(before), reconcile.Stops(after), func(a, b reconcile.Stop) bool { return a.Message == b.Message })
}
