apiVersion: v1
kind: List
items:
- apiVersion: cluster.x-k8s.io/v1beta2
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
      apiGroup: controlplane.cluster.x-k8s.io
      kind: KubeadmControlPlane
      name: quay-cp
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: NutanixCluster
      name: quay
    controlPlaneEndpoint:
      host: 192.0.2.10
      port: 6443
  status:
    observedGeneration: 2
    phase: Provisioned
    initialization:
      infrastructureProvisioned: true
      controlPlaneInitialized: true
    conditions:
    - type: Available
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: Available
      message: ''
      observedGeneration: 2
    - type: RemoteConnectionProbe
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: ProbeSucceeded
      message: ''
      observedGeneration: 2
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: Ready
      message: ''
      observedGeneration: 2
    - type: ControlPlaneInitialized
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: Initialized
      message: ''
      observedGeneration: 2
    - type: ControlPlaneAvailable
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: Available
      message: ''
      observedGeneration: 2
    - type: WorkersAvailable
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: Available
      message: ''
      observedGeneration: 2
    - type: RollingOut
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotRollingOut
      message: ''
      observedGeneration: 2
    - type: Remediating
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotRemediating
      message: ''
      observedGeneration: 2
    - type: ScalingDown
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotScalingDown
      message: ''
      observedGeneration: 2
    - type: ScalingUp
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotScalingUp
      message: ''
      observedGeneration: 2
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 2
    - type: Deleting
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotDeleting
      message: ''
      observedGeneration: 2
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: NutanixCluster
  metadata:
    name: quay
    namespace: tenants
    uid: 21d64b0b-dd25-529a-8e39-7da8a03a7555
    creationTimestamp: '2026-10-30T14:00:00Z'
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
    ready: true
    conditions:
    - type: ClusterCategoryCreated
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: CredentialRefSecretOwnerSet
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: NoFailureDomainsConfigured
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: PrismClientInit
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineDeployment
  metadata:
    name: quay-work
    namespace: tenants
    uid: a43c5bc2-3062-505e-8b90-f8b92887409b
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 14
    labels:
      cluster.x-k8s.io/cluster-name: quay
    annotations:
      machinedeployment.clusters.x-k8s.io/revision: '1'
      cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: '0'
      cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: '6'
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Cluster
      name: quay
      uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
      controller: true
      blockOwnerDeletion: true
  spec:
    clusterName: quay
    replicas: 2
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
          kind: NutanixMachineTemplate
          name: quay-work
    rollout:
      strategy:
        type: RollingUpdate
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
  status:
    observedGeneration: 14
    replicas: 2
    readyReplicas: 0
    availableReplicas: 0
    upToDateReplicas: 2
    conditions:
    - type: ScalingDown
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotScalingDown
      message: ''
      observedGeneration: 14
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 14
    - type: Deleting
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotDeleting
      message: ''
      observedGeneration: 14
    - type: Remediating
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotRemediating
      message: ''
      observedGeneration: 14
    - type: RollingOut
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotRollingOut
      message: ''
      observedGeneration: 14
    - type: Available
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotAvailable
      message: 0 available replicas, at least 2 required (spec.strategy.rollout.maxUnavailable is 0, spec.replicas is 2)
      observedGeneration: 14
    - type: MachinesReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotReady
      message: "* Machine quay-work-k8x4d-m0:\n  * NodeHealthy:\n    * Node.Ready: container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error:\
        \ cni plugin not initialized"
      observedGeneration: 14
    - type: ScalingUp
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotScalingUp
      message: ''
      observedGeneration: 14
    - type: MachinesUpToDate
      status: 'True'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: UpToDate
      message: ''
      observedGeneration: 14
    phase: Running
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachineSet
  metadata:
    name: quay-work-k8x4d
    namespace: tenants
    uid: 39c856ce-f67f-5f43-99a8-d9a30c87fe1d
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 14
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
    replicas: 2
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
          kind: NutanixMachineTemplate
          name: quay-work
  status:
    observedGeneration: 14
    replicas: 2
    readyReplicas: 0
    availableReplicas: 0
    upToDateReplicas: 2
    conditions:
    - type: MachinesUpToDate
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: UpToDate
      message: ''
      observedGeneration: 14
    - type: ScalingDown
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotScalingDown
      message: ''
      observedGeneration: 14
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 14
    - type: Deleting
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotDeleting
      message: ''
      observedGeneration: 14
    - type: Remediating
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotRemediating
      message: ''
      observedGeneration: 14
    - type: MachinesReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotReady
      message: "* Machine quay-work-k8x4d-m0:\n  * NodeHealthy:\n    * Node.Ready: container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error:\
        \ cni plugin not initialized"
      observedGeneration: 14
    - type: ScalingUp
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotScalingUp
      message: ''
      observedGeneration: 14
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: NutanixMachineTemplate
  metadata:
    name: quay-work
    namespace: tenants
    uid: c949e181-251b-5c52-823b-ee301bb86d20
    creationTimestamp: '2026-10-30T14:00:00Z'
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
    creationTimestamp: '2026-10-30T14:00:00Z'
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
    creationTimestamp: '2026-12-09T13:56:00Z'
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
      dataSecretName: quay-work-k8x4d-m0
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: NutanixMachine
      name: quay-work-k8x4d-m0
    providerID: nutanix://quay-work-k8x4d-m0
  status:
    observedGeneration: 3
    phase: Running
    conditions:
    - type: UpToDate
      status: 'True'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: UpToDate
      message: ''
      observedGeneration: 3
    - type: BootstrapConfigReady
      status: 'True'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: Ready
      message: ''
      observedGeneration: 3
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 3
    - type: Deleting
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotDeleting
      message: ''
      observedGeneration: 3
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-12-09T13:58:00Z'
      reason: Ready
      message: ''
      observedGeneration: 3
    - type: Available
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotReady
      message: ''
      observedGeneration: 3
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:59:18Z'
      reason: NotReady
      message: "* NodeHealthy:\n  * Node.Ready: container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized"
      observedGeneration: 3
    - type: NodeHealthy
      status: 'False'
      lastTransitionTime: '2026-12-09T13:59:18Z'
      reason: NodeNotHealthy
      message: '* Node.Ready: container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'
      observedGeneration: 3
    - type: NodeReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:59:18Z'
      reason: NodeNotReady
      message: '* Node.Ready: container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'
      observedGeneration: 3
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    nodeRef:
      name: quay-work-k8x4d-m0
    nodeInfo:
      kubeletVersion: v1.33.5
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: NutanixMachine
  metadata:
    name: quay-work-k8x4d-m0
    namespace: tenants
    uid: f92dd778-6807-5b19-82df-6409d4d80f0c
    creationTimestamp: '2026-12-09T13:56:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-work
      cluster.x-k8s.io/cloned-from-groupkind: NutanixMachineTemplate.infrastructure.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      name: quay-work-k8x4d-m0
      uid: b15d353b-3539-5cc3-9001-9ff7328e4c6c
      controller: true
      blockOwnerDeletion: true
  spec:
    providerID: nutanix://quay-work-k8x4d-m0
  status:
    ready: true
    conditions:
    - type: VMProvisioned
      status: 'True'
      lastTransitionTime: '2026-12-09T13:58:00Z'
    - type: VMAddressesAssigned
      status: 'True'
      lastTransitionTime: '2026-12-09T13:58:00Z'
    - type: ProjectAssigned
      status: 'True'
      lastTransitionTime: '2026-12-09T13:58:00Z'
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
  kind: KubeadmConfig
  metadata:
    name: quay-work-k8x4d-m0
    namespace: tenants
    uid: c7a73402-5356-51bc-9ce4-8a2952f28b54
    creationTimestamp: '2026-12-09T13:56:00Z'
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
    initialization:
      dataSecretCreated: true
    dataSecretName: quay-work-k8x4d-m0
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: Ready
      message: ''
      observedGeneration: 1
    - type: DataSecretAvailable
      status: 'True'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: Available
      message: ''
      observedGeneration: 1
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: Machine
  metadata:
    name: quay-work-k8x4d-m1
    namespace: tenants
    uid: 2f0fac4b-84dc-5054-88b2-b1c6c8422aff
    creationTimestamp: '2026-12-09T13:56:00Z'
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
        name: quay-work-k8x4d-m1
      dataSecretName: quay-work-k8x4d-m1
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: NutanixMachine
      name: quay-work-k8x4d-m1
  status:
    observedGeneration: 3
    phase: Provisioning
    conditions:
    - type: UpToDate
      status: 'True'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: UpToDate
      message: ''
      observedGeneration: 3
    - type: BootstrapConfigReady
      status: 'True'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: Ready
      message: ''
      observedGeneration: 3
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 3
    - type: Deleting
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotDeleting
      message: ''
      observedGeneration: 3
    - type: Available
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotReady
      message: ''
      observedGeneration: 3
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotReady
      message: '* InfrastructureReady: NutanixMachine status.ready is false

        * NodeHealthy: Waiting for NutanixMachine to report spec.providerID'
      observedGeneration: 3
    - type: InfrastructureReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: NotReady
      message: NutanixMachine status.ready is false
      observedGeneration: 3
    - type: NodeHealthy
      status: Unknown
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: InspectionFailed
      message: Waiting for NutanixMachine to report spec.providerID
      observedGeneration: 3
    - type: NodeReady
      status: Unknown
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: InspectionFailed
      message: Waiting for NutanixMachine to report spec.providerID
      observedGeneration: 3
    initialization:
      bootstrapDataSecretCreated: true
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: NutanixMachine
  metadata:
    name: quay-work-k8x4d-m1
    namespace: tenants
    uid: 7fb0b682-fab4-5367-ab3a-1ec96abc0425
    creationTimestamp: '2026-12-09T13:56:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-work
      cluster.x-k8s.io/cloned-from-groupkind: NutanixMachineTemplate.infrastructure.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      name: quay-work-k8x4d-m1
      uid: 2f0fac4b-84dc-5054-88b2-b1c6c8422aff
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    conditions:
    - type: VMProvisioned
      status: 'True'
      lastTransitionTime: '2026-12-09T13:57:00Z'
    - type: ProjectAssigned
      status: 'True'
      lastTransitionTime: '2026-12-09T13:57:00Z'
    - type: VMAddressesAssigned
      status: 'False'
      lastTransitionTime: '2026-12-09T13:57:30Z'
      reason: VMAddressesFailed
      message: unable to determine network interfaces from VM. Retrying
      severity: Error
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
  kind: KubeadmConfig
  metadata:
    name: quay-work-k8x4d-m1
    namespace: tenants
    uid: affddbf0-65fd-5333-9e14-fd41f2dd1c33
    creationTimestamp: '2026-12-09T13:56:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: Machine
      name: quay-work-k8x4d-m1
      uid: 2f0fac4b-84dc-5054-88b2-b1c6c8422aff
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    initialization:
      dataSecretCreated: true
    dataSecretName: quay-work-k8x4d-m1
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: Ready
      message: ''
      observedGeneration: 1
    - type: DataSecretAvailable
      status: 'True'
      lastTransitionTime: '2026-12-09T13:56:00Z'
      reason: Available
      message: ''
      observedGeneration: 1
