# What each provider's controller writes for a working pool of three machines. The type settledPool
# describes the keys. A condition is written as "Type Status Reason Severity", or as "Type" if it is True.

# kubernetes-sigs/cluster-api-provider-aws at 2cf09d785: exp/controllers, controlplane, pkg/cloud/services
- kind: AWSMachinePool
  <<: &autoScalingGroup
    apiVersion: v1beta2
    providerID: &ec2 aws:///eu-west-1a/i-
    version: v1.33.5
    kubelet: v1.33.4-eks-0a1b2c3
    conditions: [Ready, ASGReady, LaunchTemplateReady]
- kind: AWSMachinePool
  variant: with the feature gate MachinePoolMachines
  <<: *autoScalingGroup
  hasMachines: true
  status: {infrastructureMachineKind: AWSMachine}
- kind: AWSManagedMachinePool
  apiVersion: v1beta2
  providerID: *ec2
  version: v1.33.0
  kubelet: v1.33.5-eks-0a1b2c3
  conditions: [Ready, EKSNodegroupReady, IAMNodegroupRolesReady, Paused False NotPaused]
- kind: ROSAMachinePool
  apiVersion: v1beta2
  providerID: *ec2
  kubelet: v1.33.5
  spec: {version: 4.20.3}
  status: {id: web, availableUpgrades: [4.20.4]}
  conditions: [Ready, RosaMachinePoolReady, RosaMachinePoolUpgrading False upgraded Info, Paused False NotPaused]
- kind: AWSManagedControlPlane
  <<: &eks
    apiVersion: v1beta2
    version: v1.33.0
    status: {ready: true, initialized: true, externalManagedControlPlane: true, version: "1.33"}
  conditions: [Ready, VpcReady, SubnetsReady, IAMControlPlaneRolesReady, IAMAuthenticatorConfigured, EKSControlPlaneReady,
    EKSAddonsConfigured, EKSIdentityProviderConfigured, EKSControlPlaneCreating False created Info,
    EKSControlPlaneUpdating False updated Info, Paused False NotPaused]
- kind: AWSManagedControlPlane
  variant: after its bastion was disabled
  <<: *eks
  conditions: [Ready, EKSControlPlaneReady, BastionHostReady False Deleted Info]
- kind: ROSAControlPlane
  apiVersion: v1beta2
  version: 4.20.3
  status: {ready: true, initialized: true, externalManagedControlPlane: true, version: 4.20.3, availableUpgrades: [4.20.4]}
  conditions: [ROSAControlPlaneReady, ROSAControlPlaneValid, ROSAControlPlaneUpgrading False upgraded Info, Paused False NotPaused]

# kubernetes-sigs/cluster-api-provider-azure at 69ec3a40a: azure/scope, controllers. AKS follows an upgrade channel.
- kind: AzureMachinePool
  apiVersion: v1beta1
  providerID: &scaleSet azure:///subscriptions/0/resourceGroups/shop/providers/Microsoft.Compute/virtualMachineScaleSets/web/virtualMachines/
  hasMachines: true
  version: v1.33.5
  kubelet: v1.33.5
  status: {provisioningState: Succeeded, infrastructureMachineKind: AzureMachinePoolMachine}
  conditions: [Ready, ScaleSetRunning, ScaleSetModelUpdated, ScaleSetDesiredReplicas]
- {kind: AzureManagedMachinePool, apiVersion: v1beta1, providerID: *scaleSet, version: v1.32.3, kubelet: v1.33.5, conditions: [Ready, AgentPoolsReady]}
- {kind: AzureASOManagedMachinePool, apiVersion: v1beta1, providerID: *scaleSet, version: v1.33.2, kubelet: v1.33.5}
- kind: AzureManagedControlPlane
  apiVersion: v1beta1
  version: v1.32.3
  status: {ready: true, initialized: true, version: v1.32.3, autoUpgradeVersion: v1.33.5}
  conditions: [Ready, ManagedClusterRunning]
- {kind: AzureASOManagedControlPlane, apiVersion: v1beta1, version: v1.33.2, status: {ready: true, initialized: true, version: v1.33.5}}

# kubernetes-sigs/cluster-api-provider-gcp at 5e0bb3b2: cloud/services/container, exp/controllers. GKE autoscales by default.
- kind: GCPMachinePool
  apiVersion: v1beta1
  providerID: &gce gce://shop/europe-west1-b/
  version: v1.33.5
  kubelet: v1.33.5
  conditions: [Ready, ManagedInstanceGroupReady, InstanceTemplateReady]
- kind: GCPManagedMachinePool
  <<: &gke
    apiVersion: v1beta1
    providerID: *gce
    kubelet: v1.33.5-gke.1200
    staleReplicas: 1
    spec: {scaling: {minCount: 1, maxCount: 9}}
    conditions: [Ready, GKEMachinePoolReady, GKEMachinePoolCreating False GKEMachinePoolCreated Info,
      GKEMachinePoolUpdating False GKEMachinePoolUpdated Info]
  status: {infrastructureMachineKind: GCPManagedMachinePool} # The provider creates no machines of this kind.
