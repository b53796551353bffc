package gate

import (
	"fmt"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// This file words the findings that the rules of the gate share.

const ruleSource = "rollout-pin: a limit that you set"

func machineCountSuffix(r rollout.Rollout) string {
	switch machines := r.Affected(); {
	case machines == nil:
		return ""
	case r.GrowsFromZero():
		return " any remaining machines"
	case *machines == 1:
		return " 1 machine"
	default:
		return fmt.Sprintf(" %d machines", *machines)
	}
}

// dueTimeSuffix names the time of a rollout that is only scheduled, which is why Rolls is still No.
func dueTimeSuffix(r rollout.Rollout) string {
	if r.Rolls != rollout.No {
		return ""
	}
	return " at " + r.Due.Format(time.RFC3339)
}

// poolName names a pool as its finding does: by its object, or by its entry in a Cluster's topology.
func poolName(r rollout.Rollout) string {
	switch {
	case r.Kind == "Cluster":
		return wording.Object(r.Kind, r.Namespace, r.Owner())
	case r.Kind == "Namespace":
		return wording.Object(r.Kind, "", r.Name)
	case r.IsInTopology():
		return wording.TopologyPool(r.Subject(), r.Namespace, r.Cluster)
	}
	return wording.Object(r.Kind, r.Namespace, r.Name)
}

// outcomeSuffix is the text that follows the pool's name, such as " rolls 3 machines".
func outcomeSuffix(r rollout.Rollout) string {
	switch {
	case r.GatedScaleDown != nil:
		return scaleDownSuffix(r.GatedScaleDown)
	case r.How != rollout.Deleted:
		return " rolls" + machineCountSuffix(r) + dueTimeSuffix(r)
	case r.DropsReplicas() && r.Machines == nil:
		return " loses its machines"
	case r.DropsReplicas():
		return " loses" + machineCountSuffix(r)
	}

	deleted := " is deleted"
	if r.Unpruned {
		deleted = " may be deleted"
	}
	if r.Machines == nil || *r.Machines == 0 {
		return deleted
	}
	return deleted + " together with its" + machineCountSuffix(r)
}

// refusalText has the parts of a finding's message, which is the statement followed by the cause.
type refusalText struct {
	statement string // what happens to the pool
	cause     string // the edit that is responsible, or ""
	// withoutCause ends the statement in a report that shows the cause elsewhere.
	withoutCause string
}

// refusalFinding returns a finding that advises either remedy or an approval.
func (in *Input) refusalFinding(r rollout.Rollout, text refusalText, remedy model.Remedy) model.Finding {
	remedies := []model.Remedy{remedy, {Kind: model.RemedyApprove, Text: "record an approval with `kubectl rollout-pin approve`"}}
	if in.RequireApproval && in.annotatedReason(r) != "" {
		remedies = append(remedies, model.Remedy{Kind: model.RemedyCaveat, Text: "with requireApproval or --require-approval, the gate ignores the " + AllowAnnotation + " annotation"})
	}

	f := in.newFinding(r, text.statement+text.cause)
	f.Statement = text.statement + text.withoutCause
	f.Former = in.formerFindings(r)
	f.Pool = in.PoolChange(r)
	f.Fix = model.NewFix(remedies...)
	return in.Approval(r).withProblem(f)
}

// withProblem adds to a finding why a recorded approval did not count. Opens is set if the approval is
// for a time window that has not begun.
func (a Approval) withProblem(f model.Finding) model.Finding {
	if a.Problem != "" {
		f = model.WithApprovalProblem(f, a.Problem)
	}
	if !a.Opens.IsZero() {
		f.Fix = &model.Fix{Description: "sync again when the approval's time window has opened"}
	}
	return f
}
