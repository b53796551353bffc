apiVersion: v1
kind: List
items:
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Cluster
  metadata:
    name: quay
    namespace: tenants
    uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
    creationTimestamp: '2026-12-09T13:22:00Z'
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: quay
  spec:
    controlPlaneRef:
      apiGroup: controlplane.cluster.x-k8s.io
      kind: KubeadmControlPlane
      name: quay-cp
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: IBMPowerVSCluster
      name: quay
    controlPlaneEndpoint:
      host: 192.0.2.10
      port: 6443
  status:
    observedGeneration: 2
    phase: Provisioned
    initialization:
      infrastructureProvisioned: true
    conditions:
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: Ready
      message: ''
      observedGeneration: 2
    - type: RollingOut
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotRollingOut
      message: ''
      observedGeneration: 2
    - type: Remediating
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotRemediating
      message: ''
      observedGeneration: 2
    - type: ScalingDown
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotScalingDown
      message: ''
      observedGeneration: 2
    - type: ScalingUp
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotScalingUp
      message: ''
      observedGeneration: 2
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 2
    - type: Deleting
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotDeleting
      message: ''
      observedGeneration: 2
    - type: Available
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotAvailable
      message: '* ControlPlaneAvailable: Control plane not yet initialized'
      observedGeneration: 2
    - type: ControlPlaneInitialized
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotInitialized
      message: Control plane not yet initialized
      observedGeneration: 2
    - type: ControlPlaneAvailable
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotAvailable
      message: Control plane not yet initialized
      observedGeneration: 2
    - type: RemoteConnectionProbe
      status: 'False'
      lastTransitionTime: '2026-12-09T13:27:00Z'
      reason: ProbeFailed
      message: Remote connection not established yet
      observedGeneration: 2
    - type: WorkersAvailable
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotAvailable
      message: '* MachineDeployment quay-work: 0 available replicas, at least 1 required (spec.strategy.rollout.maxUnavailable is 0, spec.replicas is 1)'
      observedGeneration: 2
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta3
  kind: IBMPowerVSCluster
  metadata:
    name: quay
    namespace: tenants
    uid: ec00a44c-0fa5-5062-9efa-76630d381b68
    creationTimestamp: '2026-12-09T13:22:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    initialization:
      provisioned: true
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: Ready
      message: ''
      observedGeneration: 1
    - type: LoadBalancerReady
      status: 'True'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: Ready
      message: ''
      observedGeneration: 1
    - type: NetworkReady
      status: 'True'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: Ready
      message: ''
      observedGeneration: 1
