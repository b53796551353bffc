package nodepool

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// linkWorkload finds the workload, its revisions and the machines.
func (l *linker) linkWorkload(p *Pool) {
	o, ok := l.snapshot.Get(p.workloadKind(), p.ControlPlaneNamespace, p.Name)
	belongs := ok && ours(o, p)
	if belongs && !isRevision(o) {
		p.Workload = newWorkload(o, p.Object)
	}

	for _, ms := range l.revisions[[2]string{p.ControlPlaneNamespace, p.Name}] {
		if ours(ms, p) && p.UpgradeType == "Replace" {
			p.Revisions = append(p.Revisions, newWorkload(ms, p.Object))
		}
	}
	p.Machines = l.poolMachines(p)
}

// poolMachines finds machines by annotation and, where a dump lost it, by the
// MachineSets of the pool.
func (l *linker) poolMachines(p *Pool) []*Machine {
	list := slices.Clone(l.owned[machineKind][p.ID()])
	sets := p.Revisions
	if p.Workload != nil {
		sets = append(slices.Clone(sets), p.Workload)
	}

	for _, set := range sets {
		if set.Object.Kind != "MachineSet" {
			continue
		}
		for _, m := range l.machines[[2]string{p.ControlPlaneNamespace, set.Object.Name}] {
			if ours(m, p) && !slices.Contains(list, m) {
				list = append(list, m)
			}
		}
	}

	out := lists.Map(lists.Filter(list, func(m *model.Object) bool { return m.Namespace == p.ControlPlaneNamespace }), newMachine)
	slices.SortFunc(out, func(a, b *Machine) int { return cmp.Compare(a.Object.Name, b.Object.Name) })
	return out
}

func (l *linker) linkSecrets(p *Pool) {
	for _, o := range l.owned[SecretKind][p.ID()] {
		if o.Namespace != p.ControlPlaneNamespace {
			continue
		}
		if s, ok := newSecret(o, p.Name); ok {
			p.Secrets = append(p.Secrets, s)
		}
	}
}

func (l *linker) setCompleteness(p *Pool) {
	ns := p.ControlPlaneNamespace
	p.Has = Completeness{
		HostedCluster: l.snapshot.Complete(HostedClusterKind, p.Namespace),
		Workload:      l.snapshot.Complete(p.workloadKind(), ns),
		Revisions:     l.snapshot.Complete(MachineSetKind, ns),
		Machines:      l.snapshot.Complete(machineKind, ns),
		Secrets:       l.snapshot.Complete(SecretKind, ns),
	}
}

// ListSecrets is the command that prints what explain reads of the secrets beside a pool. It prints
// a SecretList, because the List of kubectl does not tell whether it holds all. Annotations other
// than HyperShift's are left out, as those of kubectl and OpenShift can have a copy of the data.
// kubectl itself still receives the data: it cannot ask for metadata alone.
func (p *Pool) ListSecrets() string {
	const (
		annotations = `{{range $k,$v := .annotations}}{{if eq (printf "%.11s" $k) "hypershift."}}"{{$k}}": {{printf "%q" $v}},{{end}}{{end}}`
		metadata    = `name: "{{.name}}", namespace: "{{.namespace}}", creationTimestamp: "{{.creationTimestamp}}", annotations: { ` + annotations + ` }`
		items       = `{{range .items}}{{with .metadata}}{metadata: {` + metadata + `}},{{end}}{{end}}`
	)
	return "kubectl get secrets -n " + p.ControlPlaneNamespace + ` -o go-template='--- {apiVersion: v1, kind: SecretList, items: [` + items + `]}'`
}

// leaveAlone takes out what has keys that stand twice, so that the pool is
// judged as if the input did not hold it, and notes it for a finding.
func (l *linker) leaveAlone(p *Pool) {
	if unread(p.Object) {
		p.Unread = append(p.Unread, p.Object)
	}
	if p.HostedCluster != nil && unread(p.HostedCluster) {
		p.Unread = append(p.Unread, p.HostedCluster)
		p.HostedCluster = nil
		p.Has.HostedCluster = false
	}

	if p.Workload != nil && unread(p.Workload.Object) {
		p.Unread = append(p.Unread, p.Workload.Object)
		p.Workload = nil
		p.Has.Workload = false
	}

	p.Secrets = slices.DeleteFunc(p.Secrets, func(s *Secret) bool {
		twice := unread(s.Object)
		if twice {
			p.Unread = append(p.Unread, s.Object)
			p.Has.Secrets = false
		}
		return twice
	})
}
