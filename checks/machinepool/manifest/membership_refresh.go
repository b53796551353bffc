package manifest

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

func membershipRefresh() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/membership-refresh", Severity: model.Error, Assumes: model.AssumesTables, RefusedBy: model.RefusedByAdmission,
			Title: "The membership refresh interval of a TerraformMachinePool is out of range",
			Why: "The Cluster API Terraform provider (CAPTF) refreshes the list of a pool's instances at the interval in " +
				"spec.membershipRefreshIntervalSeconds. A new Node stays unschedulable until a refresh adds its provider ID to that list. The " +
				"refresh therefore cannot be turned off with 0, and the interval must be between 15 and 86400 seconds.",
			Fix:    "Set spec.membershipRefreshIntervalSeconds to a value from 15 to 86400, or remove the field to use the default of 60 seconds.",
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
	f := g.newFinding(interval, "membershipRefreshIntervalSeconds is %s, but must be between 15 and 86400", formatNumberField(interval))
	f.Fix = &model.Fix{Description: "set a value from 15 to 86400, or remove the field to use the default of 60 seconds"}
	out.Report(f)
}

const membershipRefreshExample = groupExample + `  membershipRefreshIntervalSeconds: 0
`
