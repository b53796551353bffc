package nodepool

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/reconcile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// missingUserDataFaults returns a fault for each bootstrap Secret that machines need and that does not
// exist.
func missingUserDataFaults(p *Pool) []health.Fault {
	const rule = "nodepool/user-data-missing"

	var faults []health.Fault
	for _, secret := range referencedBootstrapSecrets(p) {
		if secret.exists(p) {
			continue
		}
		// Without a complete list of Secrets, this one may exist although the input lacks it.
		if !p.inputHasAllSecrets() {
			return []health.Fault{p.unverifiableFault(rule)}
		}
		if secret.isExpectedlyGone(p) || secret.isLeftToRollout(p) {
			continue
		}

		fault := p.bootFault(rule, "SecretMissing", secret.remedy(p), secret.missingFinding(p))
		// Machines that have joined go on running, and a rollout can replace them.
		fault.Advisory = secret.allUsersHaveBooted()
		if began := secret.replacementBegan(p); !began.IsZero() {
			fault.Condition.Changed, fault.Limit = began, health.BlockedLimit
		}
		faults = append(faults, fault)
	}
	return faults
}

// bootstrapSecret is the name of a user-data Secret, with the objects that reference it.
type bootstrapSecret struct {
	name  string
	users []secretUser
}

// secretUser is an object that references a bootstrap Secret.
type secretUser struct {
	object *model.Object
	at     model.Value
	// needsSecret is true if an instance has yet to be created from the Secret.
	needsSecret bool
}

// referencedBootstrapSecrets returns the Secrets that the pool's workload (MachineDeployment or
// MachineSet), its MachineSets with replicas and its Machines reference, sorted by name.
func referencedBootstrapSecrets(p *Pool) []bootstrapSecret {
	byName := map[string][]secretUser{}
	addUser := func(secretName string, u secretUser) { byName[secretName] = append(byName[secretName], u) }
	if p.Workload != nil {
		addUser(p.Workload.Reference, workloadUser(p.Workload))
	}

	for _, machineSet := range p.Revisions {
		if !poolspec.SizeOf(machineSet.Object).ScaledToZero() {
			u := workloadUser(machineSet)
			u.needsSecret = !hasEnoughMachines(machineSet)
			addUser(machineSet.Reference, u)
		}
	}

	for _, m := range p.Machines {
		u := secretUser{
			object:      m.Object,
			at:          m.Object.Get("spec", "bootstrap", "dataSecretName"),
			needsSecret: p.needsUserData(m),
		}
		addUser(m.Reference, u)
	}

	delete(byName, "")
	return lists.Map(slices.Sorted(maps.Keys(byName)), func(name string) bootstrapSecret { return bootstrapSecret{name, byName[name]} })
}

// needsUserData reports whether a Machine cannot join without its user-data Secret. A provider copies
// the user data into the instance that it creates, so a booting instance survives the start of a
// rollout, at which HyperShift deletes that Secret. Only KubeVirt's provider keeps reading it.
func (p *Pool) needsUserData(m *Machine) bool {
	if m.Node != "" || m.Deleting {
		return false
	}
	return p.isKubeVirt() || !m.hasInstance()
}

func hasEnoughMachines(w *Workload) bool {
	c := w.Counters
	return bothCounted(c.Desired, c.Total) && *c.Desired <= *c.Total
}

func workloadUser(w *Workload) secretUser {
	return secretUser{object: w.Object, at: w.Object.Get("spec", "template", "spec", "bootstrap", "dataSecretName"), needsSecret: true}
}

func (secret bootstrapSecret) exists(p *Pool) bool {
	_, ok := p.Snapshot.Get(SecretKind, p.ControlPlaneNamespace, secret.name)
	return ok
}

func (secret bootstrapSecret) allUsersHaveBooted() bool {
	return !slices.ContainsFunc(secret.users, func(u secretUser) bool { return u.needsSecret })
}

func (p *Pool) isKubeVirt() bool { return p.Platform == "KubeVirt" || p.ClusterPlatform == "KubeVirt" }

