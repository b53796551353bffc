package nodepool

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// linkWorkload sets the pool's workload (its MachineDeployment, or the MachineSet of an InPlace pool),
// the MachineSets below it and the Machines.
func (l *linker) linkWorkload(p *Pool) {
	o, ok := l.snapshot.Get(p.workloadKind(), p.ControlPlaneNamespace, p.Name)
	belongs := ok && mayBelongTo(o, p)
	if belongs && !isRevision(o) {
		p.Workload = newWorkload(o)
	}

	for _, ms := range l.machineSetsByOwner[ownerKey{namespace: p.ControlPlaneNamespace, name: p.Name}] {
		if mayBelongTo(ms, p) && p.UpgradeType == "Replace" {
			p.Revisions = append(p.Revisions, newWorkload(ms))
		}
	}
	p.Machines = l.poolMachines(p)
}

// poolMachines finds the pool's Machines by their annotation and, if a dump lacks it, by their owning
// MachineSet.
func (l *linker) poolMachines(p *Pool) []*Machine {
	list := slices.Clone(l.childrenByPool[model.MachineKind][p.ID()])
	sets := p.Revisions
	if p.Workload != nil {
		sets = append(slices.Clone(sets), p.Workload)
	}

	for _, set := range sets {
		if set.Object.Kind != "MachineSet" {
			continue
		}
		for _, m := range l.machinesByOwner[ownerKey{namespace: p.ControlPlaneNamespace, name: set.Object.Name}] {
			if mayBelongTo(m, p) && !slices.Contains(list, m) {
				list = append(list, m)
			}
		}
	}

	out := lists.Map(lists.Filter(list, func(m *model.Object) bool { return m.Namespace == p.ControlPlaneNamespace }), newMachine)
	slices.SortFunc(out, func(a, b *Machine) int { return cmp.Compare(a.Object.Name, b.Object.Name) })
	return out
}

func (l *linker) linkSecrets(p *Pool) {
	for _, o := range l.childrenByPool[SecretKind][p.ID()] {
		if o.Namespace != p.ControlPlaneNamespace {
			continue
		}
		if s, ok := newSecret(o, p.Name); ok {
			p.Secrets = append(p.Secrets, s)
		}
	}
}

// recordWhichKindsAreComplete records the kinds for which the input has all objects, so that a missing
// object is known not to exist.
func (l *linker) recordWhichKindsAreComplete(p *Pool) {
	ns := p.ControlPlaneNamespace
	p.Has = Completeness{
		HostedCluster: l.snapshot.Complete(HostedClusterKind, p.Namespace),
		Workload:      l.snapshot.Complete(p.workloadKind(), ns),
		Revisions:     l.snapshot.Complete(model.MachineSetKind, ns),
		Machines:      l.snapshot.Complete(model.MachineKind, ns),
		Secrets:       l.snapshot.Complete(SecretKind, ns),
	}
}

// ListSecrets returns a kubectl command that prints the metadata of the Secrets in the pool's control
// plane namespace. It prints a SecretList, because kubectl's List does not show whether it is complete.
// Only HyperShift's annotations are printed, as those of kubectl and OpenShift can have a copy of the
// data. kubectl itself still receives the data: it cannot ask for metadata alone.
func (p *Pool) ListSecrets() string {
	const (
		annotations = `{{range $k,$v := .annotations}}{{if eq (printf "%.11s" $k) "hypershift."}}"{{$k}}": {{printf "%q" $v}},{{end}}{{end}}`
		metadata    = `name: "{{.name}}", namespace: "{{.namespace}}", creationTimestamp: "{{.creationTimestamp}}", annotations: { ` + annotations + ` }`
		items       = `{{range .items}}{{with .metadata}}{metadata: {` + metadata + `}},{{end}}{{end}}`
	)
	return shell.Command("kubectl get secrets -n %s", p.ControlPlaneNamespace) + model.ContextFlag(p.Object) +
		` -o go-template='--- {apiVersion: v1, kind: SecretList, items: [` + items + `]}'`
}

// setAsideObjectsWithDuplicateKeys records the objects with duplicate YAML keys in p.Unread. Except for
// the NodePool itself, the pool is then evaluated as if the input lacked them.
func (l *linker) setAsideObjectsWithDuplicateKeys(p *Pool) {
	if hasDuplicateKeys(p.Object) {
		p.Unread = append(p.Unread, p.Object)
	}
	if p.HostedCluster != nil && hasDuplicateKeys(p.HostedCluster) {
		p.Unread = append(p.Unread, p.HostedCluster)
		p.HostedCluster = nil
		p.Has.HostedCluster = false
	}

	if p.Workload != nil && hasDuplicateKeys(p.Workload.Object) {
		p.Unread = append(p.Unread, p.Workload.Object)
		p.Workload = nil
		p.Has.Workload = false
	}

	p.Secrets = slices.DeleteFunc(p.Secrets, func(s *Secret) bool {
		unreadable := hasDuplicateKeys(s.Object)
		if unreadable {
			p.Unread = append(p.Unread, s.Object)
			p.Has.Secrets = false
		}
		return unreadable
	})
}
