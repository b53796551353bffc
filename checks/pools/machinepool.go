package pools

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
)

// compareMachinePool counts a MachinePool's outdated machines by their Kubernetes version, and records
// the result in p. Only the infrastructure provider knows any other difference.
func (p *Pool) compareMachinePool() {
	running := p.countMachinesByVersion()
	total := 0
	for _, n := range running {
		total += n
	}

	lacksVersions := running[""] > 0 && p.Versions.Wanted != ""
	if reportedTotal := statusCounter(p.Object, "replicas"); reportedTotal == nil || total < *reportedTotal || lacksVersions {
		p.noteUnknownMachineVersions()
		return
	}

	p.recordMachineStates(total)
	// The provider replaces instances on its own, and most providers create no Machines. So no Machine
	// counts as missing, and the health assessment must wait for all that exist, even outdated ones.
	p.comparison.sawAllMachineObjects = true
	p.markUpToDate(p.machines...)

	outdated := p.outdatedKubelets(slices.Sorted(maps.Keys(running)))
	upToDate := 0
	for v, n := range running {
		if !slices.Contains(outdated, v) {
			upToDate += n
		}
	}

	old := total - upToDate
	p.comparison.countedAllOutdated = true
	p.comparison.totalMachines = total
	p.comparison.rolloutStarted = upToDate > 0
	p.Rollout.UpToDate = &upToDate
	p.Rollout.Old = &old
	p.Rollout.Available = availableCount(p.Object, p.machines, total)

	// If even the newest Machine joined with an older version, the rollout may never end.
	newest := newestObject(p.machines)
	joined := newest != nil && hasNode(newest)
	if joined && kubelet.Compare(runningVersionOf(newest), p.Versions.Wanted) == kubelet.Older {
		p.comparison.outdatedNewestObject = newest
	}
	p.Versions.Running = sortedVersionCounts(running)
	p.addOldestVersionAsCause(outdated)
}

func (p *Pool) noteUnknownMachineVersions() {
	const because = "the input does not show which version the MachinePool's machines run"
	hasOnlyNodes := len(p.machines) == 0 && len(p.Object.Get("status", "nodeRefs").Items()) > 0
	if !hasOnlyNodes {
		p.noteMissingMachines(because)
		return
	}
	p.noteMissingInput("pool-machines", because, "add the Machines of namespace "+p.Namespace+" or, if the provider creates none, the Nodes of Cluster "+p.Cluster+": kubectl get nodes -o yaml with its kubeconfig")
}

// addOldestVersionAsCause explains the rollout by the oldest running version that is outdated.
func (p *Pool) addOldestVersionAsCause(outdated []string) {
	for _, v := range p.Versions.Running {
		if slices.Contains(outdated, v.Version) {
			p.addCauses(engine.Differences("spec.template.spec.version", v.Version, p.Versions.Wanted))
			break
		}
	}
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
		if node, ok := p.input.Get(nodeKind, "", ref.Get("name").Text()); ok {
			out[node.Get("status", "nodeInfo", "kubeletVersion").Text()]++
		}
	}
	return out
}

// runningVersionOf prefers the kubelet's version, because a Machine's spec may lack the version or be
// updated before the machine is.
func runningVersionOf(m *model.Object) string {
	return cmp.Or(m.Get("status", "nodeInfo", "kubeletVersion").Text(), m.Get("spec", "version").Text())
}
