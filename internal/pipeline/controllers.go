package pipeline

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// visibleController picks the installation of a controller by which the pools of one scope are judged, or
// nil. A scope has the folders and Argo CD destinations that may be one management cluster. Suppose that
// eu and us both have pools, and that eu/core.yaml installs Cluster API v1.11.0. The pools of us see:
//
//	v1.12.0  if us/core.yaml installs that;
//	nothing  if eu and us must be two clusters, as when each has its own Flux, or both define the same pool;
//	v1.11.0  otherwise. The folders may be one cluster, so an upgrade in eu may roll them.
//
// copies are the objects of one name that install the controller, in all folders.
func (p *partition) visibleController(copies objectCopies, scope target.Key) *apply.Outcome {
	own := lists.Filter(copies, func(o *apply.Outcome) bool { return p.keys.scopeOf(o.Target) == scope })
	if len(own) > 0 {
		return changedOrFirst(own)
	}

	possible := lists.Filter(copies, func(o *apply.Outcome) bool { return p.mayManage(o, scope) })
	if len(possible) == 0 {
		return nil
	}
	return cmp.Or(nearestCopyAbove(possible, scope), changedOrFirst(possible))
}

// mayManage reports whether a controller from outside of a scope may manage any machines in it.
func (p *partition) mayManage(o *apply.Outcome, scope target.Key) bool {
	if p.separatedByDuplicateNames(o.Target, scope) {
		return false
	}

	controller := p.targets.controllerInstalledBy[o.Reference]
	installer := p.targets.factsOf(o.Target)
	return slices.ContainsFunc(p.targetsWithMachines[scope], func(s *targetFacts) bool { return s.mayBeManagedBy(controller, installer) })
}

// separatedByDuplicateNames reports whether two targets are in different environments because they
// define objects of the same name.
func (p *partition) separatedByDuplicateNames(a, b target.Key) bool {
	a = p.environments.scopeOf(a)
	b = p.environments.scopeOf(b)
	if a == outermostScope || b == outermostScope {
		return false
	}
	return a != b
}

// changedOrFirst prefers a changed copy, so that an unchanged one cannot hide an upgrade.
func changedOrFirst(copies objectCopies) *apply.Outcome {
	if i := slices.IndexFunc(copies, (*apply.Outcome).Changes); i >= 0 {
		return copies[i]
	}
	return copies[0]
}
