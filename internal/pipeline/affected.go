package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// markAffected finds the objects that the change can reach. An edit of a machine template reaches the
// ClusterClass that names it, the Clusters of that class, and the pools of those Clusters.
func (s *Scope) markAffected() {
	objects := s.objectsWithReferences()
	s.deps = dependenciesWithUserData(objects)
	s.affected = s.reachedFrom(s.refsWhere((*apply.Outcome).Changes), objects)
	if forced := s.refsWhere(apply.IsNewlyForced); len(forced) > 0 {
		s.newlyForced = s.reachedFrom(forced, objects)
	}
}

func (s *Scope) reachedFrom(start []model.Reference, objects []*model.Object) map[model.Reference]bool {
	reached := s.deps.Users(start...) // these objects, and all that refer to them, even indirectly

	// Rules compare the pools of a Cluster with its control plane, so they are affected together. A pool
	// names its Cluster, while a control plane is named by it.
	for _, o := range objects {
		if reached[clusterOf(o)] {
			reached[o.Reference()] = true
		}
	}
	clusters := s.refsWhere(func(o *apply.Outcome) bool { return reached[o.Reference] && o.GroupKind == model.ClusterKind })
	for ref := range s.deps.Used(clusters...) {
		if kinds.OwnsMachines(ref.GroupKind) {
			reached[ref] = true
		}
	}
	return reached
}

// objectsWithReferences lists the objects through which a change can spread. A cluster or dump adds the
// pools, Clusters and ClusterClasses that the user's files may lack.
func (s *Scope) objectsWithReferences() []*model.Object {
	objects := lists.FlatMap(s.orderedOutcomes, func(o *apply.Outcome) []*model.Object {
		if o.Changes() {
			return slices.Concat(o.Desired, o.Old)
		}
		return o.Desired
	})
	if stored := s.change.storedObjects(); stored != nil {
		objects = append(objects, lists.Filter(stored.All(), func(o *model.Object) bool {
			return kinds.HasVerdict(o.GroupKind()) || o.GroupKind() == model.ClusterClassKind
		})...)
	}
	return objects
}

// markUnreported limits the report to the objects that the user selected with --filename, their users, and
// the changed objects that they use. With --changed-only, those must also be affected, so markAffected
// has to run first.
func (s *Scope) markUnreported() {
	selected := s.refsWhere(isInSelectedUnit)
	usesSelected := s.deps.Users(selected...)
	usedBySelected := s.deps.Used(selected...)

	// Every pool depends on the controllers, although it has no reference to them.
	if slices.ContainsFunc(controllerChanges(s.orderedOutcomes), isInSelectedUnit) { // The change upgrades a controller.
		for _, pool := range s.refsWhere(func(o *apply.Outcome) bool { return kinds.OwnsMachines(o.GroupKind) }) {
			s.affected[pool] = true
			usesSelected[pool] = true
		}
	}

	losesSharedData := s.namespacesLosingSharedData()
	reportsUsers := !s.change.OnlySelected
	for _, o := range s.orderedOutcomes {
		isWantedUser := reportsUsers && usesSelected[o.Reference]
		isChangedDependency := usedBySelected[o.Reference] && o.Changes()
		reported := isInSelectedUnit(o) || isWantedUser || isChangedDependency
		if s.change.ChangedOnly || s.isAlternative {
			mayReadLostData := losesSharedData[o.Namespace] && isPoolOrCluster(o)
			mayBeResized := len(o.HiddenReplicaFields) > 0 // New ciphertext in replicas looks unchanged, but may mean zero.
			reported = reported && (mayReadLostData || mayBeResized || s.newlyForced[o.Reference] || s.isAffectedDuringOrAfterSync(o.Reference))
		}
		if !reported {
			s.unreported[o.Reference] = true
		}
	}
}

// namespacesLosingSharedData finds the Secrets and ConfigMaps of other scopes that are removed or lose a key.
// If prod and test share a Secret, the Secret's own scope lacks their pools, so each must check its own.
func (s *Scope) namespacesLosingSharedData() map[string]bool {
	namespaces := map[string]bool{}
	for _, o := range s.orderedOutcomes {
		if s.unreported[o.Reference] && losesData(o) { // An unreported object belongs to another scope.
			namespaces[o.Namespace] = true
		}
	}
	return namespaces
}

// isAffectedDuringOrAfterSync also counts the intermediate states through which a sync may pass.
func (s *Scope) isAffectedDuringOrAfterSync(ref model.Reference) bool {
	return s.affected[ref] || s.change.isAffectedInIntermediateState(ref)
}

// isInSelectedUnit reports whether a chart, kustomization or file that the user selected outputs the object,
// before or after the change.
func isInSelectedUnit(o *apply.Outcome) bool {
	isSelected := func(m target.DeliveredObject) bool { return m.Unit.SelectedOnEitherSide() }
	return slices.ContainsFunc(o.RenderedInHead, isSelected) || slices.ContainsFunc(o.RenderedInBase, isSelected)
}

func (s *Scope) refsWhere(keep func(*apply.Outcome) bool) []model.Reference {
	return lists.FilterMap(s.orderedOutcomes, func(o *apply.Outcome) (model.Reference, bool) { return o.Reference, keep(o) })
}

func clusterOf(o *model.Object) model.Reference {
	return model.Reference{GroupKind: model.ClusterKind, Namespace: o.Namespace, Name: o.Find("spec", "clusterName").Text()}
}
