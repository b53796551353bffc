package arrival

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/waitrun/propagation"
)

// addNodeConfigs handles a repository that has a ConfigMap with a MachineConfig or the like, but not the NodePools
// that use it. Editing the ConfigMap rolls those, and only the cluster can say which they are. So the plan gets
// one Pool whose Definition is the ConfigMap, and that matches every live NodePool which refers to it.
//
// selects is the user's filter, or nil. A ConfigMap that a pool in the repository uses is followed with that pool.
func (p *planner) addNodeConfigs(managementCluster *pipeline.Scope, selects func(*model.Object) bool) {
	for _, o := range managementCluster.Outcomes() {
		if !editsNodeConfig(o) || p.usedByPool[o] {
			continue
		}
		configMap := o.Desired[0]
		handledForAnotherCluster := !managementCluster.Reports(configMap)
		if handledForAnotherCluster {
			continue
		}
		if selects != nil && !selects(configMap) {
			continue
		}

		pool := &Pool{Definition: o.Reference, Kind: model.NodePoolKind.Kind}
		if e := p.editOf(o); e != nil {
			pool.edits = []*edit{e}
		} else {
			pool.arrivalUnobservable = true // no field can be compared with the cluster
		}
		delete(p.changesWithoutPool, displayName(o.Reference)) // the change now has a pool to wait for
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
	mayChangeInvisibly := !o.WhyMayChange.IsZero() // as when its content comes from an edited encrypted value
	return mayChangeInvisibly || manifest.Canonical(o.Old[0].Find("data")) != manifest.Canonical(o.Desired[0].Find("data"))
}

// standsForConfigMapUsers reports whether p stands for all NodePools that use a ConfigMap.
func (p *Pool) standsForConfigMapUsers() bool { return p.Definition.GroupKind == manifest.ConfigMap }

// configsOf lists the ConfigMaps that a NodePool puts on its nodes. Other pools have none.
func configsOf(live propagation.Pool) []model.Reference {
	if live.GroupKind() != model.NodePoolKind {
		return nil
	}
	return kinds.NodeContent(live.Object)
}

func (p *Pool) isConfigOf(live propagation.Pool) bool {
	return slices.Contains(configsOf(live), p.Definition)
}
