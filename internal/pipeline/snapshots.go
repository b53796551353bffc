package pipeline

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// buildSnapshots builds the two states of a management cluster that the rules compare. Each outcome has the
// old and the desired manifests of one object, which go to Base and Desired. Deleted objects are special:
//
//   - A pool or Cluster goes to RemovedPools instead of Base, because there is nothing to compare it with.
//   - A template or ClusterClass goes to RemovedTemplates, and also stays in Base. If a pool moves from the
//     template v1 to v2 and v1 is deleted, the rules need v1 to tell what changes.
func (s *Scope) buildSnapshots(outcomes []*apply.Outcome) {
	desired := model.NewBuilder()
	base := model.NewBuilder()
	for _, o := range outcomes {
		for _, object := range withoutIgnoredDuplicates(o.GroupKind, o.Desired) {
			desired.Add(object)
		}
		if isRemoved(o) {
			s.recordRemoval(o)
		}
		if !belongsInBase(o) {
			continue
		}
		for _, object := range withoutIgnoredDuplicates(o.GroupKind, o.Old) {
			base.Add(object)
		}
	}

	markComplete(desired, s.change.Units.Head)
	markComplete(base, s.change.Units.Base)
	desired.Count(s.change.Stats)
	s.Desired = desired.Snapshot()

	switch {
	case s.change.BaseIsPlain(): // a live cluster, a dump or plain manifests, which are a snapshot already
		s.Base = s.change.base.Plain.Without(func(o *model.Object) bool {
			outcome := s.outcomes[o.Reference()]
			return outcome != nil && !belongsInBase(outcome)
		})
		if s.isAlternative {
			s.Base = s.Base.Choose(lists.FlatMap(lists.Filter(outcomes, isFurtherInBase), func(o *apply.Outcome) []*model.Object { return o.Old })...)
		}
	case s.change.HasBase():
		s.Base = base.Snapshot()
	}
}

// isRemoved reports whether an object is no longer delivered, and is or may be deleted.
func isRemoved(o *apply.Outcome) bool { return len(o.Desired) == 0 && o.MayBeDeleted() }

// belongsInBase reports whether the rules need the old manifest of an object.
func belongsInBase(o *apply.Outcome) bool {
	switch {
	case o.GroupKind == manifest.HostedCluster:
		return true // even if it is deleted, the old configuration of its NodePools depends on it
	case isPoolOrCluster(o):
		return !isRemoved(o)
	}
	return true
}

func isFurtherInBase(o *apply.Outcome) bool { return o.Of != nil && belongsInBase(o) }

func isPoolOrCluster(o *apply.Outcome) bool { return kinds.HasVerdict(o.GroupKind) }

// BaseWithLostPools adds to Base the pools and Clusters that only look removed, because their unit has no output in
// the head. They count towards the limit on machines, so their labels and annotations can exempt them.
func (s *Scope) BaseWithLostPools() *model.Snapshot {
	hasNoOutput := func(u *target.Unit) bool { return len(u.Objects) == 0 && u.IsUnbuilt() }
	lost := lists.FilterMap(s.orderedOutcomes, func(o *apply.Outcome) (*model.Object, bool) {
		if o.LostBy(hasNoOutput) == nil || !isPoolOrCluster(o) {
			return nil, false
		}
		return o.Old[0], true
	})
	if len(lost) == 0 {
		return s.Base
	}
	return s.Base.With(lost...)
}

// isInReport is false for an object that the rules may read, but that gets no verdict in this scope.
func (s *Scope) isInReport(o *apply.Outcome) bool { return !s.unreported[o.Reference] }

func (s *Scope) recordRemoval(o *apply.Outcome) {
	if isPoolOrCluster(o) {
		// RemovedPools goes to the rules for Cluster API. Package delivered reports HyperShift's deletions.
		if o.Group != wellknown.HyperShiftGroup && s.isInReport(o) {
			s.RemovedPools = append(s.RemovedPools, o.Old[0])
		}
		return
	}
	if o.GroupKind == model.ClusterClassKind || kinds.IsTemplate(o.GroupKind) || s.isUsedAsTemplate(o) {
		s.RemovedTemplates = append(s.RemovedTemplates, o.Old[0])
	}
}

// isUsedAsTemplate recognizes the template of a provider with an API group of its own: its kind is named
// like a template, and another object refers to it.
func (s *Scope) isUsedAsTemplate(o *apply.Outcome) bool {
	return kinds.RoleOfPart(o.GroupKind) == kinds.Template && s.Used(o.Old[0])
}

// withoutIgnoredDuplicates keeps only the first copy, unless rules report duplicates of this kind.
func withoutIgnoredDuplicates(gk model.GroupKind, copies []*model.Object) []*model.Object {
	switch {
	case len(copies) < 2, kinds.DescribesMachines(gk), gk == manifest.ConfigMap, gk == manifest.Secret:
		return copies
	}
	return copies[:1]
}

// markComplete records the kinds of which a unit has all objects in a namespace, as from a MachineList.
func markComplete(b *model.Builder, units []*target.Unit) {
	for _, u := range units {
		for _, list := range u.Complete {
			b.MarkComplete(list.GroupKind, list.Namespace)
		}
	}
}
