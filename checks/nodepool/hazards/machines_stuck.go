package hazards

import (
	"regexp"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

var machinesStuck = checks.Rule[*nodepool.Pool]{Meta: checks.Meta{
	ID: "nodepool/machines-stuck", Severity: checks.Warning,
	Title:  "Machines are not created, do not join, are unhealthy or do not finish deleting",
	Why:    "A rollout or scaling waits for each Machine. One that is paused, cannot be provisioned, has no healthy node, or waits for remediation, a volume or a deletion hook blocks the rest. So does a MachineSet whose preflight check fails.",
	Fix:    "Fix the cause in the quoted condition. The controllers then continue automatically.",
	Source: "Cluster API conditions of Machines and MachineSets, in both API versions",
	Fails: example("", sampleSettled+"---\n"+machineList+machineItem("workers-1", "user-data-workers-c3481e6f",
		"  status: {conditions: [{type: InfrastructureReady, status: \"False\", message: quota exceeded}]}\n")),
	Passes: example("", sampleSettled),
}, Check: unlessEnded(func(p *nodepool.Pool, out *checks.Sink) {
	var list []checks.Related
	for _, b := range p.Health().Blockers {
		if !b.IsDrain() {
			list = append(list, related(b.Object, b.At, b.Subject(), nodepool.Describe(b)))
		}
	}
	if len(list) > 0 {
		out.Report(checks.Finding{
			Object: p.Object.Ref(), Position: list[0].Position, Message: list[0].Subject + " " + list[0].Message,
			Related: append(list[1:], p.Health().Symptoms()...),
		})
	}
})}

// ignitionTimeout is how long the first machine may take to be provisioned and boot.
const ignitionTimeout = 30 * time.Minute

var ignitionNotReached = checks.Rule[*nodepool.Pool]{Meta: checks.Meta{
	ID: "nodepool/ignition-not-reached", Severity: checks.Warning,
	Title:  "No machine has reached the ignition server",
	Why:    "A machine fetches its configuration from the ignition server when it first boots, and cannot become a node without it. Auto-repair stays off until one machine has done so.",
	Fix:    "Check that the instances started, then check DNS, routes, firewalls and proxies between them and the ignition endpoint. An instance's console log shows the failing request.",
	Source: "HyperShift NodePool condition ReachedIgnitionEndpoint",
	Fails: example("", samplePool, "  clusterName: demo\n", "  clusterName: demo\n  replicas: 2\n", "  conditions:\n", "  conditions:\n"+
		"  - {type: ReachedIgnitionEndpoint, status: \"False\", reason: ignitionNotReached, lastTransitionTime: \"2026-09-20T07:00:00Z\", observedGeneration: 4}\n"),
	Passes: example("", samplePool),
}, Check: unlessEnded(func(p *nodepool.Pool, out *checks.Sink) {
	c, _ := p.Current(nodepool.ReachedIgnition)
	if !c.False() || c.Reason != "ignitionNotReached" || c.Changed.IsZero() || !p.Automated || p.Paused() {
		return
	}
	if _, invalid := p.InvalidPayload(); invalid {
		return // the server has nothing to serve, so the network is not to blame
	}
	if waited := ignitionWait(p, c.Changed); waited >= ignitionTimeout {
		out.Report(finding(p, p.Object, c.Value, "no new machine has reached the ignition server for "+span(waited)+
			" (ReachedIgnitionEndpoint is False): check the instances' console logs and their network path to the ignition endpoint"))
	}
})}

// ignitionWait is how long a machine has been expected at the ignition server. The
// condition alone does not tell: it is also False while a pool has no machines.
func ignitionWait(p *nodepool.Pool, since time.Time) time.Duration {
	if len(p.Machines) == 0 {
		replicas, _ := p.Object.Get("spec", "replicas").Int()
		least, _ := p.Object.Get("spec", "autoScaling", "min").Int()
		if replicas+least == 0 || nodesReady(p) || lacksInstances(p) {
			return 0
		}
		return p.Now().Sub(since)
	}
	var longest time.Duration
	for _, m := range p.Machines {
		if m.Node == "" && !m.Deleting && !lacksInstance(m.Object) {
			longest = max(longest, p.Now().Sub(m.Object.Get("metadata", "creationTimestamp").Time()))
		}
	}
	return min(longest, p.Now().Sub(since))
}

// lacksInstance reports whether a Machine is known to have nothing that could boot.
func lacksInstance(m *checks.Object) bool {
	for _, c := range health.Conditions(m) {
		if c.Type == "InfrastructureReady" {
			return c.False()
		}
	}
	return m.Find("status", "phase").Text() == "Pending"
}

// onlyNodeMissing is in AllMachinesReady when the instances run.
var onlyNodeMissing = regexp.MustCompile(`Node(Healthy|Provisioning|Ref)|a Node|[Ii]gnition`)

// lacksInstances is lacksInstance for a pool whose Machines are not in the input.
func lacksInstances(p *nodepool.Pool) bool {
	c, _ := p.Conditions.Get("AllMachinesReady")
	return c.False() && !onlyNodeMissing.MatchString(c.Reason+c.Message)
}
