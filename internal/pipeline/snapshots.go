package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// buildSnapshots builds the two states of a management cluster that the rules compare:
//
//	                       Desired        Base           also in
//	an updated object      new manifest   old manifest
//	a deleted pool                                       RemovedPools
//	a deleted template                    old manifest   RemovedTemplates
//
// hasSeveralEnvironments is true if the repository repeats names for several clusters, as in prod and test.
func (s *Scope) buildSnapshots(hasSeveralEnvironments bool) {
	desired := model.NewBuilder()
	base := model.NewBuilder()
	for _, o := range s.withoutUnrelatedClusters(hasSeveralEnvironments) {
		for _, object := range withoutIgnoredDuplicates(o.GroupKind, o.Desired) {
			desired.Add(object)
		}
		if isRemoved(o) {
			s.recordRemoval(o)
		}
		if isOmittedFromBase(o) {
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
		s.Base = s.change.base.Plain.Without(func(o *model.Object) bool { return isOmittedFromBase(s.outcomes[o.Reference()]) })
	case s.change.HasBase():
		s.Base = base.Snapshot()
	}
}

// isRemoved reports whether an object is no longer delivered, and is or may be deleted.
func isRemoved(o *apply.Outcome) bool { return len(o.Desired) == 0 && mayBeDeleted(o) }

// isOmittedFromBase reports whether o, which may be nil, is a deleted pool or Cluster. The rules have
// nothing to compare it with, so package evaluate derives its verdict from the outcome.
func isOmittedFromBase(o *apply.Outcome) bool {
	if o == nil || !isRemoved(o) {
		return false
	}
	isPoolOrCluster := kinds.HasVerdict(o.GroupKind)
	return isPoolOrCluster && o.GroupKind != manifest.HostedCluster
}

// isInReport is false for an object that the rules may read, but that gets no verdict in this scope.
func (s *Scope) isInReport(o *apply.Outcome) bool { return !s.unreported[o.Reference] }

func (s *Scope) recordRemoval(o *apply.Outcome) {
	if isPoolOrCluster := kinds.HasVerdict(o.GroupKind); isPoolOrCluster {
		// RemovedPools goes to the rules for Cluster API. Package delivered reports HyperShift's deletions.
		if o.Group != wellknown.HyperShiftGroup && s.isInReport(o) {
			s.RemovedPools = append(s.RemovedPools, o.Old[0])
		}
		return
	}
	if o.GroupKind == manifest.ClusterClass || kinds.IsTemplate(o.GroupKind) || s.isUsedAsTemplate(o) {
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

// withoutUnrelatedClusters lists the outcomes, except Clusters that the report neither shows nor depends
// on. If one Cluster of a fleet is edited, the rules then need not compute the topology of all the others.
func (s *Scope) withoutUnrelatedClusters(hasSeveralEnvironments bool) []*apply.Outcome {
	// Any Cluster may read a Secret or key that is removed.
	if !hasSeveralEnvironments && slices.ContainsFunc(s.orderedOutcomes, losesData) {
		return s.orderedOutcomes
	}

	hasReportedPool := map[model.Reference]bool{}
	for _, o := range s.orderedOutcomes {
		if s.isInReport(o) && len(o.Desired) > 0 {
			hasReportedPool[clusterOf(o.Desired[0])] = true
		}
	}
	return lists.Filter(s.orderedOutcomes, func(o *apply.Outcome) bool {
		if o.GroupKind != manifest.Cluster {
			return true
		}
		return s.isInReport(o) || hasReportedPool[o.Reference] || s.mayNeedCluster(o, hasSeveralEnvironments)
	})
}

// losesData reports whether a Secret or ConfigMap may be deleted, or loses a key.
func losesData(o *apply.Outcome) bool {
	if !o.Changes() || len(o.Old) == 0 || !slices.Contains(kinds.SecretAndConfigMapKinds, o.GroupKind) {
		return false
	}
	if len(o.Desired) == 0 {
		return true
	}

	before, _ := kinds.DataKeys(o.Old[0])
	after, _ := kinds.DataKeys(o.Desired[0])
	return slices.ContainsFunc(before, func(key string) bool { return !slices.Contains(after, key) })
}

// mayNeedCluster reports whether the rules may need a Cluster that is not in the report.
func (s *Scope) mayNeedCluster(cluster *apply.Outcome, hasSeveralEnvironments bool) bool {
	if len(cluster.Desired) == 0 || model.ClassOf(cluster.Desired[0]).Name == "" {
		return true // it has no topology to compute, so keeping it costs little
	}
	class := model.ClassOf(cluster.Desired[0])
	if hasSeveralEnvironments && s.isDuplicated[class] {
		return false // it may use another environment's class of that name
	}
	classOrItsTemplatesChange := s.affected[class]
	return classOrItsTemplatesChange
}
