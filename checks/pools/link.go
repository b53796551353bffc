package pools

import (
	"cmp"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/clock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubelet"
)

// Pool is a control plane, MachineDeployment or MachinePool with the objects that belong to it.
type Pool struct {
	Explanation
	model.Result
	Object *model.Object

	timer clock.Timer
	input *indexedInput
	// cluster is nil if the input lacks the pool's Cluster.
	cluster               *model.Object
	machineSets, machines []*model.Object
	// comparison and health are filled in by Explain.
	comparison comparison
	health     *health.Report
	// objections caches why Cluster API calls the machines outdated.
	objections *kubelet.Objections
	// pendingTopologyUpgrade is the version that the Cluster's topology has yet to write to the pool, or nil.
	pendingTopologyUpgrade *Cause
}

// Now returns the evaluation time. Rules should prefer Timer, because a watch must repeat a rule that
// calls Now every 30 seconds.
func (p *Pool) Now() time.Time { return p.timer.Now() }

// Timer returns a timer that compares the evaluation time with deadlines, and records the next deadline
// for a watch.
func (p *Pool) Timer() clock.Timer { return p.timer }

// Input is the snapshot in which Find looks for pools, with its options.
type Input struct {
	*model.Snapshot
	// Now is the time at which ages and deadlines are evaluated.
	Now time.Time
	// Clock adjusts the time limits of the pools' health.
	Clock health.Clock
	// Controllers is the release of the running Cluster API controllers. If it is empty, it is
	// detected.
	Controllers string
	// Claimed reports whether an object is explained as part of something else, such as a NodePool.
	Claimed func(*model.Object) bool
}

// Find returns the pools of a snapshot, sorted by namespace, cluster, kind and name. They are not
// explained yet, so that callers can select some and explain them concurrently.
func Find(in Input) []*Pool {
	index := indexInput(in)
	// MachineDeployments of NodePools are skipped, unless the NodePools could not be read.
	nodePoolsUnreadable := slices.ContainsFunc(in.Problems(), func(p model.Problem) bool { return p.Kind == model.NodePoolKind })
	var out []*Pool
	for _, gk := range in.Kinds() {
		isWorker := gk == model.MachineDeploymentKind || gk == model.MachinePoolKind
		if !isWorker && !index.isControlPlaneKind(gk) {
			continue
		}

		for _, o := range in.List(gk, "") {
			if _, hosted := nodepool.Owner(o); hosted && !nodePoolsUnreadable {
				continue
			}
			if !in.Claimed(o) {
				out = append(out, index.newPool(o))
			}
		}
	}

	slices.SortFunc(out, func(a, b *Pool) int { return a.Compare(b) })
	return out
}

// Compare orders pools for reports. Within a Cluster, the control plane comes before the workers.
func (p *Pool) Compare(other *Pool) int {
	rank := func(p *Pool) int { return slices.Index([]string{"MachineDeployment", "MachinePool"}, p.Kind) }
	return cmp.Or(cmp.Compare(p.Namespace, other.Namespace), cmp.Compare(p.Cluster, other.Cluster), cmp.Compare(rank(p), rank(other)),
		cmp.Compare(p.Name, other.Name), cmp.Compare(p.Context, other.Context), cmp.Compare(p.Kind, other.Kind))
}
