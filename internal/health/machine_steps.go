package health

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
)

// machineStep is the step that a Machine is in.
type machineStep struct {
	name  string
	since time.Time
	// isBlamed is true if the pool fails at this Machine, or has waited longest for it.
	isBlamed  bool
	isOverdue bool
}

// findMachineSteps picks one step for each Machine that has any: the blamed one, which may be nil, or else an
// overdue one.
func findMachineSteps(t *tree.Tree, found steps.Result, blamed *steps.Unmet) map[*model.Object]machineStep {
	candidates := slices.Concat(found.OverdueOrBlocking, found.StillWaiting)
	if blamed != nil {
		candidates = slices.Insert(candidates, 0, *blamed)
	}

	byMachine := map[*model.Object]machineStep{}
	for _, unmet := range candidates {
		m := unmet.Object
		// A Machine that is deleted because its instance failed still reports that failure.
		isPast := m.Deleting && steps.IsCreation(unmet.Step)
		if !m.IsMachine() || isPast || byMachine[m.Object].name != "" {
			continue
		}

		step := machineStep{name: shortStepName(unmet), since: unmet.Since, isBlamed: blamed != nil && blamed.Object == m, isOverdue: unmet.IsOverdue()}
		if awaitsIgnition(unmet, blamed) {
			step.name = shortStepNames[blamed.Step]
		}
		// In a watch, each evicted pod restarts the time limit, but not the drain.
		if unmet.Step == steps.Drain && !m.WatchSawProgressAt.IsZero() {
			step.since = cmp.Or(conditions.ParseDrainMessage(unmet.Condition.Message).Started, step.since)
		}
		byMachine[m.Object] = step
	}

	// Between its drain and its reboot, only a Node shows that it is being updated in place.
	for _, m := range t.Machines {
		if m.Node == nil || t.Strategy != InPlace || byMachine[m.Object].name != "" {
			continue
		}
		if update := m.Node.NodeUpdate(); update.HasFailed() {
			byMachine[m.Object] = machineStep{name: updateFailed, isOverdue: true}
		} else if update.HasBegun() {
			byMachine[m.Object] = machineStep{name: "updating"}
		}
	}
	return byMachine
}

const updateFailed = "update failed"

// awaitsIgnition reports whether a new Machine cannot be joining yet. Only its NodePool reports that the
// ignition server has no payload, or that no machine has reached the server.
func awaitsIgnition(ofMachine steps.Unmet, blamed *steps.Unmet) bool {
	if blamed == nil || blamed.Step != steps.ServePayload && blamed.Step != steps.FetchIgnition {
		return false
	}
	m := ofMachine.Object
	return ofMachine.Step == steps.JoinNode && !ofMachine.IsTerminalFailure && m.UpToDate && !m.HasNode()
}

// shortStepName returns words that a duration can follow, or "" if the Machine's phase says it better.
func shortStepName(unmet steps.Unmet) string {
	switch {
	case unmet.ReportAs == steps.Looping: // The loop is older than its latest Machine.
		return ""
	case unmet.IsTerminalFailure:
		return "failed"
	case unmet.IsNewMachine():
		return "new"
	case unmet.SpecialCase == steps.InPlaceReboot:
		return "rebooting"
	case unmet.SpecialCase == steps.InPlaceDrain:
		return "draining"
	case unmet.SpecialCase == steps.WrongKubelet:
		return "wrong kubelet"
	case unmet.Step == steps.CreateInstance && unmet.Object.HasJoined():
		return "instance not ready"
	case unmet.Step == steps.JoinNode && unmet.Object.HasJoined() && unmet.Condition.Status == "Unknown":
		return "Node status unknown"
	case unmet.Step == steps.JoinNode && unmet.Object.HasJoined():
		return "Node not ready"
	case unmet.Step == steps.MachineConditions && unmet.Condition.Role() == conditions.RolloutProgress:
		return "updating"
	case unmet.Step == steps.MachineConditions && unmet.Condition.Role() == conditions.Summary:
		return "not available"
	case unmet.Step == steps.MachineConditions && unmet.Condition.Role() == conditions.ProviderDefined && !unmet.IsOverdue():
		return "" // Its meaning is unknown, and the pool may be Healthy.
	}
	return shortStepNames[unmet.Step]
}

var shortStepNames = map[Step]string{
	steps.Unpause:        "paused",
	steps.UpdateMachines: "updating",

	steps.ClusterInfrastructure:  "awaiting cluster",
	steps.InitializeControlPlane: "awaiting control plane",
	steps.BootstrapData:          "awaiting bootstrap data",
	steps.CreateInstance:         "provisioning",
	steps.ServePayload:           "awaiting ignition",
	steps.FetchIgnition:          "awaiting ignition",
	steps.JoinNode:               "joining",
	steps.MachineConditions:      "unhealthy",
	steps.Remediate:              "awaiting remediation",

	steps.DeletionHooks:    "awaiting hook",
	steps.Drain:            "draining",
	steps.DetachVolumes:    "detaching volumes",
	steps.DeleteInstance:   "deleting instance",
	steps.DeleteNode:       "deleting Node",
	steps.RemoveFinalizers: "deleting",
}
