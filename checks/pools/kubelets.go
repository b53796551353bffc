package pools

import (
	"slices"

	"k8s.io/utils/ptr"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// outdatedKubelets returns those of the running versions whose machines have yet to get the pool's version.
func (p *Pool) outdatedKubelets(running []string) []string {
	withSkew := func(skew kubelet.Skew) []string {
		return lists.Filter(lists.Distinct(running), func(v string) bool { return kubelet.Compare(v, p.wantedVersion()) == skew })
	}
	older, newer := withSkew(kubelet.Older), withSkew(kubelet.Newer)
	if len(newer) > 0 && p.mayBeRollingBack(running) {
		return slices.Concat(older, newer)
	}
	return older
}

func (p *Pool) mayBeRollingBack(running []string) bool {
	return health.MayBeRollingBack(health.Input{
		Snapshot:       p.input.Snapshot,
		Relations:      &p.input.relations,
		Pool:           p.Object,
		Workload:       p.Object,
		Infrastructure: p.infrastructurePool(),
		Manager:        p.machineManager(),
		Counts:         p.machineCounts(),
	}, running, p.timer)
}

// Current returns a Machine's condition UpToDate. That counts as True if Cluster API objects
// only to a kubelet that has the requested version.
func Current(machine *model.Object) conditions.Condition {
	c := conditions.Of(machine).Get("UpToDate")
	if c.False() && kubelet.ObjectionsToMachine(machine).OnlySpelling() {
		c.Status = "True"
	}
	return c
}

// reportsFalseMismatch reports whether such kubelets are the only reason why the pool's status counts
// outdated machines.
func (p *Pool) reportsFalseMismatch() bool {
	if p.objections == nil {
		p.objections = new(kubelet.ObjectionsToPool(p.Object, p.machines))
	}
	return p.objections.OnlySpelling()
}

func (p *Pool) servesWithoutNodes() bool {
	allHaveNodes := len(p.machines) > 0 && countWhere(p.machines, hasNode) == len(p.machines)
	return p.isControlPlane() && !allHaveNodes && kubelet.ServesWithoutNodes(p.Object)
}

// availableWithoutNodes counts the available machines of a control plane that runs no kubelet, whose
// status may count none. It returns nil for other pools.
func (p *Pool) availableWithoutNodes() *int {
	if !p.servesWithoutNodes() {
		return nil
	}
	notInInput := max(0, ptr.Deref(statusCounter(p.Object, "replicas"), 0)-len(p.machines))
	return new(notInInput + countWhere(p.machines, func(m *model.Object) bool {
		return kubelet.LacksOnlyNode(m) || conditions.Of(m).Get("Available", "NodeHealthy").True()
	}))
}

// kubeletNotes names what is unusual about the kubelets of a Healthy pool.
func (p *Pool) kubeletNotes() []string {
	if p.health.Assessment.Health != health.Healthy {
		return nil
	}

	var notes []string
	isNewer := func(r Running) bool { return kubelet.Compare(r.Version, p.wantedVersion()) == kubelet.Newer }
	if i := slices.IndexFunc(p.Versions.Running, isNewer); i >= 0 {
		notes = append(notes, "kubelet "+p.Versions.Running[i].Version+" is newer than the requested "+p.wantedVersion()+", and no controller reports a rollout")
	}
	if p.reportsFalseMismatch() {
		notes = append(notes, "Cluster API reports outdated machines only because it compares the kubelet's version as text, including its suffix; a rollout would not change that")
	}
	if p.servesWithoutNodes() {
		notes = append(notes, "the machines run no kubelet, so no Node shows whether each of them works")
	}
	return notes
}
