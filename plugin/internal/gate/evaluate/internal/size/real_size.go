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

// A written size is not the real size if an autoscaler owns it, or the delivery tool ignores it.
// Such a pool is never empty, and counts as its maximum, unless a cluster shows its size.

// OfMachineSet gives the size of a MachineSet, or else its autoscaling maximum.
func OfMachineSet(set *model.Object, outcome *apply.Outcome) (machines *int, most int) {
	written := poolspec.SizeOf(set)
	drifts := outcome.IgnoresSize() || written.Autoscaled()
	if !set.Rendered() || !drifts {
		return written.Replicas.Count(), 0
	}
	return nil, written.Most()
}

// Resize replaces a written size that may not be real. It is for rollout.Input.Resize.
func (s *Reader) Resize(r *rollout.Rollout) {
	if s.sides.Base == nil || s.sides.Untouched(verdict.DefinitionOf(r)) {
		return
	}

	base := s.withRemoved()
	before := s.sizeIn(r, base)
	after := s.sizeIn(r, s.sides.Desired, base)
	if before.in == nil || !countsWrittenSize(r, before, after) {
		return
	}
	if !s.sizeDrifts(r, before, after, base) {
		return
	}

	if !before.in.Rendered() {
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

// countsWrittenSize is false where the rules found another number, such as that of observed machines.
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
	// A plain pool without replicas gets a default.
	omitsReplicas := before.in.Rendered() && !before.replicas.Exists()
	return r.Group != "" && omitsReplicas
}

func (s *Reader) sizeDrifts(r *rollout.Rollout, before, after size, base *model.Snapshot) bool {
	ofTopology := r.Group == "" && r.Kind != manifest.NodePool.Kind
	if o := s.sides.Delivery.Outcome(verdict.DefinitionOf(r)); o != nil && o.IgnoresSize() {
		return !ofTopology || r.Pool != ""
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
