package pipeline

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Scope is what the rules see at once. It holds the targets that may be one management
// cluster; see partition.go.
type Scope struct {
	// Folder names the target in reports.
	Folder string
	// Desired and Base are the two sides. Base is nil if nothing exists yet.
	Desired, Base *model.Snapshot
	// Removed are the objects of Cluster API with machines that leave; Base lacks them.
	// Gone are the classes and templates that leave; Base has them.
	Removed, Gone []*model.Object

	change   *Change
	list     []*apply.Outcome
	outcomes map[model.Reference]*apply.Outcome
	deps     *manifest.Dependencies
	// affected are the objects that the change can reach, and silent those not to report.
	affected, silent map[model.Reference]bool
	// ambiguous are the names that several selected targets have.
	ambiguous map[model.Reference]bool
}

// Reports says whether answers about an object belong to this scope.
func (s *Scope) Reports(o *model.Object) bool { return !s.silent[o.Reference()] }

// Ambiguous reports whether a name needs the folder to be understood.
func (s *Scope) Ambiguous(ref model.Reference) bool { return s.ambiguous[ref] }

// Outcomes lists what happens to each object. Plain input has none.
func (s *Scope) Outcomes() []*apply.Outcome { return s.list }

// Outcome is what happens to one object, nil if it is on neither side.
func (s *Scope) Outcome(ref model.Reference) *apply.Outcome { return s.outcomes[ref] }

// Dependencies are the references between the objects of both sides. Plain input has none.
func (s *Scope) Dependencies() *manifest.Dependencies { return s.deps }

// Reached reports whether an object changes, or something that it depends on.
func (s *Scope) Reached(ref model.Reference) bool { return s.affected[ref] }

// Used reports whether a pool may refer to the object.
func (s *Scope) Used(o *model.Object) bool {
	return s.deps == nil || len(s.deps.Users(o.Reference())) > 1
}

// Deleted lists the objects of the base that are, or may be, deleted.
func (s *Scope) Deleted() []*model.Object {
	return lists.Concat(lists.Filter(s.list, func(o *apply.Outcome) bool { return o.Action >= apply.MayDelete }), func(o *apply.Outcome) []*model.Object { return o.Old })
}

// Written returns an object as its unit renders it, before any field takes its live value,
// with tokens for the fields whose values are not known. It is nil for plain input.
func (s *Scope) Written(ref model.Reference) (*model.Object, map[string]string) {
	o := s.outcomes[ref]
	if o == nil || len(o.Head) == 0 {
		return nil, nil
	}
	m, tokens := o.Head[0], map[string]string{}
	for _, field := range m.Opaque {
		if !strings.HasPrefix(m.Unit.Digest, field.Token) { // that would change with scaling
			tokens[field.Field] += field.Token
		}
	}
	return m.Object.Object, tokens
}

func selected(o *apply.Outcome) bool {
	inScope := func(m target.Member) bool { return m.Unit.InScope() }
	return slices.ContainsFunc(o.Head, inScope) || slices.ContainsFunc(o.Base, inScope)
}

