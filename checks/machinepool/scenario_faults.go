package machinepool

import (
	"fmt"
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Lint evaluates a Terraform module in scenarios. Each differs from a typical pool in one respect, its topic, such
// as zero replicas. The contract between the Cluster API Terraform provider and its modules says which of these
// a module must support. It may reject the others with a validation or a precondition.

// mandatoryTopics are those that a module may not reject.
var mandatoryTopics = []topic{
	zeroReplicasTopic,
	noDomainsTopic,       // The pool names no failure domains.
	nullVersionTopic,     // var.kubernetes_version is null.
	suffixedVersionTopic, // The version has a distribution's suffix.
	cloudChangedTopic,    // Instances have started or stopped since the last apply.
}

// failuresForbiddenByContract returns the failures of a scenario that are the module's fault.
func (set *scenarioSet) failuresForbiddenByContract(s *scenario) []trial.Failure {
	rejections := set.failuresCausedBy(s, trial.ConditionFalse)
	mustBeSupported := slices.Contains(mandatoryTopics, s.topic)
	switch {
	case len(rejections) == 0:
		// Errors in expressions count only here, because a rejection may be meant to prevent them.
		return set.failuresCausedBy(s, trial.EvaluationError)
	case !mustBeSupported:
		return nil // A module may decline a feature such as autoscaling.
	case s.topic == cloudChangedTopic:
		return rejections // This happens to every pool, however its user has configured it.
	}
	// A rejection is acceptable if the user can avoid it by setting one of the module's own variables.
	return lists.Filter(rejections, s.FailsForAnyUserVariables)
}

func (set *scenarioSet) failuresCausedBy(s *scenario, cause trial.Cause) []trial.Failure {
	return lists.Filter(s.Failures(), func(f trial.Failure) bool { return f.Cause == cause && set.isCausedBy(s, f) })
}

// isCausedBy reports whether f is due to the scenario's topic, and not to a sample value that lint made up.
func (set *scenarioSet) isCausedBy(s *scenario, f trial.Failure) bool {
	if !set.alsoFailsForTypicalPool(f) {
		return s.failsInAnyCluster(f)
	}

	// A failure that the typical pool shares is normally unrelated to the topic. The exception is a condition
	// that requires, say, three zones. It fails for the typical pool, which has two, as well as for none.
	return s.topic == noDomainsTopic && s.failsInAnyCluster(f) && set.passesWithOtherZones(f)
}

// failsInAnyCluster is false if f may come only from the value that lint invents for var.captf_cluster_outputs,
// through which a pool gets the outputs of its cluster's module.
func (s *scenario) failsInAnyCluster(f trial.Failure) bool { return !s.MayBeDueToClusterOutputs(f) }

func (set *scenarioSet) passesWithOtherZones(f trial.Failure) bool {
	return slices.ContainsFunc(scenariosWithTopic(set.all, otherDomainsTopic), func(other *scenario) bool { return !other.failsAt(f.At) })
}

func (s *scenario) failureFinding(f trial.Failure) model.Finding {
	place := fmt.Sprintf("%s:%d", path.Base(f.At.Filename), f.At.Start.Line)
	if f.Cause == trial.ConditionFalse {
		return s.newFinding(f.At, f.Subject, "the validation or condition at %s is false, so Terraform stops with an error", place)
	}
	return s.newFinding(f.At, f.Subject, "the expression at %s fails (%s), so Terraform stops with an error", place, f.Reason)
}
