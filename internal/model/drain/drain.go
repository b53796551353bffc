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

// Fate is what becomes of a Node after its drain.
type Fate int

// The fates.
const (
	// Replaced Nodes give way to new ones with another name.
	Replaced Fate = iota
	// Updated Nodes return, with their local volumes.
	Updated
	// Removed Nodes leave nothing in their place.
	Removed
)

// Plan describes the drains of one pool.
type Plan struct {
	Drainer
	Nodes []*workloadcluster.Node
	Fate  Fate
	// Kept is how many of the Nodes are not drained, as in a scale-down. Nobody knows which.
	Kept int
	// Edit describes the replacements, and Growth is how many more of them there are. It may be negative.
	Edit   NodeEdit
	Growth int
	// Surge and Unavailable are how far the pool may go above and below its size.
	Surge       int
	Unavailable int
	// Timeout ends the wait for each Node. Zero never does.
	Timeout time.Duration
	// AwaitsVolumes is true if a Machine then waits without a limit until its volumes are detached.
	AwaitsVolumes bool
	// Tentative is true if the drains may not happen at all.
	Tentative bool
}

func (p *Plan) unavailable() int {
	switch {
	case p.Fate == Removed:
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
	// Now is the time, unless the Nodes show when they were read.
	Now time.Time
}

// Result is the forecast for one plan.
type Result struct {
	// Obstacles has one entry for a cause, the blocking ones first.
	Obstacles []Obstacle
	// Unavailable is set instead if the input lacks something.
	Unavailable *workloadcluster.UnavailableError
}

// forecast holds what the plans of one cluster share.
type forecast struct {
	Change
	cluster   *workloadcluster.Cluster
	pods      *workloadcluster.PodIndex
	sites     *sites
	terms     func() *terms
	fits      map[string]*fit
	layouts   map[layoutKey]*layout
	evictedBy map[*pod]*Plan
	// helpers remembers whether an operator's helper runs.
	helpers map[*operator]bool
}

func newForecast(c *workloadcluster.Cluster, change Change) *forecast {
	// In an old dump, every terminating pod would look overdue.
	change.Now = cmp.Or(lastHeartbeat(c.Nodes), change.Now)

	pods := workloadcluster.NewPodIndex(c.Pods)
	return &forecast{
		Change:    change,
		cluster:   c,
		pods:      pods,
		sites:     newSites(c.Nodes, change),
		terms:     sync.OnceValue(func() *terms { return newTerms(c, pods) }),
		fits:      map[string]*fit{},
		layouts:   map[layoutKey]*layout{},
		evictedBy: map[*pod]*Plan{},
		helpers:   map[*operator]bool{},
	}
}

// Forecast returns a result for each plan. It takes all plans of a cluster at once, because pods
// move between pools, and a budget that spares the pods of each pool may not spare those of all.
func Forecast(c *workloadcluster.Cluster, change Change) []Result {
	f := newForecast(c, change)
	results := make([]Result, len(f.Plans))
	selections := make([]selection, len(f.Plans))
	guarded := map[*budget][]guardedPods{}
	for i := range f.Plans {
		selections[i], results[i].Unavailable = selectPods(c, &f.Plans[i])
		for _, p := range selections[i].evicted {
			f.evictedBy[p] = &f.Plans[i]
		}
		for _, group := range selections[i].guarded {
			guarded[group.budget] = append(guarded[group.budget], group)
		}
	}

	byBudgets := map[*Plan][]Obstacle{}
	for _, b := range c.Budgets {
		for plan, o := range f.budgetObstacles(guarded[b]) {
			byBudgets[plan] = append(byBudgets[plan], *o)
		}
	}

	for i := range f.Plans {
		if plan := &f.Plans[i]; results[i].Unavailable == nil {
			results[i].Obstacles = f.conclude(plan, append(f.podObstacles(plan, selections[i]), byBudgets[plan]...))
		}
	}
	return results
}

// Now says why the drain of a Node hangs at present. It predicts nothing about later Nodes.
func Now(c *workloadcluster.Cluster, n *workloadcluster.Node, drainer Drainer) Result {
	plan := &Plan{Drainer: drainer, Nodes: []*node{n}}
	selected, unavailable := selectPods(c, plan)
	if unavailable != nil {
		return Result{Unavailable: unavailable}
	}

	f := newForecast(c, Change{})
	obstacles := f.podObstacles(plan, selected)
	for _, group := range selected.guarded {
		if obstacle := f.refusal(group); obstacle != nil {
			obstacles = append(obstacles, *obstacle)
		}
	}
	return Result{Obstacles: f.conclude(plan, obstacles)}
}

// conclude joins the obstacles of one cause, and decides how sure each is to stop this plan.
func (f *forecast) conclude(plan *Plan, obstacles []Obstacle) []Obstacle {
	obstacles = joinByCause(obstacles)
	for i := range obstacles {
		o := &obstacles[i]
		keepers := f.volumeKeepers(plan, o)
		if len(keepers) > 0 {
			o.KeepsVolume = keepers[0]
		}
		if o.Outlook != Blocked {
			continue
		}

		switch {
		case plan.Tentative:
			o.Outlook = AtRisk
		case len(o.NodeNames()) <= plan.Kept:
			o.Outlook = DependsOnMachine
		case plan.Timeout == 0:
		case len(keepers) == 0:
			o.Outlook = TimesOut
		case mostOnNodes(keepers, plan.Kept) == len(keepers):
			o.Outlook = DependsOnMachine
		case o.Cause == PodsLost && len(keepers) < len(o.Pods):
			o.Outlook = AtRisk // they may be among the pods that the budget spares
		}
	}

	slices.SortStableFunc(obstacles, func(a, b Obstacle) int { return cmp.Compare(a.Outlook, b.Outlook) })
	return obstacles
}

// volumeKeepers are the pods of an obstacle that hold their Machine beyond the drain timeout.
// See shouldWaitForNodeVolumes in Cluster API's Machine controller.
func (f *forecast) volumeKeepers(plan *Plan, o *Obstacle) []*pod {
	if plan.Timeout == 0 || !plan.AwaitsVolumes {
		return nil
	}

	var keepers []*pod
	for _, p := range o.Pods {
		n := f.cluster.Node(p.NodeName)
		if n.Ready().Status != corev1.ConditionUnknown && slices.ContainsFunc(f.cluster.Volumes(p), n.HasAttached) {
			keepers = append(keepers, p)
		}
	}
	return keepers
}
