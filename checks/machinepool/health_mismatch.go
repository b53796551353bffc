package machinepool

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/shape"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func outputHealthMismatch() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "output/health-mismatch", Severity: model.Warning,
			Title: "health does not match the instances",
			Why: "The controller copies health as it is. A pool is running and healthy once it has its desired capacity and every instance runs. " +
				"Otherwise state should be that of the worst instance, and reasons should name it. A module that reads no states is exempt from " +
				"that.",
			Fix:    "Derive health from the group's desired count and the states of all its instances.",
			Source: "CAPTF MachinePool role, Per-instance state",
			Fails:  model.Example{Args: lint, Files: awsPool("length(local.ids) == local.desired", "length(local.ids) == var.replicas")},
		},
		Check: firstBreach(healthyWhenSettled, unhealthyWhenShort, worstInstanceCounts, statesAsInCloud),
	}
}

// reportedHealth is the value of the health output.
type reportedHealth struct {
	// state is empty if it is unknown.
	state         string
	flag, reasons cty.Value
}

func (h reportedHealth) healthy() bool { return h.flag.RawEquals(cty.True) }

func (h reportedHealth) unhealthy() bool { return h.flag.RawEquals(cty.False) }

func (h reportedHealth) notRunning() bool { return h.state != "" && h.state != "running" }

func (s *situation) health() reportedHealth {
	v := trial.Exact(s.Output(contract.Health))
	state, _ := trial.Text(trial.Field(v, "state"))
	return reportedHealth{state, trial.Field(v, "healthy"), trial.Field(v, "reasons")}
}

// settled reports a group with a desired count in its range, and that many running members.
func (s *situation) settled() bool {
	if low, high, _ := s.sizeRange(); s.Cloud.Desired < low || s.Cloud.Desired > high {
		return false
	}
	for _, m := range s.Cloud.Members {
		if m.State != trial.Running || m.Outdated {
			return false
		}
	}
	return len(s.Cloud.Members) == s.Cloud.Desired
}

func healthyWhenSettled(in *Input, s *situation) *breach {
	if !in.hasCloud(s) || !s.settled() {
		return nil
	}
	h := s.health()
	reportedAtZero := h.unhealthy() || h.state == "pending"
	if s.replicas() == 0 && reportedAtZero {
		return nil // by pool/zero-replicas or output/health-pending
	}

	switch {
	case h.notRunning():
		return in.outputBreach(contract.Health, "health.state is %s although all desired instances run", shown(h.state)).
			advising("report running and healthy once as many instances run as the group desires; compare with its desired count, not with var.replicas")
	case h.unhealthy():
		return in.outputBreach(contract.Health, "healthy is false although all desired instances run").
			advising("report running and healthy once as many instances run as the group desires; compare with its desired count, not with var.replicas")
	}
	return nil
}

func unhealthyWhenShort(in *Input, s *situation) *breach {
	if s.Platform() == nil || !s.ObservesMembers(contract.Health) {
		return nil
	}
	if !s.health().healthy() || len(s.Cloud.Members) >= s.Cloud.Desired {
		return nil
	}
	if len(s.Cloud.Members) > 0 && !in.healthReadsStates() {
		return nil // the role lets such a module report a working group as healthy
	}
	return in.outputBreach(contract.Health, "healthy is true although the group has not reached its desired capacity").
		advising("let healthy also require as many instances as the group desires")
}

func (in *Input) healthReadsStates() bool {
	return slices.ContainsFunc(in.trials().accepted, func(s *situation) bool { return in.has(s, trial.Stopped) && s.health().unhealthy() })
}

// worstInstanceCounts compares health with what the module itself reports of its instances.
func worstInstanceCounts(in *Input, s *situation) *breach {
	h := s.health()
	if h.state == "pending" && s.Cloud.Desired == 0 {
		return nil // output/health-pending reports it
	}
	if h.healthy() && h.notRunning() {
		return in.outputBreach(contract.Health, "healthy is true while health.state is %s", shown(h.state)).
			advising("set healthy to true only while state is running")
	}

	for _, state := range s.instanceStates() {
		if state != "stopped" && state != "degraded" {
			continue
		}
		switch {
		case h.healthy():
			return in.outputBreach(contract.Health, "healthy is true although instances has one that is %s", state).
				advising("let healthy also require that every instance runs")
		case h.state == "running":
			return in.outputBreach(contract.Health, "health.state is running although instances has one that is %s", state).
				advising("set state to that of the worst instance")
		case h.unhealthy() && trial.Sketch(h.reasons) == "":
			return in.outputBreach(contract.Health, "health.reasons is empty although instances has one that is %s", state).
				advising("name the instances that do not run in reasons")
		}
	}
	return stoppedMemberCounts(in, s)
}

// stoppedMemberCounts looks for health that notices when all members are stopped, but not when one is.
func stoppedMemberCounts(in *Input, s *situation) *breach {
	if !in.has(s, trial.Stopped) || !s.health().healthy() {
		return nil
	}

	all := &situation{cloud: &trial.Cloud{Desired: s.Cloud.Desired}}
	for _, m := range s.Cloud.Members {
		m.State = trial.Stopped
		all.cloud.Members = append(all.cloud.Members, m)
	}
	in.trials().start(all)
	if all.health().unhealthy() {
		return in.outputBreach(contract.Health, "healthy is true as long as another instance runs").
			advising("let healthy require that every instance runs, as with alltrue()")
	}
	return nil
}

// instanceStates are those that the instances output gives, if known.
func (s *situation) instanceStates() []string {
	instances, _ := trial.List(s.Output(contract.Instances))
	return lists.Pick(instances, func(v cty.Value) (string, bool) { return trial.Text(trial.Exact(trial.Field(v, "state"))) })
}

// statesAsInCloud looks for a stopped instance that passes for another kind, in a module that tells states apart.
func statesAsInCloud(in *Input, s *situation) *breach {
	states := s.instanceStates()
	if !in.has(s, trial.Stopped) || len(states) != len(s.Cloud.Members) {
		return nil
	}
	if slices.Contains(states, "terminated") {
		return in.outputBreach(contract.Instances, "instances says that it is terminated").
			advising("give a stopped instance the state stopped")
	}

	allRunning := slices.Equal(lists.Set(states), []string{"running"})
	for _, other := range about(in.trials().accepted, refreshed) {
		if allRunning && len(lists.Set(other.instanceStates())) > 1 {
			return in.outputBreach(contract.Instances, "instances says that it is running").
				advising("give a stopped instance the state stopped")
		}
	}
	return nil
}

// healthPlace is where an attribute of the health output gets a literal value, or else any value.
func (in *Input) healthPlace(attribute, value string) hcl.Range {
	output, _ := in.output(contract.Health)
	at := output.Expr.Range()
	for _, a := range shape.Attribute(output, attribute) {
		if a.Expr == nil || a.Expr.Range().Filename == "" {
			continue
		}
		at = a.Expr.Range()
		if v, ok := literal(a.Expr); ok && trial.Sketch(v) == value {
			break
		}
	}
	return at
}