// narrow decides which objects are affected, and which are reported.
func (s *Scope) narrow() {
	refs := func(keep func(*apply.Outcome) bool) []model.Reference {
		return lists.Pick(s.list, func(o *apply.Outcome) (model.Reference, bool) { return o.Reference, keep(o) })
	}
	objects := lists.Concat(s.list, func(o *apply.Outcome) []*model.Object {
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
	s.affected = s.deps.Users(refs((*apply.Outcome).Changes)...)
	// Rules compare the pools of a Cluster with its control plane.
	for _, o := range objects {
		if s.affected[clusterOf(o)] {
			s.affected[o.Reference()] = true
		}
	}
	for ref := range s.deps.Used(refs(func(o *apply.Outcome) bool { return s.affected[o.Reference] && o.GroupKind == manifest.Cluster })...) {
		s.affected[ref] = s.affected[ref] || kinds.OwnsMachines(ref.GroupKind)
	}
	named := refs(selected)
	users, used := s.deps.Users(named...), s.deps.Used(named...)
	upgraded := slices.ContainsFunc(s.list, func(o *apply.Outcome) bool { return selected(o) && changesController(o) })
	for _, o := range s.list {
		if upgraded && kinds.OwnsMachines(o.GroupKind) {
			s.affected[o.Reference], users[o.Reference] = true, true
		}
		wanted := selected(o) || users[o.Reference] && !s.change.OnlySelected || used[o.Reference] && o.Changes()
		if !wanted || s.change.ChangedOnly && !s.affected[o.Reference] {
			s.silent[o.Reference] = true
		}
	}
}

func clusterOf(o *model.Object) model.Reference {
	return model.Reference{GroupKind: manifest.Cluster, Namespace: o.Namespace, Name: o.Find("spec", "clusterName").Text()}
}

// build makes the snapshots, and lists what leaves. Several is true if any name is contested.
func (s *Scope) build(several bool) {
	desired := model.NewBuilder()
	base := model.NewBuilder()
	for _, o := range s.withoutForeignClusters(several) {
		for _, object := range readByRules(o.GroupKind, o.Desired) {
			desired.Add(object)
		}
		if leaves(o) {
			s.recordLeaving(o)
		}
		if leavesBase(o) {
			continue
		}
		for _, object := range readByRules(o.GroupKind, o.Old) {
			base.Add(object)
		}
	}

	markComplete(desired, s.change.Units.Head)
	markComplete(base, s.change.Units.Base)
	desired.Count(s.change.Stats)
	s.Desired = desired.Snapshot()

	switch {
	case s.change.BaseIsPlain():
		s.Base = s.change.base.Plain.Without(func(o *model.Object) bool { return leavesBase(s.outcomes[o.Reference()]) })
	case s.change.HasBase():
		s.Base = base.Snapshot()
	}
}

// leaves reports whether an object is no longer delivered, and is or may be deleted.
func leaves(o *apply.Outcome) bool { return len(o.Desired) == 0 && o.Action >= apply.MayDelete }

// leavesBase reports whether Base lacks an object, whose outcome may be nil. The rules have nothing
// to compare a deleted pool with: package evaluate makes its verdict of the outcome's Action and Why.
func leavesBase(o *apply.Outcome) bool {
	if o == nil || !leaves(o) {
		return false
	}
	return kinds.HasVerdict(o.GroupKind) && o.GroupKind != manifest.HostedCluster
}

func (s *Scope) recordLeaving(o *apply.Outcome) {
	switch {
	case kinds.HasVerdict(o.GroupKind):
		if o.Group != manifest.HyperShift && !s.silent[o.Reference] {
			s.Removed = append(s.Removed, o.Old[0])
		}
	case o.GroupKind == manifest.ClusterClass, kinds.IsTemplate(o.GroupKind):
		s.Gone = append(s.Gone, o.Old[0])
	case kinds.RoleOfPart(o.GroupKind) == kinds.Template && s.Used(o.Old[0]):
		s.Gone = append(s.Gone, o.Old[0])
	}
}

// readByRules drops the duplicates of an object, unless rules report those of its kind.
func readByRules(gk model.GroupKind, copies []*model.Object) []*model.Object {
	switch {
	case len(copies) < 2, kinds.Describes(gk), gk == manifest.ConfigMap, gk == manifest.Secret:
		return copies
	}
	return copies[:1]
}

func markComplete(b *model.Builder, units []*target.Unit) {
	for _, u := range units {
		for _, list := range u.Complete {
			b.MarkComplete(list.GroupKind, list.Namespace)
		}
	}
}

// withoutForeignClusters lists the outcomes, except Clusters that nothing reported depends on.
func (s *Scope) withoutForeignClusters(several bool) []*apply.Outcome {
	// Any Cluster may read a Secret or key that goes.
	if !several && slices.ContainsFunc(s.list, losesData) {
		return s.list
	}

	hasReportedPool := map[model.Reference]bool{}
	for _, o := range s.list {
		if !s.silent[o.Reference] && len(o.Desired) > 0 {
			hasReportedPool[clusterOf(o.Desired[0])] = true
		}
	}
	return lists.Filter(s.list, func(o *apply.Outcome) bool {
		if o.GroupKind != manifest.Cluster || !s.silent[o.Reference] {
			return true
		}
		return hasReportedPool[o.Reference] || !s.foreign(o, several)
	})
}

// losesData reports whether a Secret or ConfigMap may be deleted, or loses a key.
func losesData(o *apply.Outcome) bool {
	if !o.Changes() || len(o.Old) == 0 || !slices.Contains(kinds.DataHolders, o.GroupKind) {
		return false
	}
	if len(o.Desired) == 0 {
		return true
	}

	before, _ := kinds.DataKeys(o.Old[0])
	after, _ := kinds.DataKeys(o.Desired[0])
	return slices.ContainsFunc(before, func(key string) bool { return !slices.Contains(after, key) })
}

// foreign reports whether a Cluster that is not reported has no bearing on the scope: its
// class does not change, or it means another class of that name.
func (s *Scope) foreign(cluster *apply.Outcome, several bool) bool {
	if len(cluster.Desired) == 0 || model.ClassOf(cluster.Desired[0]).Name == "" {
		return false
	}
	class := model.ClassOf(cluster.Desired[0])
	_, contested := s.ambiguous[class]
	return several && contested || !s.affected[class]
}
