package machinepool

import (
	"slices"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
)

// failureMeaning is what a failed expression or condition says about real pools. Lint makes up the
// inputs of a scenario, so it compares each failure with those of the typical pool, from which the
// scenario differs in only a few inputs.
type failureMeaning int

const (
	// mayBeDueToSamples may not occur with real names, the user's settings or a real cluster.
	mayBeDueToSamples failureMeaning = iota
	// specificToScenario does not occur in the typical pool, like the failure of
	// split("+", var.kubernetes_version) for a null version.
	specificToScenario
	// rejectsTypicalPool is a condition that is false for the typical pool too, like
	// var.bootstrap_format == "talos".
	rejectsTypicalPool
)

func (set *scenarioSet) meaningOf(s *scenario, f trial.Failure) failureMeaning {
	switch {
	case f.Cause == trial.ConditionUnknown, s.DependsOnlyOn(f, sampleNameInputs...):
		return mayBeDueToSamples
	case !set.alsoFailsForTypicalPool(f):
		return specificToScenario
	case f.Cause == trial.ConditionFalse && !f.DependsOnUserVariables() && !s.ReadsClusterOutputs(f):
		return rejectsTypicalPool
	}
	return mayBeDueToSamples
}

// sampleNameInputs have arbitrary sample values. A module may reject those, which says nothing about a
// scenario.
var sampleNameInputs = []string{"machinepool_name", "captf_cluster", "captf_object", contract.Tags}

// alsoFailsForTypicalPool reports whether f also occurs for the typical pool. Its cause is then a
// sample name, or a variable that users must set.
func (set *scenarioSet) alsoFailsForTypicalPool(f trial.Failure) bool {
	return slices.ContainsFunc(set.typicalPool.Failures(), func(usual trial.Failure) bool { return usual.At == f.At && usual.Cause == f.Cause })
}

func (set *scenarioSet) applySucceeds(s *scenario) bool { return set.blockingFailure(s) == nil }

// blockingFailure returns the failure that ends the apply in a scenario, or nil.
func (set *scenarioSet) blockingFailure(s *scenario) *trial.Failure {
	for _, f := range s.Failures() {
		if meaning := set.meaningOf(s, f); meaning == specificToScenario || meaning == rejectsTypicalPool {
			return &f
		}
	}
	return nil
}

// failsUnlikeTypicalPool reports whether the scenario has a failure that the typical pool does not have.
func (set *scenarioSet) failsUnlikeTypicalPool(s *scenario) bool {
	return slices.ContainsFunc(s.Failures(), func(f trial.Failure) bool { return set.meaningOf(s, f) == specificToScenario })
}

// unknownConditionMayReject reports whether the module has a validation or precondition that reads the
// input, and that lint cannot evaluate in the scenario. The evaluation records only whole variables, so
// it takes var.node.subnet to read every input in var.node. The static analysis rules that out.
func (in *Input) unknownConditionMayReject(s *scenario, input string) bool {
	return slices.ContainsFunc(s.Failures(), func(f trial.Failure) bool {
		return f.Cause == trial.ConditionUnknown && s.DependsOn(f, input) && in.allInputsFlow().ConditionMayRead(f.At, input)
	})
}

func (s *scenario) failsAt(at hcl.Range) bool {
	return slices.ContainsFunc(s.Failures(), func(f trial.Failure) bool { return f.At == at && f.Cause != trial.ConditionUnknown })
}
