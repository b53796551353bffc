package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// withoutUnrelatedClusters lists the outcomes, except Clusters that the report neither shows nor depends
// on. If one Cluster of a fleet is edited, the rules then need not compute the topology of all the others.
//
// hasSeveralEnvironments is true if the repository repeats names for several clusters, as in prod and test.
func (s *Scope) withoutUnrelatedClusters(hasSeveralEnvironments bool) []*apply.Outcome {
	// Any Cluster may read a Secret or key that is removed, and only its computed topology shows that.
	// As a limitation, unrelated Clusters are not searched for such readers if there are several environments.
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
