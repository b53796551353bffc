package gate

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// TooManyID is the id of the rule behind --max-machines.
const TooManyID = "rollout/too-many"

var tooMany = Rule{Meta: model.Meta{
	ID: TooManyID, Severity: model.Error, Assumes: model.AssumesNothing,
	Title:  "More machines would roll than is allowed",
	Why:    "The setting maxMachines, or --max-machines, limits how many machines one change may replace, even if the change is approved. Pools that may roll count too, and a pool of unknown size is assumed to have as many machines as its autoscaler allows. A small edit of a shared template or ClusterClass can roll many pools. If you suppress this rule for some pools, the limit still applies to the others.",
	Fix:    "Roll fewer pools in one change. To upgrade a Cluster in parts, put the annotation topology.cluster.x-k8s.io/defer-upgrade on some pools of its topology, and remove it in later changes. If one pool alone exceeds the limit, raise the limit. An edit of maxMachines needs a pull request of its own.",
	Source: ruleSource,
	Fails:  example("--max-machines 3", "v1.32.4", ""),
	Passes: example("--max-machines 4", "v1.32.4", ""),
}, Check: func(in *Input, out *model.Sink) {
	if f, exceeds := in.tooManyFinding(); exceeds {
		out.Report(f)
	}
}}

func (in *Input) tooManyFinding() (_ model.Finding, exceeds bool) {
	if in.MaxMachines == nil {
		return model.Finding{}, false
	}
	excess, exceeds := in.excess()
	if !exceeds {
		return model.Finding{}, false
	}
	exempt, counted := in.splitBySuppression(excess)
	if len(exempt) == 0 {
		return excess, true
	}

	// A suppression takes only its own pools out of the count.
	if ofOthers, stillExceeds := counted.excess(); stillExceeds {
		ofOthers.Message += " (not counting the pools for which this rule is suppressed)"
		return ofOthers, true
	}
	suppressed := in.limitFinding(exempt[0], excess.Message)
	suppressed.Fix = excess.Fix
	return suppressed, true
}

// exceedsLimitOnceApproved reports whether this rule would fail the change if all its pools were approved.
func (in *Input) exceedsLimitOnceApproved() bool {
	approved := *in
	approved.Approver, approved.approvals = blanketApprover{}, nil
	f, exceeds := approved.tooManyFinding()
	if exceeds && in.Suppress != nil {
		in.Suppress([]*model.Finding{&f})
	}
	return exceeds && f.Suppressed == nil
}

// blanketApprover approves everything. It serves only to choose advice, and never decides a verdict.
type blanketApprover struct{}

func (blanketApprover) Pool(rollout.Rollout) Approval { return Approval{Reason: "assumed"} }
func (blanketApprover) Unit(Unit) Approval            { return Approval{Reason: "assumed"} }

// excess returns the finding for a change that exceeds the limit, or may.
func (in *Input) excess() (_ model.Finding, exceeds bool) {
	if certain := in.certainCount(); certain.machines > *in.MaxMachines {
		return in.certainExcess(certain)
	}
	return in.possibleExcess()
}

// limitFinding returns a finding about the whole change, which is placed at one of its pools.
func (in *Input) limitFinding(r rollout.Rollout, message string) model.Finding {
	f := in.newFinding(r, message)
	f.Rule, f.Subject, f.Folder = TooManyID, "", r.Folder
	f.Pool = in.PoolChange(r)
	for _, former := range in.formerFindings(r) {
		former.Rule, former.Subject = TooManyID, ""
		f.Former = append(f.Former, former)
	}
	return f
}

// countedRollouts leaves out a deleted cluster whose machines are counted in its pools. Suppressions and
// baselines expect the finding at one of those pools.
func (in *Input) countedRollouts(yield func(rollout.Rollout) bool) {
	for r := range in.causedRollouts {
		addsNoMachines := r.IsCluster() && r.Machines != nil && *r.Machines == 0
		if !addsNoMachines && !yield(r) {
			return
		}
	}
}

