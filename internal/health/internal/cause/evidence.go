package cause

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// minEvidenceAge is how long a condition must have been abnormal to be worth quoting.
const minEvidenceAge = 10 * time.Minute

// collectEvidence lists what else is abnormal around a pool that has at least one reported step, for
// example a MachineHealthCheck that has stopped remediating. Findings quote these conditions as
// details next to the cause.
func collectEvidence(analysis Analysis) []chain.Link {
	evidence := poolLevelEvidence(analysis)
	evidence = append(evidence, providerConditionsOfStalledMachine(analysis.Steps.OverdueOrBlocking[0])...)
	for _, failure := range clusterFailures(analysis) {
		rootCause := failure[0]
		evidence = append(evidence, rootCause)
	}
	return append(evidence, refusedRemediations(analysis.Tree)...)
}

// providerConditionsOfStalledMachine returns what a provider has added to a Machine whose standard
// conditions give no reason for its wait.
func providerConditionsOfStalledMachine(unmet steps.Unmet) []chain.Link {
	if unmet.ReportAs != steps.Stalled || !unmet.Object.IsMachine() {
		return nil
	}

	var links []chain.Link
	for _, c := range unmet.Object.AbnormalConditions() {
		if c.Role() == conditions.ProviderDefined {
			links = append(links, conditionLink(unmet.Object, c))
		}
	}
	return links
}

// refusedRemediations quotes the health checks that replace no machine. The first Machine stands for the pool.
func refusedRemediations(t *tree.Tree) []chain.Link {
	if len(t.Machines) == 0 {
		return nil
	}

	var links []chain.Link
	for _, check := range t.HealthChecksOf(t.Machines[0]) {
		if c := check.Condition("RemediationAllowed"); c.False() {
			links = append(links, conditionLink(check, c))
		}
	}
	return links
}

// isLeftToOwnRule reports whether a rule for just this condition decides if it is a problem. One that stops
// the HyperShift operator's reconcile always is a problem, so it is quoted anyway.
func isLeftToOwnRule(t *tree.Tree, o *tree.Object, c tree.Condition) bool {
	return t.HasDedicatedRule(o, c) && !conditions.StopsNodePoolReconcile(c)
}

// poolLevelEvidence lists the lasting abnormal conditions of the pool, its MachineSets and its
// provider's object.
func poolLevelEvidence(analysis Analysis) []chain.Link {
	reportedSteps := analysis.Steps.OverdueOrBlocking
	stalled := reportedSteps.AnyOverdueOrBlocking(func(unmet steps.Unmet) bool { return unmet.ReportAs == steps.Stalled })

	var evidence []chain.Link
	for _, o := range analysis.Tree.PoolLevelObjects {
		for _, c := range o.AbnormalConditions() {
			isRolloutOrScaling := c.Role() == conditions.RolloutProgress && c.Type != "Deleting"
			switch {
			case isRolloutOrScaling && !stalled:
				continue // it is worth quoting only when it does not advance
			case isLeftToOwnRule(analysis.Tree, o, c):
				continue
			case analysis.Input.Clock.Timer.Reached(c.Changed.Add(minEvidenceAge)):
				evidence = append(evidence, conditionLink(o, c))
			}
		}
	}
	return evidence
}
