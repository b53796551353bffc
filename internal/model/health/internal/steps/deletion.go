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

// stage is one step of a machine's deletion, as both API versions report it.
type stage struct {
	step Step
	// reason is that of the condition Deleting.
	reason string
	// olderType is the v1beta1 condition that is False meanwhile.
	olderType string
	// startField is the field of status.deletion that has the start.
	startField string
	// hookPrefix begins the annotations that hold the stage.
	hookPrefix string
}

var preDrainHooks = stage{
	step:       DeletionHooks,
	reason:     "WaitingForPreDrainHook",
	olderType:  "PreDrainDeleteHookSucceeded",
	startField: "waitForPreDrainHookStartTime",
	hookPrefix: "pre-drain.delete.hook.machine.cluster.x-k8s.io",
}

var stages = []stage{
	preDrainHooks,
	{step: Drain, reason: "DrainingNode", olderType: "DrainingSucceeded", startField: "nodeDrainStartTime"},
	{step: DetachVolumes, reason: "WaitingForVolumeDetach", olderType: "VolumeDetachSucceeded", startField: "waitForNodeVolumeDetachStartTime"},
	{
		step:       DeletionHooks,
		reason:     "WaitingForPreTerminateHook",
		olderType:  "PreTerminateDeleteHookSucceeded",
		startField: "waitForPreTerminateHookStartTime",
		hookPrefix: "pre-terminate.delete.hook.machine.cluster.x-k8s.io",
	},
	{step: DeleteInstance, reason: "WaitingForInfrastructureDeletion"},
	{step: DeleteInstance, reason: "WaitingForBootstrapDeletion"},
	{step: DeleteNode, reason: "DeletingNode"},
}

// TimeoutFields name the fields of a Machine that end a step of its deletion.
var TimeoutFields = map[Step]string{Drain: "nodeDrainTimeout", DetachVolumes: "nodeVolumeDetachTimeout", DeleteNode: "nodeDeletionTimeout"}

// stageOf finds where the deletion of a machine stands. The condition is zero if none says.
func stageOf(list conditions.List) (stage, tree.Condition) {
	deleting := list.Get("Deleting")
	for _, s := range stages {
		if deleting.True() && deleting.Reason == s.reason {
			return s, deleting
		}
	}

	// In v1beta1, a drain that timed out stays False, so the last stage that was reached counts.
	instance := list.Get("InfrastructureReady")
	if !instance.False() {
		instance = tree.Condition{}
	}
	if strings.HasPrefix(instance.Reason, "Delet") || list.Get("PreTerminateDeleteHookSucceeded").True() {
		return stage{step: DeleteInstance}, instance
	}
	for _, s := range slices.Backward(stages) {
		if c := list.Get(s.olderType); s.olderType != "" && c.False() {
			return s, c
		}
	}

	if deleting.True() {
		return stage{step: DeleteInstance}, deleting
	}
	return stage{step: RemoveFinalizers}, tree.Condition{}
}

// Draining finds the condition with which a deleted Machine waits for its pods to be evicted.
func Draining(m *model.Object) (tree.Condition, bool) {
	if s, c := stageOf(conditions.Of(m)); s.step == Drain {
		return c, conditions.Deleting(m)
	}
	return tree.Condition{}, false
}

// machineDeletions finds the step that each deleted machine is at.
func machineDeletions(p *Pool) List {
	var found List
	for _, m := range p.Machines {
		if !m.Deleting {
			continue
		}

		if pause, frozen := pausedPart(p, m); frozen {
			found = append(found, pause...)
		} else {
			found = append(found, machineDeletion(p, m))
			found = append(found, failedCreation(p, m)...)
		}
	}
	return found
}

// failedCreation keeps the failure of a new machine that is deleted before it had a Node. It is
// never late, because the replacement may succeed.
func failedCreation(p *Pool, m *tree.Object) List {
	if p.Deleting() || m.Joined() || !m.Current {
		return nil
	}

	for _, part := range m.WithParts() {
		for _, e := range chain.EvidenceOf(part) {
			if e.Weight == chain.Failed && e.Since.Before(m.Deleted) {
				c := tree.Condition{Reason: "CreationFailed", Message: "it was deleted before it had a Node", Value: m.Get("metadata", "deletionTimestamp")}
				return List{{Step: CreateInstance, Object: m, Condition: c, Causes: []chain.Link{e.Link}, Since: m.Created, Kind: Unhealthy}}
			}
		}
	}
	return nil
}

