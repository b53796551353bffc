package drain

import (
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	forecast "github.com/rollout-pin/kubectl-rollout-pin/internal/model/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// plan says which of a pool's Nodes a change drains, how many at a time, and under which rules. Package forecast
// simulates that against the pods and PodDisruptionBudgets of the workload cluster.
func (p *pool) plan(nodes []*node, rules []clusterv1.MachineDrainRule) forecast.Plan {
	drainedBy := p.drainer()
	plan := forecast.Plan{Nodes: nodes, Timeout: p.timeout(drainedBy)}

	onlyScalesDown := !p.mayLoseAllMachines()
	switch {
	case onlyScalesDown:
		plan.Outcome = forecast.Removed
		plan.Nodes, plan.KeptNodes = p.scaleDownCandidates(nodes)
	case p.How == rollout.Deleted:
		plan.Outcome = forecast.Removed
	case p.How == rollout.InPlace:
		plan.Outcome = forecast.Updated
		plan.Unavailable = p.strategy().Unavailable(len(nodes))
	case p.How == rollout.OnDelete: // whoever deletes the Machines sets the pace
		plan.Outcome = forecast.Replaced
	default:
		plan.Outcome = forecast.Replaced
		p.setRolloutPace(&plan, drainedBy)
	}

	// The obstacles of a tentative plan are only warnings. Cloud services are known to respect
	// PodDisruptionBudgets during updates, but not during deletions.
	mayIgnoreBudgets := drainedBy.cloudService != "" && plan.Outcome == forecast.Removed
	rolloutIsUncertain := !onlyScalesDown && p.mayKeepMachines()
	plan.Tentative = mayIgnoreBudgets || rolloutIsUncertain

	// A provider or cloud service that drains as kubectl does ignores Cluster API's annotations and drain rules.
	if drainedBy.kind == likeKubectl {
		plan.Drainer = forecast.Drainer{Kubectl: true, AwaitsEmptyNode: drainedBy.awaitsEmptyNode}
		return plan
	}

	_, drainedNodes := p.splitByAnnotation(plan.Nodes, clusterv1.ExcludeNodeDrainingAnnotation)
	plan.Nodes = drainedNodes
	plan.AwaitsVolumes = p.awaitsVolumes(plan.Nodes)
	plan.KeptNodes = min(plan.KeptNodes, len(plan.Nodes))
	plan.Drainer = forecast.Drainer{Rules: rules, ClusterLabels: p.clusterLabels(), MachineLabels: p.machineLabels(plan.Nodes)}
	oldest, _ := install.CoreReleases(p.objects.Base, p.objects.Desired)
	plan.SkipsCompletedPods = oldest.IsV115OrLater() && p.Kind != model.NodePoolKind.Kind // HyperShift runs its own Cluster API.
	return plan
}

// mayKeepMachines reports whether a rollout is uncertain: it could not be predicted, it waits for somebody to
// delete the Machines, or they may be updated in place instead.
func (p *pool) mayKeepMachines() bool {
	return !p.Replaces() || p.How == rollout.OnDelete || p.How == rollout.ReplaceUnlessUpdated
}

// timeout returns the pool's drain timeout, or 0 if there is none.
func (p *pool) timeout(drainedBy drainer) time.Duration {
	switch {
	case p.Kind == machinePool:
		return parseTimeout(p.infrastructureSetting(drainedBy.timeoutField))
	case drainedBy.kind == likeKubectl:
		return 0
	}
	return parseTimeout(p.setting(timeoutFields))
}

// awaitsVolumes reports whether Cluster API waits without a time limit for the volumes of a drained Node to detach.
func (p *pool) awaitsVolumes(nodes []*node) bool {
	if _, excluded := p.machineMetadata("annotations")[clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation]; excluded {
		return false
	}
	_, waiting := p.splitByAnnotation(nodes, clusterv1.ExcludeWaitForNodeVolumeDetachAnnotation)
	return len(waiting) > 0 && parseTimeout(p.setting(detachTimeoutFields)) == 0
}

// setRolloutPace sets how many Nodes a rolling update adds, and how many it replaces at a time.
func (p *pool) setRolloutPace(plan *forecast.Plan, drainedBy drainer) {
	if replicas := p.Machines; replicas != nil {
		// The same change may resize the pool. Growth is negative if it shrinks. A pool may already have more
		// Nodes than replicas, so only the replicas that this change removes count as a loss.
		removedReplicas := p.ScaledDown
		plan.Growth = max(*replicas-len(plan.Nodes), -removedReplicas)
	}

	size := len(plan.Nodes) + plan.Growth
	strategy := p.strategy()
	if p.Kind == machinePool { // its provider sets the pace
		strategy = poolspec.Strategy{MaxSurge: poolspec.Setting{Text: p.infrastructureSetting(drainedBy.surgeField).Text()}}
	}
	plan.Surge = strategy.Surge(size)
	plan.Unavailable = strategy.Unavailable(size)
	if p.IsControlPlane() {
		plan.Surge = min(1, plan.Surge)
	}
}

func (p *pool) infrastructureSetting(field string) model.Value {
	return firstValue(p.specOf(p.setting(infrastructureFields)), field)
}

// scaleDownCandidates returns the Nodes among which Cluster API chooses the p.ScaledDown ones to delete, and how
// many of them stay. It takes Machines with the delete-machine annotation first.
func (p *pool) scaleDownCandidates(nodes []*node) (candidates []*node, kept int) {
	if p.Machines != nil && *p.Machines == 0 {
		return nodes, 0
	}
	if marked, _ := p.splitByAnnotation(nodes, clusterv1.DeleteMachineAnnotation); len(marked) >= p.ScaledDown {
		return marked, len(marked) - p.ScaledDown
	}
	return nodes, max(1, len(nodes)-p.ScaledDown) // the pool is not scaled to zero, so one stays
}

// splitByAnnotation sorts Nodes by whether the input shows an annotation on their Machine.
func (p *pool) splitByAnnotation(nodes []*node, key string) (with, without []*node) {
	for _, n := range nodes {
		if p.machineOf(n).Find("metadata", "annotations", key).Present() {
			with = append(with, n)
		} else {
			without = append(without, n)
		}
	}
	return with, without
}

func (p *pool) machineNamespace() string {
	if p.IsNodePool() {
		return hosted.ControlPlaneNamespace(p.Namespace, p.Cluster)
	}
	return p.Namespace
}
