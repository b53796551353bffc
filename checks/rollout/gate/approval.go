package gate

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Approver looks up recorded approvals.
type Approver interface {
	// Pool looks up the approval of a pool's rollout.
	Pool(rollout.Rollout) Approval
	// Unit looks up the approval of a change that could not be rendered.
	Unit(Unit) Approval
}

// Approval is the result of a lookup. The zero value means that nothing is recorded.
type Approval struct {
	// Reason is not empty when the rollout is approved.
	Reason string
	// Problem says why a recorded approval does not count.
	Problem string
	// Opens is the start of the approval's time window, if that is still in the future.
	Opens time.Time
	// StoredAt is the position of an approval with Opens.
	StoredAt model.Position
}

// poolKey identifies a pool.
type poolKey struct{ folder, kind, namespace, cluster, pool, name string }

func keyOf(r rollout.Rollout) poolKey {
	return poolKey{r.Folder, r.Kind, r.Namespace, r.Cluster, r.Pool, r.Name}
}

// Approval looks up the approval of a pool.
func (in *Input) Approval(r rollout.Rollout) Approval {
	if in.Approver == nil {
		return Approval{}
	}

	key := keyOf(r)
	if _, known := in.approvals[key]; !known {
		if in.approvals == nil {
			in.approvals = map[poolKey]Approval{}
		}
		in.approvals[key] = in.Approver.Pool(r)
	}
	return in.approvals[key]
}

// NewNodesOnly is the Rollout.How of an in-place NodePool with a new machine template. No existing
// machine is touched.
const NewNodesOnly = "TemplateNewNodesOnly"

// Approvable reports whether a recorded approval silences the findings of a rule.
func Approvable(rule string) bool { return rule == notAllowed.ID || rule == notKnown.ID }

// Enforces reports whether a rule is one by which the gate refuses a change.
func Enforces(rule string) bool { return Approvable(rule) || rule == tooMany.ID }

// NeedsApproval reports whether the change replaces or deletes machines of a pool, or may. A rollout
// that was already under way needs no approval.
func NeedsApproval(r rollout.Rollout) bool {
	if r.UnderWay || r.How == NewNodesOnly {
		return false
	}
	if !r.Replaces() && r.Rolls != rollout.Unknown {
		return false
	}

	// A managed control plane has no machines to count, but deleting it deletes the cluster.
	if r.How == rollout.Deleted {
		return !r.Empty()
	}

	// Machines is nil if the size is unknown. Most is the autoscaler's maximum.
	mayHaveMachines := r.Machines == nil || *r.Machines != 0
	return mayHaveMachines || r.Most != 0
}

// Permits reports whether a pool may roll: by an approval, or by an annotation unless approvals are required.
func (in *Input) Permits(r rollout.Rollout) bool {
	if in.Approval(r).Reason != "" {
		return true
	}
	return !in.RequireApproval && in.annotatedReason(r) != ""
}
