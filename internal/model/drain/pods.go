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

// podObstacles finds what keeps pods on their Nodes, whatever the numbers of a budget say.
func (f *forecast) podObstacles(plan *Plan, selected selection) []Obstacle {
	var obstacles []Obstacle
	for _, p := range selected.awaited {
		obstacles = append(obstacles, awaited(p))
	}

	for _, p := range selected.evicted {
		if !ignoresBudgets(p) && len(p.Budgets) > 1 {
			obstacles = append(obstacles, f.overlap(p))
		}
		if op := operatorOfPod(p); op != nil {
			obstacles = append(obstacles, op.holdsPod(p))
		}
	}

	var undeletable []*pod
	for _, p := range slices.Concat(selected.terminating, selected.evicted) {
		ready := f.cluster.Node(p.NodeName).Ready().Status
		if ready == corev1.ConditionUnknown && !plan.Kubectl {
			continue // Cluster API does not wait for deletions on an unreachable Node
		}

		held := finalizers(p)
		obstacles = append(obstacles, held...)
		obstacles = append(obstacles, f.returns(plan, p)...)

		down := ready == corev1.ConditionFalse || ready == corev1.ConditionUnknown
		switch {
		case down && !p.Finished():
			undeletable = append(undeletable, p)
		case len(held) == 0 && f.isOverdue(p):
			obstacles = append(obstacles, overdue(p))
		}
	}

	if len(undeletable) > 0 {
		obstacles = append(obstacles, nodesNotReady(undeletable))
	}
	return obstacles
}

func awaited(p *pod) Obstacle {
	by := "a MachineDrainRule with WaitCompleted"
	fix := "change the rule's behavior to Drain or Skip"
	if value, found := p.Labels[clusterv1.PodDrainLabel]; found {
		by = "the label " + clusterv1.PodDrainLabel + "=" + value
		fix = "remove the label"
	}

	o := Obstacle{Cause: PodAwaited, Outlook: AtRisk, Subject: workloadSubject(p), Pods: []*pod{p}}
	switch {
	case p.Finished():
		// Cluster API waits until the pod is gone, and does not look at its phase.
		o.Reason = fmt.Sprintf("%s makes the drain wait until the finished pod %s is deleted", by, p)
		o.Fix = "delete the pod, or set ttlSecondsAfterFinished on its Job"
	case p.Completes:
		o.Reason = fmt.Sprintf("%s makes the drain wait for %s, which has not completed", by, workloadName(p))
		o.Fix = "let it complete first, or " + fix
	default:
		o.Outlook = Blocked
		o.Reason = fmt.Sprintf("%s makes the drain wait for %s, which never completes", by, workloadName(p))
		o.Fix = fix
	}
	return o
}

func (f *forecast) overlap(p *pod) Obstacle {
	pods := []*pod{p}
	outlook := blockedUnlessCompleting(pods)

	var names []string
	for _, b := range p.Budgets {
		names = append(names, b.String())

		// An operator that deletes its budget or moves the pod itself also ends the overlap.
		if held := f.heldByOperator(guardedPods{budget: b, pods: pods}); held != nil && held.Outlook == AtRisk {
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

// blockedUnlessCompleting is the outlook for pods that can never be evicted.
func blockedUnlessCompleting(pods []*pod) Outlook {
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
	return p.Completes && p.Controller.Kind != ""
}

func finalizers(p *pod) []Obstacle {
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
			Fix:     "repair the controller that owns the finalizer, or remove the finalizer from the pod",
			Pods:    []*pod{p},
		})
	}
	return obstacles
}

// overdueAfter is far more than a working kubelet needs after the grace period.
const overdueAfter = 10 * time.Minute

func lastHeartbeat(nodes []*node) time.Time {
	var last time.Time
	for _, n := range nodes {
		if beat := n.Ready().LastHeartbeatTime.Time; beat.After(last) {
			last = beat
		}
	}
	return last
}

