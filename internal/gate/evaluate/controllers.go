package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/nodepools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/advisory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/verdict"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// applyControllerChanges adds what an upgraded controller does to pools that may not change themselves.
func (s *scope) applyControllerChanges() {
	if s.runs("topology") {
		s.Merge(s.selected(advisory.Unserved(s.base, s.desired), s.desired))
	}
	if s.base == nil || !s.runs("topology") && !s.runs("nodepool") {
		return
	}
	changes := advisory.Changes(s.base.All(), s.desired.All())
	if len(changes) == 0 {
		return
	}
	s.controllers = advisory.Assess(advisory.Input{
		Changes: changes, Existing: s.existing(), Desired: s.desired, Complete: s.live && s.whole, Selects: s.judges, Resize: s.resize,
		Gates: s.Settings.Gates, Parameters: nodepool.Parameters{Now: s.Now},
	})
	s.Merge(s.controllers.Result())

	s.addUpgrades(s.controllers.Verdicts())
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
	if r.Group == "" && r.Kind != manifest.NodePool.Kind {
		return poolKey{r.Kind, r.Namespace, r.Cluster, r.Pool}
	}
	return poolKey{r.Kind, r.Namespace, "", r.Name}
}

func (s *scope) addUpgrades(upgrades []rollout.Rollout) {
	index := map[poolKey]verdict.Pool{}
	for _, p := range s.judged {
		index[keyOf(p.Rollout)] = p
	}
	for _, upgrade := range upgrades {
		key := keyOf(&upgrade)
		if _, judged := index[key]; !judged {
			index[key] = unchangedPool(upgrade)
			s.judged = append(s.judged, index[key])
		}
		advisory.Amend(index[key], upgrade)
	}
	slices.SortStableFunc(s.judged, func(a, b verdict.Pool) int { return a.Compare(b.Rollout) })
}

// unchangedPool is the verdict about a pool that only an upgrade reaches, without that upgrade.
func unchangedPool(upgrade rollout.Rollout) verdict.Pool {
	if upgrade.Kind == manifest.NodePool.Kind {
		return verdict.OfNodePool(nodepools.Change{
			Namespace: upgrade.Namespace, Name: upgrade.Name, Change: "unchanged", Rolls: nodepool.No, Machines: upgrade.Machines,
		})
	}
	unchanged := advisory.Unchanged(upgrade)
	return verdict.Of(&unchanged)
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
