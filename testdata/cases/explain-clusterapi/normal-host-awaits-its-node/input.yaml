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
      kind: Metal3Cluster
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
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: ControlPlaneReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: ControlPlaneInitialized
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: Metal3Cluster
  metadata:
    name: quay
    namespace: tenants
    uid: 3c70bfc1-68ee-5ae7-8e00-61997ae61fd9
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
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: MachineDeployment
  metadata:
    name: quay-work
    namespace: tenants
    uid: a43c5bc2-3062-505e-8b90-f8b92887409b
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: quay
    annotations:
      machinedeployment.clusters.x-k8s.io/revision: '1'
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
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
            apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
            kind: KubeadmConfigTemplate
            name: quay-work
            namespace: tenants
        infrastructureRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: Metal3MachineTemplate
          name: quay-work
          namespace: tenants
    strategy:
      type: RollingUpdate
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
  status:
    observedGeneration: 2
    phase: ScalingUp
    replicas: 1
    updatedReplicas: 1
    unavailableReplicas: 1
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:46:00Z'
      reason: WaitingForAvailableMachines
      message: Minimum availability requires 1 replicas, current 0 available
      severity: Warning
    - type: Available
      status: 'False'
      lastTransitionTime: '2026-12-09T13:46:00Z'
      reason: WaitingForAvailableMachines
      message: Minimum availability requires 1 replicas, current 0 available
      severity: Warning
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: MachineSet
  metadata:
    name: quay-work-k8x4d
    namespace: tenants
    uid: 39c856ce-f67f-5f43-99a8-d9a30c87fe1d
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 2
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
    annotations:
      machinedeployment.clusters.x-k8s.io/revision: '1'
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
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
            apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
            kind: KubeadmConfigTemplate
            name: quay-work
            namespace: tenants
        infrastructureRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
          kind: Metal3MachineTemplate
          name: quay-work
          namespace: tenants
  status:
    observedGeneration: 2
    replicas: 1
    fullyLabeledReplicas: 1
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:46:00Z'
      reason: ScalingUp
      message: Scaling up MachineSet to 1 replicas (actual 0)
      severity: Warning
    - type: Resized
      status: 'False'
      lastTransitionTime: '2026-12-09T13:46:00Z'
      reason: ScalingUp
      message: Scaling up MachineSet to 1 replicas (actual 0)
      severity: Warning
    - type: MachinesCreated
      status: 'True'
      lastTransitionTime: '2026-12-09T13:46:00Z'
    - type: MachinesReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:46:00Z'
      reason: SettingProviderIDOnNodeFailed
      message: 0 of 2 completed
      severity: Info
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: Metal3MachineTemplate
  metadata:
    name: quay-work
    namespace: tenants
    uid: 1ab945e7-9ee4-54a2-886a-e960a60fa7d2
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
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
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
    name: quay-work-k8x4d-m0
    namespace: tenants
    uid: b15d353b-3539-5cc3-9001-9ff7328e4c6c
    creationTimestamp: '2026-12-09T13:46:00Z'
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    finalizers:
    - machine.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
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
        apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
        kind: KubeadmConfig
        name: quay-work-k8x4d-m0
        namespace: tenants
      dataSecretName: quay-work-k8x4d-m0
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: Metal3Machine
      name: quay-work-k8x4d-m0
      namespace: tenants
  status:
    observedGeneration: 3
    phase: Provisioning
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:57:00Z'
      reason: SettingProviderIDOnNodeFailed
      message: 'requeuing, could not find node with label: metal3.io/uuid=1111. Object will be requeued after 30s'
      severity: Error
    - type: InfrastructureReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:57:00Z'
      reason: SettingProviderIDOnNodeFailed
      message: 'requeuing, could not find node with label: metal3.io/uuid=1111. Object will be requeued after 30s'
      severity: Error
    - type: BootstrapReady
      status: 'True'
      lastTransitionTime: '2026-12-09T13:46:00Z'
    - type: NodeHealthy
      status: 'False'
      lastTransitionTime: '2026-12-09T13:46:00Z'
      reason: WaitingForNodeRef
      severity: Info
    bootstrapReady: true
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: Metal3Machine
  metadata:
    name: quay-work-k8x4d-m0
    namespace: tenants
    uid: ea17e7dc-daad-503f-879c-dc78ad9f5090
    creationTimestamp: '2026-12-09T13:46:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-work
      cluster.x-k8s.io/cloned-from-groupkind: Metal3MachineTemplate.infrastructure.cluster.x-k8s.io
      metal3.io/BareMetalHost: tenants/host-0
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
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
      lastTransitionTime: '2026-12-09T13:57:00Z'
      reason: SettingProviderIDOnNodeFailed
      message: 'requeuing, could not find node with label: metal3.io/uuid=1111. Object will be requeued after 30s'
      severity: Error
    - type: KubernetesNodeReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:57:00Z'
      reason: SettingProviderIDOnNodeFailed
      message: 'requeuing, could not find node with label: metal3.io/uuid=1111. Object will be requeued after 30s'
      severity: Error
    - type: AssociateBMH
      status: 'True'
      lastTransitionTime: '2026-12-09T13:46:00Z'
    - type: Metal3DataReady
      status: 'True'
      lastTransitionTime: '2026-12-09T13:46:00Z'
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfig
  metadata:
    name: quay-work-k8x4d-m0
    namespace: tenants
    uid: c7a73402-5356-51bc-9ce4-8a2952f28b54
    creationTimestamp: '2026-12-09T13:46:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Machine
      name: quay-work-k8x4d-m0
      uid: b15d353b-3539-5cc3-9001-9ff7328e4c6c
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    ready: true
    dataSecretName: quay-work-k8x4d-m0
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-12-09T13:46:00Z'
    - type: DataSecretAvailable
      status: 'True'
      lastTransitionTime: '2026-12-09T13:46:00Z'
- apiVersion: metal3.io/v1alpha1
  kind: BareMetalHost
  metadata:
    name: host-0
    namespace: tenants
    uid: 3c11707a-71f3-5bb7-883e-54b6460d7b8c
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
  spec:
    online: true
  status:
    operationalStatus: OK
    poweredOn: true
    errorMessage: ''
    provisioning:
      state: provisioned
