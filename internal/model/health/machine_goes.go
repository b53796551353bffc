package health

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

const (
	preDrainHook     = "pre-drain.delete.hook.machine.cluster.x-k8s.io"
	preTerminateHook = "pre-terminate.delete.hook.machine.cluster.x-k8s.io"

	providerHookAdvice = "the control plane provider removes its own hook once the member has left the cluster: check etcd and the provider's logs"
)

// stage is one step of a deletion, as both API versions report it.
type stage struct {
	step Step
	// reason is that of the condition Deleting, and older the v1beta1 condition that is False.
	reason, older string
	// started is the field of status.deletion with the time, and hooks the prefix of the annotations.
	started, hooks string
}

var stages = []stage{
	{DeletionHooks, "WaitingForPreDrainHook", "PreDrainDeleteHookSucceeded", "waitForPreDrainHookStartTime", preDrainHook},
	{Drain, "DrainingNode", "DrainingSucceeded", "nodeDrainStartTime", ""},
	{DetachVolumes, "WaitingForVolumeDetach", "VolumeDetachSucceeded", "waitForNodeVolumeDetachStartTime", ""},
	{DeletionHooks, "WaitingForPreTerminateHook", "PreTerminateDeleteHookSucceeded", "waitForPreTerminateHookStartTime", preTerminateHook},
	{step: DeleteInstance, reason: "WaitingForInfrastructureDeletion"},
	{step: DeleteInstance, reason: "WaitingForBootstrapDeletion"},
	{step: DeleteNode, reason: "DeletingNode"},
}

// stageOf finds where the deletion of a machine stands. The condition is zero if none says.
func stageOf(list conditions.List) (stage, Condition) {
	deleting := list.Get("Deleting")
	for _, s := range stages {
		if deleting.True() && deleting.Reason == s.reason {
			return s, deleting
		}
	}
	// A drain that timed out stays False, so the last stage that was reached counts.
	instance := list.Get("InfrastructureReady")
	if instance.False() && strings.HasPrefix(instance.Reason, "Delet") || list.Get("PreTerminateDeleteHookSucceeded").True() {
		if !instance.False() {
			instance = Condition{}
		}
		return stage{step: DeleteInstance}, instance
	}
	for _, s := range slices.Backward(stages) {
		if c := list.Get(s.older); s.older != "" && c.False() {
			return s, c
		}
	}
	if deleting.True() {
		return stage{step: DeleteInstance}, deleting
	}
	return stage{step: RemoveFinalizers}, Condition{}
}

// Draining finds the condition with which a deleted Machine waits for its pods to be evicted.
func Draining(m *checks.Object) (Condition, bool) {
	if s, c := stageOf(conditions.Of(m)); s.step == Drain {
		return c, deleting(m)
	}
	return Condition{}, false
}

// machineGoes judges the step that a deleted machine is at.
func (a *assessor) machineGoes(m *checks.Object) {
	a.underway = true
	s, c := stageOf(a.of(m))
	if held := hooksOf(m, preDrainHook); c.Type == "" && s.step == RemoveFinalizers && len(held) > 0 {
		s = stages[0]
		c = Condition{Reason: s.reason, Message: "annotation " + held[0] + " must be removed before the node is drained", Value: m.Get("metadata", "annotations", held[0])}
	}
	p := problem{Step: s.step, Object: m, Condition: c}
	k, limit := startClock(a.stageStart(m, s)), deletionLimit(m.Find("spec"), s.step)
	switch s.step {
	case DeletionHooks:
		hooks := hooksOf(m, s.hooks)
		switch {
		case !onlyProviderHooks(m, hooks):
			k.hasFault = true
		case a.Manager == ControlPlane:
			p.Remedy = providerHookAdvice
		case a.bareMetal(): // the provider releases the host in its hook
			p.Remedy, limit = steps[DeleteInstance].advice, slowMachine
			p.behind = a.quote(a.owing(m, DeleteInstance), k.began)
		}
		if c.Message == "" && len(hooks) > 0 {
			p.Condition.Message = "it is held by annotation " + strings.Join(hooks, " and ")
		}
	case Drain:
		k.hasFault = c.EvictionRefused() || c.Fault()
	case DeleteInstance, RemoveFinalizers:
		a.instanceGoes(&p, &k)
		if p.kind == stalled || a.bareMetal() {
			limit = slowMachine
		}
	default:
	}
	if p.since, p.late = a.stepIsLate(k, limit, grace); p.late || k.hasFault {
		a.add(p)
	}
}

// timeouts name the fields of a Machine that end a step of its deletion.
var timeouts = map[Step]string{Drain: "nodeDrainTimeout", DetachVolumes: "nodeVolumeDetachTimeout", DeleteNode: "nodeDeletionTimeout"}

// deletionLimit leaves a step the time that its owner has given it. Cluster API then goes on by itself.
func deletionLimit(machineSpec checks.Value, step Step) time.Duration {
	if name, ends := timeouts[step]; ends {
		return max(Startup, timeout(machineSpec, "deletion", name)+grace)
	}
	return Startup
}

// instanceGoes follows a deletion to the provider's objects.
func (a *assessor) instanceGoes(p *problem, k *stepClock) {
	m := p.Object
	config, owing := a.partsOf(m)
	if p.Condition.Reason == "WaitingForBootstrapDeletion" {
		owing = config
	}
	if p.Condition.Type != "" {
		a.observe(k, m, conditions.List{p.Condition})
	}
	if owing != nil && (deleting(owing) || p.Step == DeleteInstance) {
		p.Step = DeleteInstance
		a.observeAll(k, owing)
		p.behind = a.quote(owing, k.succeeded)
	}
	// A fault from before the deletion is why the machine goes, not why it stays.
	k.hasFault = k.hasFault && !k.faulted.Before(deleted(m))
	if p.Condition.Type == "" {
		p.Condition = a.deletionCondition(m)
		if !k.hasFault {
			p.kind = stalled
		}
	}
}

