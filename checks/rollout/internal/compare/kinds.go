package compare

import (
	"slices"
	"strings"

	"github.com/agext/levenshtein"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// served are kinds that were ever served, with all their versions since v1alpha3.
// Providers that are not here are not judged.
var served = []struct{ group, versions, kinds string }{
	{ClusterGroup, "v1alpha3 v1alpha4 v1beta1 v1beta2", "Cluster ClusterClass Machine MachineDeployment MachineDrainRule MachineHealthCheck MachinePool MachineSet"},
	{"bootstrap." + ClusterGroup, "v1alpha3 v1alpha4 v1beta1 v1beta2", "KubeadmConfig KubeadmConfigTemplate EKSConfig EKSConfigTemplate NodeadmConfig NodeadmConfigTemplate"},
	{"bootstrap." + ClusterGroup, "v1alpha1 v1beta1 v1beta2", "RKE2Config RKE2ConfigTemplate"},
	{"bootstrap." + ClusterGroup, "v1alpha3 v1beta1", "TalosConfig TalosConfigTemplate"},
	{"controlplane." + ClusterGroup, "v1alpha3 v1alpha4 v1beta1 v1beta2", "KubeadmControlPlane KubeadmControlPlaneTemplate AWSManagedControlPlane AWSManagedControlPlaneTemplate ROSAControlPlane"},
	{"controlplane." + ClusterGroup, "v1alpha1 v1beta1 v1beta2", "RKE2ControlPlane RKE2ControlPlaneTemplate"},
	{"infrastructure." + ClusterGroup, "v1alpha3 v1alpha4 v1beta1 v1beta2", "AWSCluster AWSClusterTemplate AWSMachine AWSMachineTemplate AWSMachinePool AWSManagedCluster AWSManagedClusterTemplate AWSManagedMachinePool ROSACluster ROSAMachinePool " +
		"DockerCluster DockerClusterTemplate DockerMachine DockerMachineTemplate DockerMachinePool DockerMachinePoolTemplate DevCluster DevClusterTemplate DevMachine DevMachineTemplate DevMachinePool DevMachinePoolTemplate " +
		"VSphereCluster VSphereClusterTemplate VSphereMachine VSphereMachineTemplate HetznerCluster HetznerClusterTemplate HCloudMachine HCloudMachineTemplate HetznerBareMetalMachine HetznerBareMetalMachineTemplate"},
	{"infrastructure." + ClusterGroup, "v1alpha3 v1alpha4 v1beta1", "AzureCluster AzureClusterTemplate AzureMachine AzureMachineTemplate AzureMachinePool AzureManagedCluster AzureManagedControlPlane AzureManagedMachinePool " +
		"GCPCluster GCPClusterTemplate GCPMachine GCPMachineTemplate GCPMachinePool GCPManagedCluster GCPManagedControlPlane GCPManagedMachinePool NutanixCluster NutanixClusterTemplate NutanixMachine NutanixMachineTemplate"},
	{"infrastructure." + ClusterGroup, "v1alpha3 v1alpha4 v1alpha5 v1alpha6 v1alpha7 v1alpha8 v1beta1 v1beta2", "OpenStackCluster OpenStackClusterTemplate OpenStackMachine OpenStackMachineTemplate Metal3Cluster Metal3ClusterTemplate Metal3Machine Metal3MachineTemplate Metal3DataTemplate"},
	{"vmware.infrastructure." + ClusterGroup, "v1beta1 v1beta2", "VSphereCluster VSphereClusterTemplate VSphereMachine VSphereMachineTemplate"},
	{"hypershift.openshift.io", "v1alpha1 v1beta1", "HostedCluster NodePool HostedControlPlane"},
}

// roles end the kinds that any provider may have.
var roles = []string{"Cluster", "ClusterTemplate", "Machine", "MachineTemplate", "MachinePool", "MachinePoolTemplate", "ControlPlane", "ControlPlaneTemplate", "Config", "ConfigTemplate"}

// Meant is the type that an object has, or most likely should have: its kind or its group
// is close to a known one. Of all others nothing is known.
func Meant(gk model.GroupKind) (is model.GroupKind, versions string, known bool) {
	nearest := 3
	for _, s := range served {
		for _, kind := range strings.Fields(s.kinds) {
			distance := nearest
			switch {
			case kind == gk.Kind && s.group == gk.Group:
				return gk, s.versions, true
			case kind == gk.Kind && mistaken(gk.Group, s.group):
				distance = 0
			case s.group == gk.Group && !plausible(gk):
				distance = levenshtein.Distance(strings.ToLower(kind), strings.ToLower(gk.Kind), nil)
			}

			if distance < nearest {
				nearest = distance
				is = model.GroupKind{Group: s.group, Kind: kind}
				versions = s.versions
				known = true
			}
		}
	}
	return is, versions, known
}

// Misplaced reports whether objects belong to a kind that matters, although their group
// says otherwise.
func Misplaced(gk model.GroupKind) bool {
	is, _, known := Meant(gk)
	return known && is.Group != gk.Group
}

// plausible reports whether a kind is formed as those of any provider are.
func plausible(gk model.GroupKind) bool {
	ends := func(role string) bool { return strings.HasSuffix(gk.Kind, role) }
	return strings.HasSuffix(gk.Group, "."+ClusterGroup) && slices.ContainsFunc(roles, ends)
}

// mistaken reports whether a group stands for another one: it is missing, close, or of the
// same family. The API that Cluster API had before is another one.
func mistaken(group, meant string) bool {
	family := Reads(model.GroupKind{Group: group}) && strings.HasSuffix(meant, ClusterGroup)
	if family || strings.HasPrefix(meant, group) {
		return true
	}
	return group != "cluster.k8s.io" && levenshtein.Distance(group, meant, nil) <= 2
}
