package size

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/scope"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// The replicas in a manifest are not the real size if an autoscaler owns them, or Flux or Argo CD
// ignores them. Such a pool is never empty, and counts as its maximum, unless a cluster shows its size.

// OfMachineSet returns the size of a MachineSet, or else its autoscaling maximum.
func OfMachineSet(set *model.Object, outcome *apply.Outcome) (machines *int, maximum int) {
	written := poolspec.SizeOf(set)
	drifts := outcome.IgnoresSize() || written.Autoscaled()
	if !set.Rendered() || !drifts {
		return written.Replicas.Count(), 0
	}
	return nil, written.AutoscalerMaximum()
}

// Resize corrects the number of machines in a verdict if the replicas in the manifest may not be the real size.
func (s *Reader) Resize(r *rollout.Rollout) {
	if s.sides.Base == nil || s.sides.IsUnaffected(verdict.DefinitionOf(r)) {
		return
	}

	base := s.baseWithRemovedPools()
	before := s.sizeIn(r, base)
	after := s.sizeIn(r, s.sides.Desired, base)
	if before.object == nil || !countsWrittenSize(r, before, after) {
		return
	}
	if !s.sizeMayDrift(r, before, after, base) {
		return
	}

	// A pool that was read from a cluster shows its real size. For a manifest only the maximum (Most)
	// is known.
	if !before.object.Rendered() {
		r.Machines = cmp.Or(before.running, before.replicas.Count(), r.Machines)
		return
	}
	r.Most = 0
	for _, maximum := range []*int{poolspec.Number(before.maximum), poolspec.Number(after.maximum)} {
		if maximum != nil && r.Machines != nil {
			r.Most = max(r.Most, *maximum, *r.Machines)
		}
	}
	r.Machines = nil
}

// countsWrittenSize reports whether the verdict's number of machines comes from a manifest, and not
// from observed machines.
func countsWrittenSize(r *rollout.Rollout, before, after size) bool {
	switch {
	case r.Machines == nil, r.Kind == manifest.Cluster.Kind:
		return false
	case isHosted(r):
		return false
	}
	for _, written := range []*int{before.replicas.Count(), after.replicas.Count()} {
		if written != nil && *written == *r.Machines {
			return true
		}
	}
	// A pool outside a topology gets a default if it omits replicas.
	omitsReplicas := before.object.Rendered() && !before.replicas.Exists()
	return r.Group != "" && omitsReplicas
}

// sizeMayDrift reports whether something other than the manifest may set the pool's size.
func (s *Reader) sizeMayDrift(r *rollout.Rollout, before, after size, base *model.Snapshot) bool {
	inTopology := r.Group == "" && r.Kind != manifest.NodePool.Kind // there, r.Pool is "" for the control plane
	if o := s.sides.Delivery.Outcome(verdict.DefinitionOf(r)); o != nil && o.IgnoresSize() {
		return !inTopology || r.Pool != ""
	}
	if poolspec.SizeIn(before.pool).Autoscaled() || poolspec.SizeIn(after.pool).Autoscaled() {
		return true
	}
	for _, input := range r.Inputs {
		if o := scope.Find(input, s.sides.Desired, base); o != nil && scalesItself(o) {
			return true
		}
	}
	return false
}

// scalesItself reports whether a cloud's own autoscaler sizes an infrastructure pool. On AWS the
// limits only bound the replicas of the MachinePool.
func scalesItself(o *model.Object) bool {
	if kinds.RoleOf(o.GroupKind()) != kinds.InfrastructurePool || strings.HasPrefix(o.Kind, "AWS") {
		return false
	}
	scaling := cmp.Or(o.Find("spec", "scaling"), o.Find("spec", "autoscaling"))
	return scaling.Exists() && !poolspec.IsFalse(scaling.Find("enableAutoscaling"))
}