// stageStart is when a deletion reached a stage. The condition Deleting keeps one time for all.
func (a *assessor) stageStart(m *checks.Object, current stage) time.Time {
	at := latest(deleted(m), a.watched(m), a.unpaused(m))
	for _, s := range stages {
		at = latest(at, m.Find("status", "deletion", s.started).Time())
		// A drain rewrites its condition as pods go, so that time is not its start.
		if c := a.condition(m, s.older); s.older != "" && (c.True() || s == current && s.step != Drain) {
			at = latest(at, c.Changed)
		}
	}
	return at
}

// hooksOf lists a Machine's hook annotations of one phase.
func hooksOf(m *checks.Object, prefix string) []string {
	var hooks []string
	for key := range m.Get("metadata", "annotations").Fields() {
		if strings.HasPrefix(key, prefix) {
			hooks = append(hooks, key)
		}
	}
	slices.Sort(hooks)
	return hooks
}

func onlyProviderHooks(m *checks.Object, hooks []string) bool {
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

// poolGoes finds what holds the deletion of a pool, beside its machines: a pause or a finalizer.
func (a *assessor) poolGoes() {
	if a.deletionPaused() || slices.ContainsFunc(a.problems, func(p problem) bool { return p.late }) {
		return
	}
	limit := recovery
	if !deleting(a.Pool) {
		limit = slowMachine // a cluster deletes its parts one after the other
	}
	// A machine's own clock can be longer than the pool's, but not the one for silence.
	silent := func(m *checks.Object) bool { _, c := stageOf(a.of(m)); return c.Type == "" && a.watched(m).IsZero() }
	if slices.ContainsFunc(a.Machines, func(m *checks.Object) bool { return deleting(m) && (!silent(m) || a.bareMetal()) }) {
		return
	}
	since := latest(a.watched(a.Pool), deleted(a.Pool))
	if !deleting(a.Pool) {
		since = deleted(a.Parent)
	}
	for _, m := range a.Machines {
		since = latest(since, deleted(m))
	}
	if !a.late(since, limit) {
		return
	}
	sets := lists.Map(a.Sets, func(s Set) *checks.Object { return s.Object })
	for _, o := range slices.Concat(a.Machines, sets, present(a.Infrastructure, a.Workload, a.Pool, a.Parent)) {
		if !deleting(o) {
			continue
		}
		p := problem{Step: RemoveFinalizers, Object: o, Condition: a.deletionCondition(o), kind: stalled, since: since, late: true}
		if _, infra := a.partsOf(o); infra != nil && deleting(infra) {
			p.behind = a.quote(infra, since)
		} else if event, ok := a.warning(o, since); ok {
			p.behind = []Link{event}
		} else if i := slices.IndexFunc(a.Faults, func(f Fault) bool { return f.Step == OperatorPass }); i >= 0 && o == a.Pool {
			p.behind = []Link{linkOf(o, a.Faults[i].Condition)}
		}
		a.add(p)
		return
	}
}

// deletionPaused finds the pauses that hold a deletion. That is no wait by design.
func (a *assessor) deletionPaused() bool {
	since := a.deletionStart()
	var found []problem
	if a.clusterPaused() {
		c := Condition{Reason: "Paused", Message: "it is paused (spec.paused), so none of its machines is deleted", Value: a.Cluster.Get("spec", "paused")}
		found = append(found, problem{Object: a.Cluster, Condition: c, Remedy: "set spec.paused of Cluster " + a.Cluster.Name + " to false; the deletion then continues"})
	}
	for _, o := range slices.Concat(present(a.Cluster), a.owners(), lists.Filter(a.Machines, func(m *checks.Object) bool { return !deleting(m) })) {
		if at := pauseOf(o); at.Present() {
			c := Condition{Reason: "Paused", Message: "it is paused (annotation " + conditions.PausedAnnotation + "), which holds the deletion", Value: at}
			found = append(found, problem{Object: o, Condition: c})
		}
	}
	if len(found) == 0 || !a.late(since, grace) {
		return false
	}
	for _, p := range found {
		p.Step, p.kind, p.since, p.late = Unpause, stalled, since, true
		a.add(p)
	}
	return true
}

func (in *Input) deletionStart() time.Time {
	return earliest(lists.Map(present(in.Pool, in.Parent), deleted)...)
}

// deletionCondition says what keeps a deleted object, in its controller's words where it has any.
func (a *assessor) deletionCondition(o *checks.Object) Condition {
	out := Condition{
		Reason: "DeletionPending", Message: "it has been deleting for " + a.age(deleted(o)) + finalizers(o),
		Changed: deleted(o), Value: o.Get("metadata", "deletionTimestamp"),
	}
	for _, c := range a.of(o) {
		ofDeletion := c.Type == "Deleting" || c.Type == "CloudResourcesDestroyed" || strings.HasPrefix(c.Reason, "Delet")
		if c.Open() && ofDeletion && c.Words() != "" {
			out.Reason, out.Message = cmp.Or(c.Reason, out.Reason), out.Message+": "+c.Summary()
			break
		}
	}
	return out
}

// finalizers continues a sentence with what keeps a deleted object in the API.
func finalizers(o *checks.Object) string {
	names := lists.Map(o.Get("metadata", "finalizers").Items(), checks.Value.Text)
	if len(names) == 0 {
		return ""
	}
	return ", held by finalizer " + strings.Join(names, ", ")
}
