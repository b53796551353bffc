package drain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// podObstacles returns what keeps single pods on their Nodes during the drains of one pool (a plan),
// such as a finalizer. budgetObstacles covers the counts in PodDisruptionBudgets. plan.Kubectl means
// that the drain works like kubectl's.
func (f *forecast) podObstacles(plan *Plan, selected selection) []Obstacle {
	var obstacles []Obstacle
	for _, p := range selected.awaitedToComplete {
		obstacles = append(obstacles, awaitedPodObstacle(p))
	}

	for _, p := range selected.evicted {
		if !ignoresBudgets(p) && len(p.Budgets) > 1 {
			obstacles = append(obstacles, f.overlapObstacle(p))
		}
		if op := operatorOfPod(p); op != nil {
			obstacles = append(obstacles, op.webhookObstacle(p))
		}
	}

	var undeletable []*pod
	for _, p := range slices.Concat(selected.terminating, selected.evicted) {
		ready := f.cluster.Node(p.NodeName).Ready().Status
		if ready == corev1.ConditionUnknown && !plan.Kubectl {
			continue // Cluster API does not wait for deletions on an unreachable Node
		}

		byFinalizers := finalizerObstacles(p)
		obstacles = append(obstacles, byFinalizers...)
		obstacles = append(obstacles, f.returningPodObstacles(plan, p)...)

		down := ready == corev1.ConditionFalse || ready == corev1.ConditionUnknown
		switch {
		case down && !p.Finished():
			undeletable = append(undeletable, p)
		case len(byFinalizers) == 0 && f.isTerminationOverdue(p):
			obstacles = append(obstacles, overdueTerminationObstacle(p))
		}
	}

	if len(undeletable) > 0 {
		obstacles = append(obstacles, notReadyNodesObstacle(undeletable))
	}
	return obstacles
}

func awaitedPodObstacle(p *pod) Obstacle {
	source := "a MachineDrainRule with WaitCompleted"
	fix := "change the rule's behavior to Drain or Skip"
	if value, found := p.Labels[clusterv1.PodDrainLabel]; found {
		source = "the label " + clusterv1.PodDrainLabel + "=" + value
		fix = "remove the label from the pod"
	}

	o := Obstacle{Cause: PodAwaited, Outlook: AtRisk, Subject: workloadSubject(p), Pods: []*pod{p}}
	switch {
	case p.Finished():
		// Cluster API waits until the pod is gone, and does not look at its phase.
		o.Reason = fmt.Sprintf("%s makes the drain wait until the finished pod %s is deleted", source, p)
		o.Fix = "delete the pod, or set ttlSecondsAfterFinished on its Job"
	case p.RunsToCompletion:
		o.Reason = fmt.Sprintf("%s makes the drain wait for %s, which has not completed", source, workloadName(p))
		o.Fix = "wait until the pod has completed, or " + fix
	default:
		o.Outlook = Blocked
		o.Reason = fmt.Sprintf("%s makes the drain wait for %s, which never completes", source, workloadName(p))
		o.Fix = fix
	}
	return o
}

func (f *forecast) overlapObstacle(p *pod) Obstacle {
	pods := []*pod{p}
	outlook := blockedUnlessBatchPods(pods)

	var names []string
	for _, b := range p.Budgets {
		names = append(names, b.String())

		// An operator that deletes its budget or moves the pod itself also ends the overlap.
		if byOperator := f.operatorObstacle(budgetPods{budget: b, pods: pods}); byOperator != nil && byOperator.Outlook == AtRisk {
			outlook = AtRisk
		}
	}

	return Obstacle{
		Cause:   BudgetsOverlap,
		Outlook: outlook,
		Subject: "PodDisruptionBudget/" + strings.Join(names, "+"),
		Reason:  fmt.Sprintf("PodDisruptionBudgets %s select the same pod %s, and Kubernetes evicts no pod that has more than one budget", enumerate(names), p.Name),
		Fix:     "delete a budget or narrow its selector, so that each pod has only one",
		Pods:    pods,
		Budgets: p.Budgets,
	}
}

// blockedUnlessBatchPods returns the outlook for pods that can never be evicted: batch pods still end
// by themselves.
func blockedUnlessBatchPods(pods []*pod) Outlook {
	for _, p := range pods {
		if !isBatch(p) {
			return Blocked
		}
	}
	return AtRisk
}

// isBatch reports whether a pod ends without anyone's help, as those of Jobs and workflows do.
// The restart policy says too little about a pod that someone started by hand.
func isBatch(p *pod) bool {
	if p.Controller.Kind == "Job" {
		return true
	}
	return p.RunsToCompletion && p.Controller.Kind != ""
}

func finalizerObstacles(p *pod) []Obstacle {
	if !p.Terminating() {
		return nil
	}

	var obstacles []Obstacle
	for _, name := range p.Finalizers {
		if name == batchv1.JobTrackingFinalizer && !p.Finished() {
			continue // every pod of a Job has it until its containers have stopped
		}
		obstacles = append(obstacles, Obstacle{
			Cause:   Finalizer,
			Outlook: AtRisk,
			Subject: "Finalizer/" + name,
			Reason:  fmt.Sprintf("pod %s is terminating and keeps the finalizer %s", p, name),
			Fix:     "repair the controller that owns the finalizer, or remove the finalizer from the pod, which skips its cleanup",
			Pods:    []*pod{p},
		})
	}
	return obstacles
}

