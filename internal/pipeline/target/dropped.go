package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// markDroppedDefinitions finds the folders without a controller that stop defining an object which others keep:
//
//	prod/tuning.yaml      ConfigMap tuning      stays
//	staging/tuning.yaml   ConfigMap tuning      is removed by the change
//	staging/pool.yaml     a pool that uses it   stays
//
// Nothing proves that these folders are one cluster, so whoever applies staging may delete the ConfigMap.
func (c *Comparison) markDroppedDefinitions() {
	for _, e := range c.Entries {
		if !e.onlyLosesPlainDefinitions() {
			continue
		}
		mayNeedIt := c.foldersThatMayNeed(e)
		for _, base := range e.RenderedInBase {
			replacesIt := func(head DeliveredObject) bool {
				own, other := base.Unit.ManagementClusterPath, head.Unit.ManagementClusterPath
				return outermostFolderWithout(other, own) == "" || !mayNeedIt[outermostFolderWithout(own, other)]
			}
			if !slices.ContainsFunc(e.RenderedInHead, replacesIt) {
				e.Dropped = append(e.Dropped, base)
			}
		}
	}
}

// onlyLosesPlainDefinitions is false if the object moves, for example to a new folder that all clusters share.
func (e *Entry) onlyLosesPlainDefinitions() bool {
	isInNewFolder := func(head DeliveredObject) bool {
		return !slices.ContainsFunc(e.RenderedInBase, func(base DeliveredObject) bool {
			return base.Unit.ManagementClusterPath == head.Unit.ManagementClusterPath
		})
	}
	keepsOnlySome := len(e.RenderedInHead) > 0 && len(e.RenderedInHead) < len(e.RenderedInBase)
	return keepsOnlySome && !slices.ContainsFunc(e.RenderedInBase, hasController) && !slices.ContainsFunc(e.RenderedInHead, isInNewFolder)
}

// foldersThatMayNeed has the folders with a pool or cluster, which must name the object if it is a ConfigMap or Secret.
func (c *Comparison) foldersThatMayNeed(e *Entry) map[string]bool {
	isUsedByName := e.GroupKind == manifest.ConfigMap || e.GroupKind == manifest.Secret
	folders := map[string]bool{}
	for o := range objectsOf(DeliveredUnits(c.Head)) {
		if kinds.HasVerdict(o.GroupKind()) && (!isUsedByName || slices.Contains(manifest.References(o.Object.Object), e.Reference)) {
			folders[o.Unit.ManagementClusterPath] = true
		}
	}
	return withAncestors(folders)
}
