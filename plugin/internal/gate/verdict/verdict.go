// Package verdict has the answer whether a pool rolls, once the rules have given it. Pools of Cluster
// API and NodePools have one form here, and Revise is the only way to change an answer.
package verdict

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// Pool says whether a change replaces the machines of one pool. The rules and the JSON report have two types
// for that: rollout.Rollout for Cluster API, and predict.Change for HyperShift. Join converts both to a Pool,
// so that the gate handles them alike, and Split converts them back.
type Pool struct {
	*rollout.Rollout
	// nodePool has what only the report of a NodePool shows. It is nil for other pools.
	nodePool *predict.Change
}

// Of wraps the verdict about a pool of Cluster API, which Revise then changes in place.
func Of(r *rollout.Rollout) Pool { return Pool{Rollout: r} }

// OfNodePool converts the verdict about a NodePool. It reads the name of the HostedCluster and the
// autoscaling maximum from the first snapshot that has the NodePool. A snapshot may be nil.
func OfNodePool(n predict.Change, snapshots ...*model.Snapshot) Pool {
	r := &rollout.Rollout{
		Kind: model.NodePoolKind.Kind, Namespace: n.Namespace, Name: n.Name, Cluster: n.FormerCluster, Folder: n.Folder, Because: decidingEdits(n.Effects),
		Rolls: rollout.Answer(n.Rolls), How: n.How, Why: cmp.Or(n.Cause, strings.Join(n.Reasons, "; ")), WhyKey: n.CauseKey, Field: n.Field,
		Machines: n.Machines, ScaledDown: n.ScaledDown, GatedScaleDown: n.GatedScaleDown, Inputs: n.Inputs, Upgrade: n.Upgrade, Allowed: n.Allowed,
		ScaledUp: n.ScaledUp, Unpruned: n.Unpruned, Pace: n.Pace,
	}
	for _, snapshot := range snapshots {
		if snapshot == nil {
			continue
		}
		if o, ok := snapshot.Get(model.NodePoolKind, n.Namespace, n.Name); ok {
			r.Cluster = o.Find("spec", "clusterName").Text()
			r.Most = poolspec.SizeOf(o).AutoscalerMaximum()
			break
		}
	}
	return Pool{Rollout: r, nodePool: &n}
}

// IsNodePool reports whether the pool is HyperShift's.
func (p Pool) IsNodePool() bool { return p.nodePool != nil }

// MayRollLate reports whether an edit may reach a NodePool later than its own manifest.
func (p Pool) MayRollLate() bool { return p.nodePool != nil && p.nodePool.MayRollLate }

// IsRejectedNodePool reports whether the API server rejects a NodePool's manifest. Unlike other pools, it is not
// Refused as a whole, because it still gets the edits of its HostedCluster.
func (p Pool) IsRejectedNodePool() bool { return p.nodePool != nil && p.nodePool.IsRejected }

// StartsNoRollout reports whether the change itself replaces none of the pool's machines now.
func (p Pool) StartsNoRollout() bool { return p.Rolls == rollout.No || p.UnderWay }

// NodePool returns a NodePool's verdict in the form that reports publish. p must be a NodePool.
func (p Pool) NodePool() predict.Change {
	n := *p.nodePool
	n.Folder = p.Folder
	n.Rolls = nodepool.Answer(p.Rolls)
	n.How = cmp.Or(p.How, "none")
	n.Machines = p.Machines
	n.ScaledDown = p.ScaledDown
	n.ScaledUp = p.ScaledUp
	n.Pace = p.Pace
	n.GatedScaleDown = p.GatedScaleDown
	n.Upgrade = p.Upgrade
	n.Unpruned = p.Unpruned
	n.Allowed = p.Allowed
	return n
}

// Revision is a new answer about a pool, with the reason for it.
type Revision struct {
	Rolls rollout.Answer
	// How is how machines are replaced. It is empty if they are not, or if that is unknown.
	How    string
	Reason wording.Reason
	// Edits are the edits behind the reason, if any are known.
	Edits []rollout.Cause
	// Additional is true if the reason adds to those of the rules, as that of a controller's upgrade
	// does. Otherwise it overrides them.
	Additional bool
}

// Revise changes the answer. It ignores a revision that would let a known rollout pass: only
// an unknown answer can become "no".
func (p Pool) Revise(revision Revision) {
	if revision.Rolls == rollout.No && p.Rolls != rollout.Unknown {
		return
	}
	if p.nodePool != nil && revision.Rolls != rollout.No {
		p.recordReason(revision)
	}
	if p.UnderWay { // The new answer is about this change, so it needs an approval.
		p.Why, p.WhyKey, p.UnderWay = "", "", false
	}
	p.Rolls = revision.Rolls
	p.How = revision.How
	p.Pace, p.ScaledUp = poolspec.Pace{}, 0 // They belong to the previous answer.
	if revision.Rolls == rollout.Yes && revision.How == rollout.Deleted {
		p.explainAsDeletion(revision.Reason)
	}
}

// explainAsDeletion replaces the cause of a rollout, and clears its progress, which a deleted pool does not have.
func (p Pool) explainAsDeletion(reason wording.Reason) {
	p.Why, p.WhyKey = reason.String(), reason.Key()
	p.Field = ""
	p.Due = time.Time{}
	p.Stuck = false
}

// Join lists the verdicts of the rules in one form, NodePools last.
func Join(rollouts []rollout.Rollout, nodePools []predict.Change, snapshots ...*model.Snapshot) []Pool {
	out := make([]Pool, 0, len(rollouts)+len(nodePools))
	for i := range rollouts {
		out = append(out, Of(&rollouts[i]))
	}
	for _, n := range nodePools {
		out = append(out, OfNodePool(n, snapshots...))
	}
	return out
}

// Split returns the verdicts in the two forms that reports publish, in the same order.
func Split(pools []Pool) (rollouts []rollout.Rollout, nodePools []predict.Change) {
	rollouts = make([]rollout.Rollout, 0, len(pools))
	for _, p := range pools {
		if p.nodePool == nil {
			rollouts = append(rollouts, *p.Rollout)
			continue
		}
		nodePools = append(nodePools, p.NodePool())
	}
	return rollouts, nodePools
}

// Sort brings pools into the order of reports.
func Sort(pools []Pool) {
	slices.SortStableFunc(pools, func(a, b Pool) int { return a.Compare(b.Rollout) })
}