- {kind: GCPManagedMachinePool, variant: before v1.11, <<: *gke}
- kind: GCPManagedControlPlane
  apiVersion: v1beta1
  status: {ready: true, initialized: true, version: 1.33.5, currentVersion: 1.33.5}
  conditions: [Ready, GKEControlPlaneReady, GKEControlPlaneCreating False GKEControlPlaneCreated Info,
    GKEControlPlaneUpdating False GKEControlPlaneUpdated Info]

# oracle/cluster-api-provider-oci at f917d3c5: controllers, exp/controllers, cloud/scope
- kind: OCIMachinePool
  apiVersion: v1beta2
  providerID: oci://ocid1.instance.oc1.phx.
  hasMachines: true
  version: v1.33.5
  kubelet: v1.33.5
  status: {infrastructureMachineKind: OCIMachinePoolMachine}
  conditions: [InstancePoolReady, LaunchTemplateReady]
- kind: OCIManagedMachinePool
  apiVersion: v1beta2
  providerID: ocid1.instance.oc1.phx.
  hasMachines: true
  version: v1.32.1
  kubelet: v1.33.1
  staleReplicas: 5
  annotations: {cluster.x-k8s.io/replicas-managed-by: external-autoscaler}
  spec: {version: v1.33.1}
  status: &oke {nodepoolLifecycleState: ACTIVE, infrastructureMachineKind: OCIMachinePoolMachine}
  conditions: [NodePoolReady]
- kind: OCIVirtualMachinePool
  apiVersion: v1beta2
  providerID: ocid1.virtualnode.oc1.phx.
  hasMachines: true
  version: v1.33.1
  kubelet: v1.33.1
  status: *oke
  conditions: [VirtualNodePoolReady]
- {kind: OCIManagedControlPlane, apiVersion: v1beta2, version: v1.33.1, status: {ready: true, initialized: true, version: v1.33.1}, conditions: [Ready, ControlPlaneReady]}

# kubernetes-sigs/cluster-api at ae7ff047db: test/infrastructure/docker. The controller of DockerMachinePool is from 95b822bd0a.
- kind: DevMachinePool
  <<: &containers {apiVersion: v1beta2, providerID: "docker:////shop-", hasMachines: true, version: v1.33.5, kubelet: v1.33.5}
  spec: {providerID: "dev:////shop-dmp-web", backend: {docker: {}}}
  status: {infrastructureMachineKind: DevMachine}
  conditions: [Ready, ReplicasReady]
- kind: DockerMachinePool
  <<: *containers
  spec: {providerID: "docker:////shop-dmp-web"}
  status:
    infrastructureMachineKind: DockerMachine
    deprecated:
      v1beta1:
        conditions:
        - {type: Ready, status: "True", lastTransitionTime: "2020-01-01T00:00:00Z"}
        - {type: ReplicasReady, status: "True", lastTransitionTime: "2020-01-01T00:00:00Z"}

# captf-io/cluster-api-provider-terraform at 16ca67d371: api/v1alpha1, internal/controllers/terraformmachinepool.
# The Terraform module chooses the provider IDs.
- kind: TerraformMachinePool
  <<: &terraform
    apiVersion: v1alpha1
    providerID: *ec2
    version: v1.33.5+rke2r1
    kubelet: v1.33.5+rke2r1
    status:
      initialization: {provisioned: true}
      instances:
      - {providerID: "aws:///eu-west-1a/i-web-a", state: running}
      - {providerID: "aws:///eu-west-1a/i-web-b", state: running}
      - {providerID: "aws:///eu-west-1a/i-web-c", state: running}
  conditions: [Ready, DependenciesReady, IdentityAllowed, CredentialsMirrored, RunnerRBACReady, ApplyJobSucceeded, StateReadable,
    OutputsValid, InfrastructureHealthy, DriftJobSucceeded, DriftDetected False NoDrift, AutoscalingActive False AutoscalingDisabled,
    Paused False NotPaused, Deleting False NotDeleting]
- kind: TerraformMachinePool
  variant: before its first drift check
  <<: *terraform
  conditions: [Ready, ApplyJobSucceeded, InfrastructureHealthy, DriftJobSucceeded Unknown DriftNotChecked, DriftDetected Unknown DriftNotChecked]

# k0sproject/k0smotron at 3897bbe6: internal/controller/controlplane. By default, the machines run no kubelet.
- kind: K0sControlPlane
  <<: &k0s
    apiVersion: v1beta2
    providerID: *ec2
    hasMachines: true
    version: v1.33.4+k0s.0
    conditions: [Available, ScalingUp False NotScalingUp, ScalingDown False NotScalingDown]
    machineConditions: [UpToDate]
  spec: {replicas: 3, updateStrategy: InPlace, k0sConfigSpec: {}}
  status: {version: v1.33.4+k0s.0, replicas: 3, readyReplicas: 0, availableReplicas: 0, upToDateReplicas: 3,
    externalManagedControlPlane: true, initialization: {controlPlaneInitialized: true}}
