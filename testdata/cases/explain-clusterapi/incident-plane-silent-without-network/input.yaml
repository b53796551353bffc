apiVersion: v1
kind: List
items:
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Cluster
  metadata:
    name: quay
    namespace: tenants
    uid: d6865730-ff6b-59ac-88a2-ddb7ad8c74b7
    creationTimestamp: '2026-12-09T13:12:00Z'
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
      kind: AWSCluster
      name: quay
      namespace: tenants
  status:
    observedGeneration: 2
    phase: Provisioning
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: VpcReconciliationFailed
      message: 0 of 7 completed
      severity: Warning
    - type: InfrastructureReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: VpcReconciliationFailed
      message: 0 of 7 completed
      severity: Warning
    - type: ControlPlaneInitialized
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForControlPlaneProviderInitialized
      message: Waiting for control plane provider to indicate the control plane has been initialized
      severity: Info
    - type: ControlPlaneReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForControlPlane
      severity: Info
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: AWSCluster
  metadata:
    name: quay
    namespace: tenants
    uid: 253f4b75-ffaf-56fb-aead-fef746845c2f
    creationTimestamp: '2026-12-09T13:12:00Z'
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
    region: eu-north-1
  status:
    ready: false
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: VpcReconciliationFailed
      message: 0 of 7 completed
      severity: Warning
    - type: VpcReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: VpcReconciliationFailed
      message: 'failed to create new vpc: failed to create vpc: UnauthorizedOperation: You are not authorized to perform this operation.'
      severity: Warning
    - type: PrincipalCredentialRetrieved
      status: 'True'
      lastTransitionTime: '2026-12-09T13:12:00Z'
    - type: PrincipalUsageAllowed
      status: 'True'
      lastTransitionTime: '2026-12-09T13:12:00Z'