func (f *forecast) isOverdue(p *pod) bool {
	return p.Terminating() && f.Now.Sub(p.Deletion) > overdueAfter
}

func overdue(p *pod) Obstacle {
	return Obstacle{
		Cause:   PodOverdue,
		Outlook: AtRisk,
		Subject: workloadSubject(p),
		Reason:  fmt.Sprintf("pod %s is still terminating, although its grace period ended at %s", p, p.Deletion.UTC().Format(time.RFC3339)),
		Fix:     "find out why the kubelet of Node " + p.NodeName + " cannot stop it or unmount its volumes, or force its deletion",
		Pods:    []*pod{p},
	}
}

// returns finds a pod whose replacement can land on the cordoned Node. The scheduler likes that Node, as it is the emptiest.
func (f *forecast) returns(plan *Plan, p *pod) []Obstacle {
	switch {
	case plan.Kubectl && !plan.AwaitsEmptyNode:
		return nil // it waits only for the pods that it found at first
	case p.Finished(), !isReplaced(p), !toleratesCordon(p):
		return nil
	}

	own := f.sites.byName[p.NodeName]
	switch {
	case !f.fitOf(p).admits(own):
		return nil
	case !f.fitsElsewhere(p, own):
		return []Obstacle{returning(plan, p, " and fits only Node "+p.NodeName+", so its pod returns")}
	case len(f.Plans) == 0:
		return nil // a mere chance does not explain a drain that hangs now
	case p.Controller.Kind == "ReplicaSet" && len(f.terms().mutualRivals(p)) > 0:
		return nil // the terminating pod repels its replacement
	}
	return []Obstacle{returning(plan, p, ", so its pod can return to the emptied Node")}
}

// fitsElsewhere reports whether another Node can take the pod when the first drain begins.
func (f *forecast) fitsElsewhere(p *pod, own *site) bool {
	taken := f.domainsOfRivals(p)
	for _, s := range f.fitOf(p).usable {
		switch {
		case s == own, s.origin == onDemand:
		case s.origin == replacement && s.plan.Surge == 0:
		case s.plan != nil && f.sites.finalSize(s.plan) == 0:
		case !taken.include(s):
			return true
		}
	}
	return false
}

// domains has some values of each topology key.
type domains map[string]sets.Set[string]

func (d domains) include(s *site) bool {
	for key, values := range d {
		if value, found := s.object.Labels[key]; found && values.Has(value) {
			return true
		}
	}
	return false
}

func (f *forecast) domainsOfRivals(p *pod) domains {
	taken := domains{}
	for _, group := range f.terms().rivals[p] {
		key := group.topologyKey
		if taken[key] == nil {
			taken[key] = sets.New[string]()
		}
		for _, other := range group.pods {
			if n := f.cluster.Node(other.NodeName); n != nil && other != p {
				taken[key].Insert(n.Labels[key])
			}
		}
	}
	return taken
}

// isReplaced reports whether a controller replaces an evicted pod. A DaemonSet's pod is only
// evicted once the DaemonSet is gone.
func isReplaced(p *pod) bool { return p.Controller.Kind != "" && !isPerNode(p) }

func returning(plan *Plan, p *pod, consequence string) Obstacle {
	fix := "stop tolerating " + corev1.TaintNodeUnschedulable
	if !plan.Kubectl {
		fix += ", or label its pods " + clusterv1.PodDrainLabel + "=skip"
	}

	return Obstacle{
		Cause:   PodReturns,
		Outlook: AtRisk,
		Subject: workloadSubject(p),
		Reason:  workloadName(p) + " tolerates the cordon" + consequence + " after each eviction",
		Fix:     fix,
		Pods:    []*pod{p},
	}
}

func nodesNotReady(pods []*pod) Obstacle {
	o := Obstacle{
		Cause:   NodeNotReady,
		Outlook: AtRisk,
		Subject: "Nodes",
		Fix:     "repair the kubelet or container runtime, or force the deletion of the pods",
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