func machineDeletion(p *Pool, m *tree.Object) Unmet {
	s, c := stageOf(m.Conditions())

	// Without conditions, the annotation alone shows a hook.
	if hooks := hooksOf(m, preDrainHooks); s.step == RemoveFinalizers && len(hooks) > 0 {
		s = preDrainHooks
		c = tree.Condition{
			Reason:  s.reason,
			Message: "annotation " + hooks[0] + " must be removed before the node is drained",
			Value:   m.Get("metadata", "annotations", hooks[0]),
		}
	}

	u := Unmet{Step: s.step, Object: m, Condition: c, explainsSummaries: true}
	k := startClock(stageStart(m, s))

	switch s.step {
	case DeletionHooks:
		return judgeHooks(p, u, k, hooksOf(m, s))
	case DeleteInstance, RemoveFinalizers:
		return judgeInstanceDeletion(p, u, k)
	case Drain:
		return judgeDrain(p, u, k)
	default:
		return judgeWithTimeout(p, u, k, m.Find("spec"))
	}
}

// stageStart is when a deletion reached a stage. The condition Deleting keeps one time for all.
func stageStart(m *tree.Object, current stage) time.Time {
	start := m.Find("status", "deletion", current.startField).Time()
	if start.IsZero() {
		start = m.Deleted
	}

	start = tree.Latest(start, m.Watched, unpaused(m))
	for _, s := range stages {
		if s.olderType == "" {
			continue
		}
		start = tree.Latest(start, m.Find("status", "deletion", s.startField).Time())

		// A drain rewrites its condition as pods go, so that time is not its start.
		c := m.Condition(s.olderType)
		datesStart := s == current && s.step != Drain
		if c.True() || datesStart {
			start = tree.Latest(start, c.Changed)
		}
	}
	return start
}

func judgeHooks(p *Pool, u Unmet, k stepClock, hooks []string) Unmet {
	m := u.Object
	limit := limits.ProviderHook

	switch {
	case !onlyProviderHooks(m, hooks):
		k.hasFault = true // so that it is listed at once
	case p.Manager == tree.ControlPlane:
		u.Situation = ControlPlaneHook
	case p.BareMetal():
		limit = limits.BareMetal
		u.Situation = HostRelease
		u.Causes = p.Chains().From(m.Infrastructure, k.began)
	}

	if u.Condition.Message == "" && len(hooks) > 0 {
		u.Condition.Message = "it is held by annotation " + strings.Join(hooks, " and ")
	}
	u.Since, u.State = k.judge(p.Clock, limit.Duration(), limits.Hook)
	return u
}

// hooksOf lists a Machine's hook annotations of one stage.
func hooksOf(m *tree.Object, s stage) []string {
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
		_, name, named := strings.Cut(key, "/")
		if !named {
			name, _ = m.Annotation(key) // k3s uses the bare prefix as its key
		}
		if !provider.OwnHook(name) {
			return false
		}
	}
	return len(hooks) > 0
}

// judgeInstanceDeletion follows a deletion to the provider's objects.
func judgeInstanceDeletion(p *Pool, u Unmet, k stepClock) Unmet {
	m := u.Object
	if u.Condition.Type != "" {
		k.observe(m, conditions.List{u.Condition})
	}

	if part := partBeingDeleted(u); part != nil {
		k.observeSubtree(part)
		u.Step = DeleteInstance
		u.Causes = p.Chains().From(part, k.succeeded)
	}

	// A fault from before the deletion is why the machine goes, not why it stays.
	if k.faulted.Before(m.Deleted) {
		k.hasFault = false
	}

	limit := limits.Deletion
	if p.BareMetal() {
		limit = limits.BareMetal
	}
	if u.Condition.Type == "" {
		u.Condition = p.Chains().Deletion(m)
		if !k.hasFault {
			u.Kind = Stalled
			limit = limits.SilentMachine
		}
	}

	u.Since, u.State = k.judge(p.Clock, limit.Duration(), limits.MachineFault)
	return u
}

// partBeingDeleted is the bootstrap config or infrastructure object that a deletion waits for, or nil.
func partBeingDeleted(u Unmet) *tree.Object {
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
