package nodepool

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/references"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// outcomeWithoutJanitor predicts what happens to a Secret on a platform where the operator's secret
// cleanup (janitor) does not run. w has one possible set of payload hashes: current (which the operator
// would generate now), deployed (on the workload) and completed (on all nodes).
//
// Every such Secret stays. It is Leftover only if the input shows that no machine needs it. Whether it
// may be deleted is a stricter question, which package secretstate answers.
func (sp secretPredictor) outcomeWithoutJanitor(s secretRef, w *possibleWorld) secretOutcome {
	const noCleanup = ", and the operator does not clean up old Secrets on this platform"

	switch {
	case s.hasHash(w.deployedHash()):
		return sp.outcomeOfUnmaintainedDeployed(w)
	case sp.useOf(s).needed == Yes:
		return secretOutcome{Fate: Kept, because: "a Machine or MachineSet references this Secret" + noCleanup}
	case isKeptByJanitor(s, w):
		return secretOutcome{Fate: Kept, because: "this Secret belongs to the pool's newest or last completed payload" + noCleanup}
	case s.role == UserDataSecret && s.hasHash(w.completedHash()):
		return secretOutcome{Fate: Kept, because: "the machines that the rollout replaces have booted with this Secret" + noCleanup}
	case sp.useOf(s).needed == Unknown:
		return secretOutcome{Fate: UnknownFate, because: "the operator does not clean up old Secrets on this platform, and the input may lack a Machine or MachineSet that needs this Secret"}
	}

	reason := "this Secret belongs to an earlier payload"
	if referrers := sp.useOf(s).referrers; len(referrers) > 0 {
		reason += ", which " + referrers[0].Kind + " " + referrers[0].Name + " still references"
	}
	return secretOutcome{Fate: Leftover, because: reason + noCleanup}
}

// outcomeWithJanitor predicts what secret cleanup does: it keeps the Secrets of the hashes that the
// operator knows, and removes any other when that Secret next changes.
func (sp secretPredictor) outcomeWithJanitor(s secretRef, w *possibleWorld) secretOutcome {
	switch {
	case s.hasHash(w.deployedHash()) && isKeptByJanitor(s, w):
		return sp.outcomeOfUnmaintainedDeployed(w)
	case isKeptByJanitor(s, w):
		return secretOutcome{Fate: Kept, because: "the operator keeps the Secrets of this payload, because it is the pool's newest or last completed one"}
	case s.role == TokenSecret:
		return secretOutcome{Fate: Expiring, because: "the HyperShift operator will set this Secret to expire in 2 hours, because the pool has switched to a different payload"}
	}
	return secretOutcome{Fate: Deleted, because: "the HyperShift operator will delete this Secret, because the pool has switched to a different payload"}
}

// isKeptByJanitor reports whether the Secret has the current hash or, for newer operators (those with a
// rollout hash), the completed or deployed one.
func isKeptByJanitor(s secretRef, w *possibleWorld) bool {
	if s.hasHash(w.currentHash()) {
		return true
	}

	recorded := s.hasHash(w.completedHash()) || s.hasHash(w.deployedHash())
	return recorded && w.hasRolloutHash()
}

// secretUse is what the input shows about the machines that use a Secret.
type secretUse struct {
	// needed says whether a machine needs the Secret, now or when it is created.
	needed Answer
	// referrers reference the Secret's payload, whether or not they still need the Secret.
	referrers []*model.Object
}

// useOf searches the input for the users of a Secret. The result is the same in all possible worlds, so
// it is cached.
func (sp secretPredictor) useOf(s secretRef) secretUse {
	if use, cached := sp.useByName[s.name]; cached {
		return use
	}

	// A machine names the user data, which holds the token.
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

// referrerNeeds reports whether an object that references a payload needs the Secret with the given
// role. A Machine needs the token only until it has joined, and an empty MachineSet needs neither.
func (sp secretPredictor) referrerNeeds(referrer *model.Object, role SecretRole) bool {
	if referrer.GroupKind() == machineKind {
		return role == UserDataSecret || newMachine(referrer).Node == ""
	}
	return newWorkload(referrer, sp.pool.Object).hasReplicas()
}

// showsAllMachines reports whether the input has every Machine of the pool, and every MachineSet that
// may create one. Once the workload has completed its rollout, older MachineSets have no replicas.
func (p *Pool) showsAllMachines() bool {
	hasMachines := p.Has.Machines || p.hasAllMachines()
	hasActiveSets := p.Has.Revisions || p.Rollout.Complete == Yes
	return hasMachines && hasActiveSets
}

// hasReplicas reports whether a MachineSet has or wants replicas.
func (w *Workload) hasReplicas() bool {
	positive := func(n *int) bool { return n != nil && *n > 0 }
	return positive(w.Counters.Desired) || positive(w.Counters.Total)
}
