apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata:
  name: orchard
  namespace: farm
  uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  finalizers:
  - cluster.cluster.x-k8s.io
spec:
  controlPlaneEndpoint:
    host: api.orchard.example.com
    port: 6443
  controlPlaneRef:
    apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    name: orchard-cp
    namespace: farm
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureCluster
    name: orchard
    namespace: farm
status:
  infrastructureReady: true
  controlPlaneReady: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  - type: ControlPlaneInitialized
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  - type: ControlPlaneReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  phase: Provisioned
  observedGeneration: 1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata:
  name: orchard
  namespace: farm
  uid: a92b1373-55a6-5fe8-9b30-cd4c7d6adbbd
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Cluster
    name: orchard
    uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
    controller: true
spec:
  controlPlaneEndpoint:
    host: api.orchard.example.com
    port: 6443
status:
  ready: true
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta1
kind: KubeadmControlPlane
metadata:
  name: orchard-cp
  namespace: farm
  uid: af6bfa81-a634-534a-8259-cd097edee957
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  finalizers:
  - kubeadm.controlplane.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Cluster
    name: orchard
    uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
    controller: true
spec:
  replicas: 1
  version: v1.30.6
  kubeadmConfigSpec: {}
  machineTemplate:
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AzureMachineTemplate
      name: orchard-cp
      namespace: farm
status:
  replicas: 1
  readyReplicas: 1
  version: v1.30.6
  initialized: true
  ready: true
  updatedReplicas: 1
  unavailableReplicas: 0
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: Available
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: CertificatesAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: ControlPlaneComponentsHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: EtcdClusterHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: MachinesCreated
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: MachinesReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: Resized
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: orchard-cp-h4w9z
  namespace: farm
  uid: cad1a8c6-eceb-5ce1-9e1f-faabd65aba41
  creationTimestamp: '2026-10-05T12:02:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: orchard-cp
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: controlplane.cluster.x-k8s.io/v1beta1
    kind: KubeadmControlPlane
    name: orchard-cp
    uid: af6bfa81-a634-534a-8259-cd097edee957
    controller: true
spec:
  clusterName: orchard
  version: v1.30.6
  bootstrap:
    configRef:
      apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
      kind: KubeadmConfig
      name: orchard-cp-h4w9z
      namespace: farm
    dataSecretName: orchard-cp-h4w9z
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureMachine
    name: orchard-cp-h4w9z
    namespace: farm
  providerID: azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachines/orchard-cp-h4w9z
status:
  phase: Running
  nodeRef:
    apiVersion: v1
    kind: Node
    name: orchard-cp-h4w9z
  bootstrapReady: true
  infrastructureReady: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:02:00Z'
  - type: NodeHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:06:00Z'
  - type: APIServerPodHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: ControllerManagerPodHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: SchedulerPodHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: EtcdPodHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: EtcdMemberHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachine
metadata:
  name: orchard-cp-h4w9z
  namespace: farm
  uid: 03b651f7-5a56-533e-98ba-88a440ee2c76
  creationTimestamp: '2026-10-05T12:02:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: orchard-cp
  annotations:
    cluster.x-k8s.io/cloned-from-name: orchard-cp
    cluster.x-k8s.io/cloned-from-groupkind: AzureMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - azuremachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: orchard-cp-h4w9z
    uid: cad1a8c6-eceb-5ce1-9e1f-faabd65aba41
    controller: true
spec:
  providerID: azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachines/orchard-cp-h4w9z
status:
  ready: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
  - type: VMRunning
    status: 'True'
    lastTransitionTime: '2026-10-05T12:04:00Z'
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfig
metadata:
  name: orchard-cp-h4w9z
  namespace: farm
  uid: 3d009067-09b6-5626-b8a9-cb427302b9be
  creationTimestamp: '2026-10-05T12:02:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/control-plane: ''
    cluster.x-k8s.io/control-plane-name: orchard-cp
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: orchard-cp-h4w9z
    uid: cad1a8c6-eceb-5ce1-9e1f-faabd65aba41
    controller: true
