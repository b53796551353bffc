package kinds

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// MayBeMachineKind reports whether a kind of that name can affect machines in some API group. It is for
// a template that computes its apiVersion. Bootstrap kinds cannot be recognized by name.
func MayBeMachineKind(kind string) bool {
	switch {
	case MaySelectMachineKind("", kind):
		return true
	case strings.HasSuffix(kind, "Machine"): // of an infrastructure provider
		return true
	}
	return slices.ContainsFunc(managers, func(m manager) bool { return m.role == Product && slices.Contains(m.kinds, kind) })
}

// HasMachineKinds reports whether any kind of an API group is machine-related.
func HasMachineKinds(group string) bool {
	return IsMachineAPIGroup(group) || slices.ContainsFunc(managers, func(m manager) bool { return m.role == Product && m.group == group })
}

// providerGroupPrefixes also match providers whose API groups are not below Cluster API's.
var providerGroupPrefixes = []string{"infrastructure.", "bootstrap.", "controlplane.", AgentProvider}

// LooksLikePart reports whether a kind has a name that only providers use. The readers of the input
// keep such objects even before they have seen a reference to one.
func LooksLikePart(gk model.GroupKind) bool {
	if strings.HasSuffix(gk.Kind, "MachineTemplate") {
		return true
	}

	ofProvider := slices.ContainsFunc(providerGroupPrefixes, func(prefix string) bool { return strings.HasPrefix(gk.Group, prefix) })
	return ofProvider && RoleOfPart(gk) != Unclassified // the kind's name shows a role
}

// MayBePart is a wider test than LooksLikePart. It is also true for kinds such as an add-on's CephCluster.
func MayBePart(gk model.GroupKind) bool {
	suffixes := []string{"Cluster", "ControlPlane", "MachinePool", "ClusterTemplate", "ControlPlaneTemplate", "MachinePoolTemplate", "ConfigTemplate", "BootstrapTemplate"}
	for _, suffix := range suffixes {
		if gk.Kind != suffix && strings.HasSuffix(gk.Kind, suffix) {
			return true
		}
	}
	return LooksLikePart(gk)
}
