package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

// Health returns the health assessment that NodePools share with Cluster API pools. It is Unknown
// before Explain, and for a NodePool with duplicate YAML keys.
func (p *Pool) Health() *health.Report {
	if p.health == nil {
		return health.Unassessed()
	}
	return p.health
}

// healthInput collects the pool's objects, and what its rollout state implies, for the health
// assessment. That assessment looks for the earliest step that is overdue. Faults are the problems that
// only this package can detect, and Holds are waits by design.
func (p *Pool) healthInput() health.Input {
	in := health.Input{
		Now:       p.Params.Now,
		Clock:     p.Params.Clock,
		Snapshot:  p.Snapshot,
		Relations: p.relations,

		Pool:        p.Object,
		Parent:      p.HostedCluster,
		AllMachines: p.hasAllMachines(),

		Manager:     health.NoMachines,
		Work:        p.pendingWork(),
		Paused:      p.Paused(),
		InputEdited: p.inputEditedAt,
		Holds:       p.waitsByDesign(),
		Ignore:      p.conditionsWithOwnRules(),
		Faults:      slices.Concat(p.operatorFaults(), bootFaults(p), completionFaults(p)),
		Owed:        p.awaitedOperatorStep(), // a fault only if it takes too long
	}
	if p.Automated { // the operator manages machines on this platform
		in.Manager = health.MachineSets
		in.Counts = p.machineCounts()
	}

	if w := p.Workload; w != nil {
		in.Workload = w.Object
		in.Cluster, _ = p.Snapshot.Get(model.ClusterKind, w.Object.Namespace, w.Object.Find("spec", "clusterName").Text())
		if w.OnDelete {
			in.Strategy = health.OnDelete
		}
	}

	if p.UpgradeType == "InPlace" {
		in.Strategy = health.InPlace
	}
	p.addMachines(&in)
	return in
}

// addMachines adds the MachineSets and Machines to in. It marks as current those that match the
// template of the workload (the pool's MachineDeployment, or the MachineSet of an InPlace pool).
func (p *Pool) addMachines(in *health.Input) {
	w := p.Workload
	sets := p.Revisions
	if w != nil && p.UpgradeType == "InPlace" {
		sets = []*Workload{w}
	}
	in.Current = map[*model.Object]bool{}
	index := map[string]int{}
	for i, set := range sets {
		index[set.Object.Name] = i
		in.Sets = append(in.Sets, health.Set{Object: set.Object})
		if n := set.Counters.Total; n != nil {
			in.Sets[i].Counted = *n
		}
		in.Current[set.Object] = w == nil || set.hasSameTemplate(w)
	}

	for _, m := range p.Machines {
		in.Machines = append(in.Machines, m.Object)
		name, _ := ownerName(m.Object, "MachineSet")
		if i, ok := index[name]; ok {
			in.Sets[i].Machines = append(in.Sets[i].Machines, m.Object)
			in.Current[m.Object] = in.Current[sets[i].Object]
		} else {
			allAreCurrent := w == nil || p.UpgradeType == "InPlace"
			in.Current[m.Object] = allAreCurrent || m.Reference == w.Reference
		}
	}
}

func (w *Workload) hasSameTemplate(other *Workload) bool {
	return w.Reference == other.Reference && w.Template == other.Template
}

// conditionsWithOwnRules returns the condition types that the generic assessment must ignore.
// Their meaning depends on the state of the payloads, so rules of package hazards report them.
func (p *Pool) conditionsWithOwnRules() []string {
	out := append(slices.Clone(conditions.ReconcileStoppingTypes), ReachedIgnition)
	if p.payloadConditionHasOwnRule() {
		out = append(out, ValidPayload)
	}
	return out
}

// payloadConditionHasOwnRule is false if bootFaults cannot interpret ValidGeneratedPayload. The generic
// assessment then reads it like any other condition, so that a failure is not lost.
func (p *Pool) payloadConditionHasOwnRule() bool {
	c, _ := p.Conditions.Get(ValidPayload)
	// An operator that defers a payload still looks for its token Secret, and reports NotFound.
	mayBeDeferred := c.Reason == "NotFound" && p.Operator.Value != GenerationA
	_, invalid := p.InvalidPayload()
	if invalid || mayBeDeferred {
		return true
	}
	return p.Paused() || p.isPayloadCertain()
}

// isPayloadCertain reports whether it is certain which payload ValidGeneratedPayload is about.
func (p *Pool) isPayloadCertain() bool { return p.EffectiveHash != "" && p.State != Undetermined }

// isNew reports whether the pool is getting its first machines, which the operator also
// reports as an update.
func (p *Pool) isNew() bool { return p.Hashes.Completed.Absent() && conditionsShowAnyUpdate(p) }

// InvalidPayload returns the ValidGeneratedPayload condition if it is current and reports an invalid
// configuration. The rejected payload has a token Secret, so the operator needs it in every state.
func (p *Pool) InvalidPayload() (Condition, bool) {
	c, ok := p.Current(ValidPayload)
	invalid := !c.True() && c.Reason == "InvalidConfig"
	return c, ok && invalid
}

// onlyScales reports whether all machines are up to date and no change is requested. Rolls may still
// return Yes then, if a machine is unavailable.
func (p *Pool) onlyScales() bool {
	changeRequested := p.WillWrite() == Yes || p.Outdated == Yes
	return p.Rollout.allUpdated() && !changeRequested
}

// pendingWork tells a rollout from scaling. A MachineDeployment is incomplete during both, so it is a
// rollout only if the conditions report an update, or machines are replaced.
func (p *Pool) pendingWork() health.Work {
	rollout := p.Rollout
	switch {
	case !p.Automated:
		return health.NoWork
	case p.isNew() && rollout.Complete != Yes: // first machines replace nothing
		return health.Scaling
	case conditionsShowAnyUpdate(p), p.Rolls() == Yes && !p.onlyScales():
		return health.Rollout
	case rollout.Complete == No:
		return health.Scaling
	case bothCounted(rollout.Available, rollout.Desired) && *rollout.Available < *rollout.Desired:
		return health.Scaling // an in-place pool is complete whatever its counters say
	case bothCounted(rollout.Total, rollout.Desired) && *rollout.Total != *rollout.Desired:
		return health.Scaling
	}
	return health.NoWork
}

// waitsByDesign returns the pool's holds: a pause, and outdated machines under the OnDelete strategy.
func (p *Pool) waitsByDesign() []health.Hold {
	var out []health.Hold
	if p.Paused() {
		pause := health.Condition{Reason: "Paused", Message: "it is paused (spec.pausedUntil is " + p.Object.Find("spec", "pausedUntil").Text() + ")"}
		if c, _ := p.Conditions.Get("ReconciliationActive"); c.False() {
			pause.Changed = c.Changed
		}
		out = append(out, health.Hold{
			Kind: health.HoldPaused, Object: p.Object, Condition: pause, Ends: p.Resumes(),
			Until: "the pause to end", Advice: "to continue, remove spec.pausedUntil",
		})
	}

	rollout := p.Rollout
	onDelete := p.Workload != nil && p.Workload.OnDelete
	outdated := bothCounted(rollout.Updated, rollout.Total) && *rollout.Updated < *rollout.Total
	anyDeleting := slices.ContainsFunc(p.Machines, func(m *Machine) bool { return m.Deleting })
	awaitsDeletion := outdated && !anyDeleting
	if onDelete && awaitsDeletion {
		out = append(out, health.OnDeleteHold(p.Object, p.ControlPlaneNamespace))
	}
	return out
}
