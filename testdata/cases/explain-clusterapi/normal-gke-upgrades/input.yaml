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
      kind: GCPManagedControlPlane
      name: quay-cp
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: GCPManagedCluster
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
  kind: GCPManagedCluster
  metadata:
    name: quay
    namespace: tenants
    uid: bca03add-b148-5b24-893d-4fb4403d59cf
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
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: GCPManagedControlPlane
  metadata:
    name: quay-cp
    namespace: tenants
    uid: f467be50-4e9a-525f-996c-510ca5f077fe
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 3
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
    version: v1.34.1
  status:
    ready: true
    initialized: true
    version: v1.34.1
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: GKEControlPlaneReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: GKEControlPlaneCreating
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: GKEControlPlaneCreated
      severity: Info
    - type: GKEControlPlaneUpdating
      status: 'True'
      lastTransitionTime: '2026-12-09T12:45:00Z'
- apiVersion: cluster.x-k8s.io/v1beta2
  kind: MachinePool
  metadata:
    name: quay-pool
    namespace: tenants
    uid: 0503a54a-961e-5731-a28c-581e361e18b8
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 27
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
    replicas: 18
    template:
      spec:
        clusterName: quay
        bootstrap:
          dataSecretName: ''
        infrastructureRef:
          apiGroup: infrastructure.cluster.x-k8s.io
          kind: GCPManagedMachinePool
          name: quay-pool
        version: v1.34.1
    providerIDList:
    - cloud://zone-a/node-0
    - cloud://zone-a/node-1
    - cloud://zone-a/node-2
    - cloud://zone-a/node-3
    - cloud://zone-a/node-4
    - cloud://zone-a/node-5
    - cloud://zone-a/node-6
    - cloud://zone-a/node-7
    - cloud://zone-a/node-8
    - cloud://zone-a/node-9
    - cloud://zone-a/node-10
    - cloud://zone-a/node-11
    - cloud://zone-a/node-12
    - cloud://zone-a/node-13
    - cloud://zone-a/node-14
    - cloud://zone-a/node-15
    - cloud://zone-a/node-16
    - cloud://zone-a/node-17
  status:
    observedGeneration: 27
    phase: Running
    replicas: 18
    readyReplicas: 18
    availableReplicas: 18
    upToDateReplicas: 18
    initialization:
      bootstrapDataSecretCreated: true
      infrastructureProvisioned: true
    conditions:
    - type: Paused
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: NotPaused
      message: ''
      observedGeneration: 27
    deprecated:
      v1beta1:
        conditions:
        - type: Ready
          status: 'True'
          lastTransitionTime: '2026-12-09T13:58:00Z'
        - type: ReplicasReady
          status: 'True'
          lastTransitionTime: '2026-12-09T13:58:00Z'
        - type: BootstrapReady
          status: 'True'
          lastTransitionTime: '2026-10-30T14:00:00Z'
        - type: InfrastructureReady
          status: 'True'
          lastTransitionTime: '2026-10-30T14:00:00Z'
        readyReplicas: 18
        availableReplicas: 18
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
    - apiVersion: v1
      kind: Node
      name: node-6
    - apiVersion: v1
      kind: Node
      name: node-7
    - apiVersion: v1
      kind: Node
      name: node-8
    - apiVersion: v1
      kind: Node
      name: node-9
    - apiVersion: v1
      kind: Node
      name: node-10
    - apiVersion: v1
      kind: Node
      name: node-11
    - apiVersion: v1
      kind: Node
      name: node-12
    - apiVersion: v1
      kind: Node
      name: node-13
    - apiVersion: v1
      kind: Node
      name: node-14
    - apiVersion: v1
      kind: Node
      name: node-15
    - apiVersion: v1
      kind: Node
      name: node-16
    - apiVersion: v1
      kind: Node
      name: node-17
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: GCPManagedMachinePool
  metadata:
    name: quay-pool
    namespace: tenants
    uid: 73d8c2a0-7252-5776-906e-19e5fdc636f1
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 26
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
    - cloud://zone-a/node-6
    - cloud://zone-a/node-7
    - cloud://zone-a/node-8
    - cloud://zone-a/node-9
    - cloud://zone-a/node-10
    - cloud://zone-a/node-11
    - cloud://zone-a/node-12
    - cloud://zone-a/node-13
    - cloud://zone-a/node-14
    - cloud://zone-a/node-15
    - cloud://zone-a/node-16
    - cloud://zone-a/node-17
  status:
    ready: true
    replicas: 18
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: GKEMachinePoolReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: GKEMachinePoolCreating
      status: 'False'
      lastTransitionTime: '2026-10-30T14:00:00Z'
      reason: GKEMachinePoolCreated
      severity: Info
    - type: GKEMachinePoolUpdating
      status: 'True'
      lastTransitionTime: '2026-12-09T12:45:00Z'
