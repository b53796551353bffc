package manifest

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func notConverged() model.Rule[*Input] {
	return model.Rule[*Input]{
		Meta: model.Meta{
			ID: "machinepool/not-converged", Severity: model.Warning,
			Title: "Machine pool does not converge",
			Why: "Outside a scaling transition the desired capacity equals the number of listed instances. A pool where they differ for long is " +
				"refreshed every 30 seconds without end, and with a rotating bootstrap token applied about every 7.5 minutes on top.",
			Fix:    "Check the cloud group for instances that cannot start, and the module's provider_id_list for instances that it omits.",
			Source: "CAPTF MachinePool role, Membership refresh",
			Fails:  later(created("pool.yaml", notConvergedExample)),
			Passes: later(created("pool.yaml", notConvergedExample, "replicas: 3", "replicas: 1")),
		},
		Check: checkNotConverged,
	}
}

// settleTime is how long a scaling may take before a difference is a problem.
const settleTime = 10 * time.Minute

func checkNotConverged(in *Input, out *model.Sink) {
	for _, g := range in.read().groups {
		if !g.observed() {
			continue
		}
		if !in.checkMembers(g, out) {
			checkTruncated(g, out)
		}
	}
}

func checkTruncated(g *group, out *model.Sink) {
	for _, c := range g.conditions() {
		if reason := c.Get("reason"); reason.Text() == "InstancesTruncated" {
			out.Report(g.finding(reason, "the pool has more than the 1000 entries that status.instances can list (InstancesTruncated), so per-instance data is incomplete"))
			return
		}
	}
}

// checkMembers compares the desired capacity with the listed members and says
// whether it reported a difference.
func (in *Input) checkMembers(g *group, out *model.Sink) bool {
	replicas := g.object.Get("status", "replicas")
	desired, ok := replicas.Int()
	members := len(g.spec.Get("providerIDList").Items())
	if !ok || desired == members {
		return false
	}
	since, known := g.lastTransition()
	if in.ClockKnown && known && in.Clock.Sub(since) <= settleTime {
		return false
	}
	f := g.finding(replicas, "status.replicas is %d but %d provider IDs are listed, and no scaling %s: the pool is refreshed every 30 s, and with a rotating bootstrap token applied about every 7.5 minutes",
		desired, members, in.underWay(since, known))
	f.Assumed = !in.ClockKnown || !known
	out.Report(f)
	return true
}

func (in *Input) underWay(since time.Time, known bool) string {
	if in.ClockKnown && known {
		return "has been under way since " + since.UTC().Format(time.RFC3339)
	}
	return "is assumed to be under way, because the age of this state is unknown"
}

// later looks at an example hours after its last transition.
func later(e model.Example) model.Example {
	e.Args += " --now 2026-07-01T12:00:00Z"
	return e
}

const notConvergedExample = groupExample + `  providerIDList:
  - aws:///zone-a/i-1
status:
  initialization:
    provisioned: true
  replicas: 3
  conditions:
  - type: Ready
    status: "True"
    lastTransitionTime: "2026-07-01T08:00:00Z"
`
