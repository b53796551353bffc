# What each provider's controller writes for a working pool of three machines. The type settledPool
# describes the keys. A condition is True, unless it is written as Type=Reason.

# kubernetes-sigs/cluster-api-provider-aws: exp/controllers, controlplane, pkg/cloud/services/eks
- kind: AWSMachinePool
  apiVersion: v1beta2
  hasMachines: true
  version: v1.33.5
  kubelet: v1.33.4-eks-0a1b2c3
  conditions: [Ready, ASGReady, LaunchTemplateReady]
- kind: AWSManagedMachinePool
  apiVersion: v1beta2
  version: v1.33.0
  kubelet: v1.33.5-eks-0a1b2c3
  conditions: [Ready, EKSNodegroupReady, IAMNodegroupRolesReady]
- kind: ROSAMachinePool
  apiVersion: v1beta2
  kubelet: v1.33.5
  spec: {version: 4.20.3}
  conditions: [Ready, RosaMachinePoolReady, RosaMachinePoolUpgrading=upgraded]
- kind: AWSManagedControlPlane
  apiVersion: v1beta2
  version: v1.33.0
  status: {ready: true, initialized: true, version: "1.33"}
  conditions: [Ready, EKSControlPlaneReady, EKSAddonsConfigured, EKSControlPlaneCreating=created, EKSControlPlaneUpdating=updated]
- kind: ROSAControlPlane
  apiVersion: v1beta2
  version: 4.20.3
  status: {ready: true, initialized: true, version: 4.20.3}
  conditions: [ROSAControlPlaneReady, ROSAControlPlaneValid, ROSAControlPlaneUpgrading=upgraded]

# kubernetes-sigs/cluster-api-provider-azure: azure/scope, controllers. AKS follows an upgrade channel.
- kind: AzureMachinePool
  apiVersion: v1beta1
  hasMachines: true
  version: v1.33.5
  kubelet: v1.33.5
  status: {provisioningState: Succeeded}
  conditions: [Ready, ScaleSetRunning, ScaleSetModelUpdated, ScaleSetDesiredReplicas]
- {kind: AzureManagedMachinePool, apiVersion: v1beta1, version: v1.32.3, kubelet: v1.33.5, conditions: [Ready, AgentPoolsReady]}
- {kind: AzureASOManagedMachinePool, apiVersion: v1beta1, version: v1.33.2, kubelet: v1.33.5}
- kind: AzureManagedControlPlane
  apiVersion: v1beta1
  version: v1.32.3
  status: {ready: true, initialized: true, version: v1.32.3, autoUpgradeVersion: v1.33.5}
  conditions: [Ready, ManagedClusterRunning]
- {kind: AzureASOManagedControlPlane, apiVersion: v1beta1, version: v1.33.2, status: {ready: true, initialized: true, version: v1.33.5}}

# kubernetes-sigs/cluster-api-provider-gcp: cloud/services/container, exp/controllers. GKE autoscales by default.
- {kind: GCPMachinePool, apiVersion: v1beta1, version: v1.33.5, kubelet: v1.33.5, conditions: [Ready]}
- kind: GCPManagedMachinePool
  apiVersion: v1beta1
  kubelet: v1.33.5-gke.1200
  staleReplicas: 1
  spec: {scaling: {minCount: 1, maxCount: 9}}
  conditions: [Ready, GKEMachinePoolReady, GKEMachinePoolCreating=GKEMachinePoolCreated, GKEMachinePoolUpdating=GKEMachinePoolUpdated]
- kind: GCPManagedControlPlane
  apiVersion: v1beta1
  status: {ready: true, initialized: true, version: 1.33.5, currentVersion: 1.33.5}
  conditions: [Ready, GKEControlPlaneReady, GKEControlPlaneCreating=GKEControlPlaneCreated, GKEControlPlaneUpdating=GKEControlPlaneUpdated]

# oracle/cluster-api-provider-oci: controllers, exp/controllers, cloud/scope
- {kind: OCIMachinePool, apiVersion: v1beta2, hasMachines: true, version: v1.33.5, kubelet: v1.33.5, conditions: [InstancePoolReady, LaunchTemplateReady]}
- kind: OCIManagedMachinePool
  apiVersion: v1beta2
  hasMachines: true
  version: v1.32.1
  kubelet: v1.33.1
  staleReplicas: 5
  annotations: {cluster.x-k8s.io/replicas-managed-by: external-autoscaler}
  spec: {version: v1.33.1}
  status: {nodepoolLifecycleState: ACTIVE}
  conditions: [NodePoolReady]
