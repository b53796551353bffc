apiVersion: v1
kind: List
items:
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Cluster
  metadata:
    name: quay
    namespace: tenants
    uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: quay
  spec:
    controlPlaneRef:
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      name: quay-cp
      namespace: tenants
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: ElfCluster
      name: quay
      namespace: tenants
    controlPlaneEndpoint:
      host: 192.0.2.10
      port: 6443
  status:
    observedGeneration: 2
    phase: Provisioned
    infrastructureReady: true
    controlPlaneReady: true
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:20:00Z'
      reason: RollingUpdateInProgress
      message: Rolling 1 replicas with outdated spec (1 replicas up to date)
      severity: Warning
    - type: ControlPlaneReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:20:00Z'
      reason: RollingUpdateInProgress
      message: Rolling 1 replicas with outdated spec (1 replicas up to date)
      severity: Warning
    - type: ControlPlaneInitialized
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: ElfCluster
  metadata:
    name: quay
    namespace: tenants
    uid: 3e4a21e1-a31c-595e-80b0-71ad1a5542f8
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    ready: true
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
- apiVersion: controlplane.cluster.x-k8s.io/v1beta1
  kind: KubeadmControlPlane
  metadata:
    name: quay-cp
    namespace: tenants
    uid: a8390989-c0f8-5630-a766-8b30c0672c46
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec:
    replicas: 1
    version: v1.33.5
    machineTemplate:
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: ElfMachineTemplate
        name: quay-cp
        namespace: tenants
  status:
    observedGeneration: 2
    initialized: true
    ready: true
    replicas: 2
    readyReplicas: 2
    updatedReplicas: 1
    unavailableReplicas: 0
    version: v1.33.5
    conditions:
    - type: Available
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: CertificatesAvailable
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: EtcdClusterHealthy
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: MachinesCreated
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:20:00Z'
      reason: RollingUpdateInProgress
      message: Rolling 1 replicas with outdated spec (1 replicas up to date)
      severity: Warning
    - type: MachinesSpecUpToDate
      status: 'False'
      lastTransitionTime: '2026-12-09T13:20:00Z'
      reason: RollingUpdateInProgress
      message: Rolling 1 replicas with outdated spec (1 replicas up to date)
      severity: Warning
    - type: Resized
      status: 'False'
      lastTransitionTime: '2026-12-09T13:20:00Z'
      reason: ScalingDown
      message: Scaling down control plane to 1 replicas (actual 2)
      severity: Warning
    - type: ControlPlaneComponentsHealthy
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:30Z'
      reason: ControlPlaneComponentsUnhealthy
      message: 'Following machines are reporting control plane errors: quay-cp-new'
      severity: Error
    - type: MachinesReady
      status: 'True'
      lastTransitionTime: '2026-12-09T13:28:00Z'
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: ElfMachineTemplate
  metadata:
    name: quay-cp
    namespace: tenants
    uid: 8eeab1a6-062f-54ec-ab9c-2c05f1e312ce
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec:
    template:
      spec: {}
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Machine
  metadata:
    name: quay-cp-old
    namespace: tenants
    uid: 1f8213ff-3cf9-506c-80b3-ecc603824e32
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/control-plane: ''
      cluster.x-k8s.io/control-plane-name: quay-cp
    finalizers:
    - machine.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      name: quay-cp
      uid: a8390989-c0f8-5630-a766-8b30c0672c46
      controller: true
      blockOwnerDeletion: true
  spec:
    clusterName: quay
    version: v1.33.5
    bootstrap:
      configRef:
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
        kind: KubeadmConfig
        name: quay-cp-old
        namespace: tenants
      dataSecretName: quay-cp-old
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: ElfMachine
      name: quay-cp-old
      namespace: tenants
    providerID: elf://quay-cp-old
  status:
    observedGeneration: 3
    phase: Running
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-10-30T14:03:00Z'
    - type: BootstrapReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:03:00Z'
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:03:00Z'
    - type: NodeHealthy
      status: 'True'
      lastTransitionTime: '2026-10-30T14:03:00Z'
    - type: APIServerPodHealthy
      status: 'True'
      lastTransitionTime: '2026-10-30T14:03:00Z'
    - type: ControllerManagerPodHealthy
      status: 'True'
      lastTransitionTime: '2026-10-30T14:03:00Z'
    - type: SchedulerPodHealthy
      status: 'True'
      lastTransitionTime: '2026-10-30T14:03:00Z'
    - type: EtcdPodHealthy
      status: 'True'
      lastTransitionTime: '2026-10-30T14:03:00Z'
    - type: EtcdMemberHealthy
      status: 'True'
      lastTransitionTime: '2026-10-30T14:03:00Z'
    bootstrapReady: true
    infrastructureReady: true
    nodeRef:
      apiVersion: v1
      kind: Node
      name: quay-cp-old
    nodeInfo:
      kubeletVersion: v1.33.5
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: ElfMachine
  metadata:
    name: quay-cp-old
    namespace: tenants
    uid: b53f12fa-7722-507a-8405-8623ad8f0b39
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/control-plane: ''
      cluster.x-k8s.io/control-plane-name: quay-cp
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-cp
      cluster.x-k8s.io/cloned-from-groupkind: ElfMachineTemplate.infrastructure.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Machine
      name: quay-cp-old
      uid: 1f8213ff-3cf9-506c-80b3-ecc603824e32
      controller: true
      blockOwnerDeletion: true
  spec:
    providerID: elf://quay-cp-old
  status:
    ready: true
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-10-30T14:02:00Z'
    - type: VMProvisioned
      status: 'True'
      lastTransitionTime: '2026-10-30T14:02:00Z'
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfig
  metadata:
    name: quay-cp-old
    namespace: tenants
    uid: 36cee94e-d91b-54ef-95b7-3aa1b8b522fe
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/control-plane: ''
      cluster.x-k8s.io/control-plane-name: quay-cp
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Machine
      name: quay-cp-old
      uid: 1f8213ff-3cf9-506c-80b3-ecc603824e32
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    ready: true
    dataSecretName: quay-cp-old
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: DataSecretAvailable
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Machine
  metadata:
    name: quay-cp-new
    namespace: tenants
    uid: 367c3de7-1ba8-579b-bbe3-1ad210347faa
    creationTimestamp: '2026-12-09T13:20:00Z'
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/control-plane: ''
      cluster.x-k8s.io/control-plane-name: quay-cp
    finalizers:
    - machine.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      name: quay-cp
      uid: a8390989-c0f8-5630-a766-8b30c0672c46
      controller: true
      blockOwnerDeletion: true
  spec:
    clusterName: quay
    version: v1.33.5
    bootstrap:
      configRef:
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
        kind: KubeadmConfig
        name: quay-cp-new
        namespace: tenants
      dataSecretName: quay-cp-new
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: ElfMachine
      name: quay-cp-new
      namespace: tenants
    providerID: elf://quay-cp-new
  status:
    observedGeneration: 3
    phase: Running
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-12-09T13:28:00Z'
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-12-09T13:28:00Z'
    - type: BootstrapReady
      status: 'True'
      lastTransitionTime: '2026-12-09T13:20:00Z'
    - type: NodeHealthy
      status: 'True'
      lastTransitionTime: '2026-12-09T13:22:00Z'
    - type: ControllerManagerPodHealthy
      status: 'True'
      lastTransitionTime: '2026-12-09T13:22:00Z'
    - type: EtcdMemberHealthy
      status: 'True'
      lastTransitionTime: '2026-12-09T13:22:00Z'
    - type: EtcdPodHealthy
      status: 'True'
      lastTransitionTime: '2026-12-09T13:22:00Z'
    - type: SchedulerPodHealthy
      status: 'True'
      lastTransitionTime: '2026-12-09T13:23:00Z'
    - type: APIServerPodHealthy
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:30Z'
      reason: PodFailed
      message: CrashLoopBackOff
      severity: Error
    bootstrapReady: true
    infrastructureReady: true
    nodeRef:
      apiVersion: v1
      kind: Node
      name: quay-cp-new
    nodeInfo:
      kubeletVersion: v1.33.5
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: ElfMachine
  metadata:
    name: quay-cp-new
    namespace: tenants
    uid: 10eb8017-f490-5cb7-99a3-5c36e4363087
    creationTimestamp: '2026-12-09T13:20:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/control-plane: ''
      cluster.x-k8s.io/control-plane-name: quay-cp
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-cp
      cluster.x-k8s.io/cloned-from-groupkind: ElfMachineTemplate.infrastructure.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Machine
      name: quay-cp-new
      uid: 367c3de7-1ba8-579b-bbe3-1ad210347faa
      controller: true
      blockOwnerDeletion: true
  spec:
    providerID: elf://quay-cp-new
  status:
    ready: true
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-12-09T13:28:00Z'
    - type: VMProvisioned
      status: 'True'
      lastTransitionTime: '2026-12-09T13:28:00Z'
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfig
  metadata:
    name: quay-cp-new
    namespace: tenants
    uid: 423e2d63-bf94-598e-8853-3a2dbe135bd1
    creationTimestamp: '2026-12-09T13:20:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/control-plane: ''
      cluster.x-k8s.io/control-plane-name: quay-cp
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Machine
      name: quay-cp-new
      uid: 367c3de7-1ba8-579b-bbe3-1ad210347faa
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    ready: true
    dataSecretName: quay-cp-new
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-12-09T13:20:00Z'
    - type: DataSecretAvailable
      status: 'True'
      lastTransitionTime: '2026-12-09T13:20:00Z'
