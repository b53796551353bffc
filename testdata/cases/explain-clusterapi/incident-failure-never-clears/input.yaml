apiVersion: v1
kind: List
items:
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Cluster
  metadata:
    name: quay
    namespace: tenants
    uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
    creationTimestamp: '2026-07-22T14:00:00Z'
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
      lastTransitionTime: '2026-07-22T14:00:00Z'
    - type: ControlPlaneReady
      status: 'True'
      lastTransitionTime: '2026-07-22T14:00:00Z'
    - type: ControlPlaneInitialized
      status: 'True'
      lastTransitionTime: '2026-07-22T14:00:00Z'
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-07-22T14:00:00Z'
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: Metal3Cluster
  metadata:
    name: quay
    namespace: tenants
    uid: 3c70bfc1-68ee-5ae7-8e00-61997ae61fd9
    creationTimestamp: '2026-07-22T14:00:00Z'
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
      lastTransitionTime: '2026-07-22T14:00:00Z'
    - type: BaremetalInfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-07-22T14:00:00Z'
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: MachineDeployment
  metadata:
    name: quay-work
    namespace: tenants
    uid: a43c5bc2-3062-505e-8b90-f8b92887409b
    creationTimestamp: '2026-07-22T14:00:00Z'
    generation: 1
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
    replicas: 3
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
    observedGeneration: 1
    phase: Running
    replicas: 3
    updatedReplicas: 3
    readyReplicas: 3
    availableReplicas: 3
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-07-22T14:00:00Z'
    - type: Available
      status: 'True'
      lastTransitionTime: '2026-07-22T14:00:00Z'
    - type: MachineSetReady
      status: 'False'
      lastTransitionTime: '2026-11-12T14:00:00Z'
      reason: MachineHasFailure @ Machine/quay-work-k8x4d-m2
      message: 'FailureReason: CreateError'
      severity: Warning
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: MachineSet
  metadata:
    name: quay-work-k8x4d
    namespace: tenants
    uid: 39c856ce-f67f-5f43-99a8-d9a30c87fe1d
    creationTimestamp: '2026-07-22T14:00:00Z'
    generation: 1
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
    replicas: 3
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
    observedGeneration: 1
    replicas: 3
    readyReplicas: 3
    availableReplicas: 3
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-11-12T14:00:00Z'
      reason: MachineHasFailure @ Machine/quay-work-k8x4d-m2
      message: 'FailureReason: CreateError'
      severity: Warning
    - type: MachinesReady
      status: 'False'
      lastTransitionTime: '2026-11-12T14:00:00Z'
      reason: MachineHasFailure @ Machine/quay-work-k8x4d-m2
      message: 'FailureReason: CreateError'
      severity: Warning
    - type: MachinesCreated
      status: 'True'
      lastTransitionTime: '2026-07-22T14:00:00Z'
    - type: Resized
      status: 'True'
      lastTransitionTime: '2026-07-22T14:00:00Z'
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: Metal3MachineTemplate
  metadata:
    name: quay-work
    namespace: tenants
    uid: 1ab945e7-9ee4-54a2-886a-e960a60fa7d2
    creationTimestamp: '2026-07-22T14:00:00Z'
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
    creationTimestamp: '2026-07-22T14:00:00Z'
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
    creationTimestamp: '2026-07-22T14:00:00Z'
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
    providerID: metal3://quay-work-k8x4d-m0
  status:
    observedGeneration: 3
    phase: Running
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: BootstrapReady
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: NodeHealthy
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: HealthCheckSucceeded
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    bootstrapReady: true
    infrastructureReady: true
    nodeRef:
      apiVersion: v1
      kind: Node
      name: quay-work-k8x4d-m0
    nodeInfo:
      kubeletVersion: v1.33.5
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: Metal3Machine
  metadata:
    name: quay-work-k8x4d-m0
    namespace: tenants
    uid: ea17e7dc-daad-503f-879c-dc78ad9f5090
    creationTimestamp: '2026-07-22T14:00:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-work
      cluster.x-k8s.io/cloned-from-groupkind: Metal3MachineTemplate.infrastructure.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Machine
      name: quay-work-k8x4d-m0
      uid: b15d353b-3539-5cc3-9001-9ff7328e4c6c
      controller: true
      blockOwnerDeletion: true
  spec:
    providerID: metal3://quay-work-k8x4d-m0
  status:
    ready: true
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: AssociateBMH
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: KubernetesNodeReady
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: Metal3DataReady
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfig
  metadata:
    name: quay-work-k8x4d-m0
    namespace: tenants
    uid: c7a73402-5356-51bc-9ce4-8a2952f28b54
    creationTimestamp: '2026-07-22T14:00:00Z'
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
      lastTransitionTime: '2026-07-22T14:00:00Z'
    - type: DataSecretAvailable
      status: 'True'
      lastTransitionTime: '2026-07-22T14:00:00Z'
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Machine
  metadata:
    name: quay-work-k8x4d-m1
    namespace: tenants
    uid: 2f0fac4b-84dc-5054-88b2-b1c6c8422aff
    creationTimestamp: '2026-07-22T14:00:00Z'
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
        name: quay-work-k8x4d-m1
        namespace: tenants
      dataSecretName: quay-work-k8x4d-m1
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: Metal3Machine
      name: quay-work-k8x4d-m1
      namespace: tenants
    providerID: metal3://quay-work-k8x4d-m1
  status:
    observedGeneration: 3
    phase: Running
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: BootstrapReady
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: NodeHealthy
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: HealthCheckSucceeded
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    bootstrapReady: true
    infrastructureReady: true
    nodeRef:
      apiVersion: v1
      kind: Node
      name: quay-work-k8x4d-m1
    nodeInfo:
      kubeletVersion: v1.33.5
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: Metal3Machine
  metadata:
    name: quay-work-k8x4d-m1
    namespace: tenants
    uid: b3490277-a6dc-5f48-b87b-bf5e9686f5ed
    creationTimestamp: '2026-07-22T14:00:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-work
      cluster.x-k8s.io/cloned-from-groupkind: Metal3MachineTemplate.infrastructure.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Machine
      name: quay-work-k8x4d-m1
      uid: 2f0fac4b-84dc-5054-88b2-b1c6c8422aff
      controller: true
      blockOwnerDeletion: true
  spec:
    providerID: metal3://quay-work-k8x4d-m1
  status:
    ready: true
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: AssociateBMH
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: KubernetesNodeReady
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
    - type: Metal3DataReady
      status: 'True'
      lastTransitionTime: '2026-07-22T14:20:00Z'
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfig
  metadata:
    name: quay-work-k8x4d-m1
    namespace: tenants
    uid: affddbf0-65fd-5333-9e14-fd41f2dd1c33
    creationTimestamp: '2026-07-22T14:00:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Machine
      name: quay-work-k8x4d-m1
      uid: 2f0fac4b-84dc-5054-88b2-b1c6c8422aff
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    ready: true
    dataSecretName: quay-work-k8x4d-m1
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-07-22T14:00:00Z'
    - type: DataSecretAvailable
      status: 'True'
      lastTransitionTime: '2026-07-22T14:00:00Z'
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Machine
  metadata:
    name: quay-work-k8x4d-m2
    namespace: tenants
    uid: 6670d23b-c4cd-5486-b3fd-8477ff60438c
    creationTimestamp: '2026-09-05T14:00:00Z'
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
        name: quay-work-k8x4d-m2
        namespace: tenants
      dataSecretName: quay-work-k8x4d-m2
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: Metal3Machine
      name: quay-work-k8x4d-m2
      namespace: tenants
    providerID: metal3://quay-work-k8x4d-m2
  status:
    observedGeneration: 3
    phase: Failed
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-11-12T14:00:00Z'
      reason: MachineHasFailure
      message: 'FailureReason: CreateError'
      severity: Warning
    - type: HealthCheckSucceeded
      status: 'False'
      lastTransitionTime: '2026-11-12T14:00:00Z'
      reason: MachineHasFailure
      message: 'FailureReason: CreateError'
      severity: Warning
    - type: BootstrapReady
      status: 'True'
      lastTransitionTime: '2026-09-05T14:00:00Z'
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-11-12T14:02:00Z'
    - type: NodeHealthy
      status: 'True'
      lastTransitionTime: '2026-12-01T14:00:00Z'
    failureReason: CreateError
    failureMessage: 'Failure detected from referenced resource infrastructure.cluster.x-k8s.io/v1beta1, Kind=Metal3Machine with name "quay-work-k8x4d-m2": Failed to get a BaremetalHost for the Metal3Machine'
    bootstrapReady: true
    infrastructureReady: true
    nodeRef:
      apiVersion: v1
      kind: Node
      name: quay-work-k8x4d-m2
    nodeInfo:
      kubeletVersion: v1.33.5
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: Metal3Machine
  metadata:
    name: quay-work-k8x4d-m2
    namespace: tenants
    uid: e42946ff-d9fe-56a4-8b3c-bed1dc842379
    creationTimestamp: '2026-09-05T14:00:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-work
      cluster.x-k8s.io/cloned-from-groupkind: Metal3MachineTemplate.infrastructure.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Machine
      name: quay-work-k8x4d-m2
      uid: 6670d23b-c4cd-5486-b3fd-8477ff60438c
      controller: true
      blockOwnerDeletion: true
  spec:
    providerID: metal3://quay-work-k8x4d-m2
  status:
    ready: true
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-11-12T14:02:00Z'
    - type: AssociateBMH
      status: 'True'
      lastTransitionTime: '2026-11-12T14:02:00Z'
    - type: KubernetesNodeReady
      status: 'True'
      lastTransitionTime: '2026-11-12T14:02:00Z'
    - type: Metal3DataReady
      status: 'True'
      lastTransitionTime: '2026-11-12T14:02:00Z'
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfig
  metadata:
    name: quay-work-k8x4d-m2
    namespace: tenants
    uid: d760d96d-7bef-5774-a50e-65e06e0bf888
    creationTimestamp: '2026-09-05T14:00:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Machine
      name: quay-work-k8x4d-m2
      uid: 6670d23b-c4cd-5486-b3fd-8477ff60438c
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    ready: true
    dataSecretName: quay-work-k8x4d-m2
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-09-05T14:00:00Z'
    - type: DataSecretAvailable
      status: 'True'
      lastTransitionTime: '2026-09-05T14:00:00Z'