- kind: K0sControlPlane
  variant: with kubelets
  <<: *k0s
  kubelet: v1.33.4+k0s
  spec: {replicas: 3, updateStrategy: InPlace, k0sConfigSpec: {args: [--enable-worker]}}
  status:
    <<: &counters {replicas: 3, readyReplicas: 3, availableReplicas: 3, upToDateReplicas: 3, initialization: {controlPlaneInitialized: true}}
    version: v1.33.4+k0s.0
- kind: K0smotronControlPlane
  <<: &k0smotron {apiVersion: v1beta2, spec: {replicas: 3}, conditions: [Available]}
  version: v1.33.4-k0s.0
  status: {<<: *counters, version: v1.33.4-k0s.0, externalManagedControlPlane: true}
- kind: K0smotronControlPlane
  variant: without a suffix in its spec
  <<: *k0smotron
  version: v1.33.4
  status: {<<: *counters, version: v1.33.4+k0s.0, externalManagedControlPlane: true}

# kubernetes-sigs/cluster-api: controlplane/kubeadm
- kind: KubeadmControlPlane
  apiVersion: v1beta2
  providerID: *ec2
  hasMachines: true
  version: v1.33.5
  kubelet: v1.33.5
  spec: {replicas: 3}
  status: {<<: *counters, observedGeneration: 1, version: v1.33.5}
  conditions: [Available, Initialized, CertificatesAvailable, EtcdClusterHealthy, ControlPlaneComponentsHealthy, MachinesReady,
    MachinesUpToDate, RollingOut False NotRollingOut, ScalingUp False NotScalingUp, ScalingDown False NotScalingDown,
    Remediating False NotRemediating, Deleting False NotDeleting, Paused False NotPaused]
  machineConditions: [UpToDate, APIServerPodHealthy, ControllerManagerPodHealthy, SchedulerPodHealthy, EtcdPodHealthy, EtcdMemberHealthy]

# k3s-io/cluster-api-k3s at 7ed944f: controlplane/controllers, pkg/k3s
- kind: KThreesControlPlane
  apiVersion: v1beta2
  providerID: *ec2
  hasMachines: true
  version: v1.33.5+k3s1
  kubelet: v1.33.5+k3s1
  spec: {replicas: 3}
  status: {observedGeneration: 1, ready: true, initialized: true, version: v1.33.5+k3s1, replicas: 3, readyReplicas: 3, updatedReplicas: 3}
  conditions: [Ready, Available, CertificatesAvailable, TokenAvailable, ControlPlaneComponentsHealthy, MachinesReady, Resized]

# clastix/cluster-api-control-plane-provider-kamaji at b26279a: controllers
- kind: KamajiControlPlane
  apiVersion: v1alpha2
  version: 1.33.5
  spec: {replicas: 3}
  status: {<<: *counters, ready: true, externalManagedControlPlane: true, version: v1.33.5}
  conditions: [Available, TenantControlPlaneCreated, TenantControlPlaneAddressReady, ControlPlaneEndpointPatched,
    InfrastructureClusterPatched, KamajiControlPlaneIsInitialized, KamajiControlPlaneIsReady, KubeadmResourcesCreated]

# rancher/cluster-api-provider-rke2 at c8a3286: controlplane/internal/controllers, pkg/rke2. RollingOut is absent until the first rollout.
- kind: RKE2ControlPlane
  apiVersion: v1beta2
  providerID: *ec2
  hasMachines: true
  version: v1.33.5+rke2r1
  kubelet: v1.33.5+rke2r1
  spec: {replicas: 3}
  status: {<<: *counters, observedGeneration: 1, version: v1.33.5+rke2r1, availableServerIPs: [192.0.2.1]}
  conditions: [Available, Initialized, CertificatesAvailable, EtcdClusterHealthy, ControlPlaneComponentsHealthy, MachinesReady,
    MachinesUpToDate, ScalingUp False NotScalingUp, ScalingDown False NotScalingDown, Remediating False NotRemediating,
    Deleting False NotDeleting]
  machineConditions: [UpToDate, AgentHealthy, EtcdMemberHealthy, NodeMetadataUpToDate]

# siderolabs/cluster-api-control-plane-provider-talos at 97b33e7: controllers. talosctl has upgraded the kubelets.
- kind: TalosControlPlane
  apiVersion: v1alpha3
  providerID: *ec2
  hasMachines: true
  version: v1.32.3
  kubelet: v1.33.5
  spec: {replicas: 3}
  status: {observedGeneration: 1, ready: true, initialized: true, bootstrapped: true, version: v1.32.3, replicas: 3, readyReplicas: 3}
  conditions: [Ready, Available, EtcdClusterHealthyCondition, ControlPlaneComponentsHealthy, MachinesBootstrapped, MachinesCreated, MachinesReady, Resized]
