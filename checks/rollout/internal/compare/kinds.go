package compare

import (
	"slices"
	"strings"

	"github.com/agext/levenshtein"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// knownKinds lists kinds with all the versions that they have had since v1alpha3. It is used to detect
// typos, so other providers are not checked.
var knownKinds = []struct{ group, versions, kinds string }{
	{wellknown.ClusterAPIGroup, "v1alpha3 v1alpha4 v1beta1 v1beta2", "Cluster ClusterClass Machine MachineDeployment MachineDrainRule MachineHealthCheck MachinePool MachineSet"},
	{wellknown.BootstrapGroup, "v1alpha3 v1alpha4 v1beta1 v1beta2", "KubeadmConfig KubeadmConfigTemplate EKSConfig EKSConfigTemplate NodeadmConfig NodeadmConfigTemplate"},
	{wellknown.BootstrapGroup, "v1alpha1 v1beta1 v1beta2", "RKE2Config RKE2ConfigTemplate"},
	{wellknown.BootstrapGroup, "v1alpha3 v1beta1", "TalosConfig TalosConfigTemplate"},
	{wellknown.ControlPlaneGroup, "v1alpha3 v1alpha4 v1beta1 v1beta2", "KubeadmControlPlane KubeadmControlPlaneTemplate AWSManagedControlPlane AWSManagedControlPlaneTemplate ROSAControlPlane"},
	{wellknown.ControlPlaneGroup, "v1alpha1 v1beta1 v1beta2", "RKE2ControlPlane RKE2ControlPlaneTemplate"},
	{wellknown.InfrastructureGroup, "v1alpha3 v1alpha4 v1beta1 v1beta2", "AWSCluster AWSClusterTemplate AWSMachine AWSMachineTemplate AWSMachinePool AWSManagedCluster AWSManagedClusterTemplate AWSManagedMachinePool ROSACluster ROSAMachinePool " +
		"DockerCluster DockerClusterTemplate DockerMachine DockerMachineTemplate DockerMachinePool DockerMachinePoolTemplate DevCluster DevClusterTemplate DevMachine DevMachineTemplate DevMachinePool DevMachinePoolTemplate " +
		"VSphereCluster VSphereClusterTemplate VSphereMachine VSphereMachineTemplate HetznerCluster HetznerClusterTemplate HCloudMachine HCloudMachineTemplate HetznerBareMetalMachine HetznerBareMetalMachineTemplate"},
	{wellknown.InfrastructureGroup, "v1alpha3 v1alpha4 v1beta1", "AzureCluster AzureClusterTemplate AzureMachine AzureMachineTemplate AzureMachinePool AzureManagedCluster AzureManagedControlPlane AzureManagedMachinePool " +
		"GCPCluster GCPClusterTemplate GCPMachine GCPMachineTemplate GCPMachinePool GCPManagedCluster GCPManagedControlPlane GCPManagedMachinePool NutanixCluster NutanixClusterTemplate NutanixMachine NutanixMachineTemplate"},
	{wellknown.InfrastructureGroup, "v1alpha3 v1alpha4 v1alpha5 v1alpha6 v1alpha7 v1alpha8 v1beta1 v1beta2", "OpenStackCluster OpenStackClusterTemplate OpenStackMachine OpenStackMachineTemplate Metal3Cluster Metal3ClusterTemplate Metal3Machine Metal3MachineTemplate Metal3DataTemplate"},
	{"vmware.infrastructure." + wellknown.ClusterAPIGroup, "v1beta1 v1beta2", "VSphereCluster VSphereClusterTemplate VSphereMachine VSphereMachineTemplate"},
	{wellknown.HyperShiftGroup, "v1alpha1 v1beta1", "HostedCluster NodePool HostedControlPlane"},
}

var providerKindSuffixes = []string{"Cluster", "ClusterTemplate", "Machine", "MachineTemplate", "MachinePool", "MachinePoolTemplate", "ControlPlane", "ControlPlaneTemplate", "Config", "ConfigTemplate"}

// ClosestKnownKind returns gk if it is a known kind, or else the known kind that it probably misspells,
// with that kind's API versions.
func ClosestKnownKind(gk model.GroupKind) (closest model.GroupKind, versions string, known bool) {
	lowestDistance := 3 // a match must have a lower edit distance
	for _, s := range knownKinds {
		for _, kind := range strings.Fields(s.kinds) {
			distance := lowestDistance
			switch {
			case kind == gk.Kind && s.group == gk.Group:
				return gk, s.versions, true
			case kind == gk.Kind && isMistakenGroup(gk.Group, s.group):
				distance = 0
			case s.group == gk.Group && !looksLikeProviderKind(gk):
				distance = levenshtein.Distance(strings.ToLower(kind), strings.ToLower(gk.Kind), nil)
			}

			if distance < lowestDistance {
				lowestDistance = distance
				closest = model.GroupKind{Group: s.group, Kind: kind}
				versions = s.versions
				known = true
			}
		}
	}
	return closest, versions, known
}

// HasWrongGroup reports whether a kind has the name of a known kind, but the wrong API group.
func HasWrongGroup(gk model.GroupKind) bool {
	closest, _, known := ClosestKnownKind(gk)
	return known && closest.Group != gk.Group
}

func looksLikeProviderKind(gk model.GroupKind) bool {
	hasSuffix := func(suffix string) bool { return strings.HasSuffix(gk.Kind, suffix) }
	return strings.HasSuffix(gk.Group, "."+wellknown.ClusterAPIGroup) && slices.ContainsFunc(providerKindSuffixes, hasSuffix)
}

// isMistakenGroup reports whether group is probably a mistake for meant: empty, cut short, misspelled,
// or another group of Cluster API. cluster.k8s.io, the project's former API, is no mistake.
func isMistakenGroup(group, meant string) bool {
	bothOfClusterAPI := IsRelevantKind(model.GroupKind{Group: group}) && strings.HasSuffix(meant, wellknown.ClusterAPIGroup)
	if bothOfClusterAPI || strings.HasPrefix(meant, group) {
		return true
	}
	return group != "cluster.k8s.io" && levenshtein.Distance(group, meant, nil) <= 2
}
