package pools

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// compareMachinePool counts a MachinePool's outdated machines by their Kubernetes version, and records
// the result in p. Only the infrastructure provider knows any other difference.
func (p *Pool) compareMachinePool() {
	running := p.countMachinesByVersion()
	total := 0
	for _, n := range running {
		total += n
	}

	if reportedTotal := statusCounter(p.Object, "replicas"); reportedTotal == nil || total < *reportedTotal {
		const because = "the input does not show which version the MachinePool's machines run"
		if len(p.machines) > 0 || len(p.Object.Get("status", "nodeRefs").Items()) == 0 {
			p.noteMissingMachines(because)
			return
		}
		p.noteMissing("pool-machines", because, "add the Machines of namespace "+p.Namespace+" or, if the provider creates none, the Nodes of Cluster "+p.Cluster+": kubectl get nodes -o yaml with its kubeconfig")
		return
	}

	p.recordMachineStates(total)
	p.markUpToDate(p.machines...) // even outdated ones, so that health waits for all of them
	p.hasAllMachines = true       // most providers have no Machines, and replace instances on their own
	upToDate := 0
	for v, n := range running {
		if sameCoreVersion(v, p.Versions.Wanted) {
			upToDate += n
		}
	}

	old := total - upToDate
	p.comparedAllMachines = true
	p.totalMachines = total
	p.rolloutStarted = upToDate > 0
	p.Rollout.UpToDate = &upToDate
	p.Rollout.Old = &old
	p.Rollout.Available = availableCount(p.Object, p.machines, total)

	// If even the newest Machine joined with another version, the rollout may never end.
	newest := newestObject(p.machines)
	joined := newest != nil && hasNode(newest)
	if joined && !sameCoreVersion(runningVersionOf(newest), p.Versions.Wanted) {
		p.outdatedNewestObject = newest
	}
	p.Versions.Running = sortedVersionCounts(running)
	for _, v := range p.Versions.Running {
		if !sameCoreVersion(v.Version, p.Versions.Wanted) {
			p.addCauses(engine.Differences("spec.template.spec.version", v.Version, p.Versions.Wanted))
			break
		}
	}
}

// capAtReadyNodes caps a MachinePool's available replicas at its number of ready Nodes. Without
// Machines, v1beta2 reports all instances as available, whereas the v1beta1 counters count Nodes.
func capAtReadyNodes(pool *model.Object, available int) int {
	status := pool.Find("status")
	v1beta1Status := status.Find("deprecated", "v1beta1")
	if pool.Version() != "v1beta2" {
		if !status.Find("v1beta2").Exists() {
			return available // it is already the v1beta1 counter
		}
		v1beta1Status = status
	}

	// The v1beta1 counters omit a zero. Their availableReplicas is not updated once all Nodes are
	// ready.
	unavailable, _ := v1beta1Status.Find("unavailableReplicas").Int()
	if ready := cmp.Or(v1beta1Status.Find("readyReplicas").Count(), v1beta1Status.Find("availableReplicas").Count()); ready != nil {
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

// countMachinesByVersion uses the first available source: the Machines, status.versions, or the Nodes.
func (p *Pool) countMachinesByVersion() map[string]int {
	out := map[string]int{}
	for _, m := range p.machines {
		v := runningVersionOf(m)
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

// sameCoreVersion compares major, minor and patch. Kubelets may report a suffix of the provider.
func sameCoreVersion(a, b string) bool {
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

// runningVersionOf prefers the kubelet's version, because a Machine's spec may lack the version or be
// updated before the machine is.
func runningVersionOf(m *model.Object) string {
	return cmp.Or(m.Get("status", "nodeInfo", "kubeletVersion").Text(), m.Get("spec", "version").Text())
}

// compareManagedControlPlane compares the running and the desired version of a control plane that has
// no Machines.
func (p *Pool) compareManagedControlPlane() {
	p.Rollout.Desired = nil // any replicas are pods
	p.managedPlaneVersion = p.Object.Get("status", "version").Text()
	if p.managedPlaneVersion == "" {
		p.noteMissingMachines("the control plane has no Machines, and its status does not say which version it runs")
		return
	}

	p.comparedAllMachines = true
	p.rolloutStarted = true
	p.hasAllMachines = true
	running := version.ParseOrZero(p.managedPlaneVersion)
	wanted := version.ParseOrZero(p.Versions.Wanted)
	unreadable := running.IsZero() || wanted.IsZero()
	if unreadable || p.runsWantedVersion() {
		return
	}
	// A cloud may upgrade beyond the spec by itself. A control plane that runs as pods (it has
	// replicas) is newer only if the spec was lowered.
	if version.Older(running, wanted, version.CoreOnly) || poolspec.SizeOf(p.Object).Replicas.Exists() {
		p.providerIsUpdating = true
		p.addCauses(engine.Differences("spec.version", p.managedPlaneVersion, p.Versions.Wanted))
	}
}

// runsWantedVersion also accepts any patch release of a spec that names only the minor version.
func (p *Pool) runsWantedVersion() bool {
	return sameCoreVersion(p.managedPlaneVersion, p.Versions.Wanted) || strings.HasPrefix(withVPrefix(p.managedPlaneVersion), withVPrefix(p.Versions.Wanted)+".")
}

func (p *Pool) providerVersionText() string {
	switch {
	case p.Versions.Wanted == "":
		return "The provider runs " + p.managedPlaneVersion + "."
	case p.runsWantedVersion():
		return "The provider runs " + p.managedPlaneVersion + ", as the spec requests."
	}
	return "The provider runs " + p.managedPlaneVersion + " and the spec requests " + p.Versions.Wanted + "."
}
