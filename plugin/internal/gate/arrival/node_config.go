package arrival

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/propagation"
)

// addNodeConfigs adds a plan entry for each edited ConfigMap with a MachineConfig or the like that no
// NodePool of the input uses. The entry stands for the live NodePools that use it.
func (p *planner) addNodeConfigs(s *pipeline.Scope, selects func(*model.Object) bool) {
	for _, o := range s.Outcomes() {
		if !editsNodeConfig(o) || p.isPoolInput[o] {
			continue
		}
		if !s.Reports(o.Desired[0]) || selects != nil && !selects(o.Desired[0]) {
			continue
		}

		pool := &Pool{Definition: o.Reference, Kind: manifest.NodePool.Kind}
		if e := p.editOf(o); e != nil {
			pool.edits = []*edit{e}
		}
		pool.notComparable = len(pool.edits) == 0
		delete(p.unknownOutsidePools, displayName(o.Reference))
		p.Pools = append(p.Pools, pool)
	}
}

func editsNodeConfig(o *apply.Outcome) bool {
	if o.GroupKind != manifest.ConfigMap || len(o.Old) == 0 || len(o.Desired) == 0 {
		return false
	}
	if !kinds.IsNodeConfig(o.Old[0]) && !kinds.IsNodeConfig(o.Desired[0]) {
		return false
	}
	return !o.WhyMayChange.IsZero() || manifest.Canonical(o.Old[0].Find("data")) != manifest.Canonical(o.Desired[0].Find("data"))
}

// isNodeConfig reports whether p stands for all NodePools that use a ConfigMap.
func (p *Pool) isNodeConfig() bool { return p.Definition.GroupKind == manifest.ConfigMap }

// configsOf lists the ConfigMaps that a NodePool puts on its nodes. Other pools have none.
func configsOf(live propagation.Pool) []model.Reference {
	if live.GroupKind() != manifest.NodePool {
		return nil
	}
	return kinds.NodeContent(live.Object)
}

func (p *Pool) isConfigOf(live propagation.Pool) bool {
	return slices.Contains(configsOf(live), p.Definition)
}
