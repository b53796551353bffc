package pods

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

type runningDrain struct {
	node *workloadcluster.Node
	// machine is nil if the input lacks it, and during an in-place update.
	machine *tree.Object
	inPlace bool
	// message is Cluster API's message about the drain.
	message string
	// isDiagnosedCause is true if the pool's diagnosis blames this drain.
	isDiagnosedCause bool
}

// drainEvidence finds the pods and PodDisruptionBudgets that block the pool's drains. The first
// obstacle of the drain that the diagnosis blames becomes the cause, and the others become notes.
func drainEvidence(analysis cause.Analysis, diagnosis cause.Diagnosis, rules []*model.Object) health.Evidence {
	running := runningDrains(analysis, diagnosis)
	if len(running) == 0 {
		return health.Evidence{}
	}

	decoded, err := drain.DecodeRules(rules)
	if err != nil {
		return health.Evidence{Unavailable: &workloadcluster.UnavailableError{Because: err.Error(), How: "correct the MachineDrainRule"}}
	}

	workload := analysis.Tree.WorkloadCluster()
	var evidence health.Evidence
	reported := map[string]bool{}
	for _, r := range running {
		drainer := r.drainer(analysis.Tree.Cluster)
		drainer.Rules = decoded
		result := drain.CurrentObstacles(workload.Cluster, r.node, drainer)
		if result.Unavailable != nil && r.inPlace {
			result.Obstacles = exhaustedBudgets(r.node)
		}
		evidence.Unavailable = cmp.Or(evidence.Unavailable, result.Unavailable)
		evidence.ProtectsData = evidence.ProtectsData || slices.ContainsFunc(result.Obstacles, func(o drain.Obstacle) bool { return o.ProtectsData() })

		obstacles := lists.Filter(result.Obstacles, r.messageConfirms)
		if len(obstacles) == 0 && r.isDiagnosedCause && takesTooLong(diagnosis.Blamed) {
			evidence.Notes = append(evidence.Notes, r.notesWithoutObstacle(workload, result)...)
		}
		for i := range obstacles {
			if o := &obstacles[i]; !reported[o.Subject] {
				reported[o.Subject] = true
				evidence = withObstacle(evidence, workload.Cluster, r, o)
			}
		}
	}
	return evidence
}

// exhaustedBudgets returns an obstacle for each budget whose own status shows that it refuses to evict a healthy pod
// of the node. No Machine reports that during an update in place. Unlike a full analysis of the drain, this works on a
// dump that lacks objects such as the Namespaces.
func exhaustedBudgets(node *workloadcluster.Node) []drain.Obstacle {
	var obstacles []drain.Obstacle
	for _, p := range node.Pods {
		if !p.Healthy() || p.Mirror || p.Controller.Kind == "DaemonSet" {
			continue
		}
		for _, b := range p.Budgets {
			if b.Status.ObservedGeneration > 0 && b.Status.DisruptionsAllowed == 0 {
				obstacles = append(obstacles, drain.Obstacle{
					Subject: "PodDisruptionBudget/" + b.String(),
					Budgets: []*workloadcluster.Budget{b},
					Reason:  "PodDisruptionBudget " + b.String() + " allows no disruption, so pod " + p.String() + " cannot be evicted from Node " + node.Name,
					Fix:     "find out why the budget allows no disruption; in the hosted cluster: " + shell.Command("kubectl describe pdb %s -n %s", b.Name, b.Namespace),
				})
			}
		}
	}
	return obstacles
}

func withObstacle(evidence health.Evidence, c *workloadcluster.Cluster, r runningDrain, o *drain.Obstacle) health.Evidence {
	becomesCause := r.isDiagnosedCause && evidence.Cause == ""
	if !becomesCause {
		evidence.Notes = append(evidence.Notes, "the drain of Node "+r.node.Name+" waits: "+o.Reason)
		return evidence
	}

	evidence.Cause = o.Reason
	evidence.Fix = o.Fix
	if f, found := failureBehind(c, o); found {
		evidence.Report = f.link()
		if fix := f.knownError().Fix; fix != "" {
			evidence.Fix = fix + "; " + o.Fix
		}
	}
	return evidence
}

