package steps

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// ignitionStep returns an unmet step if a NodePool's instances have booted, but not fetched their
// Ignition configuration. The condition is also False while a pool has no instance, so it is not
// enough. earlier is the steps found so far.
func ignitionStep(p *Pool, earlier List) List {
	c := p.Tree.Pool.Condition("ReachedIgnitionEndpoint")
	switch {
	case !c.False(), c.Reason != "ignitionNotReached", !c.HasTime():
		return nil
	case c.ObservedGeneration < p.Tree.Pool.Generation(), p.Tree.Paused, p.Tree.WantsNoMachines:
		return nil // the condition is outdated, or no machine should boot
	case earlier.AnyReported(func(u Unmet) bool { return u.Step == OperatorReconcile || u.Step == ServePayload }):
		return nil // there is nothing to fetch
	}

	booted, awaitsNode := oldestBootWithoutNode(p)
	if !awaitsNode {
		return nil
	}

	c.Message = cmp.Or(c.Message, "no new machine has reached the ignition server")
	u := Unmet{Step: FetchIgnition, Object: p.Tree.Pool, Condition: c, Since: tree.Latest(c.Changed, booted), Kind: ReportedByCaller}
	return List{u.withLimit(p.Clock, limits.Ignition.Duration())}
}

// oldestBootWithoutNode reports whether an instance waits for its Node, and when the oldest of those
// started. The time is zero if it is not recorded.
func oldestBootWithoutNode(p *Pool) (started time.Time, awaitsNode bool) {
	if len(p.Tree.Machines) == 0 {
		return time.Time{}, !summaryLacksInstance(p) && !summaryHasNodes(p)
	}

	for _, m := range p.Tree.Machines {
		step, _ := provisioningStep(m)
		lacksInstance := step == BootstrapData || step == CreateInstance
		if m.HasNode() || m.Deleting || lacksInstance {
			continue
		}

		awaitsNode = true
		started = tree.Earliest(started, bootTime(m))
	}
	return started, awaitsNode
}

// bootTime is when a machine's instance started. Some providers report it only long after that.
func bootTime(m *tree.Object) time.Time {
	reported := m.Condition("InfrastructureReady").Changed
	if reported.IsZero() {
		return m.CreatedAt
	}

	reportingDelay := provider.BootLead(m.Find("spec", "infrastructureRef", "kind").Text())
	return tree.Latest(m.CreatedAt, reported.Add(-reportingDelay))
}

// summaryLacksInstance reports whether the message or reason of AllMachinesReady shows a machine
// without an instance.
func summaryLacksInstance(p *Pool) bool {
	machines := p.Tree.Pool.Condition("AllMachinesReady")
	if machines.Mirrors("InfrastructureReady") {
		return true
	}

	onlyLacksNode := machines.Mirrors("NodeHealthy") || machines.Reason == "NodeProvisioning"
	return machines.False() && !onlyLacksNode
}

func summaryHasNodes(p *Pool) bool {
	if p.Tree.HasAvailableMachines() {
		return true
	}
	return p.Tree.Pool.Condition("AllNodesHealthy").True() || p.Tree.ReadinessCondition().True()
}

// ignitionFetched returns when the first instance fetched the payload that a Machine boots, or zero.
func ignitionFetched(p *Pool, m *tree.Object) time.Time {
	if c := p.Tree.Pool.Condition("ReachedIgnitionEndpoint"); c.True() && m.UpToDate {
		return c.Changed
	}
	return time.Time{}
}

// blameIgnition makes Ignition the cause of a Node that is overdue for no known reason, by marking the
// Ignition steps that were unmet at boot as overdue too. Their own time limits are longer than that of
// the Node.
func blameIgnition(found List) List {
	i := slices.IndexFunc(found, isNodeOverdueWithoutReason)
	if i < 0 {
		return found
	}
	booted := found[i].Since.Add(clockSkew)

	blamed := slices.Clone(found)
	for j, u := range blamed {
		precedesNode := u.Step == ServePayload || u.Step == FetchIgnition
		if precedesNode && u.Since.Before(booted) {
			blamed[j].State = Overdue
		}
	}
	return blamed
}

func isNodeOverdueWithoutReason(u Unmet) bool {
	if u.Situation != NodeNeverJoined || u.Effect == BlocksNothing {
		return false
	}
	return u.IsOverdue() && len(u.Causes) == 0
}
