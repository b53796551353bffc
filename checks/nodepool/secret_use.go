package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/references"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// useOf searches the input for the Machines, MachineSets and MachineDeployments that use a NodePool's
// Secret. A machine boots with user-data-workers-HASH, and presents the token in it to the ignition server,
// which checks it against token-workers-HASH. So a reference to the first is a use of both. Results are cached.
func (sp secretPredictor) useOf(s secretRef) secretUse {
	if use, cached := sp.useByName[s.name]; cached {
		return use
	}

	search := references.Find(sp.pool.Snapshot, sp.pool.ControlPlaneNamespace, s.name, SecretName(UserDataSecret, sp.pool.Name, s.hash))
	needsSecret := func(referrer *model.Object) bool { return sp.referrerNeeds(referrer, s.role) }

	use := secretUse{needed: No, referrers: search.Referrers}
	switch {
	case slices.ContainsFunc(search.Referrers, needsSecret):
		use.needed = Yes
	case search.HasDuplicateKeys, !sp.pool.showsAllMachines():
		use.needed = Unknown
	}
	sp.useByName[s.name] = use
	return use
}

// secretUse is what the input shows about the machines that use a Secret.
type secretUse struct {
	// needed says whether a machine needs the Secret, now or when it is created.
	needed Answer
	// referrers reference the Secret's payload, whether or not they still need the Secret.
	referrers []*model.Object
}

// referrerNeeds reports whether an object that references a payload needs the Secret with the given
// role. A Machine needs the token only until it has joined, and an empty MachineSet needs neither.
func (sp secretPredictor) referrerNeeds(referrer *model.Object, role SecretRole) bool {
	if referrer.GroupKind() == model.MachineKind {
		return role == UserDataSecret || newMachine(referrer).Node == ""
	}
	return newWorkload(referrer).hasReplicas()
}

// showsAllMachines reports whether the input has every Machine of the pool, and every MachineSet that
// may create one. Once the workload has completed its rollout, older MachineSets have no replicas.
func (p *Pool) showsAllMachines() bool {
	listsAllMachines, listsAllMachineSets := p.Has.Machines, p.Has.Revisions
	hasMachines := listsAllMachines || p.hasAllMachines()
	hasActiveSets := listsAllMachineSets || p.Rollout.Complete == Yes
	return hasMachines && hasActiveSets
}

// hasReplicas reports whether a MachineSet has or wants replicas.
func (w *Workload) hasReplicas() bool {
	positive := func(n *int) bool { return n != nil && *n > 0 }
	return positive(w.Counters.Desired) || positive(w.Counters.Total)
}