// isExpectedlyGone reports whether the Secret's absence is normal cleanup: the pool has moved on from
// its payload, and no further machine boots with it. KubeVirt's provider reads the Secret whenever it
// reconciles a machine.
func (secret bootstrapSecret) isExpectedlyGone(p *Pool) bool {
	if p.isKubeVirt() || !secret.allUsersHaveBooted() {
		return false
	}

	// Machines that are updated in place keep the reference forever. Others keep it until they are
	// replaced.
	if p.UpgradeType == "InPlace" || p.Rollout.Active == Yes {
		return true
	}

	// When a change is requested, the operator deletes the user-data of the payload that last reached all nodes.
	changeIsPending := p.Outdated
	completed := p.Evidence.Hashes.Completed
	belongsToCompletedPayload := completed.Set() && secret.name == SecretName(UserDataSecret, p.Name, completed.Value)
	if belongsToCompletedPayload && changeIsPending != No {
		return true
	}
	// Any other Secret is excused only by a change that is certain, and a workload that can roll it out.
	return changeIsPending == Yes && p.Workload != nil
}

// reportedUser returns the user that a finding names: one that needs the Secret, if there is any.
func (secret bootstrapSecret) reportedUser() secretUser {
	for _, u := range secret.users {
		if u.needsSecret {
			return u
		}
	}
	return secret.users[0]
}

func (secret bootstrapSecret) remedy(p *Pool) string {
	switch m, stranded := secret.strandedMachine(p); {
	case stranded:
		return p.strandedMachineRemedy(m)
	case p.stepOfLastFailure() != reconcile.None:
		return "the HyperShift operator writes the Secrets again only when it can reconcile the NodePool, so fix the error that stops it, and end any pause" + p.costOfResuming()
	case p.Paused():
		return "the HyperShift operator writes the Secrets again only after the pause" + p.costOfResuming() + "; to end the pause, remove spec.pausedUntil"
	}
	return fix.UserDataMissing
}

func (secret bootstrapSecret) missingFinding(p *Pool) model.Finding {
	named := secret.reportedUser()
	f := p.FindingAt(named.object, named.at, secret.name, secret.missingMessage(p))
	for _, u := range secret.users {
		subject := u.object.Kind + "/" + u.object.Name
		f.Related = append(f.Related, model.Related{Subject: subject, Position: u.object.At(u.at), Message: "references the Secret"})
	}

	if secret.allUsersHaveBooted() && p.isKubeVirt() {
		return secret.withKubeVirtAdvice(p, f)
	}
	f.Fix = &model.Fix{Description: secret.remedy(p)}
	return f
}

// withKubeVirtAdvice completes the finding about machines that run, but that KubeVirt's provider cannot reconcile.
func (secret bootstrapSecret) withKubeVirtAdvice(p *Pool, f model.Finding) model.Finding {
	remedy := "let a rollout replace these machines"
	switch {
	case p.UpgradeType == "InPlace":
		remedy = secret.inPlaceReplacementAdvice(p)
	case p.Rollout.Active == Yes:
		// Every rollout under an older operator looks like this, and the problem ends with the rollout.
		f.Severity = model.Warning
	}
	f.Fix = &model.Fix{Description: remedy + "; the missing Secret does not block their deletion. " +
		"HyperShift operators before v0.1.80 delete the Secret whenever a rollout begins, so upgrade the operator"}
	return f
}

func (secret bootstrapSecret) inPlaceReplacementAdvice(p *Pool) string {
	machines := lists.FilterMap(secret.users, func(u secretUser) (*model.Object, bool) { return u.object, u.object.GroupKind() == model.MachineKind })
	if advice := health.AdviceAgainstDeleting(p.healthObjects(), machines...); advice != "" {
		return "an in-place upgrade replaces none of these Machines; " + advice
	}
	return "delete these Machines one at a time, after saving their local data, because an in-place upgrade replaces none"
}

func (secret bootstrapSecret) missingMessage(p *Pool) string {
	named := secret.reportedUser().object
	user := named.Kind + " " + named.Name

	if secret.allUsersHaveBooted() {
		message := user + " refers to user data Secret " + secret.name + ", which no longer exists; the machines that use this Secret have already booted"
		if p.isKubeVirt() {
			message += " and go on running, but the KubeVirt provider cannot reconcile them until they are replaced"
		}
		return message
	}

	consequence := "new machines cannot start"
	if _, stranded := secret.strandedMachine(p); stranded {
		consequence = "this machine cannot start"
	}
	message := user + " boots from Secret " + secret.name + ", which does not exist: " + consequence
	if p.isKubeVirt() {
		message += ", and the KubeVirt provider cannot reconcile existing ones"
	}
	return message
}
