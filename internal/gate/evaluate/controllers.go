package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/nodepools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// applyControllerChanges adds what an upgraded controller does to pools that may not change themselves.
func (s *scope) applyControllerChanges() {
	if s.base == nil || !s.runs("topology") && !s.runs("nodepool") {
		return
	}
	changes := advisory.Changes(s.base.All(), s.desired.All())
	if len(changes) == 0 {
		return
	}
	s.controllers = advisory.Assess(advisory.Input{
		Changes: changes, Existing: s.existing(), Complete: s.live && s.whole, Selects: s.judges,
		Gates: s.Settings.Gates, Parameters: nodepool.Parameters{Now: s.Now},
	})
	s.Merge(s.controllers.Result())

	upgrades := s.controllers.Verdicts()
	s.amendRollouts(lists.Filter(upgrades, func(r rollout.Rollout) bool { return r.Kind != manifest.NodePool.Kind }))
	s.amendNodePools(lists.Filter(upgrades, func(r rollout.Rollout) bool { return r.Kind == manifest.NodePool.Kind }))
	s.findClasses()
}

// existing is the base. What a partial base lacks may exist as the input has it.
func (s *scope) existing() *checks.Snapshot {
	if s.whole {
		return s.base
	}
	return s.base.With(lists.Filter(s.desired.All(), func(o *checks.Object) bool { return find(o.Reference(), s.base) == nil })...)
}

// poolKey identifies a verdict. That of a topology has a name only where its object was observed.
type poolKey struct{ kind, namespace, cluster, name string }

func keyOf(r *rollout.Rollout) poolKey {
	if r.Group == "" {
		return poolKey{r.Kind, r.Namespace, r.Cluster, r.Pool}
	}
	return poolKey{r.Kind, r.Namespace, "", r.Name}
}

func (s *scope) amendRollouts(upgrades []rollout.Rollout) {
	index := map[poolKey]int{}
	for i := range s.Rollouts {
		index[keyOf(&s.Rollouts[i])] = i
	}
	for _, upgrade := range upgrades {
		i, judged := index[keyOf(&upgrade)]
		if !judged {
			i, index[keyOf(&upgrade)] = len(s.Rollouts), len(s.Rollouts)
			s.Rollouts = append(s.Rollouts, advisory.Unchanged(upgrade))
		}
		advisory.Amend(&s.Rollouts[i], upgrade)
	}
	slices.SortStableFunc(s.Rollouts, func(a, b rollout.Rollout) int { return a.Compare(&b) })
}

func (s *scope) amendNodePools(upgrades []rollout.Rollout) {
	index := map[poolKey]int{}
	for i, n := range s.NodePools {
		index[poolKey{namespace: n.Namespace, name: n.Name}] = i
	}
	for _, upgrade := range upgrades {
		key := poolKey{namespace: upgrade.Namespace, name: upgrade.Name}
		if _, judged := index[key]; !judged {
			index[key] = len(s.NodePools)
			s.NodePools = append(s.NodePools, nodepools.Change{
				Namespace: upgrade.Namespace, Name: upgrade.Name, Change: "unchanged", Rolls: nodepool.No, How: "none", Machines: upgrade.Machines,
			})
		}
		n := &s.NodePools[index[key]]
		r := asRollout(*n)
		advisory.Amend(&r, upgrade)
		if r.Upgrade == n.Upgrade {
			continue
		}
		reason := upgrade.Cause() + " (" + upgrade.Because[0].Via[0] + ")"
		if n.Rolls == nodepool.No {
			n.Cause = reason
		}
		n.Rolls, n.How, n.Upgrade, n.Reasons = nodepool.Answer(r.Rolls), r.How, r.Upgrade, append(n.Reasons, reason)
		n.Forecast = nil // it is about the running operator
	}
	slices.SortStableFunc(s.NodePools, compareNodePools)
}

// disposition is that of a changed object. The advisories decide about one that installs a controller.
func (s *scope) disposition(c *objectChange) (Disposition, string) {
	disposition, reason := c.disposition()
	if c.action != updated || !install.Defines(c.new) || disposition != NoEffect && disposition != Outside {
		return disposition, reason
	}
	ref := c.new.Reference()
	if why := s.controllers.Unaccounted(ref); why != "" {
		return Unaccounted, why
	}
	if s.controllers.Rolls(ref) {
		return Evaluated, "an advisory gives the pools of this controller their verdicts"
	}
	return NoEffect, "it is a controller, and no advisory matches the change"
}
