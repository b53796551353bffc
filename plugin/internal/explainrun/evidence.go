package explainrun

import (
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// evidenceCollector adds everything abnormal in a pool's objects to its health report, if the output shows that.
type evidenceCollector struct {
	view    *view
	enabled bool

	mutex sync.Mutex
	// covered has the objects that belong to a pool. It is nil unless objects without a pool are listed too.
	covered map[*model.Object]bool
}

func (v *view) newEvidenceCollector(selectedPools int) *evidenceCollector {
	o := &evidenceCollector{view: v, enabled: v.Wide || v.isSingleReport && selectedPools == 1}

	// With a selection, the remaining objects may belong to unselected pools, so they are not listed.
	allPoolsSelected := selectedPools == v.totalPools && len(v.selection.names) == 0 && v.Shard == nil && v.inScope == nil
	if v.Wide && v.isSingleReport && allPoolsSelected && !v.isLive() {
		o.covered = map[*model.Object]bool{}
	}
	return o
}

func (o *evidenceCollector) observe(r *health.Report) {
	if !o.enabled {
		return
	}

	objects := health.Observe(r)
	if o.covered == nil {
		return
	}

	o.mutex.Lock()
	defer o.mutex.Unlock()
	for _, object := range objects {
		o.covered[object] = true
	}
}

// finish observes the clusters without pools, and the objects that belong to no pool.
func (o *evidenceCollector) finish() {
	v := o.view
	for _, r := range v.emptyClusters {
		o.observe(r)
	}
	if o.covered == nil {
		return
	}

	others := lists.Filter(v.snapshot.All(), func(object *model.Object) bool {
		inNamespace := v.namespace == "" || object.Namespace == v.namespace
		return inNamespace && !o.covered[object]
	})
	v.observationsOutsidePools = health.ObserveOthers(v.snapshot, others)
}

// listsAllAbnormalObjects reports whether the related objects of a Healthy pool are read too. That costs a
// request for each kind, so it is done only for the wide output of one pool.
func (v *view) listsAllAbnormalObjects() bool {
	return v.isSingleReport && v.Wide && len(v.nodePools)+len(v.clusterAPIPools)+len(v.emptyClusters) == 1
}
