package machinepool

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolApplyFails() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/apply-fails", Severity: model.Warning,
			Title: "The module fails for valid inputs, or while instances start or stop",
			Why: "The Cluster API Terraform provider (CAPTF) may pass the module a null Kubernetes version, any node labels and any valid " +
				"autoscaling range. CAPTF also refreshes the module while instances are starting or stopping. If an expression fails in one of " +
				"these situations, the Terraform run fails. New instances then do not get the current token for joining the cluster, and new " +
				"Nodes stay unschedulable.",
			Fix: "Make the reported expression handle the situation in which it fails, for example with try(), coalesce() or lookup(). A " +
				"module may use a precondition to reject autoscaling, node labels or a format of bootstrap data that it does not support. A " +
				"module may also limit the Kubernetes releases that it supports, but must accept a null version.",
			Source: "CAPTF MachinePool role, Inputs",
			Fails:  model.Example{Args: lintArgs, Files: awsPool(`try(split("+", var.kubernetes_version)[0], "latest")`, `split("+", var.kubernetes_version)[0]`)},
		},
		Check: checkApplyFails,
	}
}

// checkApplyFails reports each expression or condition that fails for inputs that CAPTF may pass.
//
// The module is evaluated for a typical pool, and in scenarios that differ from it in one topic, such as
// a null version, or instances that start and stop (cloudChangedTopic). A failure is blamed on a scenario
// only if the typical pool does not have it too.
func checkApplyFails(in *Input, out *model.Sink) {
	scenarios := in.scenarios()
	if scenarios.evaluator.Exhausted() {
		out.Skip(model.NotEvaluated{
			ID: "unknown-value", Because: "the module is too large for lint to evaluate it with sample inputs",
			How: "test the module yourself with terraform test",
		})
	}

	// pool/zero-replicas, pool/domains-empty and pool/version-suffix report these failures.
	reported := map[hcl.Range]bool{}
	for _, s := range scenariosWithTopic(scenarios.all, zeroReplicasTopic, noDomainsTopic, suffixedVersionTopic) {
		for _, f := range scenarios.failuresForbiddenByContract(s) {
			reported[f.At] = true
		}
	}

	// Other releases and payload formats are left out, because a module need not support them.
	for _, s := range scenariosWithTopic(scenarios.all, nullVersionTopic, otherSizeTopic, autoscaledTopic, otherDomainsTopic, someLabelsTopic, restrictedLabelTopic, cloudChangedTopic) {
		for _, f := range scenarios.failuresForbiddenByContract(s) {
			if !reported[f.At] && !scenarios.isUnrelatedFailure(s, f) {
				reported[f.At] = true
				out.Report(withAdvice(s.failureFinding(f), scenarios.failureAdvice(s.topic, f)))
			}
		}
	}

	// The typical pool itself may fail because of its version, or because it has no labels.
	in.checkValidVersion(out)
	in.checkEmptyLabels(out)
}

// checkEmptyLabels reports an expression that needs a label. The typical pool has none, so an error of
// that pool which goes away with labels is caused by the empty map.
func (in *Input) checkEmptyLabels(out *model.Sink) {
	scenarios := in.scenarios()
	labelled := scenariosWithTopic(scenarios.succeeding, someLabelsTopic)
	if len(labelled) == 0 {
		return
	}
	for _, f := range scenarios.typicalPool.Failures() {
		if f.Cause == trial.EvaluationError && !labelled[0].failsAt(f.At) {
			unlabelled := scenario{description: "node_labels = {}"}
			out.Report(withAdvice(unlabelled.failureFinding(f), scenarios.failureAdvice(someLabelsTopic, f)))
		}
	}
}

func (set *scenarioSet) failureAdvice(scenarioTopic topic, f trial.Failure) string {
	switch {
	case scenarioTopic == nullVersionTopic && f.Cause == trial.ConditionFalse:
		return set.rejectedNullAdvice(f)
	case scenarioTopic == nullVersionTopic:
		return "use try() or coalesce() to give the expression a fallback value when var.kubernetes_version is null"
	case f.Cause == trial.ConditionFalse:
		return "remove the condition, and instead set healthy = false in the health output while the pool is in this state"
	case scenarioTopic == cloudChangedTopic:
		return "use try() or lookup() to give the expression a fallback value, because an instance can be missing or in any state at any time"
	case scenarioTopic == autoscaledTopic:
		return "make the expression work for both values of var.autoscaling.enabled, and for a minimum or maximum of 0"
	case scenarioTopic == otherSizeTopic, scenarioTopic == otherDomainsTopic:
		return "do not assume that the list has a certain length: loop over the list, or index it with element(), which wraps around"
	}
	return "loop over var.node_labels, or read a label with lookup() and a default value, because a pool may have any labels or none"
}

// rejectedNullAdvice says how to mend a condition that rejects a null version. It tries absurd versions
// to learn what else the condition checks. If they all pass, it amounts to var.kubernetes_version !=
// null, and should be removed.
func (set *scenarioSet) rejectedNullAdvice(f trial.Failure) string {
	for _, unusual := range []string{"v1.0.0", "v1.999.999+other", "no version"} {
		s := &scenario{changes: inputs{contract.Version: cty.StringVal(unusual)}}
		set.start(s)
		if s.failsAt(f.At) {
			return "make the condition accept a null version, by starting it with: var.kubernetes_version == null ||"
		}
	}
	return "remove the condition that a version is set, and use try() or coalesce() to give each use of var.kubernetes_version a fallback value"
}

// checkValidVersion reports a condition that rejects every Kubernetes version. A condition that accepts
// some only states which releases the module supports.
func (in *Input) checkValidVersion(out *model.Sink) {
	scenarios := in.scenarios()
	failure := scenarios.blockingFailure(scenarios.typicalPool) // the one that would end the apply
	if failure == nil || !scenarios.typicalPool.DependsOnlyOn(*failure, contract.Version) {
		return
	}

	for _, r := range in.releasesToTry(scenarios.release) {
		s := versionScenario(otherVersionTopic, r)
		scenarios.start(s)
		if !s.failsAt(failure.At) {
			return
		}
	}

	valid := versionScenario(typicalPoolTopic, scenarios.release)
	valid.description += " or any other release"
	out.Report(withAdvice(valid.failureFinding(*failure), "change the condition so that it accepts Kubernetes versions of the forms v1.31.4 and v1.31.4+rke2r1"))
}

// isUnrelatedFailure reports whether f says nothing about the topic of the scenario.
func (set *scenarioSet) isUnrelatedFailure(s *scenario, f trial.Failure) bool {
	switch {
	case s.topic == otherDomainsTopic:
		return f.DependsOnUserVariables() // A user's map of subnets by zone may just lack the made-up zones.
	case s.topic == cloudChangedTopic && f.Cause == trial.ConditionFalse:
		// Some of these scenarios also turn autoscaling on, or set replicas to 0. If that alone makes the
		// condition false, the state of the instances is not the cause.
		return slices.ContainsFunc(scenariosWithTopic(set.all, autoscaledTopic, zeroReplicasTopic), func(other *scenario) bool { return other.failsAt(f.At) })
	}
	return false
}
