package pipeline

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Scope is the set of objects that the rules evaluate at once. It covers the targets (folders or
// destinations) that may be one management cluster; see partition.go.
type Scope struct {
	// Folder names the target in reports.
	Folder string
	// Desired and Base are the two sides. Base is nil if nothing exists yet.
	Desired, Base *model.Snapshot
	// RemovedPools are the Clusters and pools of Cluster API that may be deleted; Base omits them.
	// RemovedTemplates are the classes and templates that may be deleted; Base has them.
	RemovedPools, RemovedTemplates []*model.Object

	change          *Change
	orderedOutcomes []*apply.Outcome
	outcomes        map[model.Reference]*apply.Outcome
	deps            *manifest.Dependencies
	// affected are the objects that the change can reach. unreported ones serve only as context.
	affected, unreported map[model.Reference]bool
	// ambiguous has a key for each name that several targets define, and is true if several of them are
	// selected.
	ambiguous map[model.Reference]bool
}

// Reports reports whether this scope is the one that reports verdicts and findings for an object.
func (s *Scope) Reports(o *model.Object) bool { return !s.unreported[o.Reference()] }

// Ambiguous reports whether several targets define the name, so that reports must add the folder.
func (s *Scope) Ambiguous(ref model.Reference) bool { return s.ambiguous[ref] }

// Outcomes lists what a sync does to each object. It is empty for plain input, which needed no
// rendering.
func (s *Scope) Outcomes() []*apply.Outcome { return s.orderedOutcomes }

// Outcome is what happens to one object, nil if it is on neither side.
func (s *Scope) Outcome(ref model.Reference) *apply.Outcome { return s.outcomes[ref] }

// Dependencies are the references between the objects of both sides.
func (s *Scope) Dependencies() *manifest.Dependencies { return s.deps }

// IsAffected reports whether an object changes, or something that it depends on does.
func (s *Scope) IsAffected(ref model.Reference) bool { return s.affected[ref] }

// Used reports whether a pool may refer to the object.
func (s *Scope) Used(o *model.Object) bool {
	return s.deps == nil || len(s.deps.Users(o.Reference())) > 1 // an object counts as its own user
}

// Deleted lists the objects of the base that are, or may be, deleted.
func (s *Scope) Deleted() []*model.Object {
	deleted := lists.Filter(s.orderedOutcomes, func(o *apply.Outcome) bool { return o.Action >= apply.MayDelete })
	return lists.FlatMap(deleted, func(o *apply.Outcome) []*model.Object { return o.Old })
}

// AsRendered returns an object as its unit renders it, before any field takes its live value. For each
// field whose value cannot be read, the map has a digest of its inputs. Both are nil for plain input.
func (s *Scope) AsRendered(ref model.Reference) (*model.Object, map[string]string) {
	o := s.outcomes[ref]
	if o == nil || len(o.RenderedInHead) == 0 {
		return nil, nil
	}
	rendered := o.RenderedInHead[0]
	inputDigests := map[string]string{}
	for _, field := range rendered.Opaque {
		coversWholeUnit := strings.HasPrefix(rendered.Unit.ChangeDigest, field.Token) // such a digest would also change with scaling
		if !coversWholeUnit {
			inputDigests[field.Field] += field.Token
		}
	}
	return rendered.Object.Object, inputDigests
}

func isInSelectedUnit(o *apply.Outcome) bool {
	inScope := func(m target.DeliveredObject) bool { return m.Unit.SelectedOnEitherSide() }
	return slices.ContainsFunc(o.RenderedInHead, inScope) || slices.ContainsFunc(o.RenderedInBase, inScope)
}

func (s *Scope) refsWhere(keep func(*apply.Outcome) bool) []model.Reference {
	return lists.FilterMap(s.orderedOutcomes, func(o *apply.Outcome) (model.Reference, bool) { return o.Reference, keep(o) })
}

// markAffected marks the changed objects, those that refer to them, and all pools of an affected Cluster.
func (s *Scope) markAffected() {
	objects := lists.FlatMap(s.orderedOutcomes, func(o *apply.Outcome) []*model.Object {
		if o.Changes() {
			return slices.Concat(o.Desired, o.Old)
		}
		return o.Desired
	})
	if base := s.change.base; base != nil && base.Plain != nil {
		objects = append(objects, lists.Filter(base.Plain.All(), func(o *model.Object) bool {
			return kinds.HasVerdict(o.GroupKind()) || o.GroupKind() == manifest.ClusterClass
		})...)
	}

	s.deps = manifest.NewDependencies(objects)
	s.affected = s.deps.Users(s.refsWhere((*apply.Outcome).Changes)...)
	// Rules compare the pools of a Cluster with its control plane.
	for _, o := range objects {
		if s.affected[clusterOf(o)] {
			s.affected[o.Reference()] = true
		}
	}
	affectedClusters := s.refsWhere(func(o *apply.Outcome) bool { return s.affected[o.Reference] && o.GroupKind == manifest.Cluster })
	for ref := range s.deps.Used(affectedClusters...) {
		s.affected[ref] = s.affected[ref] || kinds.OwnsMachines(ref.GroupKind)
	}
}

// markUnreported hides the objects that are unrelated to the user's selection or, with ChangedOnly,
// unaffected. The upgrade of a selected controller affects every pool.
func (s *Scope) markUnreported() {
	selectedRefs := s.refsWhere(isInSelectedUnit)
	users, used := s.deps.Users(selectedRefs...), s.deps.Used(selectedRefs...)
	upgradesController := slices.ContainsFunc(controllerChanges(s.orderedOutcomes), isInSelectedUnit)
	for _, o := range s.orderedOutcomes {
		if upgradesController && kinds.OwnsMachines(o.GroupKind) {
			s.affected[o.Reference] = true
			users[o.Reference] = true
		}
		usesSelected := users[o.Reference] && !s.change.OnlySelected
		isChangedDependency := used[o.Reference] && o.Changes()
		wanted := isInSelectedUnit(o) || usesSelected || isChangedDependency
		isAffected := s.affected[o.Reference] || s.change.isAffectedInMixedState(o.Reference)
		if !wanted || s.change.ChangedOnly && !isAffected {
			s.unreported[o.Reference] = true
		}
	}
}

func clusterOf(o *model.Object) model.Reference {
	return model.Reference{GroupKind: manifest.Cluster, Namespace: o.Namespace, Name: o.Find("spec", "clusterName").Text()}
}

// buildSnapshots fills Desired, Base and the lists of removed objects, from the new (Desired) and old
// (Old) manifests of each outcome.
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
	case s.change.BaseIsPlain():
		s.Base = s.change.base.Plain.Without(func(o *model.Object) bool { return isOmittedFromBase(s.outcomes[o.Reference()]) })
	case s.change.HasBase():
		s.Base = base.Snapshot()
	}
}

