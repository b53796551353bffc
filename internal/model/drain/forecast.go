package drain

import (
	"cmp"
	"sync"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/budgetoperator"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/timestamps"
)

// Forecast predicts what would keep the drains of each pool from finishing. The results are in the order
// of change.Plans. It takes all pools of a cluster at once, because pods move between them, and a
// PodDisruptionBudget may tolerate the drains of each pool but not of all.
func Forecast(c *workloadcluster.Cluster, change Change) []Result {
	f := newForecast(c, change)
	results := make([]Result, len(f.change.Plans))
	selections := make([]selection, len(f.change.Plans))
	podsByBudget := map[*budget][]budgetPods{}
	for i := range f.change.Plans {
		selections[i], results[i].Unavailable = selectPods(c, &f.change.Plans[i])
		for _, p := range selections[i].evicted {
			f.evictedBy[p] = &f.change.Plans[i]
		}
		for _, group := range selections[i].byBudget {
			podsByBudget[group.budget] = append(podsByBudget[group.budget], group)
		}
	}

	// A budget can be judged only now that the evictions of all pools are known.
	ofBudgets := f.budgetObstaclesByPlan(podsByBudget)
	for i := range f.change.Plans {
		if results[i].Unavailable != nil {
			continue
		}
		plan := &f.change.Plans[i]
		ofPods := f.podObstacles(plan, selections[i])
		results[i].Obstacles = f.finalizeObstacles(plan, append(ofPods, ofBudgets[plan]...))
	}
	return results
}

func (f *forecast) budgetObstaclesByPlan(podsByBudget map[*budget][]budgetPods) map[*Plan][]Obstacle {
	obstacles := map[*Plan][]Obstacle{}
	for _, b := range f.cluster.Budgets {
		for plan, o := range f.budgetObstacles(podsByBudget[b]) {
			obstacles[plan] = append(obstacles[plan], *o)
		}
	}
	return obstacles
}

// CurrentObstacles returns why the drain of one Node hangs at present. It predicts nothing about later Nodes.
func CurrentObstacles(c *workloadcluster.Cluster, n *workloadcluster.Node, drainer Drainer) Result {
	plan := &Plan{Drainer: drainer, Nodes: []*workloadcluster.Node{n}}
	selected, unavailable := selectPods(c, plan)
	if unavailable != nil {
		return Result{Unavailable: unavailable}
	}

	f := newForecast(c, Change{})
	obstacles := f.podObstacles(plan, selected)
	for _, group := range selected.byBudget {
		if obstacle := f.evictionRefusal(group); obstacle != nil {
			obstacles = append(obstacles, *obstacle)
		}
	}
	return Result{Obstacles: f.finalizeObstacles(plan, obstacles)}
}

// explainsRunningDrain reports whether the forecast was made by CurrentObstacles, which plans no change.
func (f *forecast) explainsRunningDrain() bool { return len(f.change.Plans) == 0 }

// forecast holds what the drains of all pools of one cluster share.
type forecast struct {
	change  Change
	cluster *workloadcluster.Cluster
	pods    *workloadcluster.PodIndex
	// nodes has today's Nodes, and those that the change would create.
	nodes *simNodes
	// evictedBy lacks the pods that no drain evicts.
	evictedBy map[*pod]*Plan

	// These are filled on first use.
	resolver          func() *termResolver
	fitCache          map[string]*nodeFit
	layoutCache       map[layoutKey]*spreadLayout
	helperExistsCache map[*budgetoperator.Operator]bool
}

func newForecast(c *workloadcluster.Cluster, change Change) *forecast {
	// In an old dump, every terminating pod would look overdue.
	change.Now = cmp.Or(lastHeartbeat(c.Nodes), change.Now)

	pods := workloadcluster.NewPodIndex(c.Pods)
	return &forecast{
		change:            change,
		cluster:           c,
		pods:              pods,
		nodes:             newSimNodes(c.Nodes, change),
		resolver:          sync.OnceValue(func() *termResolver { return newTermResolver(c, pods) }),
		fitCache:          map[string]*nodeFit{},
		layoutCache:       map[layoutKey]*spreadLayout{},
		evictedBy:         map[*pod]*Plan{},
		helperExistsCache: map[*budgetoperator.Operator]bool{},
	}
}

func lastHeartbeat(nodes []*workloadcluster.Node) time.Time {
	var last time.Time
	for _, n := range nodes {
		last = timestamps.Latest(last, n.Ready().LastHeartbeatTime.Time)
	}
	return last
}
