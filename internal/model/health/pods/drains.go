package pods

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/drain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// runningDrain is the drain of one Node.
type runningDrain struct {
	node *workloadcluster.Node
	// machine is nil if the input lacks it, and during an in-place update.
	machine *tree.Object
	inPlace bool
	// message is what Cluster API says about it.
	message string
	isCause bool
}

// drains explains the drain that is the cause. Other obstacles become notes, also before their limit.
func drains(in cause.Input, d cause.Diagnosis, rules []*model.Object) health.Evidence {
	running := runningDrains(in, d)
	if len(running) == 0 {
		return health.Evidence{}
	}

	decoded, err := drain.DecodeRules(rules)
	if err != nil {
		return health.Evidence{Unavailable: &workloadcluster.UnavailableError{Because: err.Error(), How: "correct the MachineDrainRule"}}
	}

	var e health.Evidence
	told := map[string]bool{}
	for _, r := range running {
		drainer := r.drainer(in.Cluster)
		drainer.Rules = decoded
		result := drain.Now(in.WorkloadCluster().Cluster, r.node, drainer)
		e.Unavailable = cmp.Or(e.Unavailable, result.Unavailable)

		obstacles := lists.Filter(result.Obstacles, r.confirms)
		if len(obstacles) == 0 && r.isCause && isOverdue(d.Unmet) {
			e.Notes = append(e.Notes, r.withoutObstacle(in.WorkloadCluster(), result)...)
		}
		for i := range obstacles {
			if o := &obstacles[i]; !told[o.Subject] {
				told[o.Subject] = true
				addObstacle(&e, in.WorkloadCluster().Cluster, r, o)
			}
		}
	}
	return e
}

func addObstacle(e *health.Evidence, c *workloadcluster.Cluster, r runningDrain, o *drain.Obstacle) {
	if !r.isCause || e.Cause != "" {
		e.Notes = append(e.Notes, "the drain of Node "+r.node.Name+" waits: "+o.Reason)
		return
	}

	e.Cause = o.Reason
	e.Fix = o.Fix
	if f, found := failureBehind(c, o); found {
		e.Report = f.link()
		if fix := f.symptom().Fix; fix != "" {
			e.Fix = fix + "; " + o.Fix
		}
	}
}

// failureBehind finds why the pods of an obstacle do not start, stop or exist.
func failureBehind(c *workloadcluster.Cluster, o *drain.Obstacle) (failure, bool) {
	for _, p := range slices.Concat(o.Unhealthy, lists.Filter(o.Pods, (*workloadcluster.Pod).Terminating)) {
		if f, fails := failureOfPod(c, p); fails && f.message != "" {
			return f, true
		}
	}

	if o.Cause != drain.BudgetUsedUp || len(o.Unhealthy) > 0 {
		return failure{}, false
	}
	p := o.Pods[0]
	return refusalOf(c, workloadcluster.Ref{Kind: p.Controller.Kind, Namespace: p.Namespace, Name: p.Controller.Name}, time.Time{})
}

// runningDrains has those of the cause first.
func runningDrains(in cause.Input, d cause.Diagnosis) []runningDrain {
	c := in.WorkloadCluster()
	var blamed steps.Unmet
	if d.MayLieInWorkload() {
		blamed = *d.Unmet
	}

	var all []runningDrain
	for _, m := range in.Machines {
		if condition, draining := steps.Draining(m.Object); draining && m.Node != nil {
			all = append(all, runningDrain{node: c.Node(m.Node.Name), machine: m, message: condition.Message, isCause: blamed.Object == m})
		}
	}

	onlyPoolTells := blamed.Step == steps.Drain && len(in.Machines) == 0
	for _, o := range in.Nodes {
		switch node := c.Node(o.Name); {
		case o.AwaitsInPlaceDrain():
			all = append(all, runningDrain{node: node, inPlace: true, isCause: blamed.Situation == steps.InPlaceDrain})
		case onlyPoolTells && node.Unschedulable:
			all = append(all, runningDrain{node: node, message: blamed.Condition.Message, isCause: true})
		}
	}

	causes := lists.Filter(all, func(r runningDrain) bool { return r.isCause })
	return append(causes, lists.Filter(all, func(r runningDrain) bool { return !r.isCause })...)
}

func (r runningDrain) drainer(cluster *tree.Object) drain.Drainer {
	drainer := drain.Drainer{Kubectl: r.inPlace}
	if cluster != nil {
		drainer.ClusterLabels = cluster.Labels()
	}
	if r.machine != nil {
		drainer.MachineLabels = map[string]map[string]string{r.node.Name: r.machine.Labels()}
	}
	return drainer
}

// confirms reports whether the message agrees with an obstacle. The input may lack a
// MachineDrainRule that skips or awaits its pods.
func (r runningDrain) confirms(o drain.Obstacle) bool {
	said := conditions.ReadDrain(r.message)
	switch {
	case said.Obstacle == conditions.PodsMustComplete:
		return o.Cause == drain.PodAwaited
	case said.Pod == "":
		return true
	case o.Cause == drain.PodReturns:
		return said.Obstacle == conditions.PodsTerminate // it has a new name each time
	case o.Subject == "PodDisruptionBudget/"+said.Namespace+"/"+said.Budget:
		return true
	}
	return slices.ContainsFunc(o.Pods, r.names)
}

func (r runningDrain) names(p *workloadcluster.Pod) bool {
	words := strings.FieldsFunc(r.message, func(c rune) bool { return strings.ContainsRune(" \n,:", c) })
	return slices.Contains(words, p.String())
}

// withoutObstacle says what the cluster shows instead.
func (r runningDrain) withoutObstacle(c *tree.WorkloadCluster, result drain.Result) []string {
	for _, p := range r.node.Pods {
		if f, fails := failureOfPod(c.Cluster, p); fails && p.Terminating() {
			return []string{f.note()}
		}
		if p.Terminating() {
			return []string{"pod " + p.String() + " is terminating, with a grace period until " + p.Deletion.UTC().Format(time.RFC3339)}
		}
	}

	switch {
	case result.Unavailable != nil:
		return nil
	case !c.Has(workloadcluster.BudgetKind):
		return []string{"no PodDisruptionBudgets were seen in the workload cluster"}
	}
	return []string{"the workload cluster shows nothing more about the drain of Node " + r.node.Name}
}