// splitBySuppression returns the pools for which the rule is suppressed, and the input without them. A
// baseline records only the one finding, excess, so its entry stands for the whole change and for no pool.
func (in *Input) splitBySuppression(excess model.Finding) (exempt []rollout.Rollout, counted Input) {
	counted = *in
	if in.Suppress == nil {
		return nil, counted
	}
	in.Suppress([]*model.Finding{&excess})
	if model.IsSuppressedBy(&excess, model.ByBaseline) {
		return nil, counted
	}

	pools := slices.Collect(in.countedRollouts)
	atEachPool := lists.Map(pools, func(r rollout.Rollout) *model.Finding { return new(in.limitFinding(r, excess.Message)) })
	in.Suppress(atEachPool)

	counted.Rollouts = nil
	for i, f := range atEachPool {
		if f.Suppressed == nil || model.IsSuppressedBy(f, model.ByBaseline) {
			counted.Rollouts = append(counted.Rollouts, pools[i])
		} else {
			exempt = append(exempt, pools[i])
		}
	}
	return exempt, counted
}

// certainExcess reports that the pools which certainly roll have more machines than the limit.
func (in *Input) certainExcess(certain machineCount) (model.Finding, bool) {
	for r := range in.countedRollouts {
		if !r.Replaces() {
			continue
		}

		qualifier := ""
		if certain.hasUnknownSize {
			qualifier = "at least "
		}

		verb := "rolls"
		if in.gatesScaleDown() || slices.ContainsFunc(slices.Collect(in.countedRollouts), isCertainlyDeleted) {
			verb = "replaces or deletes"
		}
		if slices.ContainsFunc(in.Rollouts, func(pool rollout.Rollout) bool { return pool.Unpruned }) {
			verb = "may replace or delete"
		}

		f := in.limitFinding(r, fmt.Sprintf("the change %s %s%d machines, but the limit is %d %s", verb, qualifier, certain.machines, *in.MaxMachines, limitNames))
		f.Fix = &model.Fix{Description: in.limitAdvice()}
		return f, true // one finding is enough, at the first pool that rolls
	}
	return model.Finding{}, false
}

// unknownSizeAdvice offers the cluster as the base only if the change deletes no pool. Without an inventory of Flux
// or Argo CD, a live base shows no deletion, so that run would pass.
func (in *Input) unknownSizeAdvice() string {
	for r := range in.countedRollouts {
		if r.How == rollout.Deleted && r.GatedScaleDown == nil {
			return "keep " + poolName(r)
		}
	}
	return "run with --base live to count the machines in the cluster"
}

// possibleExcess reports a change that may exceed the limit through pools whose verdict or size is unknown, and
// that have an approval, an annotation or a permission. The rule rollout/not-known reports the other such pools.
func (in *Input) possibleExcess() (model.Finding, bool) {
	worstCase := in.worstCaseCount()
	if !worstCase.mayExceed(*in.MaxMachines) {
		return model.Finding{}, false
	}

	hasPermission := in.hasPermissionFor(NotKnownID)
	for r := range in.countedRollouts {
		certain := r.Replaces() && r.Machines != nil
		if certain || !in.Permits(r) && !hasPermission(r) {
			continue
		}

		f := in.limitFinding(r, fmt.Sprintf("the change may roll up to %d machines, but the limit is %d %s", worstCase.machines, *in.MaxMachines, limitNames))
		f.Fix = &model.Fix{Description: in.limitAdvice()}
		if worstCase.hasUnknownSize {
			f.Message = fmt.Sprintf("the change may exceed the limit of %d %s, because the input does not show the size of a pool that may roll", *in.MaxMachines, limitNames)
			f.Fix.Description = cmp.Or(in.unrenderedAdvice(), in.unknownSizeAdvice()+", or "+f.Fix.Description)
		}

		return f, true
	}
	return model.Finding{}, false
}
