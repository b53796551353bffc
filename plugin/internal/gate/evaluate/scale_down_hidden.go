package evaluate

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/delivered"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/size"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/syncplan"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// withGatedHiddenSizes applies the setting gateScaleDown to the pools whose replicas change to a value
// that cannot be read. New ciphertext, for example, may mean zero.
func withGatedHiddenSizes(mgmt management.Cluster, sizes *size.Reader, pools []verdict.Pool) []verdict.Pool {
	for _, hidden := range delivered.HiddenSizes(mgmt) {
		// The pool looks unchanged, so the rules may have given it no verdict.
		pool := unchangedPoolAt(mgmt, syncplan.LastManifest(hidden.Outcome), hidden.Field)
		if i := slices.IndexFunc(pools, func(p verdict.Pool) bool { return isSamePool(p.Rollout, pool.Rollout) }); i >= 0 {
			pool = pools[i]
		} else {
			pools = append(pools, pool)
			verdict.Sort(pools)
		}

		if known := pool.GatedScaleDown; known != nil && known.To != nil && (*known.To == 0 || hidden.ReplacesVariable()) {
			continue // The pool is known to lose every machine, or its new size needs an approval already.
		}

		scaleDown := poolspec.ScaleDown{
			HiddenDigest:    hiddenSizeDigest(hidden),
			Variables:       hidden.Variables(),
			OnlyOldIsHidden: hidden.ReplacesVariable(),
			Holder:          hidden.Outcome.Reference, // the object that has the replicas field
			Position:        hidden.Warning().Position,
		}
		scaleDown.From, scaleDown.FromAtMost = sizes.Before(pool.Rollout)
		// A hosted control plane has no machines, but its replicas still count.
		wasEmpty := scaleDown.From != nil && *scaleDown.From == 0 && !pool.Hosted
		if size.IsScalable(pool.Rollout) && !wasEmpty {
			gateScaleDown(pool, scaleDown) // A Pool wraps a pointer, so this updates the entry in pools.
		}
	}
	return pools
}

// unchangedPoolAt returns the verdict "does not roll" for the pool whose replicas are in a field of o.
func unchangedPoolAt(mgmt management.Cluster, o *model.Object, field string) verdict.Pool {
	if o.GroupKind() == model.NodePoolKind {
		return verdict.OfNodePool(predict.Change{Namespace: o.Namespace, Name: o.Name, Change: "update", Rolls: nodepool.No, Reasons: []string{}}, mgmt.Desired)
	}

	r := verdict.PoolWithReplicasAt(o, field)
	if r.Group != "" { // The pool is no part of a topology.
		r.Cluster = model.FindClusters(mgmt.Desired).Of(o)
	}
	return verdict.Of(r)
}

// isSamePool disregards the kind of a topology's control plane, which only the ClusterClass knows.
func isSamePool(a, b *rollout.Rollout) bool {
	if verdict.DefinitionOf(a) != verdict.DefinitionOf(b) || a.Pool != b.Pool {
		return false
	}
	return a.Pool == "" || a.Kind == b.Kind
}

// hiddenSizeDigest identifies the new value without revealing it, so that an approval covers no other.
func hiddenSizeDigest(hidden delivered.HiddenSize) string {
	if newSize, replacesVariable := hidden.Outcome.ReplacedVariables[hidden.Field]; replacesVariable {
		return hidden.Variables()[0].Text + " to " + newSize
	}
	head := hidden.Outcome.RenderedInHead[0]
	var valueDigests []string
	for _, opaque := range head.Opaque {
		if opaque.Field == hidden.Field {
			valueDigests = append(valueDigests, opaque.Token)
		}
	}
	if len(valueDigests) > 0 {
		return strings.Join(valueDigests, " ")
	}
	if variables := hidden.Variables(); len(variables) > 0 {
		return variables[0].Text
	}
	return head.Follow(hidden.Field).Text() // Only the old value was hidden.
}
