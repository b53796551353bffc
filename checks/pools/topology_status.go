package pools

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// topologyStatus is what the Cluster's condition TopologyReconciled means for a pool.
type topologyStatus int

const (
	topologyWorks topologyStatus = iota
	topologyOnHold
	topologyPaused
	topologyHooked
	topologyFails
)

var (
	// blockingHook is needed because newer releases name a blocking hook only in the
	// message, under the reason ClusterUpgrading.
	blockingHook = regexp.MustCompile(`hooks are blocking|hook "\w+" is blocking`)
	// routineReason matches the reasons that a healthy Cluster passes through.
	routineReason = regexp.MustCompile(`^(ClusterUpgrading|ClusterCreating|Delet\w+|\w+CreatePending|\w+Deferred)$`)
)

// topologyCondition classifies TopologyReconciled. A reason that is not known counts as
// a failure.
func (p *Pool) topologyCondition() (health.Condition, topologyStatus) {
	if !p.inTopology() {
		return health.Condition{}, topologyWorks
	}
	found, ok := conditions(p.owner).Get("TopologyReconciled")
	c := health.Condition(found)
	switch {
	case !ok || c.True():
		return c, topologyWorks
	case strings.HasSuffix(c.Reason, "Failed"):
		return c, topologyFails
	case c.Reason == "LifecycleHookBlocking" || blockingHook.MatchString(c.Message):
		return c, topologyHooked
	case c.Reason == "Paused":
		return c, topologyPaused
	case strings.HasSuffix(c.Reason, "UpgradePending"), c.Reason == "ClusterClassNotReconciled" && !p.lasting(c):
		return c, topologyOnHold
	case routineReason.MatchString(c.Reason):
		return c, topologyWorks
	}
	return c, topologyFails
}

// blockedByTopology finds why the Cluster's version does not reach the pool. A rollout
// that the pool has already been given continues without the topology controller.
func (p *Pool) blockedByTopology() {
	if p.pending == nil || p.old() > 0 || p.behind {
		return
	}
	switch c, status := p.topologyCondition(); {
	case status == topologyFails:
		p.health.Block(p.owner, c, ByTopology)
	case len(p.WaitingFor) > 0: // it is not this pool's turn anyway
	case status == topologyPaused && current(p.owner):
		p.health.Block(p.owner, c, ByPause)
	case status == topologyHooked && p.lasting(c):
		p.health.Block(p.owner, c, ByHook).Remedy = "the upgrade continues when the lifecycle hook stops blocking: check the Runtime Extension or annotation that the message names"
	case status == topologyHooked:
		p.WaitingFor = append(p.WaitingFor, ForHook)
	case status == topologyOnHold:
		p.WaitingFor = append(p.WaitingFor, ForTopology)
	}
}

var topologyNotReconciled = checks.Rule[*Pool]{Meta: checks.Meta{
	ID: "rollout/topology-not-reconciled", Severity: checks.Warning,
	Title:  "The Cluster's topology is not reconciled",
	Why:    "While the topology controller fails, or a lifecycle hook blocks it, changes to the Cluster and its ClusterClass may not reach the pool. The pool looks up to date, and can roll as soon as the cause is fixed.",
	Fix:    "Fix the cause named in the Cluster's TopologyReconciled condition.",
	Source: "Cluster API condition TopologyReconciled of Clusters",
	Fails: example(samplePlane, "name: cp}}\n---", "name: cp}, topology: {version: v1.33.1}}\n"+
		"status: {conditions: [{type: TopologyReconciled, status: \"False\", reason: ReconcileFailed, message: failed to apply patches}]}\n---"),
	Passes: example(samplePlane),
}, Check: func(p *Pool, out *checks.Sink) {
	for _, b := range p.health.Blockers {
		if b.Object == p.owner && p.is(Blocked) {
			return // reported as rollout/blocked
		}
	}
	if c, status := p.topologyCondition(); !p.is(Deleting) && (status == topologyFails || status == topologyHooked && p.lasting(c)) {
		out.Report(p.finding(place{p.owner, c.Value}, "changes to Cluster "+p.Cluster+" may not have reached this pool: "+health.Quote(c)))
	}
}}
