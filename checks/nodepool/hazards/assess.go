package hazards

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// facts are what the secret state and the findings add to the status of a pool.
func facts(p *nodepool.Pool) health.Facts {
	out := health.Facts{
		Machineless: !p.Automated,
		Rolls:       p.Automated && p.Rolls() == nodepool.Yes && !onlyScales(p),
		InputEdited: inputEdited(p),
		Holds:       holds(p),
		Failures:    slices.Concat(operatorFailures(p), bootFailures(p)),
	}
	if p.Automated {
		out.Counts = counts(p)
	}
	switch {
	case p.Workload == nil:
	case p.WillWrite() == nodepool.Yes:
		out.NextStep = "the operator has not written the change to " + p.WorkloadName()
	case p.Rollout.Complete == nodepool.Yes && len(unrecorded(p)) > 0:
		out.NextStep = "the operator has not recorded that the rollout of " + p.WorkloadName() + " is complete"
	}
	for _, c := range pools.WhyOfNodePool(p) {
		out.Edits = append(out.Edits, c.String())
		out.Attributed = out.Attributed || c.By != nil || c.Path == "spec.release.image"
	}
	return out
}

// onlyScales is true where Rolls takes a workload for rolling that only lacks an available machine.
func onlyScales(p *nodepool.Pool) bool {
	r := p.Rollout
	current := r.Updated != nil && r.Total != nil && *r.Updated == *r.Total
	return current && p.WillWrite() != nodepool.Yes && p.Outdated != nodepool.Yes
}

func counts(p *nodepool.Pool) health.Counts {
	r := p.Rollout
	c := health.Counts{Desired: r.Desired, Total: r.Total, UpToDate: r.Updated, Available: r.Available}
	if p.Workload == nil && p.Has.Workload {
		c.Total = new(0)
	}
	if c.Total != nil {
		c.Total = new(max(*c.Total, len(p.Machines))) // the counter lags behind them
	}
	// The operator copies the available machines to status.replicas, and omits a zero.
	if nodes := p.Object.Find("status", "replicas"); c.Available == nil {
		c.Available = nodes.Count()
		if !nodes.Exists() && len(p.Conditions) > 0 {
			c.Available = new(0)
		}
	}
	scaling := p.Object.Find("spec", "autoScaling")
	if !scaling.Exists() {
		c.Desired = cmp.Or(p.Object.Find("spec", "replicas").Count(), c.Desired)
		return c
	}
	if least := scaling.Find("min").Count(); c.Desired == nil && least != nil && c.Available != nil {
		c.Desired = new(max(*least, *c.Available))
	}
	return c
}

// inputEdited is when the HostedCluster or a ConfigMap was edited after the operator's last trace.
func inputEdited(p *nodepool.Pool) time.Time {
	if p.Pass.InputEdited == "" {
		return time.Time{}
	}
	var inputs []*checks.Object
	if p.HostedCluster != nil {
		inputs = append(inputs, p.HostedCluster)
	}
	for _, ref := range slices.Concat(p.Object.Find("spec", "config").Items(), p.Object.Find("spec", "tuningConfig").Items()) {
		if o, ok := p.Snapshot.Get(nodepool.ConfigMapKind, p.Namespace, ref.Find("name").Text()); ok {
			inputs = append(inputs, o)
		}
	}
	var at time.Time
	for _, entry := range lists.Concat(inputs, func(o *checks.Object) []checks.Value { return o.Find("metadata", "managedFields").Items() }) {
		if t := entry.Find("time").Time(); entry.Find("subresource").Text() == "" && t.After(at) {
			at = t
		}
	}
	return at
}

func holds(p *nodepool.Pool) []health.Hold {
	var out []health.Hold
	if p.Paused() {
		pause := health.Condition{Reason: "Paused", Message: "it is paused (spec.pausedUntil is " + p.Object.Find("spec", "pausedUntil").Text() + ")"}
		if c, _ := p.Conditions.Get("ReconciliationActive"); c.False() {
			pause.Changed = c.Changed
		}
		out = append(out, health.Hold{Object: p.Object, Condition: pause, Until: "the pause to end", Advice: "to continue, remove spec.pausedUntil"})
	}
	r := p.Rollout
	outdated := r.Updated != nil && r.Total != nil && *r.Updated < *r.Total
	leaving := slices.ContainsFunc(p.Machines, func(m *nodepool.Machine) bool { return m.Deleting })
	if p.Workload != nil && p.Workload.OnDelete && outdated && !leaving {
		out = append(out, health.Hold{
			Object:    p.Object,
			Condition: health.Condition{Reason: "OnDelete", Message: "with the strategy OnDelete, a machine is replaced only when you delete it"},
			Until:     "the outdated machines to be deleted",
			Advice:    "delete the outdated Machines one by one: kubectl delete machine -n " + p.ControlPlaneNamespace + " NAME",
		})
	}
	return out
}