- {kind: OCIVirtualMachinePool, apiVersion: v1beta2, version: v1.33.1, kubelet: v1.33.1, status: {nodepoolLifecycleState: ACTIVE}, conditions: [VirtualNodePoolReady]}
- {kind: OCIManagedControlPlane, apiVersion: v1beta2, version: v1.33.1, status: {ready: true, initialized: true, version: v1.33.1}, conditions: [Ready, ControlPlaneReady]}

# kubernetes-sigs/cluster-api: test/infrastructure/docker
- {kind: DevMachinePool, apiVersion: v1beta2, hasMachines: true, version: v1.33.5, kubelet: v1.33.5, conditions: [Ready, ReplicasReady]}

# These have only the fields of Cluster API's contract.
- {kind: DockerMachinePool, apiVersion: v1beta2, hasMachines: true, version: v1.33.5, kubelet: v1.33.5, conditions: [Ready]}
- {kind: TerraformMachinePool, apiVersion: v1alpha1, version: v1.33.5+rke2r1, kubelet: v1.33.5+rke2r1, status: {initialization: {provisioned: true}}, conditions: [Ready]}

# k0sproject/k0smotron: internal/controller/controlplane. By default, the machines run no kubelet.
- kind: K0sControlPlane
  apiVersion: v1beta2
  hasMachines: true
  version: v1.33.4+k0s.0
  spec: {replicas: 3, k0sConfigSpec: {}}
  status: {version: v1.33.4+k0s.0, replicas: 3, readyReplicas: 0, availableReplicas: 0, upToDateReplicas: 3,
    externalManagedControlPlane: true, initialization: {controlPlaneInitialized: true}}
  conditions: [Available, ScalingUp=NotScalingUp, ScalingDown=NotScalingDown]
- kind: K0smotronControlPlane
  apiVersion: v1beta2
  version: v1.33.4-k0s.0
  spec: {replicas: 3}
  status:
    <<: &counters {replicas: 3, readyReplicas: 3, availableReplicas: 3, upToDateReplicas: 3, initialization: {controlPlaneInitialized: true}}
    version: v1.33.4+k0s.0
    externalManagedControlPlane: true
  conditions: [Available]

# k3s-io/cluster-api-k3s: controlplane/controllers
- kind: KThreesControlPlane
  apiVersion: v1beta2
  hasMachines: true
  version: v1.33.5+k3s1
  kubelet: v1.33.5+k3s1
  spec: {replicas: 3}
  status: {ready: true, initialized: true, version: v1.33.5+k3s1, replicas: 3, readyReplicas: 3, updatedReplicas: 3}
  conditions: [Ready, Available, CertificatesAvailable, TokenAvailable, MachinesReady, Resized]

# clastix/cluster-api-control-plane-provider-kamaji: controllers
- kind: KamajiControlPlane
  apiVersion: v1alpha2
  version: 1.33.5
  spec: {replicas: 3}
  status: {<<: *counters, ready: true, version: v1.33.5}
  conditions: [Available, TenantControlPlaneCreated, KamajiControlPlaneIsInitialized, KamajiControlPlaneIsReady, KubeadmResourcesCreated]

# rancher/cluster-api-provider-rke2: controlplane/internal/controllers
- kind: RKE2ControlPlane
  apiVersion: v1beta2
  hasMachines: true
  version: v1.33.5+rke2r1
  kubelet: v1.33.5+rke2r1
  spec: {replicas: 3}
  status: {<<: *counters, version: v1.33.5+rke2r1}
  conditions: [Available, MachinesReady, MachinesUpToDate, RollingOut=NotRollingOut]

# siderolabs/cluster-api-control-plane-provider-talos: controllers. talosctl has upgraded the kubelets.
- kind: TalosControlPlane
  apiVersion: v1alpha3
  hasMachines: true
  version: v1.32.3
  kubelet: v1.33.5
  spec: {replicas: 3}
  status: {ready: true, initialized: true, bootstrapped: true, version: v1.32.3, replicas: 3, readyReplicas: 3}
  conditions: [Ready, Available, EtcdClusterHealthyCondition, ControlPlaneComponentsHealthy, MachinesBootstrapped, MachinesCreated, MachinesReady, Resized]
