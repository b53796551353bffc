package hazards

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
)

var userDataMissing = checks.Rule[*nodepool.Pool]{Meta: checks.Meta{
	ID: "nodepool/user-data-missing", Severity: checks.Error,
	Title:  "A Machine, MachineSet or MachineDeployment references a missing bootstrap secret",
	Why:    "New machines cannot boot without it. Where the platform keeps boot data attached (KubeVirt), existing machines fail as well when they restart.",
	Fix:    "Let the MachineDeployment or MachineSet move to an existing payload, or restore the secret if it was deleted manually.",
	Source: "NodePool Rollout State Machine, cleanupOutdated(); Secret Janitor",
	CEL:    celDeleted("user-data"),
	Fails:  example("", sampleSettled, "dataSecretName: user-data-workers-c3481e6f", "dataSecretName: user-data-workers-7419af7f"),
	Passes: example("", sampleSettled),
}, Check: unlessEnded(func(p *nodepool.Pool, out *checks.Sink) {
	for _, r := range missingUserData(p) {
		out.Report(r.finding(p))
	}
	if !p.Has.Secrets && slices.ContainsFunc(references(p), func(r bootReference) bool { return !r.exists(p) }) {
		out.Skip(lackSecrets(p))
	}
	if p.Automated && !p.Has.Machines {
		out.Skip(lackMachines(p))
	}
})}

// missingUserData are the bootstrap secrets that are needed, and known not to exist.
func missingUserData(p *nodepool.Pool) []bootReference {
	if !p.Has.Secrets {
		return nil
	}
	return lists.Filter(references(p), func(r bootReference) bool { return !r.exists(p) && !r.cleanedUp(p) })
}

// bootReference is a bootstrap secret with everything that names it.
type bootReference struct {
	name  string
	users []user
}

// user is an object that names a bootstrap secret; joined tells that it needs
// the secret no more: a machine whose node exists, or a revision that wants no
// more machines than it has, as old ones do that are being scaled down.
type user struct {
	object *checks.Object
	at     checks.Value
	joined bool
}

// references collects the bootstrap secrets that the workload, revisions in
// use and machines name, sorted by name.
func references(p *nodepool.Pool) []bootReference {
	byName := map[string][]user{}
	if p.Workload != nil {
		byName[p.Workload.Reference] = append(byName[p.Workload.Reference], workloadUser(p.Workload))
	}
	for _, r := range p.Revisions {
		if n := r.Object.Get("spec", "replicas").Text(); n != "0" {
			u := workloadUser(r)
			u.joined = satisfied(r)
			byName[r.Reference] = append(byName[r.Reference], u)
		}
	}
	for _, m := range p.Machines {
		u := user{m.Object, m.Object.Get("spec", "bootstrap", "dataSecretName"), m.Node != ""}
		byName[m.Reference] = append(byName[m.Reference], u)
	}
	delete(byName, "")
	return lists.Map(slices.Sorted(maps.Keys(byName)), func(name string) bootReference { return bootReference{name, byName[name]} })
}

// satisfied reports whether a revision is known to want no more machines than
// it has.
func satisfied(w *nodepool.Workload) bool {
	c := w.Counters
	return c.Desired != nil && c.Total != nil && *c.Desired <= *c.Total
}

func workloadUser(w *nodepool.Workload) user {
	return user{object: w.Object, at: w.Object.Get("spec", "template", "spec", "bootstrap", "dataSecretName")}
}

func (r bootReference) exists(p *nodepool.Pool) bool {
	_, ok := p.Snapshot.Get(nodepool.SecretKind, p.ControlPlaneNamespace, r.name)
	return ok
}

// cleanedUp recognises the normal end of user-data: a change was asked for, it
// belongs to the completed payload or to one that the workload has left since, and
// nothing that names it boots another machine with it.
// KubeVirt machines need it for as long as they live.
func (r bootReference) cleanedUp(p *nodepool.Pool) bool {
	completed := p.Evidence.Hashes.Completed
	old := completed.Set() && r.name == nodepool.SecretName(nodepool.UserDataSecret, p.Name, completed.Value)
	left := p.Outdated == nodepool.Yes && p.Workload != nil
	return (old && p.Outdated != nodepool.No || left) && p.Platform != "KubeVirt" && p.ClusterPlatform != "KubeVirt" &&
		!slices.ContainsFunc(r.users, func(u user) bool { return !u.joined })
}

func (r bootReference) message(p *nodepool.Pool) string {
	first := r.users[0]
	message := first.object.Kind + " " + first.object.Name + " boots from secret " + r.name + ", which does not exist: new machines cannot start"
	if p.ClusterPlatform == "KubeVirt" {
		message += ", and existing ones fail when they restart"
	}
	return message
}

func (r bootReference) finding(p *nodepool.Pool) checks.Finding {
	f := finding(p, r.users[0].object, r.users[0].at, r.message(p))
	f.Subject = r.name
	for _, u := range r.users {
		f.Related = append(f.Related, related(u.object, u.at, u.object.Kind+"/"+u.object.Name, "references the secret"))
	}
	return f
}
