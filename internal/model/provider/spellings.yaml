# The kinds whose spelling `check` verifies, with every API version that they have had since v1alpha3.
# An older version that is missing here is reported as an error, so list a kind only if you know them all.
# If a typo is equally close to two kinds, the first one is suggested.
- group: cluster.x-k8s.io
  versions: [v1alpha3, v1alpha4, v1beta1, v1beta2]
  kinds: [Cluster, ClusterClass, Machine, MachineDeployment, MachineDrainRule, MachineHealthCheck, MachinePool,
    MachineSet]
- group: bootstrap.cluster.x-k8s.io
  versions: [v1alpha3, v1alpha4, v1beta1, v1beta2]
  kinds: [KubeadmConfig, KubeadmConfigTemplate, EKSConfig, EKSConfigTemplate, NodeadmConfig, NodeadmConfigTemplate]
- group: bootstrap.cluster.x-k8s.io
  versions: [v1alpha1, v1beta1, v1beta2]
  kinds: [RKE2Config, RKE2ConfigTemplate]
- group: bootstrap.cluster.x-k8s.io
  versions: [v1alpha3, v1beta1, v1beta2]
  kinds: [TalosConfig, TalosConfigTemplate]
- group: controlplane.cluster.x-k8s.io
  versions: [v1alpha3, v1alpha4, v1beta1, v1beta2]
  kinds: [KubeadmControlPlane, KubeadmControlPlaneTemplate, AWSManagedControlPlane, AWSManagedControlPlaneTemplate,
    ROSAControlPlane]
- group: controlplane.cluster.x-k8s.io
  versions: [v1alpha1, v1beta1, v1beta2]
  kinds: [RKE2ControlPlane, RKE2ControlPlaneTemplate]
- group: infrastructure.cluster.x-k8s.io
  versions: [v1alpha3, v1alpha4, v1beta1, v1beta2]
  kinds: [AWSCluster, AWSClusterTemplate, AWSMachine, AWSMachineTemplate, AWSMachinePool, AWSManagedCluster,
    AWSManagedClusterTemplate, AWSManagedMachinePool, ROSACluster, ROSAMachinePool, DockerCluster,
    DockerClusterTemplate, DockerMachine, DockerMachineTemplate, DockerMachinePool, DockerMachinePoolTemplate,
    DevCluster, DevClusterTemplate, DevMachine, DevMachineTemplate, DevMachinePool, DevMachinePoolTemplate,
    VSphereCluster, VSphereClusterTemplate, VSphereMachine, VSphereMachineTemplate, HetznerCluster,
    HetznerClusterTemplate, HCloudMachine, HCloudMachineTemplate, HetznerBareMetalMachine,
    HetznerBareMetalMachineTemplate]
- group: infrastructure.cluster.x-k8s.io
  versions: [v1alpha3, v1alpha4, v1beta1]
  kinds: [AzureCluster, AzureClusterTemplate, AzureMachine, AzureMachineTemplate, AzureMachinePool, AzureManagedCluster,
    AzureManagedControlPlane, AzureManagedMachinePool, GCPCluster, GCPClusterTemplate, GCPMachine, GCPMachineTemplate,
    GCPMachinePool, GCPManagedCluster, GCPManagedControlPlane, GCPManagedMachinePool, NutanixCluster,
    NutanixClusterTemplate, NutanixMachine, NutanixMachineTemplate]
- group: infrastructure.cluster.x-k8s.io
  versions: [v1alpha3, v1alpha4, v1alpha5, v1alpha6, v1alpha7, v1alpha8, v1beta1, v1beta2]
  kinds: [OpenStackCluster, OpenStackClusterTemplate, OpenStackMachine, OpenStackMachineTemplate, Metal3Cluster,
    Metal3ClusterTemplate, Metal3Machine, Metal3MachineTemplate, Metal3DataTemplate]
- group: vmware.infrastructure.cluster.x-k8s.io
  versions: [v1beta1, v1beta2]
  kinds: [VSphereCluster, VSphereClusterTemplate, VSphereMachine, VSphereMachineTemplate]
- group: hypershift.openshift.io
  versions: [v1alpha1, v1beta1]
  kinds: [HostedCluster, NodePool, HostedControlPlane]
