package steps

import (
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/limits"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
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

// machineDeletions returns the current step of each Machine that is being deleted.
func machineDeletions(p *Pool) List {
	var found List
	for _, m := range p.Tree.Machines {
		if !m.Deleting {
			continue
		}

		if pause, skipOtherSteps := pauseOfObject(p, m); skipOtherSteps {
			found = append(found, pause...)
		} else {
			found = append(found, machineDeletion(p, m))
			found = append(found, failedCreation(p, m)...)
		}
	}
	return found
}

// failedCreation reports the failure of a new machine that is deleted before it had a Node. It is never
// overdue, because the replacement may succeed.
func failedCreation(p *Pool, m *tree.Object) List {
	if p.Tree.Deleting() || m.HasJoined() || !m.UpToDate {
		return nil
	}

	for _, part := range m.WithProviderObjects() {
		for _, e := range chain.EvidenceOf(part) {
			if e.Significance == chain.ReportsError && e.Since.Before(m.DeletedAt) {
				c := tree.Condition{Reason: "CreationFailed", Message: "it was deleted before it had a Node", Value: m.Get("metadata", "deletionTimestamp")}
				return List{{Step: CreateInstance, Object: m, Condition: c, Causes: []chain.Link{e.Link}, Since: m.CreatedAt, Kind: Unhealthy}}
			}
		}
	}
	return nil
}

// machineDeletion finds the stage that a deleting Machine is in, and applies the time limit of that
// stage.
func machineDeletion(p *Pool, m *tree.Object) Unmet {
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

	u := Unmet{Step: stage.step, Object: m, Condition: c, explainsPoolStatus: true}
	times := newStepTimes(stageStart(m, stage))

	switch stage.step {
	case DeletionHooks:
		return evaluateHooks(p, u, times, hooksOf(m, stage))
	case DeleteInstance, RemoveFinalizers:
		return evaluateInstanceDeletion(p, u, times)
	case Drain:
		return evaluateDrain(p, u, times)
	default:
		return evaluateWithTimeout(p, u, times, m.Find("spec"))
	}
}

// stageStart returns when a deletion reached a stage. The condition Deleting has one time for all stages.
func stageStart(m *tree.Object, current deletionStage) time.Time {
	start := m.Find("status", "deletion", current.startField).Time()
	if start.IsZero() {
		start = m.DeletedAt
	}

	start = tree.Latest(start, m.ProgressSeenAt, unpausedAt(m))
	for _, s := range deletionStages {
		if s.v1beta1Type == "" {
			continue
		}
		start = tree.Latest(start, m.Find("status", "deletion", s.startField).Time())

		// A drain rewrites its condition as pods go, so that time is not its start.
		c := m.Condition(s.v1beta1Type)
		conditionShowsStart := s == current && s.step != Drain
		if c.True() || conditionShowsStart {
			start = tree.Latest(start, c.Changed)
		}
	}
	return start
}

// evaluateHooks evaluates a wait for deletion hooks. A provider's own hooks get more time than others.
func evaluateHooks(p *Pool, u Unmet, times stepTimes, hooks []string) Unmet {
	m := u.Object
	limit := limits.ProviderHook

	switch {
	case !onlyProviderHooks(m, hooks):
		times.hasFault = true // a third party's hook is treated as a failure, so that it is listed as a blocker at once
	case p.Tree.Manager == tree.ControlPlane:
		u.Situation = ControlPlaneHook
	case p.Tree.IsBareMetal():
		limit = limits.BareMetal
		u.Situation = AwaitsBareMetalHostRelease
		u.Causes = p.ChainReader().ChainOf(m.Infrastructure, times.startedAt)
	}

	if u.Condition.Message == "" && len(hooks) > 0 {
		u.Condition.Message = "its deletion is blocked by annotation " + strings.Join(hooks, " and ")
	}
	u.Since, u.State = times.evaluate(p.Clock, limit.Duration(), limits.Hook)
	return u
}

func hooksOf(m *tree.Object, s deletionStage) []string {
	var hooks []string
	for key := range m.Find("metadata", "annotations").Fields() {
		if strings.HasPrefix(key, s.hookPrefix) {
			hooks = append(hooks, key)
		}
	}
	slices.Sort(hooks)
	return hooks
}

func onlyProviderHooks(m *tree.Object, hooks []string) bool {
	for _, key := range hooks {
		_, name, hasName := strings.Cut(key, "/")
		if !hasName {
			name, _ = m.Annotation(key) // k3s uses the bare prefix as its key
		}
		if !provider.IsProviderHook(name) {
			return false
		}
	}
	return len(hooks) > 0
}

// evaluateInstanceDeletion evaluates a wait for the provider to delete its objects. It also handles a
// Machine that reports no stage, for which only the finalizers show what remains.
func evaluateInstanceDeletion(p *Pool, u Unmet, times stepTimes) Unmet {
	m := u.Object
	if u.Condition.Type != "" {
		times.observe(m, conditions.List{u.Condition})
	}

	if providerObject := providerObjectBeingDeleted(u); providerObject != nil {
		times.observeSubtree(providerObject)
		u.Step = DeleteInstance
		u.Causes = p.ChainReader().ChainOf(providerObject, times.lastSuccessAt)
	}

	// A failure from before the deletion does not explain why the deletion hangs.
	if times.faultedAt.Before(m.DeletedAt) {
		times.hasFault = false
	}

	limit := limits.Deletion
	if p.Tree.IsBareMetal() {
		limit = limits.BareMetal
	}
	// If no condition reports the stage, describe the deletion by its age and finalizers.
	if u.Condition.Type == "" {
		u.Condition = p.ChainReader().PendingDeletion(m)
		if !times.hasFault {
			u.Kind = Stalled
			limit = limits.SilentMachine
		}
	}

	u.Since, u.State = times.evaluate(p.Clock, limit.Duration(), limits.MachineFault)
	return u
}

// providerObjectBeingDeleted returns the bootstrap config or infrastructure object that a deletion waits for, or nil.
func providerObjectBeingDeleted(u Unmet) *tree.Object {
	part := u.Object.Infrastructure
	if u.Condition.Reason == "WaitingForBootstrapDeletion" {
		part = u.Object.BootstrapConfig
	}

	if part == nil {
		return nil
	}

	// Without a condition that names the step, only the part's own deletion shows it.
	if u.Step == DeleteInstance || part.Deleting {
		return part
	}
	return nil
}
