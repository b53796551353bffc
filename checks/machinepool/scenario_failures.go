package machinepool

import (
	"fmt"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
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

// unknownConditionMayReject reports whether a condition on the input has an unknown value in the scenario. The
// evaluation records only which whole variables a condition read, so the static analysis must confirm
// that the input reaches the attributes that it reads.
func (in *Input) unknownConditionMayReject(s *scenario, input string) bool {
	return slices.ContainsFunc(s.Failures(), func(f trial.Failure) bool {
		return f.Cause == trial.ConditionUnknown && s.DependsOn(f, input) && in.allInputsFlow().ConditionMayRead(f.At, input)
	})
}

// failuresForbiddenByContract returns the false validations and conditions of a scenario or, if there
// are none, its evaluation errors. A false condition is allowed if the module may reject the topic, or
// if users can meet it by setting a variable.
func (set *scenarioSet) failuresForbiddenByContract(s *scenario) []trial.Failure {
	rejected := set.failuresCausedBy(s, trial.ConditionFalse)
	if len(rejected) == 0 {
		return set.failuresCausedBy(s, trial.EvaluationError)
	}
	if !slices.Contains(mandatoryTopics, s.topic) {
		return nil
	}
	if s.topic == cloudChangedTopic {
		return rejected // no variable keeps instances from starting and stopping
	}
	return lists.Filter(rejected, s.FailsForAnyUserVariables)
}

// mandatoryTopics are those that a module may not reject.
var mandatoryTopics = []topic{zeroReplicasTopic, noDomainsTopic, nullVersionTopic, suffixedVersionTopic, cloudChangedTopic}

func (set *scenarioSet) failuresCausedBy(s *scenario, cause trial.Cause) []trial.Failure {
	return lists.Filter(s.Failures(), func(f trial.Failure) bool { return f.Cause == cause && set.isCausedBy(s, f) })
}

// isCausedBy reports whether f is due to what the scenario changes, and not to a made-up value.
func (set *scenarioSet) isCausedBy(s *scenario, f trial.Failure) bool {
	if !set.alsoFailsForTypicalPool(f) {
		return !s.MayBeDueToClusterOutputs(f)
	}
	if s.topic != noDomainsTopic || s.MayBeDueToClusterOutputs(f) {
		return false
	}

	// The typical pool may fail only because the module needs another number of zones than it has.
	return slices.ContainsFunc(scenariosWithTopic(set.all, otherDomainsTopic), func(other *scenario) bool { return !other.failsAt(f.At) })
}

func (s *scenario) failureFinding(f trial.Failure) model.Finding {
	place := fmt.Sprintf("%s:%d", path.Base(f.At.Filename), f.At.Start.Line)
	if f.Cause == trial.ConditionFalse {
		return s.newFinding(f.At, f.Subject, "the validation or condition at %s is false, so Terraform stops with an error", place)
	}
	return s.newFinding(f.At, f.Subject, "the expression at %s fails (%s), so Terraform stops with an error", place, f.Reason)
}
