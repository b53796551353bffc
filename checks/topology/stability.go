package topology

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// stability is the settle test: what still moves, and what cannot be told.
// Source: webhooks of Cluster API. They read no condition of the Cluster, so
// that counts only for edits of pins, as in the admission policy.
type stability struct {
	// controlPlane says why the control plane is not settled, empty when it is.
	controlPlane string
	// upgrade lists signs of an unfinished upgrade on the Cluster itself.
	upgrade []string
	// condition is what TopologyReconciled says of an unfinished upgrade, if anything.
	condition string
	// pools says for each unsettled pool what it waits for.
	pools map[*Pool]string
	// strays are workers that the persisted topology does not have any more.
	strays []stray
	// clusterManaged lists what moves among the pools without a pin, and pinned among the others.
	clusterManaged, pinned []string
	// missing names the evidence that is not there, unread the MachinePools whose
	// Nodes are not.
	missing, unread []string
}

// stray is a worker object without an entry.
type stray struct {
	lane        plan.Lane
	name, state string
}

func (s stray) String() string { return s.lane.String() + "/" + s.name }

func (c *Change) settle() stability {
	s := stability{pools: map[*Pool]string{}}
	if c.creates() {
		return s
	}
	c.settleControlPlane(&s)
	c.settleUpgrade(&s)
	for _, p := range c.Pools {
		if p.Old != nil {
			c.settlePool(&s, p)
		}
	}
	c.settleStrays(&s)
	c.findMissing(&s)
	c.settleCondition(&s)
	return s
}

func (c *Change) settleControlPlane(s *stability) {
	if c.controlPlane.judged() {
		s.controlPlane = c.controlPlane.unsettled(c.From())
	}
}

// settleUpgrade reads what the controllers note on the Cluster.
func (c *Change) settleUpgrade(s *stability) {
	if c.New.pendingHook(afterClusterUpgrade) {
		s.upgrade = append(s.upgrade, "the hook "+afterClusterUpgrade+" of the previous upgrade is pending")
	}
	if step, ok := c.New.annotation(stepAnnotation); ok {
		s.upgrade = append(s.upgrade, fmt.Sprintf("an upgrade is in progress, at step %s", step))
	}
	for _, part := range []string{"controlPlane", "workers"} {
		if steps := c.Old.Get("status", part, "upgradePlan").Items(); len(steps) > 0 {
			s.upgrade = append(s.upgrade, fmt.Sprintf("status.%s.upgradePlan still has %d steps", part, len(steps)))
		}
		// What workers with a pin of their own run says nothing about the others.
		if part == "workers" && slices.ContainsFunc(c.Pools, (*Pool).wasPinned) {
			continue
		}
		for _, v := range c.reported(part) {
			if !v.IsZero() && version.Older(v, c.From(), version.Plain) {
				s.upgrade = append(s.upgrade, fmt.Sprintf("status.%s.versions still has %s", part, v))
			}
		}
	}
}

// unsettledReasons are those of TopologyReconciled while an upgrade is unfinished.
var unsettledReasons = regexp.MustCompile(`Pending$|Deferred$|^ClusterUpgrading$|^LifecycleHookBlocking$`)

// settleCondition reads TopologyReconciled, unless the base has all objects and they show
// what moves: the condition does not tell a pinned pool, which may roll, from the others.
func (c *Change) settleCondition(s *stability) {
	if len(s.missing) == 0 && len(s.pools) > 0 {
		return
	}

	for _, condition := range c.Old.topologyConditions() {
		if condition.False() && unsettledReasons.MatchString(condition.Reason) {
			s.condition = "the topology is not reconciled (" + condition.Reason + ")"
		}
	}
}

func (c *Change) settlePool(s *stability, p *Pool) {
	if p.worker == nil {
		return
	}
	if state := p.worker.unsettled(c.wanted(p)); state != "" {
		s.pools[p] = state
		if p.wasPinned() {
			s.pinned = append(s.pinned, p.String()+" "+state)
		} else {
			s.clusterManaged = append(s.clusterManaged, p.String()+" "+state)
		}
		return
	}
	if len(p.worker.unread) > 0 {
		s.unread = append(s.unread, p.String())
	}
}

