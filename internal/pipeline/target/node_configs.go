package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A manifest in the base may have been applied anywhere. That is the careful guess for a pool, whose edit does the
// harm. But a MachineConfig restarts the nodes of each cluster that gains or loses it. So such an object is new in
// every place that lacked it, even if git had its name:
//
//	base              head                          pairs
//	dev/mc.yaml       dev/mc.yaml, prod/mc.yaml     prod's is new
//	dev/mc.yaml       prod/mc.yaml                  dev's is removed, and prod's is new
//	prod/mc.yaml      prod/nodes/mc.yaml            a move

// isNodeConfig reports whether the entry is for such an object, and its base consists of manifests. A cluster or a
// dump does not show where an object was defined.
func (e *Entry) isNodeConfig() bool {
	acts := slices.ContainsFunc(e.RenderedInHead, actsOnExistingNodes) || slices.ContainsFunc(e.RenderedInBase, actsOnExistingNodes)
	return acts && !slices.ContainsFunc(e.RenderedInBase, lacksPlace)
}

// changesPlace reports whether the only definition leaves one cluster's manifests for another's.
func (e *Entry) changesPlace(lasting lastingFolders) bool {
	return len(e.RenderedInBase) == 1 && len(e.RenderedInHead) == 1 && !lasting.isMove(e.RenderedInBase[0], e.RenderedInHead[0])
}

func actsOnExistingNodes(o DeliveredObject) bool { return kinds.ActsOnExistingNodes(o.Object.Object) }

func lacksPlace(o DeliveredObject) bool { return o.Unit.FromCluster || o.Unit.Graph() == nil }

// lastingFolders has the folders whose plain manifests or kustomizations are in both revisions.
type lastingFolders map[string]bool

func (c *Comparison) findLastingFolders() lastingFolders {
	foldersOf := func(units []*Unit) []string {
		return lists.FilterMap(units, func(u *Unit) (string, bool) {
			return u.ManagementClusterPath, !u.Undelivered && !u.IsControllerManaged()
		})
	}
	inBase := lists.Set(foldersOf(c.Base))
	return lists.Set(lists.Filter(foldersOf(c.Head), func(folder string) bool { return inBase[folder] }))
}

// isMove reports whether two definitions of a node configuration are for the same cluster.
func (lasting lastingFolders) isMove(base, head DeliveredObject) bool {
	switch {
	case base.Unit.Undelivered:
		return false
	case hasController(base) && hasController(head):
		return isMoveBetweenControllers(base.Unit, head.Unit)
	case hasController(base) || hasController(head):
		return base.Unit.OtherSide == nil && head.Unit.OtherSide == nil
	}

	from, to := folderOf(base), folderOf(head)
	switch {
	case from == to:
		return true
	case revision.Within(from, to) || revision.Within(to, from):
		return !isLastingOverlay(base.Unit) || !isLastingOverlay(head.Unit)
	case lasting[from] && lasting[to]:
		return false
	}
	return !isLastingOverlay(base.Unit) && !isLastingOverlay(head.Unit)
}

// isMoveBetweenControllers accepts a Kustomization or Application that is renamed, split or merged.
func isMoveBetweenControllers(base, head *Unit) bool {
	switch {
	case base.OtherSide == head, base.OtherSide == nil && head.OtherSide == nil:
		return true
	case base.OtherSide != nil && head.OtherSide != nil:
		return false
	}
	return base.Target == head.Target
}

// isLastingOverlay is true for a kustomization or chart that stays in its folder.
func isLastingOverlay(u *Unit) bool {
	return u.Kind != string(discover.Manifests) && u.OtherSide != nil && u.OtherSide.ManagementClusterPath == u.ManagementClusterPath
}

// pairMoves pairs the removed definitions with the added ones that they have become, the unedited ones first. It
// leaves the others in removed and added.
func (p *definitionPairer) pairMoves() {
	for _, mustBeEqual := range []bool{true, false} {
		p.removed = lists.Filter(p.removed, func(base DeliveredObject) bool {
			i := slices.IndexFunc(p.added, func(head DeliveredObject) bool {
				return p.lasting.isMove(base, head) && (!mustBeEqual || p.haveEqualContent(base, head))
			})
			if i >= 0 {
				p.add(base, p.added[i])
				p.added = slices.Delete(p.added, i, i+1)
			}
			return i < 0
		})
	}
}