// terminationOverdueAfter is far more than a working kubelet needs after the grace period.
const terminationOverdueAfter = 10 * time.Minute

func lastHeartbeat(nodes []*node) time.Time {
	var last time.Time
	for _, n := range nodes {
		if beat := n.Ready().LastHeartbeatTime.Time; beat.After(last) {
			last = beat
		}
	}
	return last
}

func (f *forecast) isTerminationOverdue(p *pod) bool {
	return p.Terminating() && f.Now.Sub(p.GracePeriodEnd) > terminationOverdueAfter
}

func overdueTerminationObstacle(p *pod) Obstacle {
	return Obstacle{
		Cause:   PodOverdue,
		Outlook: AtRisk,
		Subject: workloadSubject(p),
		Reason:  fmt.Sprintf("pod %s is still terminating, although its grace period ended at %s", p, p.GracePeriodEnd.UTC().Format(time.RFC3339)),
		Fix:     "find out why the kubelet of Node " + p.NodeName + " cannot stop the pod or unmount its volumes; force its deletion only if it has stopped, because a second copy can corrupt its data",
		Pods:    []*pod{p},
	}
}

// returningPodObstacles reports a pod that can keep a drain from ending: it tolerates the cordon, so
// its replacement can land on the drained Node again, which the scheduler prefers as the emptiest.
func (f *forecast) returningPodObstacles(plan *Plan, p *pod) []Obstacle {
	switch {
	case plan.Kubectl && !plan.AwaitsEmptyNode:
		return nil // it waits only for the pods that it found at first
	case p.Finished(), !isRecreated(p), !toleratesCordon(p):
		return nil
	}

	currentNode := f.nodes.byName[p.NodeName]
	switch {
	case !f.fitOf(p).canEverRunOn(currentNode):
		return nil
	case !f.fitsElsewhere(p, currentNode):
		return []Obstacle{newReturningObstacle(plan, p, " and fits only Node "+p.NodeName+", so its pod returns")}
	case len(f.Plans) == 0:
		return nil // a running drain is being explained, for which the mere chance of a return is not enough
	case p.Controller.Kind == "ReplicaSet" && len(f.resolver().selfAntiAffinityGroups(p)) > 0:
		return nil // the terminating pod repels its replacement
	}
	return []Obstacle{newReturningObstacle(plan, p, ", so its pod can return to the emptied Node")}
}

func (f *forecast) fitsElsewhere(p *pod, currentNode *simNode) bool {
	excluded := f.domainsExcludedByAntiAffinity(p)
	for _, s := range f.fitOf(p).fittingNodes {
		switch {
		case s == currentNode, s.origin == onDemandNode:
			// An onDemandNode exists only if an autoscaler adds it.
		case s.origin == replacementNode && s.plan.Surge == 0:
			// It joins only after the drain.
		case s.plan != nil && f.nodes.finalSize(s.plan) == 0:
			// Its pool is removed.
		case !excluded.include(s):
			return true
		}
	}
	return false
}

// domains is a set of topology domains: label values by topology key.
type domains map[string]sets.Set[string]

func (d domains) include(s *simNode) bool {
	for key, values := range d {
		if value, found := s.object.Labels[key]; found && values.Has(value) {
			return true
		}
	}
	return false
}

func (f *forecast) domainsExcludedByAntiAffinity(p *pod) domains {
	excluded := domains{}
	for _, group := range f.resolver().antiAffinity[p] {
		key := group.topologyKey
		if excluded[key] == nil {
			excluded[key] = sets.New[string]()
		}
		for _, other := range group.pods {
			if n := f.cluster.Node(other.NodeName); n != nil && other != p {
				excluded[key].Insert(n.Labels[key])
			}
		}
	}
	return excluded
}

// isRecreated reports whether a controller replaces an evicted pod. A DaemonSet's pod is only
// evicted once the DaemonSet is gone.
func isRecreated(p *pod) bool { return p.Controller.Kind != "" && !isDaemonOrStatic(p) }

func newReturningObstacle(plan *Plan, p *pod, consequence string) Obstacle {
	fix := "remove the pods' toleration of the taint " + corev1.TaintNodeUnschedulable
	if !plan.Kubectl {
		fix += ", or label the pods " + clusterv1.PodDrainLabel + "=skip"
	}

	return Obstacle{
		Cause:   PodReturns,
		Outlook: AtRisk,
		Subject: workloadSubject(p),
		Reason:  workloadName(p) + " tolerates the taint of a cordoned Node" + consequence + " after each eviction",
		Fix:     fix,
		Pods:    []*pod{p},
	}
}

func notReadyNodesObstacle(pods []*pod) Obstacle {
	o := Obstacle{
		Cause:   NodeNotReady,
		Outlook: AtRisk,
		Subject: "Nodes",
		Fix:     "repair the kubelet or container runtime; force the deletion of the pods only if they have stopped, because a second copy can corrupt their data",
		Pods:    pods,
	}

	names := o.NodeNames()
	subject := "Node " + names[0] + " is"
	if len(names) > 1 {
		subject = "Nodes " + enumerate(names) + " are"
	}
	o.Reason = fmt.Sprintf("%s not ready and may never finish deleting pods such as %s", subject, pods[0])
	return o
}
