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
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: OCIManagedControlPlane
      name: quay-cp
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: OCIManagedCluster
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
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
  kind: OCIManagedCluster
  metadata:
    name: quay
    namespace: tenants
    uid: 2f49e37e-4741-5f03-8f2a-ef11d2266679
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
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
  kind: OCIManagedControlPlane
  metadata:
    name: quay-cp
    namespace: tenants
    uid: bb74cdba-be91-5c1b-a2cd-548c0206c401
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 2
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
    version: v1.33.5
  status:
    ready: true
    initialized: true
    version: v1.33.5
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: ControlPlaneReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachinePool
  metadata:
    name: quay-pool
    namespace: tenants
    uid: 0503a54a-961e-5731-a28c-581e361e18b8
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 5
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
    clusterName: quay
    replicas: 6
    template:
      spec:
        clusterName: quay
        bootstrap:
          dataSecretName: ''
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: OCIManagedMachinePool
          name: quay-pool
        version: v1.33.5
    providerIDList:
    - cloud://zone-a/node-0
    - cloud://zone-a/node-1
    - cloud://zone-a/node-2
    - cloud://zone-a/node-3
    - cloud://zone-a/node-4
    - cloud://zone-a/node-5
  status:
    observedGeneration: 5
    phase: Running
    replicas: 6
    readyReplicas: 6
    availableReplicas: 6
    upToDateReplicas: 6
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    conditions:
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 5
    deprecated:
      v1beta1:
        conditions:
        - type: Ready
          status: 'True'
          lastTransitionTime: '2026-10-30T14:00:00Z'
        - type: ReplicasReady
          status: 'True'
          lastTransitionTime: '2026-10-30T14:00:00Z'
        - type: BootstrapReady
          status: 'True'
          lastTransitionTime: '2026-10-30T14:00:00Z'
        - type: InfrastructureReady
          status: 'True'
          lastTransitionTime: '2026-10-30T14:00:00Z'
        readyReplicas: 6
        availableReplicas: 6
    versions:
    - version: v1.33.5
      replicas: 6
    nodeRefs:
    - apiVersion: v1
      kind: Node
      name: node-0
    - apiVersion: v1
      kind: Node
      name: node-1
    - apiVersion: v1
      kind: Node
      name: node-2
    - apiVersion: v1
      kind: Node
      name: node-3
    - apiVersion: v1
      kind: Node
      name: node-4
    - apiVersion: v1
      kind: Node
      name: node-5
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
  kind: OCIManagedMachinePool
  metadata:
    name: quay-pool
    namespace: tenants
    uid: aea7f0ca-1b6a-555d-8c3d-d8a398164fa6
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 5
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta2
      kind: MachinePool
      name: quay-pool
      uid: 0503a54a-961e-5731-a28c-581e361e18b8
      controller: true
      blockOwnerDeletion: true
  spec:
    providerIDList:
    - cloud://zone-a/node-0
    - cloud://zone-a/node-1
    - cloud://zone-a/node-2
    - cloud://zone-a/node-3
    - cloud://zone-a/node-4
    - cloud://zone-a/node-5
  status:
    replicas: 6
    ready: true
    nodepoolLifecycleState: UPDATING
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: NodePoolReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