spec: {}
status:
  dataSecretName: orchard-cp-h4w9z
  ready: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:02:00Z'
  - type: CertificatesAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:02:00Z'
  - type: DataSecretAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:02:00Z'
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachinePool
metadata:
  name: pears
  namespace: farm
  uid: 85d4bddd-711b-50ca-ae68-41e39e6d3f96
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  finalizers:
  - machinepool.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Cluster
    name: orchard
    uid: 35bd0b11-891f-5102-ab23-f143d1bd8ee6
spec:
  clusterName: orchard
  replicas: 3
  providerIDList:
  - azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachineScaleSets/pears/virtualMachines/0
  - azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachineScaleSets/pears/virtualMachines/1
  - azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachineScaleSets/pears/virtualMachines/2
  template:
    spec:
      clusterName: orchard
      version: v1.30.6
      bootstrap:
        configRef:
          apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
          kind: KubeadmConfig
          name: pears
          namespace: farm
        dataSecretName: pears
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AzureMachinePool
        name: pears
        namespace: farm
status:
  phase: Running
  replicas: 3
  readyReplicas: 3
  availableReplicas: 3
  bootstrapReady: true
  infrastructureReady: true
  nodeRefs:
  - apiVersion: v1
    kind: Node
    name: pears000000
  - apiVersion: v1
    kind: Node
    name: pears000001
  - apiVersion: v1
    kind: Node
    name: pears000002
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: ReplicasReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  observedGeneration: 3
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfig
metadata:
  name: pears
  namespace: farm
  uid: 5672ce01-8684-591f-87a1-02bb7b749eae
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachinePool
    name: pears
    uid: 85d4bddd-711b-50ca-ae68-41e39e6d3f96
    controller: true
spec: {}
status:
  ready: true
  dataSecretName: pears
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:06:00Z'
  - type: CertificatesAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:06:00Z'
  - type: DataSecretAvailable
    status: 'True'
    lastTransitionTime: '2026-10-05T12:06:00Z'
  observedGeneration: 1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachinePool
metadata:
  name: pears
  namespace: farm
  uid: 87dbd4d2-5b43-5bef-99b6-d3d6b5906cb9
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachinePool
    name: pears
    uid: 85d4bddd-711b-50ca-ae68-41e39e6d3f96
    controller: true
spec:
  location: westeurope
  providerIDList:
  - azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachineScaleSets/pears/virtualMachines/0
  - azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachineScaleSets/pears/virtualMachines/1
  - azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachineScaleSets/pears/virtualMachines/2
  template:
    vmSize: Standard_D4s_v5
status:
  ready: true
  replicas: 3
  provisioningState: Succeeded
  infrastructureMachineKind: AzureMachinePoolMachine
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: ScaleSetDesiredReplicas
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: ScaleSetRunning
    status: 'True'
    lastTransitionTime: '2026-11-04T09:10:00Z'
  - type: ScaleSetModelUpdated
    status: 'True'
    lastTransitionTime: '2026-11-04T09:10:00Z'
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-0
  namespace: farm
  uid: 66b988ba-eb23-52fa-8c3b-fe007af31d27
  creationTimestamp: '2026-10-05T12:08:00Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/pool-name: pears
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachinePool
    name: pears
    uid: 85d4bddd-711b-50ca-ae68-41e39e6d3f96
    controller: true
spec:
  clusterName: orchard
  providerID: azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachineScaleSets/pears/virtualMachines/0
  version: v1.30.6
  bootstrap:
    dataSecretName: ''
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureMachinePoolMachine
    name: pears-0
    namespace: farm
status:
  phase: Running
  bootstrapReady: true
  infrastructureReady: true
  nodeRef:
    apiVersion: v1
    kind: Node
    name: pears000000
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: NodeHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  observedGeneration: 2
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachinePoolMachine
metadata:
  name: pears-0
  namespace: farm
  uid: 01d06f02-1814-5805-9e61-3cc622df83fb
  creationTimestamp: '2026-10-05T12:08:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/pool-name: pears
    azuremachinepool.infrastructure.cluster.x-k8s.io/machine-pool: pears
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-0
    uid: 66b988ba-eb23-52fa-8c3b-fe007af31d27
    controller: true
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureMachinePool
    name: pears
    uid: 87dbd4d2-5b43-5bef-99b6-d3d6b5906cb9
