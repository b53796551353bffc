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
			Fails:  withLaterClock(createExample("pool.yaml", notConvergedExample)),
			Passes: withLaterClock(createExample("pool.yaml", notConvergedExample, "replicas: 3", "replicas: 1")),
		},
		Check: checkNotConverged,
	}
}

// scalingGracePeriod is how long the desired and the actual size may differ before that is reported.
const scalingGracePeriod = 10 * time.Minute

func checkNotConverged(in *Input, out *model.Sink) {
	for _, g := range in.indexed().groups {
		if !g.hasStatus() {
			continue
		}
		if !in.reportSizeMismatch(g, out) {
			checkTruncated(g, out)
		}
	}
}

func checkTruncated(g *scalingGroup, out *model.Sink) {
	for _, c := range g.conditions() {
		if reason := c.Get("reason"); reason.Text() == "InstancesTruncated" {
			out.Report(g.newFinding(reason, "the pool has more than the 1000 entries that status.instances can list (InstancesTruncated), so per-instance data is incomplete"))
			return
		}
	}
}

// reportSizeMismatch reports a finding if status.replicas differs from the number of provider IDs for
// longer than scalingGracePeriod, or for an unknown time. It returns true if it did.
func (in *Input) reportSizeMismatch(g *scalingGroup, out *model.Sink) bool {
	replicas := g.object.Get("status", "replicas")
	desired, ok := replicas.Int()
	members := len(g.spec.Get("providerIDList").Items())
	if !ok || desired == members {
		return false
	}
	since, transitionKnown := g.lastTransition()
	if in.ClockKnown && transitionKnown && in.Clock.Sub(since) <= scalingGracePeriod {
		return false
	}
	f := g.newFinding(replicas, "status.replicas is %d but %d provider IDs are listed, and no scaling %s: the pool is refreshed every 30 s, and with a rotating bootstrap token applied about every 7.5 minutes",
		desired, members, in.describeScalingAge(since, transitionKnown))
	f.Assumed = !in.ClockKnown || !transitionKnown
	out.Report(f)
	return true
}

func (in *Input) describeScalingAge(since time.Time, transitionKnown bool) string {
	if in.ClockKnown && transitionKnown {
		return "has been under way since " + since.UTC().Format(time.RFC3339)
	}
	return "is assumed to be under way, because the age of this state is unknown"
}

func withLaterClock(e model.Example) model.Example {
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
