package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// withoutUnrelatedClusters lists the outcomes, except Clusters that the report neither shows nor depends
// on. If one Cluster of a fleet is edited, the rules then need not compute the topology of all the others.
//
// hasSeveralEnvironments is true if the repository repeats names for several clusters, as in prod and test.
func (s *Scope) withoutUnrelatedClusters(hasSeveralEnvironments bool) []*apply.Outcome {
	// Any Cluster may read a Secret or key that is removed, and only its computed topology shows that.
	needsReaders := slices.ContainsFunc(s.orderedOutcomes, losesData) || s.editsDataOfClass()
	if needsReaders && !hasSeveralEnvironments {
		return s.orderedOutcomes
	}

	hasReportedPool := map[model.Reference]bool{}
	for _, o := range s.orderedOutcomes {
		if s.isInReport(o) && len(o.Desired) > 0 {
			hasReportedPool[clusterOf(o.Desired[0])] = true
		}
	}
	return lists.Filter(s.orderedOutcomes, func(o *apply.Outcome) bool {
		if o.GroupKind != model.ClusterKind || needsReaders && s.hasOwnClassOf(o) {
			return true
		}
		return s.isInReport(o) || hasReportedPool[o.Reference] || s.mayNeedCluster(o, hasSeveralEnvironments)
	})
}

// hasOwnClassOf is false if the scope may have another environment's ClusterClass of the name that a Cluster uses.
func (s *Scope) hasOwnClassOf(cluster *apply.Outcome) bool {
	if len(cluster.Desired) == 0 {
		return false
	}
	class := s.outcomes[model.ClassOf(cluster.Desired[0])]
	return class != nil && (!s.isDuplicated[class.Reference] || class.Target == cluster.Target)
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

// editsDataOfClass reports whether a ClusterClass or one of its templates names an edited Secret or ConfigMap.
func (s *Scope) editsDataOfClass() bool {
	edited := lists.Filter(s.orderedOutcomes, func(o *apply.Outcome) bool {
		return o.Action == apply.Update && slices.Contains(kinds.SecretAndConfigMapKinds, o.GroupKind)
	})
	if len(edited) == 0 {
		return false
	}
	classes := s.refsWhere(func(o *apply.Outcome) bool { return o.GroupKind == model.ClusterClassKind })
	for ref := range s.deps.Used(classes...) {
		part := s.outcomes[ref]
		if part == nil || len(part.Desired) == 0 {
			continue
		}
		if slices.ContainsFunc(edited, func(o *apply.Outcome) bool { return part.Desired[0].Mentions(o.Name) }) {
			return true
		}
	}
	return false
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
