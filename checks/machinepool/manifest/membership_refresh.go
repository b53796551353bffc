package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func membershipRefresh() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/membership-refresh", Severity: model.Error,
			Title: "Membership refresh interval out of range",
			Why: "A Node that joins stays unschedulable until its provider ID is in the list, and only a refresh puts it there. The interval " +
				"therefore lies between 15 and 86400 seconds, and 0 does not switch the refresh off for a pool.",
			Fix:    "Set a value from 15 to 86400, or leave it unset for 60 seconds.",
			Source: "CAPTF MachinePool role, Membership refresh",
			Fails:  createExample("pool.yaml", membershipRefreshExample),
			Passes: createExample("pool.yaml", membershipRefreshExample, "IntervalSeconds: 0", "IntervalSeconds: 15"),
		},
		Check: eachGroup(checkMembershipRefresh),
	}
}

func checkMembershipRefresh(g *scalingGroup, out *model.Sink) {
	interval := g.spec.Get("membershipRefreshIntervalSeconds")
	if !isOutOfRange(interval, 15, 86400) {
		return
	}
	f := g.newFinding(interval, "membershipRefreshIntervalSeconds is %s, but must be 15 to 86400: 0 does not disable it for a pool, because a Node stays unschedulable until a refresh lists it", formatNumberField(interval))
	f.Fix = &model.Fix{Description: "set a value from 15 to 86400, or leave it unset for 60"}
	out.Report(f)
}

const membershipRefreshExample = groupExample + `  membershipRefreshIntervalSeconds: 0
`
