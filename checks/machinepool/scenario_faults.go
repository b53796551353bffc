package machinepool

import (
	"fmt"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// failuresForbiddenByContract returns the failures of a scenario that are the module's fault. False
// validations and preconditions take precedence over evaluation errors, which they may be there to
// prevent. A false condition is no fault if the feature is optional, or if users can meet it by setting
// a variable.
func (set *scenarioSet) failuresForbiddenByContract(s *scenario) []trial.Failure {
	rejected := set.failuresCausedBy(s, trial.ConditionFalse)
	if len(rejected) == 0 {
		return set.failuresCausedBy(s, trial.EvaluationError)
	}
	if !slices.Contains(mandatoryTopics, s.topic) {
		return nil // A module may decline a feature such as autoscaling.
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

// isCausedBy reports whether f is due to what the scenario changes from the baseline (the typical pool).
// The other possible cause is a value that lint made up, such as var.captf_cluster_outputs.
func (set *scenarioSet) isCausedBy(s *scenario, f trial.Failure) bool {
	if !set.alsoFailsForTypicalPool(f) {
		return !s.MayBeDueToClusterOutputs(f)
	}
	if s.topic != noDomainsTopic || s.MayBeDueToClusterOutputs(f) {
		return false
	}

	// A condition that requires three zones fails for the typical pool, which has two, as well as for
	// none. The empty list is still the cause if the condition holds for some number of zones.
	return slices.ContainsFunc(scenariosWithTopic(set.all, otherDomainsTopic), func(other *scenario) bool { return !other.failsAt(f.At) })
}

func (s *scenario) failureFinding(f trial.Failure) model.Finding {
	place := fmt.Sprintf("%s:%d", path.Base(f.At.Filename), f.At.Start.Line)
	if f.Cause == trial.ConditionFalse {
		return s.newFinding(f.At, f.Subject, "the validation or condition at %s is false, so Terraform stops with an error", place)
	}
	return s.newFinding(f.At, f.Subject, "the expression at %s fails (%s), so Terraform stops with an error", place, f.Reason)
}
