package pools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// comparison is the result of comparing a pool's machines with its spec. The pool's state is derived
// from it.
type comparison struct {
	// countedAllOutdated is true if every machine is known to be up to date or outdated. For a
	// MachineDeployment, its MachineSets are enough.
	countedAllOutdated bool
	// sawAllMachineObjects is true if the input also has every Machine object. Only those show what blocks a
	// rollout, such as a drain.
	sawAllMachineObjects bool

	totalMachines, deletingMachines, updatingInPlace int
	// rolloutStarted is true if a Machine or MachineSet has the desired spec, or an outdated machine is
	// being replaced.
	rolloutStarted bool
	// upToDate has the Machines and the MachineSet that have the desired spec. The rollout waits
	// only for these.
	upToDate map[*model.Object]bool
	// outdatedNewestObject is the newest MachineSet or Machine if even that is outdated, or else nil.
	outdatedNewestObject *model.Object

	// managedPlaneVersion is the running version of a control plane without Machines, such as EKS, or "".
	managedPlaneVersion string
	// providerIsUpdating is true if the provider has an unfinished update that no Machines show.
	providerIsUpdating bool
	// manualReplacementReason says why the provider does not replace a MachinePool's outdated instances, or is "".
	manualReplacementReason string

	// The engine, which is the Cluster API code built into this tool, may find Machines outdated that
	// the running controllers accept. These are the differing fields, and the number of such Machines.
	fieldsOutdatedOnlyForEngine   []string
	machinesOutdatedOnlyForEngine int
}

// isOfManagedControlPlane is true for a managed control plane, which reports a version instead of machines.
func (c *comparison) isOfManagedControlPlane() bool { return c.managedPlaneVersion != "" }

func (p *Pool) markUpToDate(machines ...*model.Object) {
	if p.comparison.upToDate == nil {
		p.comparison.upToDate = map[*model.Object]bool{}
	}
	for _, m := range machines {
		p.comparison.upToDate[m] = true
	}
}

// noteMissingInput adds a not-evaluated note.
func (p *Pool) noteMissingInput(id, because, how string) {
	p.NotEvaluated = append(p.NotEvaluated, model.NotEvaluated{ID: id, Because: because, How: how, Object: p.Object.Ref()})
}

func (p *Pool) noteMissingMachines(because string) {
	p.noteMissingInput("pool-machines", because, "add the Machines of namespace "+p.Namespace+" to the input: "+
		shell.Command("kubectl get machines -n %s -o yaml", p.Namespace)+model.ContextFlag(p.Object))
}