spec:
  instanceID: '0'
  providerID: azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachineScaleSets/pears/virtualMachines/0
status:
  ready: true
  latestModelApplied: true
  provisioningState: Succeeded
  version: v1.30.6
  nodeRef:
    kind: Node
    name: pears000000
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: BootstrapSucceeded
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: NodeHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-1
  namespace: farm
  uid: 11e48f30-0f19-52f9-9e86-b8b0852c056b
  creationTimestamp: '2026-10-05T12:08:00Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/pool-name: pears
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachinePool
    name: pears
    uid: 85d4bddd-711b-50ca-ae68-41e39e6d3f96
    controller: true
spec:
  clusterName: orchard
  providerID: azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachineScaleSets/pears/virtualMachines/1
  version: v1.30.6
  bootstrap:
    dataSecretName: ''
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureMachinePoolMachine
    name: pears-1
    namespace: farm
status:
  phase: Running
  bootstrapReady: true
  infrastructureReady: true
  nodeRef:
    apiVersion: v1
    kind: Node
    name: pears000001
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: NodeHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  observedGeneration: 2
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachinePoolMachine
metadata:
  name: pears-1
  namespace: farm
  uid: 6b861669-5512-5afd-9bb5-689eb3629617
  creationTimestamp: '2026-10-05T12:08:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/pool-name: pears
    azuremachinepool.infrastructure.cluster.x-k8s.io/machine-pool: pears
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-1
    uid: 11e48f30-0f19-52f9-9e86-b8b0852c056b
    controller: true
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureMachinePool
    name: pears
    uid: 87dbd4d2-5b43-5bef-99b6-d3d6b5906cb9
spec:
  instanceID: '1'
  providerID: azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachineScaleSets/pears/virtualMachines/1
status:
  ready: true
  latestModelApplied: true
  provisioningState: Succeeded
  version: v1.30.6
  nodeRef:
    kind: Node
    name: pears000001
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: BootstrapSucceeded
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: NodeHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-2
  namespace: farm
  uid: 592cbd5a-413c-5f05-ab18-04386b1b84e3
  creationTimestamp: '2026-10-05T12:08:00Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/pool-name: pears
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachinePool
    name: pears
    uid: 85d4bddd-711b-50ca-ae68-41e39e6d3f96
    controller: true
spec:
  clusterName: orchard
  providerID: azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachineScaleSets/pears/virtualMachines/2
  version: v1.30.6
  bootstrap:
    dataSecretName: ''
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureMachinePoolMachine
    name: pears-2
    namespace: farm
status:
  phase: Failed
  bootstrapReady: true
  infrastructureReady: true
  nodeRef:
    apiVersion: v1
    kind: Node
    name: pears000002
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: NodeHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  lastUpdated: '2026-11-04T09:00:00Z'
  failureReason: UpdateError
  failureMessage: 'Failure detected from referenced resource infrastructure.cluster.x-k8s.io/v1beta1, Kind=AzureMachinePoolMachine with name "pears-2": Azure VM state is Failed'
  observedGeneration: 2
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachinePoolMachine
metadata:
  name: pears-2
  namespace: farm
  uid: 12d4d7ec-1e19-5e6a-b492-658b975e4610
  creationTimestamp: '2026-10-05T12:08:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard
    cluster.x-k8s.io/pool-name: pears
    azuremachinepool.infrastructure.cluster.x-k8s.io/machine-pool: pears
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-2
    uid: 592cbd5a-413c-5f05-ab18-04386b1b84e3
    controller: true
  - apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureMachinePool
    name: pears
    uid: 87dbd4d2-5b43-5bef-99b6-d3d6b5906cb9
spec:
  instanceID: '2'
  providerID: azure:///subscriptions/00000000-0000-0000-0000-000000000000/resourceGroups/orchard/providers/Microsoft.Compute/virtualMachineScaleSets/pears/virtualMachines/2
status:
  ready: true
  latestModelApplied: true
  provisioningState: Succeeded
  version: v1.30.6
  nodeRef:
    kind: Node
    name: pears000002
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: BootstrapSucceeded
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: NodeHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  failureReason: UpdateError
  failureMessage: Azure VM state is Failed
