package predict

import (
	"cmp"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// pool is a NodePool before and after the change. The base is the existing state with which the
// manifests are compared.
type pool struct {
	// after is the NodePool after the change. before is the one in the base, or nil. They are the same
	// object if the change only edits something that the pool depends on.
	after, before *model.Object
	// basePool is the existing NodePool with its conditions, Secrets and workload (MachineDeployment or MachineSet), or nil.
	basePool *nodepool.Pool
	// existenceKnown is true if the base has the pool, or proves that it is new.
	existenceKnown bool
	// cluster is the HostedCluster named after the change. storedCluster is the one named before, which
	// still applies if the API server rejects the change.
	cluster, storedCluster *cluster
	snapshots              snapshots
	// parameters has the time, which determines whether a pause has ended.
	parameters nodepool.Parameters

	// newVersion and oldVersion are the requested releases after and before the change.
	newVersion, oldVersion nodepool.Fact
	// completedVersion is the release that the pool runs. It is assumed if it comes from the spec.
	completedVersion        version.Version
	completedVersionAssumed bool
	// These limit the releases that the HyperShift operator supports. They are zero if unknown.
	oldestSupported, newestSupported version.Version
	// operator infers which generation of the HyperShift operator manages the pool.
	operator func() nodepool.Operator

	// apiRejection is why the API server rejects the manifest, or "".
	apiRejection string
	// admitted is true if the user has accepted all refusals of the pool as mistaken.
	admitted bool
	// newReconcileErrors are what the API server accepts in this change, but the operator does not.
	newReconcileErrors []reconcile.Stop
	notEvaluated       []model.NotEvaluated
}

// readCompletedVersion reads status.version or, if the base has no status, assumes the base's release.
func (p *pool) readCompletedVersion() {
	o := cmp.Or(p.before, p.after)
	if !o.Rendered() { // it comes from an API server, so it has a status
		p.completedVersion = nodepool.Version(o.Get("status", "version").Text())
	} else if p.before != nil {
		p.completedVersion = nodepool.Version(p.oldVersion.Value)
		p.completedVersionAssumed = !p.completedVersion.IsZero()
	}
}

func clusterName(o *model.Object) string { return o.Get("spec", "clusterName").Text() }

// finding returns a finding positioned at a value of the pool.
func (p *pool) finding(at model.Value, format string, args ...any) model.Finding {
	return model.Finding{
		Message: fmt.Sprintf(format, args...),
		Object:  p.after.Ref(), Field: at.Path(), Position: p.after.At(at),
	}
}

// referencedObjects returns the other objects on which the pool's verdict depends.
func (p *pool) referencedObjects() []model.Reference {
	out := []model.Reference{{GroupKind: nodepool.HostedClusterKind, Namespace: p.after.Namespace, Name: clusterName(p.after)}}
	for _, o := range []*model.Object{p.after, p.before, p.cluster.after, p.cluster.before} {
		if o != nil {
			out = append(out, kinds.NodeContent(o)...)
		}
	}
	return lists.Distinct(out)
}

// explainedBase returns the existing pool with the state of its rollout, which it computes on first use.
func (p *pool) explainedBase() *nodepool.Pool {
	if p.basePool.State == "" {
		p.basePool.Explain()
	}
	return p.basePool
}

func (p *pool) isUserProvisioned() bool { return !reconcile.ManagesMachines(p.after) }

func (p *pool) baseHasStatus() bool {
	if p.basePool == nil || p.before == nil {
		return false
	}
	return !p.before.Rendered() // Rendered means a manifest that no API server has seen
}

func (p *pool) baseIsFromCluster() bool { return p.baseHasStatus() && p.before.Origin.File == "" }
