package nodepools

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

// deleteUnsized makes a deletion of a dropped size: with neither replicas nor autoScaling,
// the operator scales the pool to zero.
func (p *pool) deleteUnsized(c *Change) {
	if p.old == nil || p.rejection != "" || len(p.refused()) > 0 || p.unmanaged() {
		return
	}
	if hasSize(p.object) || !hasSize(p.old) || !p.removesSize() {
		return
	}
	had := cmp.Or(p.old.Get("spec", "replicas").Count(), p.old.Get("spec", "nodeCount").Count(), p.old.Get("status", "replicas").Count())
	if had != nil && *had == 0 {
		return
	}
	c.Rolls, c.How, c.Machines, c.Forecast = nodepool.Yes, "Deleted", had, nil
	c.Field = "spec.replicas"
	c.Cause = "neither spec.replicas nor spec.autoScaling is set any more, which scales the pool to zero"
	c.Reasons = append([]string{c.Cause}, slices.DeleteFunc(c.Reasons, aboutSize)...)
}

var sizeFields = []string{"replicas", "nodeCount", "autoScaling"}

func aboutSize(reason string) bool {
	return slices.ContainsFunc(sizeFields, func(field string) bool { return strings.HasPrefix(reason, "spec."+field+" ") })
}

func hasSize(o *checks.Object) bool {
	if slices.ContainsFunc(o.Placeholders, func(v checks.Placeholder) bool { return v.Use == checks.Dropped }) {
		return true // it may be a variable without a value
	}
	return slices.ContainsFunc(sizeFields, func(field string) bool { return o.Get("spec", field).Exists() })
}

// removesSize is false if the size in a cluster may never have been in the manifest.
func (p *pool) removesSize() bool {
	return slices.ContainsFunc(sizeFields, func(field string) bool { return ownership.Removes(p.old, p.object, "spec", field) })
}
