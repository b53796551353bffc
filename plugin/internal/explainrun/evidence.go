package explainrun

import (
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// evidenceObserver adds to each pool all that is abnormal in its objects, if a report counts or lists that.
type evidenceObserver struct {
	view   *view
	wanted bool

	mutex sync.Mutex
	// covered has the objects that belong to a pool. It is nil unless the others are listed too.
	covered map[*model.Object]bool
}

func (v *view) newObserver(pools int) *evidenceObserver {
	o := &evidenceObserver{view: v, wanted: v.Wide || v.once && pools == 1}

	// Of a selection, the rest of the input is other pools.
	everything := pools == v.total && len(v.selection.names) == 0 && v.Shard == nil && v.holds == nil
	if v.Wide && v.once && everything && !v.live() {
		o.covered = map[*model.Object]bool{}
	}
	return o
}

func (o *evidenceObserver) observe(r *health.Report) {
	if !o.wanted {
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

// finish observes what is no pool.
func (o *evidenceObserver) finish() {
	v := o.view
	for _, r := range v.clusters {
		o.observe(r)
	}
	if o.covered == nil {
		return
	}

	others := lists.Filter(v.snapshot.All(), func(object *model.Object) bool {
		inNamespace := v.namespace == "" || object.Namespace == v.namespace
		return inNamespace && !o.covered[object]
	})
	v.others = health.ObserveOthers(v.snapshot, others)
}

// readsAllEvidence reports whether a cluster is also asked for the objects behind a Healthy pool.
// That costs a request for each kind, so it is done only for the wide page of one pool.
func (v *view) readsAllEvidence() bool {
	return v.once && v.Wide && len(v.pools)+len(v.clusterPools)+len(v.clusters) == 1
}
