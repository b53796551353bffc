package pools

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// comparison is the result of comparing a pool's machines with its spec. The pool's state is derived
// from it.
type comparison struct {
	// comparedAllMachines is true if every machine is known to be up to date or outdated.
	comparedAllMachines bool

	totalMachines, deletingMachines, updatingInPlace int
	// rolloutStarted is true if a Machine or MachineSet has the desired spec, or an outdated machine is
	// being replaced.
	rolloutStarted bool
	// hasAllMachines is true if the input has every Machine, so that no blocker was overlooked.
	hasAllMachines bool
	// managedPlaneVersion is the running version of a control plane without Machines, or "".
	managedPlaneVersion string
	// providerIsUpdating is true if the provider has an unfinished update that no Machines show.
	providerIsUpdating bool
	// upToDate has the Machines and the MachineSet that have the desired spec. The rollout waits
	// only for these.
	upToDate map[*model.Object]bool
	// pendingVersion is the version change that the Cluster's topology has yet to write to the pool, or
	// nil.
	pendingVersion *Cause
	// fieldsOutdatedOnlyForEngine are the fields for which the engine (the Cluster API code built into
	// this tool) would replace machines, although the running controllers do not. The next field counts
	// those machines.
	fieldsOutdatedOnlyForEngine   []string
	machinesOutdatedOnlyForEngine int
	// outdatedNewestObject is the newest MachineSet or Machine if even that is outdated, or else nil.
	outdatedNewestObject *model.Object
}

// comparesOnlyVersion is true for a managed control plane, which reports a version instead of machines.
func (c *comparison) comparesOnlyVersion() bool { return c.managedPlaneVersion != "" }

func (p *Pool) markUpToDate(machines ...*model.Object) {
	if p.upToDate == nil {
		p.upToDate = map[*model.Object]bool{}
	}
	for _, m := range machines {
		p.upToDate[m] = true
	}
}

// noteMissing adds a not-evaluated note.
func (p *Pool) noteMissing(id, because, how string) {
	p.NotEvaluated = append(p.NotEvaluated, model.NotEvaluated{ID: id, Because: because, How: how, Object: p.Object.Ref()})
}

func (p *Pool) noteMissingMachines(because string) {
	p.noteMissing("pool-machines", because, "add the Machines of namespace "+p.Namespace+" to the input: kubectl get machines -n "+p.Namespace+" -o yaml")
}