- apiVersion: controlplane.cluster.x-k8s.io/v1beta2
  kind: KubeadmControlPlane
  metadata:
    name: quay-cp
    namespace: tenants
    uid: a8390989-c0f8-5630-a766-8b30c0672c46
    creationTimestamp: '2026-12-09T13:22:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec:
    replicas: 1
    version: v1.33.5
    machineTemplate:
      spec:
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: IBMPowerVSMachineTemplate
          name: quay-cp
  status:
    observedGeneration: 1
    replicas: 1
    readyReplicas: 0
    availableReplicas: 0
    upToDateReplicas: 1
    conditions:
    - type: MachinesUpToDate
      status: 'True'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: UpToDate
      message: ''
      observedGeneration: 1
    - type: ScalingUp
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotScalingUp
      message: ''
      observedGeneration: 1
    - type: ScalingDown
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotScalingDown
      message: ''
      observedGeneration: 1
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 1
    - type: Deleting
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotDeleting
      message: ''
      observedGeneration: 1
    - type: Remediating
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotRemediating
      message: ''
      observedGeneration: 1
    - type: RollingOut
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotRollingOut
      message: ''
      observedGeneration: 1
    - type: Available
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotAvailable
      message: Control plane not yet initialized
      observedGeneration: 1
    - type: Initialized
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotInitialized
      message: ''
      observedGeneration: 1
    - type: MachinesReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotReady
      message: "* Machine quay-cp-a:\n  * InfrastructureReady:\n    * InstanceReady: Instance is building"
      observedGeneration: 1
    - type: EtcdClusterHealthy
      status: Unknown
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: InspectionFailed
      message: Waiting for Cluster control plane to be initialized
      observedGeneration: 1
    - type: ControlPlaneComponentsHealthy
      status: Unknown
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: InspectionFailed
      message: Waiting for Cluster control plane to be initialized
      observedGeneration: 1
    - type: CertificatesAvailable
      status: 'True'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: Available
      message: ''
      observedGeneration: 1
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta3
  kind: IBMPowerVSMachineTemplate
  metadata:
    name: quay-cp
    namespace: tenants
    uid: 872885a6-042a-5167-8600-a862db7afdc4
    creationTimestamp: '2026-12-09T13:22:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec:
    template:
      spec: {}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    name: quay-cp-a
    namespace: tenants
    uid: 4bfc727b-61f7-5c99-9a9a-e6d5e38cb067
    creationTimestamp: '2026-12-09T13:38:00Z'
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/control-plane: ''
      cluster.x-k8s.io/control-plane-name: quay-cp
    finalizers:
    - machine.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: controlplane.cluster.x-k8s.io/v1beta2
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
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KubeadmConfig
        name: quay-cp-a
      dataSecretName: quay-cp-a
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: IBMPowerVSMachine
      name: quay-cp-a
  status:
    observedGeneration: 3
    phase: Provisioning
    conditions:
    - type: UpToDate
      status: 'True'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: UpToDate
      message: ''
      observedGeneration: 3
    - type: BootstrapConfigReady
      status: 'True'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: Ready
      message: ''
      observedGeneration: 3
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 3
    - type: Deleting
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotDeleting
      message: ''
      observedGeneration: 3
    - type: Available
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotReady
      message: ''
      observedGeneration: 3
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotReady
      message: "* InfrastructureReady:\n  * InstanceReady: Instance is building\n* NodeHealthy: Waiting for Cluster control plane to be initialized"
      observedGeneration: 3
    - type: InfrastructureReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotReady
      message: '* InstanceReady: Instance is building'
      observedGeneration: 3
    - type: NodeHealthy
      status: Unknown
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: InspectionFailed
      message: Waiting for Cluster control plane to be initialized
      observedGeneration: 3
    - type: NodeReady
      status: Unknown
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: InspectionFailed
      message: Waiting for Cluster control plane to be initialized
      observedGeneration: 3
    - type: APIServerPodHealthy
      status: Unknown
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: InspectionFailed
      message: Waiting for Cluster control plane to be initialized
      observedGeneration: 3
    - type: ControllerManagerPodHealthy
      status: Unknown
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: InspectionFailed
      message: Waiting for Cluster control plane to be initialized
      observedGeneration: 3
    - type: SchedulerPodHealthy
      status: Unknown
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: InspectionFailed
      message: Waiting for Cluster control plane to be initialized
      observedGeneration: 3
    - type: EtcdPodHealthy
      status: Unknown
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: InspectionFailed
      message: Waiting for Cluster control plane to be initialized
      observedGeneration: 3
    - type: EtcdMemberHealthy
      status: Unknown
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: InspectionFailed
      message: Waiting for Cluster control plane to be initialized
      observedGeneration: 3
    initialization:
      bootstrapDataSecretCreated: true
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta3
  kind: IBMPowerVSMachine
  metadata:
    name: quay-cp-a
    namespace: tenants
    uid: 73e57955-1572-5829-b147-c0eb041ae8fb
    creationTimestamp: '2026-12-09T13:38:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/control-plane: ''
      cluster.x-k8s.io/control-plane-name: quay-cp
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-cp
      cluster.x-k8s.io/cloned-from-groupkind: IBMPowerVSMachineTemplate.infrastructure.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      name: quay-cp-a
      uid: 4bfc727b-61f7-5c99-9a9a-e6d5e38cb067
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    instanceState: BUILD
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotReady
      message: '* InstanceReady: Instance is building'
      observedGeneration: 1
    - type: InstanceReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: InstanceNotReady
      message: Instance is building
      observedGeneration: 1
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 1
    deprecated:
      v1beta2:
        conditions:
        - type: Ready
          status: 'False'
          lastTransitionTime: '2026-12-09T13:39:00Z'
          reason: InstanceNotReady
          message: Instance is building
          severity: Warning
        - type: InstanceReady
          status: 'False'
          lastTransitionTime: '2026-12-09T13:39:00Z'
          reason: InstanceNotReady
          message: Instance is building
          severity: Warning
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
  kind: KubeadmConfig
  metadata:
    name: quay-cp-a
    namespace: tenants
    uid: b3591703-b22d-5a2c-97e2-346c8bb5787d
    creationTimestamp: '2026-12-09T13:38:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/control-plane: ''
      cluster.x-k8s.io/control-plane-name: quay-cp
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      name: quay-cp-a
      uid: 4bfc727b-61f7-5c99-9a9a-e6d5e38cb067
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    initialization:
      dataSecretCreated: true
    dataSecretName: quay-cp-a
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: Ready
      message: ''
      observedGeneration: 1
    - type: DataSecretAvailable
      status: 'True'
      lastTransitionTime: '2026-12-09T13:38:00Z'
      reason: Available
      message: ''
      observedGeneration: 1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineDeployment
  metadata:
    name: quay-work
    namespace: tenants
    uid: a43c5bc2-3062-505e-8b90-f8b92887409b
    creationTimestamp: '2026-12-09T13:22:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    annotations:
      machinedeployment.clusters.x-k8s.io/revision: '1'
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec:
    clusterName: quay
    replicas: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: quay
        cluster.x-k8s.io/deployment-name: quay-work
    template:
      metadata:
        labels:
          cluster.x-k8s.io/cluster-name: quay
          cluster.x-k8s.io/deployment-name: quay-work
      spec:
        clusterName: quay
        version: v1.33.5
        bootstrap:
          configRef:
            apiGroup: bootstrap.cluster.x-k8s.io
            kind: KubeadmConfigTemplate
            name: quay-work
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: IBMPowerVSMachineTemplate
          name: quay-work
    rollout:
      strategy:
        type: RollingUpdate
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
  status:
    observedGeneration: 1
    replicas: 1
    readyReplicas: 0
    availableReplicas: 0
    upToDateReplicas: 1
    conditions:
    - type: MachinesUpToDate
      status: 'True'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: UpToDate
      message: ''
      observedGeneration: 1
    - type: ScalingUp
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotScalingUp
      message: ''
      observedGeneration: 1
    - type: ScalingDown
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotScalingDown
      message: ''
      observedGeneration: 1
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 1
    - type: Deleting
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotDeleting
      message: ''
      observedGeneration: 1
    - type: Remediating
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotRemediating
      message: ''
      observedGeneration: 1
    - type: RollingOut
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotRollingOut
      message: ''
      observedGeneration: 1
    - type: Available
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotAvailable
      message: 0 available replicas, at least 1 required (spec.strategy.rollout.maxUnavailable is 0, spec.replicas is 1)
      observedGeneration: 1
    - type: MachinesReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotReady
      message: "* Machine quay-work-k8x4d-m0:\n  * BootstrapConfigReady:\n    * DataSecretAvailable: Waiting for Cluster control plane to be initialized"
      observedGeneration: 1
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineSet
  metadata:
    name: quay-work-k8x4d
    namespace: tenants
    uid: 39c856ce-f67f-5f43-99a8-d9a30c87fe1d
    creationTimestamp: '2026-12-09T13:22:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
    annotations:
      machinedeployment.clusters.x-k8s.io/revision: '1'
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineDeployment
      name: quay-work
      uid: a43c5bc2-3062-505e-8b90-f8b92887409b
      controller: true
      blockOwnerDeletion: true
  spec:
    clusterName: quay
    replicas: 1
    selector:
      matchLabels:
        cluster.x-k8s.io/cluster-name: quay
        cluster.x-k8s.io/deployment-name: quay-work
        machine-template-hash: 2217-k8x4d
    template:
      metadata:
        labels:
          cluster.x-k8s.io/cluster-name: quay
          cluster.x-k8s.io/deployment-name: quay-work
          machine-template-hash: 2217-k8x4d
      spec:
        clusterName: quay
        version: v1.33.5
        bootstrap:
          configRef:
            apiGroup: bootstrap.cluster.x-k8s.io
            kind: KubeadmConfigTemplate
            name: quay-work
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: IBMPowerVSMachineTemplate
          name: quay-work
  status:
    observedGeneration: 1
    replicas: 1
    readyReplicas: 0
    availableReplicas: 0
    upToDateReplicas: 1
    conditions:
    - type: MachinesUpToDate
      status: 'True'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: UpToDate
      message: ''
      observedGeneration: 1
    - type: ScalingUp
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotScalingUp
      message: ''
      observedGeneration: 1
    - type: ScalingDown
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotScalingDown
      message: ''
      observedGeneration: 1
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 1
    - type: Deleting
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotDeleting
      message: ''
      observedGeneration: 1
    - type: Remediating
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotRemediating
      message: ''
      observedGeneration: 1
    - type: MachinesReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotReady
      message: "* Machine quay-work-k8x4d-m0:\n  * BootstrapConfigReady:\n    * DataSecretAvailable: Waiting for Cluster control plane to be initialized"
      observedGeneration: 1
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta3
  kind: IBMPowerVSMachineTemplate
  metadata:
    name: quay-work
    namespace: tenants
    uid: b84a9a91-6eee-5dbb-830e-dbf73bd9f07f
    creationTimestamp: '2026-12-09T13:22:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec:
    template:
      spec: {}
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
  kind: KubeadmConfigTemplate
  metadata:
    name: quay-work
    namespace: tenants
    uid: e6dd53f3-f66f-514d-8034-3c2dcf40c356
    creationTimestamp: '2026-12-09T13:22:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec:
    template:
      spec: {}
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    name: quay-work-k8x4d-m0
    namespace: tenants
    uid: b15d353b-3539-5cc3-9001-9ff7328e4c6c
    creationTimestamp: '2026-12-09T13:22:00Z'
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    finalizers:
    - machine.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachineSet
      name: quay-work-k8x4d
      uid: 39c856ce-f67f-5f43-99a8-d9a30c87fe1d
      controller: true
      blockOwnerDeletion: true
  spec:
    clusterName: quay
    version: v1.33.5
    bootstrap:
      configRef:
        apiGroup: bootstrap.cluster.x-k8s.io
        kind: KubeadmConfig
        name: quay-work-k8x4d-m0
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: IBMPowerVSMachine
      name: quay-work-k8x4d-m0
  status:
    observedGeneration: 3
    phase: Pending
    conditions:
    - type: UpToDate
      status: 'True'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: UpToDate
      message: ''
      observedGeneration: 3
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 3
    - type: Deleting
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotDeleting
      message: ''
      observedGeneration: 3
    - type: Available
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotReady
      message: ''
      observedGeneration: 3
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotReady
      message: "* InfrastructureReady:\n  * InstanceReady: WaitingForControlPlaneInitialized\n* NodeHealthy: Waiting for Cluster control plane to be initialized"
      observedGeneration: 3
    - type: InfrastructureReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotReady
      message: '* InstanceReady: WaitingForControlPlaneInitialized'
      observedGeneration: 3
    - type: NodeHealthy
      status: Unknown
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: InspectionFailed
      message: Waiting for Cluster control plane to be initialized
      observedGeneration: 3
    - type: NodeReady
      status: Unknown
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: InspectionFailed
      message: Waiting for Cluster control plane to be initialized
      observedGeneration: 3
    - type: BootstrapConfigReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotReady
      message: '* DataSecretAvailable: Waiting for Cluster control plane to be initialized'
      observedGeneration: 3
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta3
  kind: IBMPowerVSMachine
  metadata:
    name: quay-work-k8x4d-m0
    namespace: tenants
    uid: 01c70ba9-6e60-5acb-9713-7068f135c33a
    creationTimestamp: '2026-12-09T13:22:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-work
      cluster.x-k8s.io/cloned-from-groupkind: IBMPowerVSMachineTemplate.infrastructure.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      name: quay-work-k8x4d-m0
      uid: b15d353b-3539-5cc3-9001-9ff7328e4c6c
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotReady
      message: '* InstanceReady: WaitingForControlPlaneInitialized'
      observedGeneration: 1
    - type: InstanceReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: WaitingForControlPlaneInitialized
      message: ''
      observedGeneration: 1
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
  kind: KubeadmConfig
  metadata:
    name: quay-work-k8x4d-m0
    namespace: tenants
    uid: c7a73402-5356-51bc-9ce4-8a2952f28b54
    creationTimestamp: '2026-12-09T13:22:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      name: quay-work-k8x4d-m0
      uid: b15d353b-3539-5cc3-9001-9ff7328e4c6c
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotReady
      message: '* DataSecretAvailable: Waiting for Cluster control plane to be initialized'
      observedGeneration: 1
    - type: DataSecretAvailable
      status: 'False'
      lastTransitionTime: '2026-12-09T13:22:00Z'
      reason: NotAvailable
      message: Waiting for Cluster control plane to be initialized
      observedGeneration: 1
