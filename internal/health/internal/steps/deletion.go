package steps

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// deletionStage is one stage of a Machine's deletion, and how both API versions report it.
type deletionStage struct {
	step Step
	// reason is the reason of the v1beta2 condition Deleting.
	reason string
	// v1beta1Type is the v1beta1 condition that is False meanwhile.
	v1beta1Type string
	// startField is the field of status.deletion that has the start.
	startField string
	// hookPrefix is the prefix of the annotations that block the stage.
	hookPrefix string
}

var preDrainHooks = deletionStage{
	step:        DeletionHooks,
	reason:      "WaitingForPreDrainHook",
	v1beta1Type: "PreDrainDeleteHookSucceeded",
	startField:  "waitForPreDrainHookStartTime",
	hookPrefix:  "pre-drain.delete.hook.machine.cluster.x-k8s.io",
}

// deletionStages are in the order in which Cluster API goes through them.
var deletionStages = []deletionStage{
	preDrainHooks,
	{step: Drain, reason: "DrainingNode", v1beta1Type: "DrainingSucceeded", startField: "nodeDrainStartTime"},
	{step: DetachVolumes, reason: "WaitingForVolumeDetach", v1beta1Type: "VolumeDetachSucceeded", startField: "waitForNodeVolumeDetachStartTime"},
	{
		step:        DeletionHooks,
		reason:      "WaitingForPreTerminateHook",
		v1beta1Type: "PreTerminateDeleteHookSucceeded",
		startField:  "waitForPreTerminateHookStartTime",
		hookPrefix:  "pre-terminate.delete.hook.machine.cluster.x-k8s.io",
	},
	{step: DeleteInstance, reason: "WaitingForInfrastructureDeletion"},
	{step: DeleteInstance, reason: "WaitingForBootstrapDeletion"},
	{step: DeleteNode, reason: "DeletingNode"},
}

// TimeoutFieldByStep names the Machine's field that limits each step of its deletion.
var TimeoutFieldByStep = map[Step]string{Drain: "nodeDrainTimeout", DetachVolumes: "nodeVolumeDetachTimeout", DeleteNode: "nodeDeletionTimeout"}

// machineDeletions returns what each Machine with a deletionTimestamp still waits for. Cluster API goes
// through deletionStages, and each stage has its own time limit. A drain, for example, shows as
// Deleting=True with the reason DrainingNode in v1beta2, and as DrainingSucceeded=False in v1beta1.
func machineDeletions(in *Input) []observation {
	var found []observation
	for _, m := range in.Tree.Machines {
		if !m.Deleting {
			continue
		}

		if pause, skipOtherSteps := pauseOfObject(in, m); skipOtherSteps {
			found = append(found, pause...)
		} else {
			found = append(found, machineDeletion(in, m))
			found = append(found, failedCreation(in, m)...)
		}
	}
	return found
}

// machineDeletion finds the stage that a deleting Machine is in, and chooses the time limit of that
// stage.
func machineDeletion(in *Input, m *tree.Object) observation {
	stage, c := currentDeletionStage(m.Conditions())

	// Without conditions, the annotation alone shows a hook.
	if hooks := hooksOf(m, preDrainHooks); stage.step == RemoveFinalizers && len(hooks) > 0 {
		stage = preDrainHooks
		c = tree.Condition{
			Reason:  stage.reason,
			Message: "annotation " + hooks[0] + " must be removed before the node is drained",
			Value:   m.Get("metadata", "annotations", hooks[0]),
		}
	}

	unmet := Unmet{Step: stage.step, Object: m, Condition: c, ReportAs: Blocking, explainsPoolStatus: true}
	times := newStepTimes(stageStart(m, stage))

	switch stage.step {
	case DeletionHooks:
		return observeHooks(in, unmet, times, hooksOf(m, stage))
	case DeleteInstance, RemoveFinalizers:
		return observeInstanceDeletion(in, unmet, times)
	case Drain:
		return observeDrain(unmet, times)
	default: // DetachVolumes and DeleteNode
		return observation{unmet: unmet, limit: limitWithTimeout(times, m.Find("spec"))}
	}
}

// currentDeletionStage returns the stage, and the condition that shows it, which may be zero.
func currentDeletionStage(list conditions.List) (deletionStage, tree.Condition) {
	deleting := list.Get("Deleting")
	for _, s := range deletionStages {
		if deleting.True() && deleting.Reason == s.reason {
			return s, deleting
		}
	}

	// In v1beta1, a drain that timed out stays False, so look for the last stage that was reached,
	// starting with the deletion of the instance. "Delet" matches the reasons Deleting, Deleted and
	// DeletionFailed.
	instance := list.Get("InfrastructureReady")
	if !instance.False() {
		instance = tree.Condition{}
	}
	if strings.HasPrefix(instance.Reason, "Delet") || list.Get("PreTerminateDeleteHookSucceeded").True() {
		return deletionStage{step: DeleteInstance}, instance
	}
	for _, s := range slices.Backward(deletionStages) {
		if c := list.Get(s.v1beta1Type); s.v1beta1Type != "" && c.False() {
			return s, c
		}
	}

	if deleting.True() {
		return deletionStage{step: DeleteInstance}, deleting
	}
	return deletionStage{step: RemoveFinalizers}, tree.Condition{}
}

// Draining finds the condition with which a deleted Machine waits for its pods to be evicted.
func Draining(m *model.Object) (tree.Condition, bool) {
	if s, c := currentDeletionStage(conditions.Of(m)); s.step == Drain {
		return c, conditions.IsDeleting(m)
	}
	return tree.Condition{}, false
}

// failedCreation reports the failure of a new machine that is deleted before it had a Node. It is never
// overdue, because the replacement may succeed.
func failedCreation(in *Input, m *tree.Object) []observation {
	if in.Tree.Deleting() || m.HasJoined() || !m.UpToDate {
		return nil
	}

	for _, part := range m.WithProviderObjects() {
		for _, e := range chain.EvidenceOf(part) {
			if e.Significance == chain.ReportsError && e.Since.Before(m.DeletedAt) {
				c := tree.Condition{Reason: "CreationFailed", Message: "it was deleted before it had a Node", Value: m.Get("metadata", "deletionTimestamp")}
				unmet := Unmet{Step: CreateInstance, Object: m, Condition: c, Causes: []chain.Link{e.Link}, Since: m.CreatedAt, ReportAs: Unhealthy}
				return []observation{{unmet: unmet, limit: noLimit}}
			}
		}
	}
	return nil
}

// stageStart returns when a deletion reached a stage. The condition Deleting has one time for all
// stages, so this is the latest recorded start or end of any stage.
func stageStart(m *tree.Object, current deletionStage) time.Time {
	start := m.Find("status", "deletion", current.startField).Time()
	if start.IsZero() {
		start = m.DeletedAt
	}

	start = timestamps.Latest(start, m.WatchSawProgressAt, unpausedAt(m))
	for _, s := range deletionStages {
		if s.v1beta1Type == "" {
			continue
		}
		start = timestamps.Latest(start, m.Find("status", "deletion", s.startField).Time())

		// A drain rewrites its condition as pods go, so that time is not its start.
		c := m.Condition(s.v1beta1Type)
		conditionShowsStart := s == current && s.step != Drain
		if c.True() || conditionShowsStart {
			start = timestamps.Latest(start, c.Changed)
		}
	}
	return start
}
