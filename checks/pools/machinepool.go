package pools

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// readMachinePool compares a MachinePool with the versions that its machines run:
// nothing else of them is known outside of the provider.
func (p *Pool) readMachinePool() {
	running := p.poolVersions()
	total := 0
	for _, n := range running {
		total += n
	}

	if counted := counter(p.Object, "replicas"); counted == nil || total < *counted {
		const because = "the input does not show which version the MachinePool's machines run"
		if len(p.machines) > 0 || len(p.Object.Get("status", "nodeRefs").Items()) == 0 {
			p.lackMachines(because)
			return
		}
		p.lack("pool-machines", because, "add the Machines of namespace "+p.Namespace+" or, if the provider creates none, the Nodes of Cluster "+p.Cluster+": kubectl get nodes -o yaml with its kubeconfig")
		return
	}

	p.machinesOf(total)
	p.need(p.machines...)
	p.seen = true // most providers have no Machines, and replace instances on their own
	fresh := 0
	for v, n := range running {
		if sameCore(v, p.Versions.Wanted) {
			fresh += n
		}
	}

	old := total - fresh
	p.counted = true
	p.total = total
	p.started = fresh > 0
	p.Rollout.UpToDate = &fresh
	p.Rollout.Old = &old
	p.Rollout.Available = availableOf(p.Object, p.machines, total)

	last := latest(p.machines)
	joined := last != nil && hasNode(last)
	if joined && !sameCore(versionOf(last), p.Versions.Wanted) {
		p.outdatedNewest = last
	}
	p.Versions.Running = versions(running)
	for _, v := range p.Versions.Running {
		if !sameCore(v.Version, p.Versions.Wanted) {
			p.explain(engine.Differences("spec.template.spec.version", v.Version, p.Versions.Wanted))
			break
		}
	}
}

// limitedToNodes lowers the available replicas of a MachinePool to the Nodes that it shows.
// Without Machines, v1beta2 copies the number of instances into that counter.
func limitedToNodes(pool *model.Object, available int) int {
	status := pool.Find("status")
	older := status.Find("deprecated", "v1beta1")
	if pool.Version() != "v1beta2" {
		if !status.Find("v1beta2").Exists() {
			return available // it is the older counter, which counts Nodes
		}
		older = status
	}

	// The older counters omit a zero. Their availableReplicas is not updated once all Nodes are ready.
	unavailable, _ := older.Find("unavailableReplicas").Int()
	if ready := cmp.Or(older.Find("readyReplicas").Count(), older.Find("availableReplicas").Count()); ready != nil {
		available = min(available, *ready)
	} else if unavailable > 0 {
		available = 0
	}

	nodes := status.Find("nodeRefs")
	if nodes.Exists() || pool.Find("spec", "providerIDList").Exists() {
		available = min(available, len(nodes.Items()))
	}
	return available
}

// poolVersions counts by Machines, by the status, or by the Nodes of the pool.
func (p *Pool) poolVersions() map[string]int {
	out := map[string]int{}
	for _, m := range p.machines {
		v := versionOf(m)
		if v == "" && !hasNode(m) {
			v = p.Versions.Wanted // still starting, so not a reason for a rollout
		}
		out[v]++
	}

	if len(out) > 0 {
		return out
	}

	for _, v := range p.Object.Get("status", "versions").Items() {
		n, _ := v.Get("replicas").Int()
		out[v.Get("version").Text()] += n
	}

	if len(out) > 0 {
		return out
	}

	for _, ref := range p.Object.Get("status", "nodeRefs").Items() {
		if node, ok := p.fleet.Get(nodeKind, "", ref.Get("name").Text()); ok {
			out[node.Get("status", "nodeInfo", "kubeletVersion").Text()]++
		}
	}
	return out
}

// sameCore compares what kubelets report, which may have a suffix of the provider.
func sameCore(a, b string) bool {
	if a == b {
		return true
	}

	x, errX := version.ParseTolerant(a)
	y, errY := version.ParseTolerant(b)
	if errX != nil || errY != nil {
		return false
	}
	return version.Compare(x, y, version.CoreOnly) == version.Equal
}

// versionOf is what a Machine of a pool runs: its spec may lack the version, or
// follow the pool before the machine does.
func versionOf(m *model.Object) string {
	return cmp.Or(m.Get("status", "nodeInfo", "kubeletVersion").Text(), m.Get("spec", "version").Text())
}

// readManaged compares the version of a control plane that a provider runs without
// Machines.
func (p *Pool) readManaged() {
	p.Rollout.Desired = nil // any replicas are pods
	p.managed = p.Object.Get("status", "version").Text()
	if p.managed == "" {
		p.lackMachines("the control plane has no Machines, and its status does not say which version it runs")
		return
	}

	p.counted = true
	p.started = true
	p.seen = true
	runs := version.Read(p.managed)
	wanted := version.Read(p.Versions.Wanted)
	unreadable := runs.IsZero() || wanted.IsZero()
	if unreadable || p.runsWantedVersion() {
		return
	}
	// A cloud upgrades beyond the spec by itself. Pods are newer only if the spec was lowered.
	if version.Older(runs, wanted, version.CoreOnly) || poolspec.SizeOf(p.Object).Replicas.Exists() {
		p.behind = true
		p.explain(engine.Differences("spec.version", p.managed, p.Versions.Wanted))
	}
}

// runsWantedVersion also accepts any patch release of a spec that names only the minor version.
func (p *Pool) runsWantedVersion() bool {
	return sameCore(p.managed, p.Versions.Wanted) || strings.HasPrefix(withV(p.managed), withV(p.Versions.Wanted)+".")
}

// managedVersion says which version such a control plane runs.
func (p *Pool) managedVersion() string {
	switch {
	case p.Versions.Wanted == "":
		return "The provider runs " + p.managed + "."
	case p.runsWantedVersion():
		return "The provider runs " + p.managed + ", as the spec requests."
	}
	return "The provider runs " + p.managed + " and the spec requests " + p.Versions.Wanted + "."
}
