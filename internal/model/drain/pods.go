package drain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// podObstacles returns what keeps single pods on the Nodes that a plan drains, whatever number of
// disruptions their PodDisruptionBudgets allow.
func (f *forecast) podObstacles(plan *Plan, selected selection) []Obstacle {
	obstacles := lists.Map(selected.awaitedToComplete, awaitedPodObstacle)

	for _, p := range selected.evicted {
		if !ignoresBudgets(p) && len(p.Budgets) > 1 {
			obstacles = append(obstacles, f.overlapObstacle(p))
		}
		if op := operatorOfPod(p); op != nil {
			obstacles = append(obstacles, webhookObstacle(op, p))
		}
	}

	return append(obstacles, f.deletionObstacles(plan, slices.Concat(selected.terminating, selected.evicted))...)
}

// deletionObstacles returns why a Node may not become empty, although its pods are being deleted.
func (f *forecast) deletionObstacles(plan *Plan, deleted []*pod) []Obstacle {
	drainedByClusterAPI := !plan.Kubectl
	var obstacles []Obstacle
	var undeletable []*pod
	for _, p := range deleted {
		ready := f.cluster.Node(p.NodeName).Ready().Status
		if ready == corev1.ConditionUnknown && drainedByClusterAPI {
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

// awaitedPodObstacle reports a pod that Cluster API does not evict, but waits for.
func awaitedPodObstacle(p *pod) Obstacle {
	source := "a MachineDrainRule with WaitCompleted"
	fix := "change the rule's behavior to Drain or Skip if its pods may be interrupted"
	if value, found := p.Labels[clusterv1.PodDrainLabel]; found {
		source = "the label " + clusterv1.PodDrainLabel + "=" + value
		fix = "remove the label from pod " + p.String() + " if it may be interrupted"
		if isRecreated(p) && !p.RunsToCompletion { // Its replacement would have the label again, and hold the next drain.
			fix = "remove the label from the pod template of " + workloadName(p) + " if its pods may be interrupted"
		}
	}

	o := Obstacle{Cause: PodAwaited, Outlook: AtRisk, Subject: workloadSubject(p), Pods: []*pod{p}}
	switch {
	case p.Finished():
		// Before v1.15, Cluster API waits until the pod is gone, and does not look at its phase.
		o.Reason = fmt.Sprintf("%s makes the drain wait until the finished pod %s is deleted, unless you run Cluster API v1.15 or later", source, p)
		o.Fix = "delete pod " + p.String() + " once you no longer need its logs, or set ttlSecondsAfterFinished on its Job"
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
		Fix:     "delete a budget or narrow its selector, so that each pod has only one; choose one that no operator manages and no other pod needs",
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
			Fix:     "repair the controller that owns the finalizer, or remove the finalizer from pod " + p.String() + " once you have done its cleanup yourself",
			Pods:    []*pod{p},
		})
	}
	return obstacles
}

// terminationOverdueAfter is far more than a working kubelet needs after the grace period.
const terminationOverdueAfter = 10 * time.Minute

func (f *forecast) isTerminationOverdue(p *pod) bool {
	return p.Terminating() && f.change.Now.Sub(p.GracePeriodEnd) > terminationOverdueAfter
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

// isRecreated reports whether a controller replaces an evicted pod. A DaemonSet's pod is only
// evicted once the DaemonSet is gone.
func isRecreated(p *pod) bool { return p.Controller.Kind != "" && !isDaemonOrStatic(p) }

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
