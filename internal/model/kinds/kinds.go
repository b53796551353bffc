// Package kinds classifies objects by how they relate to machines. All other packages use it, so that
// reading, rendering and the gate agree.
package kinds

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// Role says how the objects of a kind relate to machines.
type Role int

// The roles.
const (
	// Unrelated kinds have no bearing on machines.
	Unrelated Role = iota
	// Cluster is a Cluster or a HostedCluster.
	Cluster
	// Class is a ClusterClass.
	Class
	// ControlPlane may be hosted, and then has no machines of its own.
	ControlPlane
	// Pool is a MachineDeployment, MachinePool or NodePool.
	Pool
	// Machine is a Machine or MachineSet, which a pool normally creates.
	Machine
	// Template is what machines or clusters are created from.
	Template
	// BootstrapConfig holds the data that a machine boots with.
	BootstrapConfig
	// InfrastructureCluster is the network and load balancer of a Cluster.
	InfrastructureCluster
	// InfrastructurePool is the group of instances behind a MachinePool.
	InfrastructurePool
	// Auxiliary kinds serve clusters without describing their machines, as a MachineHealthCheck does.
	Auxiliary
	// Unclassified is any other kind of Cluster API, a provider or HyperShift.
	Unclassified
	// Product kinds belong to a product such as Rancher, which turns them into Cluster API objects.
	Product
	// NodeManager kinds manage nodes without Cluster API, as Karpenter's do.
	NodeManager
)

// RoleOf classifies a kind. A provider's kinds are recognized by their suffixes, which Cluster API's
// contracts prescribe.
func RoleOf(gk model.GroupKind) Role {
	if !IsMachineAPIGroup(gk.Group) {
		return managerRole(gk)
	}
	if role, listed := coreRoles[gk]; listed {
		return role
	}
	if Purpose(gk) != "" { // It is an auxiliary kind.
		return Auxiliary
	}
	return RoleOfPart(gk)
}

// RoleOfPart classifies a kind by its name, in any API group. Use it for a kind that is known to be a
// provider's, for example because an infrastructureRef names it.
func RoleOfPart(gk model.GroupKind) Role {
	switch role, listed := coreRoles[gk]; {
	case listed:
		return role
	case strings.HasSuffix(gk.Kind, "Template"):
		return Template
	case NamedLikeControlPlane(gk.Kind):
		return ControlPlane
	case strings.HasSuffix(gk.Kind, "MachinePool"):
		return InfrastructurePool
	case strings.HasSuffix(gk.Kind, "Cluster"):
		return InfrastructureCluster
	case strings.HasPrefix(gk.Group, "bootstrap."):
		return BootstrapConfig
	}
	return Unclassified
}

// NamedLikeControlPlane reports whether a kind has the suffix of a control plane. Unrelated kinds, such
// as ServiceMeshControlPlane, have it too, so ask RoleOf about an arbitrary object.
func NamedLikeControlPlane(kind string) bool { return strings.HasSuffix(kind, "ControlPlane") }

var coreRoles = map[model.GroupKind]Role{
	{Group: wellknown.ClusterAPIGroup, Kind: "Cluster"}:              Cluster,
	{Group: wellknown.ClusterAPIGroup, Kind: "ClusterClass"}:         Class,
	{Group: wellknown.ClusterAPIGroup, Kind: "MachineDeployment"}:    Pool,
	{Group: wellknown.ClusterAPIGroup, Kind: "MachinePool"}:          Pool,
	{Group: "exp." + wellknown.ClusterAPIGroup, Kind: "MachinePool"}: Pool,
	{Group: wellknown.ClusterAPIGroup, Kind: "MachineSet"}:           Machine,
	{Group: wellknown.ClusterAPIGroup, Kind: "Machine"}:              Machine,
	{Group: wellknown.HyperShiftGroup, Kind: "HostedCluster"}:        Cluster,
	{Group: wellknown.HyperShiftGroup, Kind: "NodePool"}:             Pool,
}

// IsMachineAPIGroup reports whether a group is HyperShift's, Cluster API's or a provider's.
func IsMachineAPIGroup(group string) bool {
	return group == wellknown.ClusterAPIGroup || group == wellknown.HyperShiftGroup || strings.HasSuffix(group, "."+wellknown.ClusterAPIGroup)
}

// DescribesMachines is IsMachineAPIGroup without the groups that have only auxiliary kinds, such as
// addons.cluster.x-k8s.io. It looks only at the group.
func DescribesMachines(gk model.GroupKind) bool {
	return IsMachineAPIGroup(gk.Group) && auxiliaryGroups[gk.Group] == ""
}

// IsTemplate reports whether machines or clusters are created from objects of the kind.
func IsTemplate(gk model.GroupKind) bool { return RoleOf(gk) == Template }

// HasVerdict reports whether reports say for objects of the kind whether they roll. That is so for
// pools, control planes and clusters.
func HasVerdict(gk model.GroupKind) bool {
	return slices.Contains([]Role{Cluster, ControlPlane, Pool}, RoleOf(gk))
}

// OwnsMachines reports whether Machines are deleted with an object of the kind.
func OwnsMachines(gk model.GroupKind) bool { return HasVerdict(gk) || RoleOf(gk) == Machine }

// MachineRelated reports whether an object can affect machines, by its kind or by the manifests that it
// embeds. It looks at the object alone, so it misses a ConfigMap that matters because a pool refers to it.
//
//	                      MachineRelated  ShapesMachines
//	MachineDeployment     yes             yes
//	Rancher's Cluster     yes             yes
//	MachineHealthCheck    yes             no
//	Karpenter's NodePool  no              only if it is in machineKinds
func MachineRelated(o *model.Object) bool {
	return IsMachineAPIGroup(o.Group()) || RoleOf(o.GroupKind()) == Product || EmbedsMachineManifest(o)
}

// MaySelectMachineKind reports whether a selector, such as a patch's target, may match a kind that
// describes machines. The group or the kind may be empty.
func MaySelectMachineKind(group, kind string) bool {
	if group != "" {
		return DescribesMachines(model.GroupKind{Group: group})
	}
	for _, candidate := range []string{wellknown.ClusterAPIGroup, wellknown.HyperShiftGroup} {
		switch RoleOf(model.GroupKind{Group: candidate, Kind: kind}) {
		case Unclassified, Auxiliary: // try the next group
		default:
			return true
		}
	}
	return false
}
