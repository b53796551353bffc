package explainrun

import (
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// observationCollector adds observations to health reports. An observation is an abnormal condition or
// Event of a pool's objects, whether or not it is a cause. The collector is safe for concurrent use.
type observationCollector struct {
	// enabled is false if the output shows no observations.
	enabled bool

	// listsOtherObjects is true if the output also shows what is abnormal outside all pools.
	listsOtherObjects bool

	mutex sync.Mutex
	// belongsToPool has the objects that were observed so far, if listsOtherObjects is true.
	belongsToPool map[*model.Object]bool
}

// newObservationCollector decides what the output shows. Each pool gets observations in the wide output,
// and so does the only pool of a report. The wide output of a whole dump also lists the other objects.
func newObservationCollector(req *Request, selected selection) *observationCollector {
	q := selected.scope.query
	count := selected.count() + len(selected.emptyClusters)
	showsOnePool := q.isSingleReport && count == 1

	// With a selection, the remaining objects may belong to unselected pools, so they are not listed.
	isNarrowed := len(q.names) > 0 || q.shard != nil || q.isCandidate != nil
	allPoolsSelected := count == selected.scope.totalPools && !isNarrowed
	showsWholeDump := q.isSingleReport && allPoolsSelected && !req.readsCluster()

	return &observationCollector{
		enabled:           req.Wide || showsOnePool,
		listsOtherObjects: req.Wide && showsWholeDump,
		belongsToPool:     map[*model.Object]bool{},
	}
}

// addTo adds the observations about a pool's objects to its health report.
func (c *observationCollector) addTo(r *health.Report) {
	if !c.enabled {
		return
	}

	objects := health.Observe(r) // This adds the observations, and returns the objects that it examined.
	if !c.listsOtherObjects {
		return
	}

	c.mutex.Lock()
	defer c.mutex.Unlock()
	for _, o := range objects {
		c.belongsToPool[o] = true
	}
}

// outsidePools returns the observations about objects that belong to no pool. Call it after all pools.
func (c *observationCollector) outsidePools(sc scope) []health.Observation {
	if !c.listsOtherObjects {
		return nil
	}

	others := lists.Filter(sc.snapshot.All(), func(o *model.Object) bool {
		inNamespace := sc.query.namespace == "" || o.Namespace == sc.query.namespace
		return inNamespace && !c.belongsToPool[o]
	})
	return health.ObserveOthers(sc.snapshot, others)
}
