package nodepool

import (
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
)

var clusterKind = checks.GroupKind{Group: capiGroup, Kind: "Cluster"}

// Health is the analysis of blockers and stalls that NodePools share with Cluster API pools.
// It is empty before Explain, and for a pool that cannot be read.
func (p *Pool) Health() *health.Report {
	if p.health == nil {
		return health.Unassessed()
	}
	return p.health
}

// diagnose hands the pool's objects to package health, and adds the blockers that it finds.
func (p *Pool) diagnose() {
	if unread(p.Object) {
		return
	}
	in := health.Input{
		Now: p.Now(), Snapshot: p.Snapshot, Relations: p.relations, Pool: p.Object, Parent: p.HostedCluster,
		AllMachines: p.hasAllMachines(), Ignore: p.judgedConditions(),
		Work: p.work(), Paused: p.Paused(), Empty: p.wantsNoMachines(),
	}
	if w := p.Workload; w != nil {
		in.Workload = w.Object
		in.Cluster, _ = p.Snapshot.Get(clusterKind, w.Object.Namespace, w.Object.Find("spec", "clusterName").Text())
		if w.OnDelete {
			in.Strategy = health.OnDelete
		}
	}
	if p.UpgradeType == "InPlace" {
		in.Strategy = health.InPlace
	}
	p.addMachines(&in)
	p.health = health.Analyze(in)
	p.health.Expect = p.expectation()
	p.health.Diagnose()
	for _, b := range p.health.Blockers {
		p.Rollout.BlockedBy = append(p.Rollout.BlockedBy, b.Subject()+" "+Describe(b))
	}
}

// addMachines lists the MachineSets and Machines, and marks those that match the workload.
func (p *Pool) addMachines(in *health.Input) {
	w, sets := p.Workload, p.Revisions
	if w != nil && p.UpgradeType == "InPlace" {
		sets = []*Workload{w}
	}
	in.Current = map[*checks.Object]bool{}
	index := map[string]int{}
	for i, set := range sets {
		index[set.Object.Name] = i
		in.Sets = append(in.Sets, health.Set{Object: set.Object})
		if n := set.Counters.Total; n != nil {
			in.Sets[i].Counted = *n
		}
		in.Current[set.Object] = w == nil || set.matches(w)
	}
	for _, m := range p.Machines {
		in.Machines = append(in.Machines, m.Object)
		name, _ := owner(m.Object, "MachineSet")
		if i, ok := index[name]; ok {
			in.Sets[i].Machines = append(in.Sets[i].Machines, m.Object)
			in.Current[m.Object] = in.Current[sets[i].Object]
		} else {
			in.Current[m.Object] = w == nil || p.UpgradeType == "InPlace" || m.Reference == w.Reference
		}
	}
}

func (w *Workload) matches(other *Workload) bool {
	return w.Reference == other.Reference && w.Template == other.Template
}

func (p *Pool) hasAllMachines() bool {
	if len(p.Machines) == 0 {
		return false
	}
	if total := p.Rollout.Total; total != nil && len(p.Machines) >= *total {
		return true
	}
	return p.Has.Machines
}

// wantsNoMachines reports whether the pool is scaled to zero, or its platform has no Machines.
func (p *Pool) wantsNoMachines() bool {
	if !p.Automated {
		return true
	}
	if desired := p.Rollout.Desired; desired != nil {
		return *desired == 0
	}
	if scaling := p.Object.Get("spec", "autoScaling"); scaling.Exists() {
		least, _ := scaling.Get("min").Int()
		c, _ := p.Conditions.Get("AllMachinesReady")
		return least == 0 && c.Reason == "NotFound"
	}
	replicas, _ := p.Object.Get("spec", "replicas").Int()
	return replicas == 0
}

// judgedConditions are the condition types whose meaning depends on the state of the
// payloads. Rules of package hazards report them.
func (p *Pool) judgedConditions() []string {
	out := append(slices.Clone(stopping), ReachedIgnition)
	c, _ := p.Conditions.Get(ValidPayload)
	// Operators that defer a payload look for its token secret all the same.
	mayBeDeferred := c.Reason == "NotFound" && p.Operator.Value != GenerationA
	_, invalid := p.InvalidPayload()
	if invalid || mayBeDeferred || p.Paused() || p.knowsItsPayload() {
		out = append(out, ValidPayload)
	}
	return out
}

