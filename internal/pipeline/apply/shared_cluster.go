package apply

import (
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// A copy makes a folder a target of its own, although it may share its cluster with the others:
//
//	infra/app.yaml       an Application that prunes the Namespace fleet
//	clusters/app.yaml    an Application with a pool in that Namespace
//	examples/pool.yaml   a copy of that pool, so clusters and examples become targets
//
// This file decides whether the deletion of a Namespace or CRD may reach the objects of another target.

// targetContents says what the base defines in each target.
type targetContents struct {
	outcomes map[objectInTarget]*Outcome
	pools    map[target.Key][]model.Reference
}

// lazyTargetContents returns a function that indexes the objects and pools of the base by target on its first call.
// That saves the work for the many changes that delete no Namespace.
func lazyTargetContents(outcomes []*Outcome) func() targetContents {
	return sync.OnceValue(func() targetContents {
		contents := targetContents{outcomes: map[objectInTarget]*Outcome{}, pools: map[target.Key][]model.Reference{}}
		for _, o := range outcomes {
			if o.Of != nil || len(o.RenderedInBase) == 0 {
				continue
			}
			contents.outcomes[objectInTarget{o.Reference, o.Target}] = o
			if kinds.OwnsMachines(o.GroupKind) {
				contents.pools[o.Target] = append(contents.pools[o.Target], o.Reference)
			}
		}
		return contents
	})
}

// mayReach reports whether a Namespace or CRD may be in the cluster to which a unit of the base delivers. It is not if
// the unit's target has its own, or if the two targets repeat a pool, a Flux installation or a root Application.
func (c targetContents) mayReach(container *Outcome, u *target.Unit) bool {
	if container.Target == u.Target {
		return true
	}
	// One cluster can have several addresses and a name, so another destination does not rule out a Namespace.
	goesElsewhere := container.Target.Destination != u.Target.Destination && !manifest.IsNamespace(container.GroupKind)
	if goesElsewhere || container.CopyOf != nil || target.HaveSeparateRoots(container.RenderedInBase[0].Unit, u) {
		return false
	}
	if own := c.outcomes[objectInTarget{container.Reference, u.Target}]; own != nil {
		isApplied := func(rendered target.DeliveredObject) bool { return hasController(rendered.Unit) }
		if !hasController(u) || slices.ContainsFunc(own.RenderedInBase, isApplied) {
			return false
		}
	}
	return !slices.ContainsFunc(c.pools[container.Target], func(pool model.Reference) bool { return c.outcomes[objectInTarget{pool, u.Target}] != nil })
}
