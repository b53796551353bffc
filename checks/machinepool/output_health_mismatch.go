package machinepool

import (
	"slices"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func outputHealthMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/health-mismatch", Severity: model.Warning,
			Title: "The health output does not match the state of the instances",
			Why: "The Cluster API Terraform provider (CAPTF) reports the module's health output without checking it, so a wrong value hides a " +
				"failure or raises a false alarm. CAPTF's module contract says that a pool is running and healthy once it has its desired number " +
				"of instances and all of them run. Otherwise, health.state should be the state of the least healthy instance, and health.reasons " +
				"should name that instance. This last requirement applies only to a module that reads the states of its instances.",
			Fix: "Compute the health output from the desired capacity of the scaling group and from the states of all its instances. Do not " +
				"compare with var.replicas, which can differ from the desired capacity while autoscaling is on.",
			Source: "CAPTF MachinePool role, Per-instance state",
			Fails:  model.Example{Args: lintArgs, Files: awsPool("length(local.ids) == local.desired", "length(local.ids) == var.replicas")},
		},
		Check: reportFirstViolation(checkHealthyWhenStable, checkUnhealthyBelowCapacity, checkHealthMatchesInstances, checkStoppedInstanceState),
	}
}

// isStable reports whether the simulated group has exactly its desired number of running, up-to-date
// instances, within its limits.
func (s *scenario) isStable() bool {
	if s.Cloud.Desired < s.size.low || s.Cloud.Desired > s.size.high {
		return false
	}
	for _, m := range s.Cloud.Members {
		if m.State != trial.Running || m.Outdated {
			return false
		}
	}
	return len(s.Cloud.Members) == s.Cloud.Desired
}

// checkHealthyWhenStable finds a stable pool that is reported as unhealthy. Like the other checks here,
// it is called for each scenario: an evaluation of the module with sample inputs and a simulated cloud.
// An output may be unknown there, in which case healthy and unhealthy are both false.
func checkHealthyWhenStable(in *Input, s *scenario) *violation {
	if !in.seesSimulatedCloud(s) || !s.isStable() {
		return nil
	}
	const advice = "set state = \"running\" and healthy = true once all instances are running; compare their number with the desired capacity of the " +
		"scaling group, not with var.replicas"

	h := s.health()
	unhealthyOrPending := h.unhealthy() || h.state == "pending"
	if s.replicas() == 0 && unhealthyOrPending {
		return nil // pool/zero-replicas or output/health-pending reports it
	}

	switch {
	case h.notRunning():
		return in.outputViolation(contract.Health, "the output health.state is %s although all desired instances are running", quoteOutputValue(h.state)).
			withAdvice(advice)
	case h.unhealthy():
		return in.outputViolation(contract.Health, "the output health.healthy is false although all desired instances are running").
			withAdvice(advice)
	}
	return nil
}

// checkUnhealthyBelowCapacity finds a pool that is reported as healthy with too few instances. It
// applies only if the group can be simulated, and health reads its members.
func checkUnhealthyBelowCapacity(in *Input, s *scenario) *violation {
	if !s.simulatesGroup() || !s.ObservesMembers(contract.Health) {
		return nil
	}
	if !s.health().healthy() || len(s.Cloud.Members) >= s.Cloud.Desired {
		return nil
	}
	if len(s.Cloud.Members) > 0 && !in.healthReadsStates() {
		return nil // The contract exempts a module that reads no instance states.
	}
	return in.outputViolation(contract.Health, "the output health.healthy is true although the scaling group has not reached its desired capacity").
		withAdvice("set healthy to true only if the number of instances has reached the desired capacity of the scaling group")
}

// healthReadsStates reports whether a stopped instance makes the pool unhealthy in any scenario.
func (in *Input) healthReadsStates() bool {
	return slices.ContainsFunc(in.scenarios().succeeding, func(s *scenario) bool { return in.hasInstanceInState(s, trial.Stopped) && s.health().unhealthy() })
}

