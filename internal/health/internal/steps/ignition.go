package steps

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// ignitionStep returns an unmet step if a HyperShift NodePool's instances have booted, but have not
// fetched their configuration from the ignition server, as when a firewall is in the way. The operator
// reports that as ReachedIgnitionEndpoint=False. It does the same while there is no instance yet, so the
// step also needs an instance that waits for its Node.
func ignitionStep(in *Input, earlier UnmetList) []observation {
	c := in.Tree.Pool.Condition("ReachedIgnitionEndpoint")
	reportsNotReached := c.False() && c.Reason == "ignitionNotReached" && c.HasTime()
	switch {
	case !reportsNotReached:
		return nil
	case c.ObservedGeneration < in.Tree.Pool.Generation(), in.Tree.Paused, in.Tree.WantsNoMachines:
		return nil // the condition is outdated, or no machine should boot
	case earlier.AnyOverdueOrBlocking(func(unmet Unmet) bool { return unmet.Step == OperatorReconcile || unmet.Step == ServePayload }):
		return nil // the operator or the ignition server is stuck, so there is nothing to fetch
	}

	booted, awaitsNode := oldestBootWithoutNode(in)
	if !awaitsNode {
		return nil
	}

	c.Message = cmp.Or(c.Message, "no new machine has reached the ignition server")
	unmet := Unmet{Step: FetchIgnition, Object: in.Tree.Pool, Condition: c, Since: timestamps.Latest(c.Changed, booted), ReportAs: DedicatedFinding}
	return []observation{{unmet: unmet, limit: after(limits.Ignition.Duration())}}
}

// oldestBootWithoutNode reports whether an instance waits for its Node, and when the oldest of those
// started. The time is zero if it is not recorded.
func oldestBootWithoutNode(in *Input) (started time.Time, awaitsNode bool) {
	if len(in.Tree.Machines) == 0 {
		// The input has no Machines, so only the NodePool's own conditions can tell.
		if poolReportsMissingInstance(in) {
			return time.Time{}, false
		}
		// An empty pool does not reach the ignition server either. These conditions change when it gets a machine.
		started = timestamps.Latest(in.Tree.Pool.Condition("Ready").Changed, in.Tree.Pool.Condition("AllMachinesReady").Changed)
		return started, !poolReportsNodes(in)
	}

	for _, m := range in.Tree.Machines {
		step, _ := provisioningStep(m)
		lacksInstance := step == BootstrapData || step == CreateInstance
		if m.HasNode() || m.Deleting || lacksInstance {
			continue
		}

		awaitsNode = true
		started = timestamps.Earliest(started, bootTime(m))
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
	return timestamps.Latest(m.CreatedAt, reported.Add(-reportingDelay))
}

// poolReportsMissingInstance reports whether the message or reason of AllMachinesReady shows a machine
// without an instance.
func poolReportsMissingInstance(in *Input) bool {
	machines := in.Tree.Pool.Condition("AllMachinesReady")
	if conditions.MessageQuotes(machines, "InfrastructureReady") {
		return true
	}

	onlyLacksNode := conditions.MessageQuotes(machines, "NodeHealthy") || machines.Reason == "NodeProvisioning"
	return machines.False() && !onlyLacksNode
}

func poolReportsNodes(in *Input) bool {
	if in.Tree.HasAvailableMachines() {
		return true
	}
	return in.Tree.Pool.Condition("AllNodesHealthy").True() || in.Tree.ReadinessCondition().True()
}

// ignitionFetched returns when the first instance fetched the payload that a Machine boots, or zero.
func ignitionFetched(in *Input, m *tree.Object) time.Time {
	if c := in.Tree.Pool.Condition("ReachedIgnitionEndpoint"); c.True() && m.UpToDate {
		return c.Changed
	}
	return time.Time{}
}

// blameIgnition marks the Ignition steps as overdue once a Node is. A Node gets 15 minutes to join, and
// Ignition up to 30. In between, the report would otherwise blame the Node, although the instance
// has never fetched its configuration.
func blameIgnition(in *Input, found UnmetList) UnmetList {
	i := slices.IndexFunc(found, isNodeOverdueWithoutReason)
	if i < 0 {
		return found
	}
	nodeAwaitedSince := found[i].Since.Add(clockSkew)

	blamed := slices.Clone(found)
	for j, unmet := range blamed {
		isIgnitionStep := unmet.Step == ServePayload || unmet.Step == FetchIgnition
		if isIgnitionStep && unmet.Since.Before(nodeAwaitedSince) {
			blamed[j] = applyLimit(in, observation{unmet: unmet, limit: alreadyOverdue})
		}
	}
	return blamed
}

func isNodeOverdueWithoutReason(unmet Unmet) bool {
	poolAwaitsNode := unmet.SpecialCase == NodeNeverJoined && unmet.PoolEffect != BlocksNothing
	return poolAwaitsNode && unmet.IsOverdue() && len(unmet.Causes) == 0
}