// knowsItsPayload reports whether it is certain which payload ValidGeneratedPayload is about.
func (p *Pool) knowsItsPayload() bool { return p.EffectiveHash != "" && p.State != Undetermined }

// isNew reports whether the pool is getting its first machines, which the operator also
// reports as an update.
func (p *Pool) isNew() bool { return p.Hashes.Completed.Absent() && updateRuns(p) }

// InvalidPayload finds the current condition with which the ignition server rejects a
// payload. The token secret of that payload exists, so the operator wants it in any state.
func (p *Pool) InvalidPayload() (Condition, bool) {
	c, ok := p.Current(ValidPayload)
	return c, ok && !c.True() && c.Reason == "InvalidConfig"
}

func (p *Pool) work() health.Work {
	r := p.Rollout
	switch {
	case !p.Automated:
		return health.NoWork
	case p.isNew() && r.Complete != Yes:
		return health.Scaling
	case r.Active == Yes, updateRuns(p):
		return health.Rollout
	case r.Complete == No:
		return health.Scaling
	case r.Desired != nil && r.Available != nil && *r.Available < *r.Desired:
		return health.Scaling // an in-place pool is complete whatever its counters say
	case r.Desired != nil && r.Total != nil && *r.Total != *r.Desired:
		return health.Scaling
	}
	return health.NoWork
}

// expectation says whether a lack of progress is a stall. It is not while the operator's
// own blockers or the strategy hold the pool.
func (p *Pool) expectation() health.Expectation {
	_, failedInPlace := p.InPlaceFailure()
	edited := p.Pass.PoolEdited != ""
	switch {
	case !p.Automated, failedInPlace, len(p.Rollout.BlockedBy) > 0:
		return health.NoProgress
	case p.Pass.InputEdited != "", edited && health.SpecEdited(p.Object).IsZero():
		return health.Unseen
	case edited:
		return health.Dated
	case !p.health.Moves():
		return health.NoProgress
	case p.health.AllMachines && p.replacing():
		return health.Dated
	}
	return health.Undated
}

// replacing reports whether the newest MachineSet was created for the running rollout.
func (p *Pool) replacing() bool {
	if p.Rollout.Active != Yes || len(p.Revisions) < 2 {
		return false
	}
	newest := slices.MaxFunc(p.Revisions, func(a, b *Workload) int { return createdAt(a.Object).Compare(createdAt(b.Object)) })
	return p.health.Current[newest.Object]
}

// InPlaceFailure finds the condition that reports a failed in-place upgrade.
func (p *Pool) InPlaceFailure() (Condition, bool) {
	for _, typ := range []string{UpdatingConfig, UpdatingVersion} {
		if c, ok := p.Conditions.Get(typ); ok && c.False() && c.Reason == InPlaceFailed {
			return c, true
		}
	}
	return Condition{}, false
}

func createdAt(o *checks.Object) time.Time { return o.Find("metadata", "creationTimestamp").Time() }

// Describe words a blocker as the rest of a sentence that begins with its object's name.
func Describe(b health.Blocker) string {
	machine := b.Object.GroupKind() == machineKind
	switch {
	case b.Reason == health.ByPause && b.Remedy == "":
		return "is paused: remove its annotation " + health.PausedAnnotation
	case b.WaitsForVolumes():
		return "is waiting for its volumes to detach (spec.nodeVolumeDetachTimeout limits the wait): " + b.Message
	case b.Reason == health.ByDrain:
		return "is waiting for its node to drain: " + b.Message
	case b.Reason == health.ByRemediation:
		return "is waiting for remediation: " + b.Message
	case !machine:
		return "blocks the pool (" + b.Reason + "): " + b.Message
	case newMachine(b.Object).Deleting:
		return "is stuck in deletion: " + b.Message
	case newMachine(b.Object).Node == "":
		return "does not become a node: " + b.Message
	}
	return "is unhealthy: " + b.Message
}

// MachineProblem says why a Machine of an explained pool is a blocker, as the rest of a
// sentence that begins with its name. It is "" for a healthy Machine and for a drain, which
// Machine.Drain reports.
func (p *Pool) MachineProblem(m *Machine) string {
	for _, b := range p.Health().Blockers {
		if b.Object == m.Object && !b.IsDrain() {
			return Describe(b)
		}
	}
	return ""
}