// isRemoved reports whether an object is no longer delivered, and is or may be deleted.
func isRemoved(o *apply.Outcome) bool { return len(o.Desired) == 0 && o.Action >= apply.MayDelete }

// isOmittedFromBase reports whether o, which may be nil, is a deleted pool or Cluster. The rules have
// nothing to compare it with, so package evaluate derives its verdict from the outcome.
func isOmittedFromBase(o *apply.Outcome) bool {
	if o == nil || !isRemoved(o) {
		return false
	}
	return kinds.HasVerdict(o.GroupKind) && o.GroupKind != manifest.HostedCluster
}

func (s *Scope) recordRemoval(o *apply.Outcome) {
	switch {
	case kinds.HasVerdict(o.GroupKind):
		if o.Group != wellknown.HyperShiftGroup && !s.unreported[o.Reference] {
			s.RemovedPools = append(s.RemovedPools, o.Old[0])
		}
	case o.GroupKind == manifest.ClusterClass, kinds.IsTemplate(o.GroupKind):
		s.RemovedTemplates = append(s.RemovedTemplates, o.Old[0])
	case kinds.RoleOfPart(o.GroupKind) == kinds.Template && s.Used(o.Old[0]):
		s.RemovedTemplates = append(s.RemovedTemplates, o.Old[0])
	}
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

// withoutUnrelatedClusters lists the outcomes, except Clusters that nothing reported depends on.
func (s *Scope) withoutUnrelatedClusters(hasSeveralEnvironments bool) []*apply.Outcome {
	// Any Cluster may read a Secret or key that is removed.
	if !hasSeveralEnvironments && slices.ContainsFunc(s.orderedOutcomes, losesData) {
		return s.orderedOutcomes
	}

	hasReportedPool := map[model.Reference]bool{}
	for _, o := range s.orderedOutcomes {
		if !s.unreported[o.Reference] && len(o.Desired) > 0 {
			hasReportedPool[clusterOf(o.Desired[0])] = true
		}
	}
	return lists.Filter(s.orderedOutcomes, func(o *apply.Outcome) bool {
		if o.GroupKind != manifest.Cluster || !s.unreported[o.Reference] {
			return true
		}
		return hasReportedPool[o.Reference] || !s.isUnrelatedCluster(o, hasSeveralEnvironments)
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

// isUnrelatedCluster reports whether an unreported Cluster is irrelevant to the scope: its class does
// not change, or it uses another environment's class of the same name.
func (s *Scope) isUnrelatedCluster(cluster *apply.Outcome, hasSeveralEnvironments bool) bool {
	if len(cluster.Desired) == 0 || model.ClassOf(cluster.Desired[0]).Name == "" {
		return false
	}
	class := model.ClassOf(cluster.Desired[0])
	_, isDuplicated := s.ambiguous[class]
	return hasSeveralEnvironments && isDuplicated || !s.affected[class]
}
