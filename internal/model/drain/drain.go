package drain

import (
	"cmp"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/workloadcluster"
)

type (
	node   = workloadcluster.Node
	pod    = workloadcluster.Pod
	budget = workloadcluster.Budget
)

// NodeOutcome is what becomes of a Node after its drain.
type NodeOutcome int

// The outcomes.
const (
	// Replaced Nodes are deleted, and new ones with other names join.
	Replaced NodeOutcome = iota
	// Updated Nodes return, with their local volumes.
	Updated
	// Removed Nodes leave nothing in their place.
	Removed
)

// Plan describes the drains of one pool.
type Plan struct {
	Drainer
	Nodes   []*workloadcluster.Node
	Outcome NodeOutcome
	// KeptNodes is how many of the Nodes are not drained, as in a scale-down. Which ones is unknown.
	KeptNodes int
	// Edit describes the new Nodes. Growth is the change in the pool's size, and may be negative.
	Edit   NodeEdit
	Growth int
	// Surge and Unavailable are how far the pool may go above and below its size.
	Surge       int
	Unavailable int
	// Timeout limits the drain of each Node. Zero means no limit.
	Timeout time.Duration
	// AwaitsVolumes is true if a Machine then waits without a limit until its volumes are detached.
	AwaitsVolumes bool
	// Tentative is true if the drains may not happen at all.
	Tentative bool
}

// effectiveUnavailable returns maxUnavailable as the simulation uses it: without surge, at least one Node must go.
func (p *Plan) effectiveUnavailable() int {
	switch {
	case p.Outcome == Removed:
		return 0
	case p.Surge == 0:
		return max(1, p.Unavailable)
	}
	return p.Unavailable
}

// Change is all that happens to the Nodes of one cluster.
type Change struct {
	Plans     []Plan
	Additions []Addition
	// Now is the current time. The Nodes' last heartbeat replaces it, if there is one.
	Now time.Time
}

// Result is the forecast for one plan.
type Result struct {
	// Obstacles has one entry per cause, the blocking ones first.
	Obstacles []Obstacle
	// Unavailable is set instead if the input lacks something.
	Unavailable *workloadcluster.UnavailableError
}

// forecast predicts what blocks the planned drains (obstacles) of one cluster, and holds what the plans
// share.
type forecast struct {
	Change
	cluster           *workloadcluster.Cluster
	pods              *workloadcluster.PodIndex
	nodes             *simNodes
	resolver          func() *termResolver
	fitCache          map[string]*nodeFit
	layoutCache       map[layoutKey]*spreadLayout
	evictedBy         map[*pod]*Plan
	helperExistsCache map[*operator]bool
}

func newForecast(c *workloadcluster.Cluster, change Change) *forecast {
	// In an old dump, every terminating pod would look overdue.
	change.Now = cmp.Or(lastHeartbeat(c.Nodes), change.Now)

	pods := workloadcluster.NewPodIndex(c.Pods)
	return &forecast{
		Change:            change,
		cluster:           c,
		pods:              pods,
		nodes:             newSimNodes(c.Nodes, change),
		resolver:          sync.OnceValue(func() *termResolver { return newTermResolver(c, pods) }),
		fitCache:          map[string]*nodeFit{},
		layoutCache:       map[layoutKey]*spreadLayout{},
		evictedBy:         map[*pod]*Plan{},
		helperExistsCache: map[*operator]bool{},
	}
}

// Forecast returns a result for each plan. It takes all plans of a cluster at once, because pods move
// between pools, and a budget may tolerate the drains of each pool but not of all.
func Forecast(c *workloadcluster.Cluster, change Change) []Result {
	f := newForecast(c, change)
	results := make([]Result, len(f.Plans))
	selections := make([]selection, len(f.Plans))
	podsByBudget := map[*budget][]budgetPods{}
	for i := range f.Plans {
		selections[i], results[i].Unavailable = selectPods(c, &f.Plans[i])
		for _, p := range selections[i].evicted {
			f.evictedBy[p] = &f.Plans[i]
		}
		for _, group := range selections[i].byBudget {
			podsByBudget[group.budget] = append(podsByBudget[group.budget], group)
		}
	}

	budgetObstaclesByPlan := map[*Plan][]Obstacle{}
	for _, b := range c.Budgets {
		for plan, o := range f.budgetObstacles(podsByBudget[b]) {
			budgetObstaclesByPlan[plan] = append(budgetObstaclesByPlan[plan], *o)
		}
	}

	for i := range f.Plans {
		if plan := &f.Plans[i]; results[i].Unavailable == nil {
			results[i].Obstacles = f.finalizeObstacles(plan, append(f.podObstacles(plan, selections[i]), budgetObstaclesByPlan[plan]...))
		}
	}
	return results
}

// CurrentObstacles returns why the drain of one Node hangs at present. It predicts nothing about later Nodes.
func CurrentObstacles(c *workloadcluster.Cluster, n *workloadcluster.Node, drainer Drainer) Result {
	plan := &Plan{Drainer: drainer, Nodes: []*node{n}}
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

// finalizeObstacles merges the obstacles of one cause, adjusts their outlook to the plan, and sorts the
// worst first.
func (f *forecast) finalizeObstacles(plan *Plan, obstacles []Obstacle) []Obstacle {
	obstacles = mergeByCause(obstacles)
	for i := range obstacles {
		o := &obstacles[i]
		podsWithVolumes := f.podsWithAttachedVolumes(plan, o)
		if len(podsWithVolumes) > 0 {
			o.KeepsVolume = podsWithVolumes[0]
		}
		if o.Outlook == Blocked {
			o.Outlook = plan.outlookOfBlock(o, podsWithVolumes)
		}
	}

	slices.SortStableFunc(obstacles, func(a, b Obstacle) int { return cmp.Compare(a.Outlook, b.Outlook) })
	return obstacles
}

// outlookOfBlock returns the outlook of an obstacle that would block its Nodes for ever. The plan may
// avoid the block: its drains may not happen, those Nodes may stay, or a timeout may end the wait.
func (p *Plan) outlookOfBlock(o *Obstacle, podsWithVolumes []*pod) Outlook {
	switch {
	case p.Tentative:
		return AtRisk
	case len(o.NodeNames()) <= p.KeptNodes:
		return DependsOnMachine
	case p.Timeout == 0:
		return Blocked
	}

	// The timeout ends the drain, but the Machine then waits for the volumes of the pods that remain.
	switch {
	case len(podsWithVolumes) == 0:
		return TimesOut
	case maxPodsOnNodes(podsWithVolumes, p.KeptNodes) == len(podsWithVolumes):
		return DependsOnMachine // all of them may be on Nodes that stay
	case o.Cause == PodsLost && len(podsWithVolumes) < len(o.Pods):
		return AtRisk // the budget may allow the eviction of exactly those pods
	}
	return Blocked
}

// podsWithAttachedVolumes returns the obstacle's pods whose volumes block the Machine's deletion even
// after the drain timeout. See shouldWaitForNodeVolumes in Cluster API's Machine controller.
func (f *forecast) podsWithAttachedVolumes(plan *Plan, o *Obstacle) []*pod {
	if plan.Timeout == 0 || !plan.AwaitsVolumes {
		return nil
	}

	var pods []*pod
	for _, p := range o.Pods {
		n := f.cluster.Node(p.NodeName)
		if n.Ready().Status != corev1.ConditionUnknown && slices.ContainsFunc(f.cluster.Volumes(p), n.HasAttached) {
			pods = append(pods, p)
		}
	}
	return pods
}
