package nodepool

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/internal/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// userDataFaults are the bootstrap secrets that are needed, and do not exist.
func userDataFaults(p *Pool) []health.Fault {
	const rule = "nodepool/user-data-missing"

	remedy := fix.UserDataMissing
	if p.held() {
		remedy = "end the pause, or correct what stops the operator: only a whole reconcile writes the Secrets again"
	}

	var faults []health.Fault
	for _, r := range bootReferences(p) {
		if r.exists(p) {
			continue
		}
		if !p.Has.Secrets {
			return []health.Fault{p.unprovenFault(rule)}
		}
		if r.cleanedUp(p) {
			continue
		}

		f := p.findingAt(r.users[0].object, r.users[0].at, r.name, r.message(p))
		for _, u := range r.users {
			subject := u.object.Kind + "/" + u.object.Name
			f.Related = append(f.Related, model.Related{Subject: subject, Position: u.object.At(u.at), Message: "references the secret"})
		}
		faults = append(faults, p.bootFault(rule, "SecretMissing", remedy, f))
	}
	return faults
}

// bootReference is a bootstrap secret with everything that names it.
type bootReference struct {
	name  string
	users []bootUser
}

// bootUser is an object that names a bootstrap secret; joined tells that it needs
// the secret no more: a machine whose node exists, or a revision that wants no
// more machines than it has, as old ones do that are being scaled down.
type bootUser struct {
	object *model.Object
	at     model.Value
	joined bool
}

// bootReferences collects the bootstrap secrets that the workload, revisions in
// use and machines name, sorted by name.
func bootReferences(p *Pool) []bootReference {
	byName := map[string][]bootUser{}
	if p.Workload != nil {
		byName[p.Workload.Reference] = append(byName[p.Workload.Reference], workloadUser(p.Workload))
	}

	for _, r := range p.Revisions {
		if n := poolspec.Text(poolspec.SizeOf(r.Object).Replicas); n != "0" {
			u := workloadUser(r)
			u.joined = satisfied(r)
			byName[r.Reference] = append(byName[r.Reference], u)
		}
	}

	for _, m := range p.Machines {
		u := bootUser{m.Object, m.Object.Get("spec", "bootstrap", "dataSecretName"), m.Node != ""}
		byName[m.Reference] = append(byName[m.Reference], u)
	}

	delete(byName, "")
	return lists.Map(slices.Sorted(maps.Keys(byName)), func(name string) bootReference { return bootReference{name, byName[name]} })
}

// satisfied reports whether a revision is known to want no more machines than
// it has.
func satisfied(w *Workload) bool {
	c := w.Counters
	return bothCounted(c.Desired, c.Total) && *c.Desired <= *c.Total
}

func workloadUser(w *Workload) bootUser {
	return bootUser{object: w.Object, at: w.Object.Get("spec", "template", "spec", "bootstrap", "dataSecretName")}
}

func (r bootReference) exists(p *Pool) bool {
	_, ok := p.Snapshot.Get(SecretKind, p.ControlPlaneNamespace, r.name)
	return ok
}

// cleanedUp recognises the normal end of user-data: the pool has left its payload, and
// nothing that names it boots another machine with it.
// KubeVirt machines need it for as long as they live.
func (r bootReference) cleanedUp(p *Pool) bool {
	if p.Platform == "KubeVirt" || p.ClusterPlatform == "KubeVirt" {
		return false
	}
	if slices.ContainsFunc(r.users, func(u bootUser) bool { return !u.joined }) {
		return false
	}

	// Machines that are updated in place keep the name for good, and others until they are replaced.
	if p.UpgradeType == "InPlace" || p.Rollout.Active == Yes {
		return true
	}

	completed := p.Evidence.Hashes.Completed
	ofCompleted := completed.Set() && r.name == SecretName(UserDataSecret, p.Name, completed.Value)
	if ofCompleted && p.Outdated != No {
		return true
	}
	return p.Outdated == Yes && p.Workload != nil
}

func (r bootReference) message(p *Pool) string {
	first := r.users[0]
	message := first.object.Kind + " " + first.object.Name + " boots from secret " + r.name + ", which does not exist: new machines cannot start"
	if p.ClusterPlatform == "KubeVirt" {
		message += ", and existing ones fail when they restart"
	}
	return message
}
