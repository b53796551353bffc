package arrival

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/conditions"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// delayOfLivePool says why the commit has not reached an existing pool. It returns the zero Delay, whose stage
// is Arrived, if it has. pool is what the manifests say: its Definition is the pool's own object, or the
// Cluster whose topology lists it.
func (p *poll) delayOfLivePool(pool *Pool, live propagation.Pool) propagation.Delay {
	switch {
	case pool.arrivalUnobservable:
		// A changed Secret, for example, is never read. So wait a while for the pool to change or roll.
		return p.awaitReaction(live)
	case pool.Effect == Deleted:
		return p.delayOfDeletion(pool, live)
	}
	return p.delayOfEdits(pool)
}

func (p *poll) delayOfDeletion(pool *Pool, live propagation.Pool) propagation.Delay {
	editsDefinition := len(pool.edits) > 0 && pool.edits[0].ref == pool.Definition // that edit is always the first
	switch {
	case isDeleting(live.Object), isDeleting(p.find(pool.Cluster)):
		return propagation.Delay{}
	case pool.inTopology() && editsDefinition:
		return p.delayOfEdits(pool) // once the Cluster is edited, the topology controller deletes the pool
	case pool.unpruned && len(inventory.OwnerReferences(live.Object)) > 0:
		return notArrived(live.Reference(), "NotDeleted", "it is not deleted yet, and Argo CD will not delete it, because it has an owner")
	}
	return notArrived(live.Reference(), "NotDeleted", "it is not deleted yet")
}

// delayOfEdits returns the delay of the first edited object of a pool that can still be expected to arrive.
func (p *poll) delayOfEdits(pool *Pool) propagation.Delay {
	// The cluster may have gone straight to a later commit, so that no poll saw this one.
	laterChangeApplied := p.hasEditWithStatus(pool, supersededBeforeSeen)
	for _, e := range pool.edits {
		d, delayed := p.delays[e]
		exists := p.find(e.ref) != nil
		switch {
		case !delayed: // it has arrived
		case laterChangeApplied && !exists: // the later change may have removed what this one created
		case pool.Effect == Unblocked && e.refused && exists:
			// The change only lets an earlier rollout go on, as by adding a missing template. This one
			// exists already, and the API server is expected to refuse its edit.
		default:
			return d
		}
	}
	return propagation.Delay{}
}

func (p *poll) isOvertakenByLaterChange(pool *Pool) bool {
	return p.hasEditWithStatus(pool, supersededBeforeSeen, appliedThenChanged)
}

func (p *poll) hasEditWithStatus(pool *Pool, wanted ...editStatus) bool {
	return slices.ContainsFunc(pool.edits, func(e *edit) bool { return slices.Contains(wanted, p.follower.progressOf(e).status) })
}

func isDeleting(o *model.Object) bool {
	return o != nil && conditions.IsDeleting(o)
}

// reportAbsentPool adds to the result a pool that the commit concerns, and that the cluster does not have.
// A Pool may also stand for all pools of a Cluster, or for all NodePools that use a ConfigMap.
func (p *poll) reportAbsentPool(pool *Pool) {
	deletedWhileWaiting := pool.Effect != Created && p.follower.everSeen[pool]
	switch {
	case pool.standsForConfigMapUsers():
		p.reportUnusedConfigMap(pool)
	case pool.Effect == Deleted:
		p.reportDeletedPool(pool)
	case !deletedWhileWaiting:
		p.reportPoolYetToAppear(pool)
	}
}

// reportUnusedConfigMap handles an edited ConfigMap with node configuration that no live NodePool refers to.
func (p *poll) reportUnusedConfigMap(pool *Pool) {
	configMap := pool.Definition
	if d := p.delayOfEdits(pool); p.find(configMap) == nil && d.Stage != propagation.Arrived {
		p.result.Absent[configMap] = d
		return
	}
	p.result.Notes = append(p.result.Notes, "no NodePool of this cluster uses "+displayName(configMap)+", so there is nothing to wait for")
}

func (p *poll) reportDeletedPool(pool *Pool) {
	switch {
	case pool.standsForWholeCluster() && p.find(pool.Definition) != nil: // the whole Cluster is to go, and so far only its pools have
		p.result.Absent[pool.Definition] = notArrived(pool.Definition, "NotDeleted", "it is not gone yet")
	case !p.follower.everSeen[pool]:
		p.result.AlreadyDeleted = append(p.result.AlreadyDeleted, pool)
	}
}

func (p *poll) reportPoolYetToAppear(pool *Pool) {
	definition := p.find(pool.Definition)
	switch d := p.delayOfEdits(pool); {
	case d.Stage != propagation.Arrived:
		p.result.Absent[pool.Definition] = d
	case definition == nil:
		p.result.Absent[pool.Definition] = notArrived(pool.Definition, "NotCreated", "it does not exist yet")
	case pool.lacksEntry(definition) && !p.isOvertakenByLaterChange(pool):
		// An edit that only removes fields of a topology entry seems to have arrived if the entry is missing.
		p.result.Absent[pool.Definition] = notArrived(pool.Definition, "NotApplied", "its topology has no pool "+pool.Entry+" yet")
	case pool.inTopology(): // the topology controller has yet to create it
		p.result.ClustersLackingPools = append(p.result.ClustersLackingPools, definition)
	default: // it was created after the pools were listed
		p.result.Absent[pool.Definition] = notArrived(pool.Definition, "NotRead", "the pool was just created, and has not been read yet")
	}
}