// checkHealthMatchesInstances compares health with the module's own instances output.
func checkHealthMatchesInstances(in *Input, s *scenario) *violation {
	h := s.health()
	if h.state == "pending" && s.Cloud.Desired == 0 {
		return nil // output/health-pending reports it
	}
	if h.healthy() && h.notRunning() {
		return in.outputViolation(contract.Health, "the output health.healthy is true although health.state is %s", quoteOutputValue(h.state)).
			withAdvice("set healthy to true only while state is \"running\"")
	}

	for _, state := range s.instanceStates() {
		if state != "stopped" && state != "degraded" {
			continue
		}
		switch {
		case h.healthy():
			return in.outputViolation(contract.Health, "the output health.healthy is true although the instances output lists a %s instance", state).
				withAdvice("set healthy to true only if every instance is running")
		case h.state == "running":
			return in.outputViolation(contract.Health, "the output health.state is \"running\" although the instances output lists a %s instance", state).
				withAdvice("set health.state to the worst state that any instance has")
		case h.unhealthy() && trial.KnownText(h.reasons) == "":
			return in.outputViolation(contract.Health, "the output health.reasons is empty although the instances output lists a %s instance", state).
				withAdvice("add an entry to health.reasons for each instance that is not running")
		}
	}
	return checkOneStoppedInstance(in, s)
}

// checkOneStoppedInstance finds a health output that is false when all instances are stopped, but true
// when only one is.
func checkOneStoppedInstance(in *Input, s *scenario) *violation {
	if !in.hasInstanceInState(s, trial.Stopped) || !s.health().healthy() {
		return nil
	}

	if in.evaluateWithAllStopped(s).health().unhealthy() {
		return in.outputViolation(contract.Health, "the output health.healthy stays true as long as any other instance is running").
			withAdvice("set healthy to true only if every instance is running, for example with alltrue()")
	}
	return nil
}

// evaluateWithAllStopped evaluates the module for a cloud that has the instances of s, all of them stopped.
func (in *Input) evaluateWithAllStopped(s *scenario) *scenario {
	cloud := &trial.Cloud{Desired: s.Cloud.Desired}
	for _, m := range s.Cloud.Members {
		m.State = trial.Stopped
		cloud.Members = append(cloud.Members, m)
	}
	allStopped := &scenario{cloud: cloud}
	in.scenarios().start(allStopped)
	return allStopped
}

// instanceStates returns the known states in the module's instances output.
func (s *scenario) instanceStates() []string {
	instances, _ := trial.AsList(s.Output(contract.Instances))
	return lists.FilterMap(instances, func(v cty.Value) (string, bool) {
		return trial.AsString(trial.PartialToUnknown(trial.Field(v, "state")))
	})
}

// checkStoppedInstanceState finds a stopped instance that is reported as terminated or, by a module
// that distinguishes states, as running.
func checkStoppedInstanceState(in *Input, s *scenario) *violation {
	states := s.instanceStates()
	if !in.hasInstanceInState(s, trial.Stopped) || len(states) != len(s.Cloud.Members) {
		return nil
	}
	if slices.Contains(states, "terminated") {
		return in.outputViolation(contract.Instances, "the instances output reports the stopped instance as terminated").
			withAdvice("in the instances output, set state = \"stopped\" for a stopped instance")
	}

	allRunning := slices.Equal(lists.SortedUnique(states), []string{"running"})
	if allRunning && in.distinguishesInstanceStates() {
		return in.outputViolation(contract.Instances, "the instances output reports the stopped instance as running").
			withAdvice("in the instances output, set state = \"stopped\" for a stopped instance")
	}
	return nil
}

// distinguishesInstanceStates reports whether the instances output has two different states in any
// scenario. It is false for a module that hard-codes state = "running".
func (in *Input) distinguishesInstanceStates() bool {
	return slices.ContainsFunc(scenariosWithTopic(in.scenarios().succeeding, cloudChangedTopic), func(s *scenario) bool {
		return len(lists.SortedUnique(s.instanceStates())) > 1
	})
}