// clusterStartup is how long a new hosted cluster may take to provide what its pools need.
const clusterStartup = 30 * time.Minute

// operatorFailures are the failures at which the operator stops.
func operatorFailures(p *nodepool.Pool) []health.Blocker {
	var out []health.Blocker
	if p.ClusterMissing() {
		c := health.Condition{Reason: "HostedClusterNotFound", Message: "HostedCluster " + p.ClusterName + " does not exist, so every reconcile fails"}
		remedy := "create the HostedCluster, or delete the NodePool"
		if p.Deleting() {
			c.Message = "HostedCluster " + p.ClusterName + " does not exist any more"
			remedy = "read the operator's logs; make sure that no instance is left before you remove the finalizer by hand"
		}
		out = append(out, health.Failure(p.Object, c, health.ByOperator, remedy))
	}
	b, _ := p.Blocked()
	c := health.Condition(b.Condition)
	switch {
	case !b.Holds():
	case b.Ahead:
		c = health.Condition{Reason: c.Reason, Message: "the operator will refuse its release: " + c.Message}
		out = append(out, health.Failure(p.Object, c, health.ByOperator, "revert spec.release.image"))
	case c.Type != "IgnitionEndpointAvailable" && c.Type != "AWSSecurityGroupAvailable":
		out = append(out, health.Failure(p.Object, c, health.ByOperator, "fix what the condition reports; until then the operator does not reconcile the pool"))
	case p.Now().Sub(c.Changed) >= clusterStartup:
		out = append(out, health.Failure(p.Object, c, health.ByCluster, "check the conditions of HostedCluster "+p.ClusterName+", which provides this"))
	}
	if c, failed := inPlaceCondition(p); failed {
		out = append(out, health.Failure(p.Object, c, health.ByUpdate, inPlaceFailure.Fix))
	}
	return out
}

func inPlaceCondition(p *nodepool.Pool) (health.Condition, bool) {
	if c, failed := p.InPlaceFailure(); failed {
		return health.Condition(c), true
	}
	if p.Workload == nil {
		return health.Condition{}, false
	}
	text, _ := p.Workload.Object.Annotation(nodepool.AnnotationInPlaceFailed)
	return health.Condition{Reason: nodepool.InPlaceFailed, Message: "the in-place upgrade failed: " + text}, text != ""
}

// bootFailures are the findings that keep new machines from becoming nodes.
func bootFailures(p *nodepool.Pool) []health.Blocker {
	var out []health.Blocker
	for _, f := range p.Findings {
		c := health.Condition{Message: f.Message}
		switch f.Rule {
		case payloadNotGenerated.ID:
			c.Reason = "PayloadNotGenerated"
			if own, _ := p.Conditions.Get(nodepool.ValidPayload); own.False() {
				c = health.Condition(own)
			}
			// The ignition server needs a moment for every new payload.
			if c.Failed() || c.Reason == "InvalidConfig" || p.Now().Sub(c.Changed) >= nodepool.Startup {
				out = append(out, health.Failure(p.Object, c, health.ByPayload, payloadNotGenerated.Fix))
			}
		case userDataMissing.ID:
			c.Reason = "SecretMissing"
			out = append(out, health.Failure(p.Object, c, health.ByPayload, userDataMissing.Fix))
		case tokenMissing.ID:
			c.Reason = "SecretMissing"
			out = append(out, health.Failure(p.Object, c, health.ByPayload, tokenMissing.Fix))
		case bearerStale.ID:
			c.Reason = "TokenStale"
			out = append(out, health.Failure(p.Object, c, health.ByPayload, bearerStale.Fix))
		case ignitionNotReached.ID:
			own, _ := p.Conditions.Get(nodepool.ReachedIgnition)
			own.Message = cmp.Or(own.Message, "no new machine has reached the ignition server")
			out = append(out, health.Failure(p.Object, health.Condition(own), health.ByIgnition, ignitionNotReached.Fix))
		}
	}
	return out
}