// unsettled says why a worker does not run the wanted version, all of it.
func (w *Worker) unsettled(want version.Version) string {
	if !version.SamePrinted(w.running, want) {
		return fmt.Sprintf("is at %s and not at %s yet", orNone(w.text()), want)
	}
	if rolling := w.rolling(); rolling != "" {
		return fmt.Sprintf("is still rolling to %s: %s", w.running, rolling)
	}
	return ""
}

// settleStrays looks at workers whose entry has gone but which are still there:
// the webhook lists objects, not entries.
func (c *Change) settleStrays(s *stability) {
	entries := map[entryKey]bool{}
	for _, e := range c.Old.entries {
		entries[e.key()] = true
	}
	for _, key := range c.inventory.owned[clusterKey{c.New.Namespace, c.New.Name}] {
		if entries[entryKey{key.lane, key.name}] {
			continue
		}
		if state := c.inventory.workers[key].unsettled(c.From()); state != "" {
			s.strays = append(s.strays, stray{key.lane, key.name, state})
			s.clusterManaged = append(s.clusterManaged, s.strays[len(s.strays)-1].String()+" "+state)
		}
	}
}

// findMissing names what the test would have to look at and the base lacks.
func (c *Change) findMissing(s *stability) {
	switch {
	case !c.controlPlane.judged():
		s.missing = append(s.missing, "the control plane object")
	case !c.controlPlane.reports && c.controlPlane.broken == "":
		s.missing = append(s.missing, "the status of the control plane")
	}
	for _, lane := range lanes {
		if c.has(lane.Lane) && !c.holdsAll(laneKinds[lane.Lane]) {
			s.missing = append(s.missing, lane.String()+"s")
		}
	}
	if c.has(MachineDeployment) && !c.holdsAll(machineKind) {
		s.missing = append(s.missing, "Machines")
	}
	if c.git {
		s.missing = append(s.missing, "the status and the pending hooks of the Cluster")
	}
}

// has reports whether the persisted topology has a pool of the lane.
func (c *Change) has(lane plan.Lane) bool {
	return slices.ContainsFunc(c.Pools, func(p *Pool) bool { return p.Lane == lane && p.Old != nil })
}

func (c *Change) holdsAll(gk model.GroupKind) bool {
	return c.inventory.complete(gk, clusterKey{c.New.Namespace, c.New.Name})
}

// whyNotStable says why the pin of a pool cannot be changed now, "" when it can: what concerns the
// whole cluster, pools without a pin, and the pool itself. Other pinned pools may
// roll.
func (c *Change) whyNotStable(p *Pool) string {
	var out []string
	if c.stability.controlPlane != "" {
		out = append(out, c.stability.controlPlane)
	}
	out = append(out, c.stability.upgrade...)
	if state := c.stability.pools[p]; state != "" && p.wasPinned() {
		out = append(out, p.String()+" "+state)
	}
	out = append(out, c.stability.clusterManaged[:min(enumerated, len(c.stability.clusterManaged))]...)
	if len(out) == 0 {
		return c.stability.condition
	}

	text := enumerate(out)
	if more := len(c.stability.clusterManaged) - enumerated; more > 0 {
		text += fmt.Sprintf("; and %d more pools", more)
	}
	return text
}

// names is enumerate for names.
func names(items []string) string { return enumerateWith(", ", items) }

// enumerated is how many items a sentence holds before it counts the rest.
const enumerated = 3

func enumerate(items []string) string { return enumerateWith("; ", items) }

func enumerateWith(separator string, items []string) string {
	if len(items) <= enumerated {
		return strings.Join(items, separator)
	}
	return fmt.Sprintf("%s%sand %d more", strings.Join(items[:enumerated], separator), separator, len(items)-enumerated)
}
