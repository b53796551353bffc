// Package capacity counts the hosts and the addresses of IP pools that machines can take.
package capacity

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// NoteID is the ID of the "not evaluated" note that is reported if these objects cannot be read.
const NoteID = "capacity"

// The kinds that are counted.
var (
	BareMetalHostKind   = model.GroupKind{Group: wellknown.Metal3Group, Kind: "BareMetalHost"}
	HardwareKind        = model.GroupKind{Group: "tinkerbell.org", Kind: "Hardware"}
	HetznerHostKind     = model.GroupKind{Group: wellknown.InfrastructureGroup, Kind: "HetznerBareMetalHost"}
	Metal3PoolKind      = model.GroupKind{Group: wellknown.Metal3IPAMGroup, Kind: "IPPool"}
	InClusterIPPoolKind = model.GroupKind{Group: "ipam.cluster.x-k8s.io", Kind: "InClusterIPPool"}
	GlobalPoolKind      = model.GroupKind{Group: "ipam.cluster.x-k8s.io", Kind: "GlobalInClusterIPPool"}
)

// The same kinds, by what a machine takes from them.
var (
	HostKinds    = []model.GroupKind{BareMetalHostKind, HardwareKind, HetznerHostKind}
	AddressKinds = []model.GroupKind{Metal3PoolKind, InClusterIPPoolKind, GlobalPoolKind}
)

// IsCountedKind reports whether objects of a kind are hosts or IP pools.
func IsCountedKind(gk model.GroupKind) bool {
	return slices.Contains(HostKinds, gk) || slices.Contains(AddressKinds, gk)
}