// failureBehind finds why the pods of an obstacle do not start, do not stop or are not created.
func failureBehind(c *workloadcluster.Cluster, o *drain.Obstacle) (failure, bool) {
	for _, p := range slices.Concat(o.Unhealthy, lists.Filter(o.Pods, (*workloadcluster.Pod).Terminating)) {
		if f, fails := failureOfPod(c, p); fails && f.message != "" {
			return f, true
		}
	}

	budgetLacksPod := o.Cause == drain.BudgetUsedUp && len(o.Unhealthy) == 0
	if !budgetLacksPod {
		return failure{}, false
	}
	// The Events of its siblings' controller may say why that pod does not exist.
	sibling := o.Pods[0]
	controller := workloadcluster.Ref{Kind: sibling.Controller.Kind, Namespace: sibling.Namespace, Name: sibling.Controller.Name}
	var sinceAnyTime time.Time
	return creationFailure(c, controller, sinceAnyTime)
}

// runningDrains returns the pool's drains, those that the diagnosis blames first.
func runningDrains(analysis cause.Analysis, diagnosis cause.Diagnosis) []runningDrain {
	c := analysis.Tree.WorkloadCluster()
	var blamed steps.Unmet // The zero value matches no drain.
	if diagnosis.MayBeCausedInWorkloadCluster() {
		blamed = *diagnosis.Blamed
	}

	var all []runningDrain
	for _, m := range analysis.Tree.Machines {
		if condition, draining := steps.Draining(m.Object); draining && m.Node != nil {
			all = append(all, runningDrain{node: c.Node(m.Node.Name), machine: m, message: condition.Message, isDiagnosedCause: blamed.Object == m})
		}
	}

	// Two drains show only on the Node: that of an in-place update, and, if the input has no Machines,
	// the one that the pool's condition mentions. Any cordoned Node may be the latter.
	drainWithoutMachines := blamed.Step == steps.Drain && len(analysis.Tree.Machines) == 0
	for _, o := range analysis.Tree.Nodes {
		switch node := c.Node(o.Name); {
		case o.AwaitsInPlaceDrain():
			all = append(all, runningDrain{node: node, inPlace: true, isDiagnosedCause: blamed.SpecialCase == steps.InPlaceDrain})
		case drainWithoutMachines && node.Unschedulable:
			all = append(all, runningDrain{node: node, message: blamed.Condition.Message, isDiagnosedCause: true})
		}
	}

	causes := lists.Filter(all, func(r runningDrain) bool { return r.isDiagnosedCause })
	return append(causes, lists.Filter(all, func(r runningDrain) bool { return !r.isDiagnosedCause })...)
}

func (r runningDrain) drainer(cluster *tree.Object) drain.Drainer {
	drainer := drain.Drainer{Kubectl: r.inPlace} // an in-place update drains as kubectl does
	if cluster != nil {
		drainer.ClusterLabels = cluster.Labels()
	}
	if r.machine != nil {
		drainer.MachineLabels = map[string]map[string]string{r.node.Name: r.machine.Labels()}
	}
	return drainer
}

// messageConfirms reports whether Cluster API's message agrees with a computed obstacle. The
// computation can be wrong if the input lacks a MachineDrainRule that skips or awaits the pods.
func (r runningDrain) messageConfirms(o drain.Obstacle) bool {
	reported := conditions.ParseDrainMessage(r.message)
	switch {
	case reported.Obstacle == conditions.PodsMustComplete:
		return o.Cause == drain.PodAwaited
	case reported.Pod == "":
		return true // the message names nothing that could disagree
	case o.Cause == drain.PodReturns:
		return reported.Obstacle == conditions.PodsTerminate // the pod is recreated on the Node, with a new name each time
	case o.Subject == "PodDisruptionBudget/"+reported.Namespace+"/"+reported.Budget:
		return true
	}
	return slices.ContainsFunc(o.Pods, r.messageMentionsPod)
}

func (r runningDrain) messageMentionsPod(p *workloadcluster.Pod) bool {
	words := strings.FieldsFunc(r.message, func(c rune) bool { return strings.ContainsRune(" \n,:", c) })
	return slices.Contains(words, p.String())
}

// notesWithoutObstacle describes what the cluster shows about a slow drain that has no obstacle.
func (r runningDrain) notesWithoutObstacle(c *tree.WorkloadCluster, result drain.Result) []string {
	for _, p := range r.node.Pods {
		if f, fails := failureOfPod(c.Cluster, p); fails && p.Terminating() {
			return []string{f.note()}
		}
		if p.Terminating() {
			return []string{"pod " + p.String() + " is terminating, with a grace period until " + p.GracePeriodEnd.UTC().Format(time.RFC3339)}
		}
	}

	switch {
	case result.Unavailable != nil:
		return nil
	case !c.HasRead(workloadcluster.BudgetKind):
		return []string{"no PodDisruptionBudgets were seen in the workload cluster"}
	}
	return []string{"the workload cluster shows nothing more about the drain of Node " + r.node.Name}
}
