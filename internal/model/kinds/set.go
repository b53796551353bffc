package kinds

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Set says which kinds matter in one run. Its items are the entries of the setting machineKinds, so the empty Set
// knows the built-in kinds.
//
// Its methods call two groups of kinds those of other managers: the NodeManager kinds, such as Karpenter's, and the
// entries. No rule predicts their rollouts, so the gate compares their objects field by field wherever it finds them.
type Set []Link

// Key identifies the set in the key of a cache.
func (s Set) Key() string {
	return strings.Join(lists.SortedUnique(lists.Map(s, func(l Link) string { return l.Kind + "." + l.Group })), ",")
}

// Declares reports whether the setting machineKinds decides the role of a kind.
func (s Set) Declares(gk model.GroupKind) bool {
	return AnyHasKind(s, gk) && !IsMachineAPIGroup(gk.Group)
}

// RoleOf classifies a kind. A declared kind is a Product, since a controller creates machines from it.
func (s Set) RoleOf(gk model.GroupKind) Role {
	if s.Declares(gk) {
		return Product
	}
	return RoleOf(gk)
}

// IsOfOtherManager reports whether a kind is a NodeManager kind, or a declared one.
func (s Set) IsOfOtherManager(gk model.GroupKind) bool {
	return RoleOf(gk) == NodeManager || s.Declares(gk)
}

// MayHaveOtherKinds reports whether IsOfOtherManager may be true for a kind of an API group.
func (s Set) MayHaveOtherKinds(group string) bool {
	isDeclared := slices.ContainsFunc(s, func(l Link) bool { return matchesOrEmpty(l.Group, group) })
	return isDeclared || slices.ContainsFunc(managers, func(m manager) bool { return m.role == NodeManager && m.hasGroup(group) })
}

// Matters reports whether objects of a kind can create or replace nodes by themselves, whoever manages the nodes.
func (s Set) Matters(gk model.GroupKind) bool {
	role := s.RoleOf(gk)
	return role != Unrelated && role != Auxiliary
}

// ShapesMachines reports whether an object defines what machines are made of; see MachineRelated.
func (s Set) ShapesMachines(o *model.Object) bool {
	if RoleOf(o.GroupKind()) == Auxiliary {
		return false
	}
	return MachineRelated(o) || AnyHasKind(s, o.GroupKind())
}

// distinctiveKinds are NodeManager kinds whose names show their API group. Karpenter's NodePool and OpenShift's
// MachineSet are not, and MayBeMachineKind covers them.
var distinctiveKinds = []Link{
	{Group: "karpenter.k8s.aws", Kind: "EC2NodeClass"},
	{Group: "karpenter.k8s.gcp", Kind: "GCENodeClass"},
	{Group: "karpenter.azure.com", Kind: "AKSNodeClass"},
	{Group: wellknown.MachineConfigGroup, Kind: "MachineConfig"},
	{Group: wellknown.MachineConfigGroup, Kind: "MachineConfigPool"},
	{Group: wellknown.MachineConfigGroup, Kind: "KubeletConfig"},
	{Group: wellknown.MachineConfigGroup, Kind: "ContainerRuntimeConfig"},
	{Group: clusterCurator.Group, Kind: clusterCurator.Kind},
	{Group: ClusterVersion.Group, Kind: ClusterVersion.Kind},
	{Group: PerformanceProfile.Group, Kind: PerformanceProfile.Kind},
	{Group: ControlPlaneMachineSet.Group, Kind: ControlPlaneMachineSet.Kind},
}

// OtherManagerKind is IsOfOtherManager for a kind whose API group may be unknown, as in the target of a patch. It
// then goes by the name, and fills in the group.
func (s Set) OtherManagerKind(group, kind string) (gk model.GroupKind, found bool) {
	if group != "" {
		gk = model.GroupKind{Group: group, Kind: kind}
		return gk, s.IsOfOtherManager(gk)
	}
	for _, known := range slices.Concat(s, distinctiveKinds) {
		if kind != "" && known.Kind == kind {
			return model.GroupKind{Group: known.Group, Kind: kind}, true
		}
	}
	return model.GroupKind{}, false
}
