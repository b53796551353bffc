package evaluate

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// enforce checks a change against limits such as --no-rollout. It adds a finding to v for each violation that
// no approval excuses, and notes in each approved pool why it may roll. If in has rollouts, they must be those
// of v.Pools, in that order.
func (g *gatekeeper) enforce(v Verdicts, in *gate.Input, matcher *approval.Matcher, former formerVerdicts) (gatedVerdicts, error) {
	if !in.Active() { // The user has set no limit.
		return gatedVerdicts{Verdicts: v}, nil
	}
	if err := g.approvals.load(in); err != nil {
		return gatedVerdicts{}, err
	}
	if in.Base != nil && in.Base.Proves() { // The base is a cluster or a dump.
		matcher.Live = true // Approvals are made from git, but must also match where secrets are resolved.
	}
	lookup := approver{matcher: matcher, gate: g, former: former, removedObject: indexByReference(in.Removed), poolsInClusterOf: indexByCluster(in.Rollouts)}
	in.Approver = lookup
	if !g.approvals.WithoutBaseline {
		in.Former = lookup.formerlyReported
	}

	result := GateResult{Targets: []*approval.Matcher{matcher}} // Each management cluster has one matcher.
	v.setPools(g.lookUpPoolApprovals(v.Pools(), in, matcher, &result))
	g.lookUpUnitApprovals(in, matcher, &result)

	enforced := gate.Evaluate(in)
	g.keepIgnoresMatching(enforced.Findings, in.Units)
	addFormerFiles(enforced.Findings, in.Rollouts, former.files)
	v.Merge(enforced)
	return gatedVerdicts{Verdicts: v, approvals: result}, nil
}

// addFormerFiles lets an entry of the setting ignore name the file that v0.16.0 took for the cause of a rollout.
func addFormerFiles(findings []model.Finding, pools []rollout.Rollout, files map[verdict.Key]string) {
	type subject struct{ namespace, name, entry, cause string }
	bySubject := map[subject]string{}
	for _, r := range pools {
		if file := files[verdict.KeyOf(&r)]; file != "" {
			// A finding is about the pool's own manifest, or else about its entry in the Cluster.
			bySubject[subject{r.Namespace, r.Name, "", r.CauseKey()}] = file
			bySubject[subject{r.Namespace, r.Cluster, r.Subject(), r.CauseKey()}] = file
		}
	}
	for i, f := range findings {
		if f.Object != nil && f.FormerFile == "" {
			findings[i].FormerFile = bySubject[subject{f.Object.Namespace, f.Object.Name, f.Subject, f.About}]
		}
	}
}

// keepIgnoresMatching lets an entry of the setting ignore name the file of a deleted object, even if the finding
// points at a reference to that object.
func (g *gatekeeper) keepIgnoresMatching(findings []model.Finding, requests []approvalRequest) {
	for _, request := range requests {
		needed := g.neededByRequest[request]
		if needed == nil || needed.formerFile == "" || needed.formerFile == request.Position.File {
			continue
		}
		for i := range findings {
			if findings[i].About == request.Digest {
				findings[i].FormerFile = needed.formerFile
			}
		}
	}
}

// lookUpPoolApprovals notes in each pool why it may roll, and adds those that may not to result. A rollout is
// permitted by a stored approval or, unless approvals are required, by an annotation.
func (g *gatekeeper) lookUpPoolApprovals(pools []verdict.Pool, in *gate.Input, matcher *approval.Matcher, result *GateResult) []verdict.Pool {
	hasPermission := map[verdict.Key]bool{}
	if !g.approvals.CountOnly { // The command that approves the pending pools by their digests must leave these out.
		for _, r := range in.PoolsWithPermission() {
			hasPermission[verdict.KeyOf(&r)] = true
		}
	}
	for i, r := range in.Rollouts {
		if !gate.NeedsApproval(r) {
			continue
		}
		whyPermitted := in.Allowed(r)
		pools[i].Allowed = whyPermitted
		permitted := onlyMaxMachinesApplies(in, r) || in.Permits(r) || hasPermission[verdict.KeyOf(&r)]
		subject, storedApproval := matcher.PoolSubject(r), in.Approval(r)
		g.recordWindowOrPending(result, subject, storedApproval, permitted)
	}
	return pools
}

// lookUpUnitApprovals adds each of in.Units to result, as approved or pending. These are the changes whose effect
// is unknown, such as an edited HelmRelease that could not be rendered.
func (g *gatekeeper) lookUpUnitApprovals(in *gate.Input, matcher *approval.Matcher, result *GateResult) {
	for _, u := range in.Units {
		answer := in.UnitApproval(u)
		approved := isApproved(answer)
		g.recordWindowOrPending(result, matcher.UnitSubject(u), answer, approved)
		if approved {
			result.ApprovedUnits = append(result.ApprovedUnits, u.Kind+" "+u.Name+" ("+answer.Reason+")")
		}
	}
}

// onlyMaxMachinesApplies reports whether a rollout needs no approval of its own, because it is only
// counted against --max-machines.
func onlyMaxMachinesApplies(in *gate.Input, r rollout.Rollout) bool {
	if in.NoRollout || in.RequireApproval {
		return false
	}
	return r.Rolls != rollout.Unknown && r.Machines != nil
}

// load adds the approval objects among the manifests to the ledger, in which the matcher searches.
func (a Approvals) load(in *gate.Input) error {
	ledger := a.Ledger
	if in.Base != nil {
		// An approval that the base already has was given for an earlier change, and is used up.
		ledger.AddBase(in.Base.Every(approval.Kind))
	}
	if a.OnlyLedger { // Approvals in the input do not count.
		return nil
	}
	return ledger.Add(in.New.Every(approval.Kind))
}

// recordWindowOrPending notes what the user still waits for: the time window of an approval, or the approval.
func (g *gatekeeper) recordWindowOrPending(result *GateResult, s approval.Subject, answer gate.Approval, permitted bool) {
	switch {
	case !answer.Opens.IsZero():
		result.addWaits(approval.Wait{Subject: s, Opens: answer.Opens, StoredAt: answer.StoredAt})
	case !permitted:
		result.Unapproved++
		if !g.approvals.CountOnly {
			result.Pending = append(result.Pending, s)
		}
	}
}
