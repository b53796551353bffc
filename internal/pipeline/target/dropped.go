package target

import (
	"slices"
	"sync"
)

// markDroppedDefinitions finds the folders without a controller that stop defining an object which others keep:
//
//	prod/tuning.yaml      ConfigMap tuning      stays
//	staging/tuning.yaml   ConfigMap tuning      is removed by the change
//	staging/pool.yaml     a pool that uses it   stays
//
// Nothing proves that these folders are one cluster, so whoever applies staging may delete the ConfigMap.
func (c *Comparison) markDroppedDefinitions() {
	foldersWithPools := sync.OnceValue(func() map[string]bool {
		return withAncestors((&layout{units: DeliveredUnits(c.Head)}).foldersWithPools())
	})
	for _, e := range c.Entries {
		if len(e.RenderedInHead) == 0 || len(e.RenderedInBase) < 2 || !e.onlyLosesPlainDefinitions() {
			continue
		}
		for _, base := range e.RenderedInBase {
			mayShareCluster := func(head DeliveredObject) bool {
				own, other := base.Unit.ManagementClusterPath, head.Unit.ManagementClusterPath
				return outermostFolderWithout(other, own) == "" || !foldersWithPools()[outermostFolderWithout(own, other)]
			}
			if !slices.ContainsFunc(e.RenderedInHead, mayShareCluster) {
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
	return !slices.ContainsFunc(e.RenderedInBase, hasController) && !slices.ContainsFunc(e.RenderedInHead, isInNewFolder)
}
