package manifest

import (
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// statusRules are about what a controller reports.
func statusRules() []model.Rule[*Input] {
	return []model.Rule[*Input]{
		{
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
		},
		{
			Meta: model.Meta{
				ID: "machinepool/zero-missing", Severity: model.Warning,
				Title: "Scale to zero without a count in the status",
				Why: "Cluster API keeps the previous count when the infrastructure reports none. A pool must report 0 explicitly, or scaling to zero " +
					"never completes.",
				Fix:    "Correct the module's replicas output so that it is 0, not null.",
				Source: "CAPTF MachinePool role, replicas (output)",
				Fails:  created("pool.yaml", zeroMissingExample),
				Passes: created("pool.yaml", zeroMissingExample, "provisioned: true", "provisioned: true\n  replicas: 0"),
			},
			Check: checkZeroMissing,
		},
		{
			Meta: model.Meta{
				ID: "machinepool/not-provisioned", Severity: model.Info,
				Title: "Machine pool is not provisioned yet",
				Why: "A pool counts as provisioned once an apply succeeds with a health other than pending. Cluster API waits until then; v1.14 reads " +
					"this from status.ready.",
				Fix:    "Check the object's conditions and the log of its last apply.",
				Source: "CAPTF MachinePool role, Provisioned rule",
				Fails:  created("pool.yaml", notProvisionedExample),
				Passes: created("pool.yaml", notProvisionedExample, "false", "true"),
			},
			Check: eachGroup(checkNotProvisioned),
		},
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

func checkZeroMissing(in *Input, out *model.Sink) {
	for _, g := range in.read().groups {
		owner := g.owner(in)
		if owner == nil || !g.observed() || g.object.Get("status", "replicas").Exists() {
			continue
		}
		if desired, ok := owner.replicas.Int(); !ok || desired != 0 {
			continue
		}
		f := g.finding(g.object.Get("status"), "MachinePool %s wants 0 replicas but status.replicas is absent: Cluster API keeps the old count and the scaling to zero never ends; 0 must be explicit", owner.object.Name)
		f.Related = []model.Related{{Subject: "MachinePool/" + owner.object.Name, Position: owner.object.At(owner.replicas)}}
		out.Report(f)
	}
}

const zeroMissingExample = poolExample + `spec:
  clusterName: prod
  replicas: 0
  template:
    spec:
      clusterName: prod
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: TerraformMachinePool
        name: workers
---
` + groupExample + `status:
  initialization:
    provisioned: true
`

func checkNotProvisioned(g *group, out *model.Sink) {
	provisioned := g.object.Get("status", "initialization", "provisioned")
	if poolspec.IsTrue(provisioned) || !g.observed() {
		return
	}
	at := provisioned
	if !at.Present() {
		at = g.object.Get("status")
	}
	out.Report(g.finding(at, "the pool is not provisioned: %s; Cluster API v1.14 reads this from status.ready", g.unprovisionedBecause()))
}

// unprovisionedBecause takes the reason from the conditions: either the health
// is still pending, or the state has no successful apply of the inputs.
func (g *group) unprovisionedBecause() string {
	for _, c := range g.conditions() {
		if strings.Contains(strings.ToLower(c.Get("reason").Text()), "pending") {
			return "the group's health is pending (" + condition(c) + ")"
		}
	}
	for _, c := range g.conditions() {
		if c.Get("status").Text() == "False" {
			return "there is no successful apply of its inputs (" + condition(c) + ")"
		}
	}
	return "there is no successful apply of its inputs (no inputs hash in its state), or its health is pending"
}

func condition(c model.Value) string {
	text := c.Get("type").Text() + "=" + c.Get("status").Text()
	if reason := c.Get("reason").Text(); reason != "" {
		text += "/" + reason
	}
	return text
}

const notProvisionedExample = groupExample + `status:
  initialization:
    provisioned: false
`