- apiVersion: controlplane.cluster.x-k8s.io/v1beta1
  kind: KubeadmControlPlane
  metadata:
    name: quay-cp
    namespace: tenants
    uid: a8390989-c0f8-5630-a766-8b30c0672c46
    creationTimestamp: '2026-12-09T13:12:00Z'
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
    replicas: 3
    version: v1.33.5
    machineTemplate:
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
        kind: AWSMachineTemplate
        name: quay-cp
        namespace: tenants
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: AWSMachineTemplate
  metadata:
    name: quay-cp
    namespace: tenants
    uid: 84dc51aa-b2cd-59b9-bfcb-1acfb0073f17
    creationTimestamp: '2026-12-09T13:12:00Z'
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
  kind: MachineDeployment
  metadata:
    name: quay-work
    namespace: tenants
    uid: a43c5bc2-3062-505e-8b90-f8b92887409b
    creationTimestamp: '2026-12-09T13:12:00Z'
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
          kind: AWSMachineTemplate
          name: quay-work
          namespace: tenants
    strategy:
      type: RollingUpdate
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
  status:
    observedGeneration: 1
    phase: ScalingUp
    replicas: 3
    updatedReplicas: 3
    unavailableReplicas: 3
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForAvailableMachines
      message: Minimum availability requires 3 replicas, current 0 available
      severity: Warning
    - type: Available
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForAvailableMachines
      message: Minimum availability requires 3 replicas, current 0 available
      severity: Warning
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: MachineSet
  metadata:
    name: quay-work-k8x4d
    namespace: tenants
    uid: 39c856ce-f67f-5f43-99a8-d9a30c87fe1d
    creationTimestamp: '2026-12-09T13:12:00Z'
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
          kind: AWSMachineTemplate
          name: quay-work
          namespace: tenants
  status:
    observedGeneration: 1
    replicas: 3
    fullyLabeledReplicas: 3
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: ScalingUp
      message: Scaling up MachineSet to 3 replicas (actual 0)
      severity: Warning
    - type: Resized
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: ScalingUp
      message: Scaling up MachineSet to 3 replicas (actual 0)
      severity: Warning
    - type: MachinesCreated
      status: 'True'
      lastTransitionTime: '2026-12-09T13:12:00Z'
    - type: MachinesReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure @ Machine/quay-work-k8x4d-m0
      message: 0 of 2 completed
      severity: Info
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: AWSMachineTemplate
  metadata:
    name: quay-work
    namespace: tenants
    uid: ac5e9c41-fb86-5e4d-ae6a-5d8135c75c35
    creationTimestamp: '2026-12-09T13:12:00Z'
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
    creationTimestamp: '2026-12-09T13:12:00Z'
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
    creationTimestamp: '2026-12-09T13:12:00Z'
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
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AWSMachine
      name: quay-work-k8x4d-m0
      namespace: tenants
  status:
    observedGeneration: 3
    phase: Pending
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      message: 0 of 2 completed
      severity: Info
    - type: InfrastructureReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      message: 0 of 2 completed
      severity: Info
    - type: BootstrapReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      severity: Info
    - type: NodeHealthy
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForNodeRef
      severity: Info
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: AWSMachine
  metadata:
    name: quay-work-k8x4d-m0
    namespace: tenants
    uid: 3d7b4c4a-a981-5af4-83d6-4934f698dc1f
    creationTimestamp: '2026-12-09T13:12:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-work
      cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io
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
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      message: 0 of 2 completed
      severity: Info
    - type: InstanceReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      severity: Info
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfig
  metadata:
    name: quay-work-k8x4d-m0
    namespace: tenants
    uid: c7a73402-5356-51bc-9ce4-8a2952f28b54
    creationTimestamp: '2026-12-09T13:12:00Z'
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
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      severity: Info
    - type: DataSecretAvailable
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      severity: Info
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Machine
  metadata:
    name: quay-work-k8x4d-m1
    namespace: tenants
    uid: 2f0fac4b-84dc-5054-88b2-b1c6c8422aff
    creationTimestamp: '2026-12-09T13:12:00Z'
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
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AWSMachine
      name: quay-work-k8x4d-m1
      namespace: tenants
  status:
    observedGeneration: 3
    phase: Pending
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      message: 0 of 2 completed
      severity: Info
    - type: InfrastructureReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      message: 0 of 2 completed
      severity: Info
    - type: BootstrapReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      severity: Info
    - type: NodeHealthy
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForNodeRef
      severity: Info
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: AWSMachine
  metadata:
    name: quay-work-k8x4d-m1
    namespace: tenants
    uid: ab758267-fec5-5533-a912-34eaebd91a43
    creationTimestamp: '2026-12-09T13:12:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-work
      cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Machine
      name: quay-work-k8x4d-m1
      uid: 2f0fac4b-84dc-5054-88b2-b1c6c8422aff
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      message: 0 of 2 completed
      severity: Info
    - type: InstanceReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      severity: Info
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfig
  metadata:
    name: quay-work-k8x4d-m1
    namespace: tenants
    uid: affddbf0-65fd-5333-9e14-fd41f2dd1c33
    creationTimestamp: '2026-12-09T13:12:00Z'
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
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      severity: Info
    - type: DataSecretAvailable
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      severity: Info
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: Machine
  metadata:
    name: quay-work-k8x4d-m2
    namespace: tenants
    uid: 6670d23b-c4cd-5486-b3fd-8477ff60438c
    creationTimestamp: '2026-12-09T13:12:00Z'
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
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      kind: AWSMachine
      name: quay-work-k8x4d-m2
      namespace: tenants
  status:
    observedGeneration: 3
    phase: Pending
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      message: 0 of 2 completed
      severity: Info
    - type: InfrastructureReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      message: 0 of 2 completed
      severity: Info
    - type: BootstrapReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      severity: Info
    - type: NodeHealthy
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForNodeRef
      severity: Info
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: AWSMachine
  metadata:
    name: quay-work-k8x4d-m2
    namespace: tenants
    uid: 21b68974-05fa-5b4c-ad07-414f1f75688b
    creationTimestamp: '2026-12-09T13:12:00Z'
    generation: 1
    labels:
      cluster.x-k8s.io/cluster-name: quay
      cluster.x-k8s.io/deployment-name: quay-work
      machine-template-hash: 2217-k8x4d
      cluster.x-k8s.io/set-name: quay-work-k8x4d
    annotations:
      cluster.x-k8s.io/cloned-from-name: quay-work
      cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: Machine
      name: quay-work-k8x4d-m2
      uid: 6670d23b-c4cd-5486-b3fd-8477ff60438c
      controller: true
      blockOwnerDeletion: true
  spec: {}
  status:
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      message: 0 of 2 completed
      severity: Info
    - type: InstanceReady
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      severity: Info
- apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
  kind: KubeadmConfig
  metadata:
    name: quay-work-k8x4d-m2
    namespace: tenants
    uid: d760d96d-7bef-5774-a50e-65e06e0bf888
    creationTimestamp: '2026-12-09T13:12:00Z'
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
    conditions:
    - type: Ready
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      severity: Info
    - type: DataSecretAvailable
      status: 'False'
      lastTransitionTime: '2026-12-09T13:12:00Z'
      reason: WaitingForClusterInfrastructure
      severity: Info
