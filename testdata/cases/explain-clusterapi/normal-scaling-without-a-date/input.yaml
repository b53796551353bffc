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
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: OCIManagedControlPlane
      name: quay-cp
      namespace: tenants
    infrastructureRef:
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
      kind: OCIManagedCluster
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
    - apiVersion: cluster.x-k8s.io/v1beta1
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
- apiVersion: cluster.x-k8s.io/v1beta1
  kind: MachinePool
  metadata:
    name: quay-pool
    namespace: tenants
    uid: 0503a54a-961e-5731-a28c-581e361e18b8
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 4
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
    clusterName: quay
    replicas: 5
    template:
      spec:
        clusterName: quay
        bootstrap:
          dataSecretName: ''
        infrastructureRef:
          apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
          kind: OCIManagedMachinePool
          name: quay-pool
          namespace: tenants
        version: v1.33.5
    providerIDList:
    - cloud://zone-a/node-0
    - cloud://zone-a/node-1
    - cloud://zone-a/node-2
  status:
    observedGeneration: 4
    phase: ScalingUp
    replicas: 3
    readyReplicas: 3
    availableReplicas: 3
    bootstrapReady: true
    infrastructureReady: true
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: BootstrapReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: InfrastructureReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: ReplicasReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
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
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
  kind: OCIManagedMachinePool
  metadata:
    name: quay-pool
    namespace: tenants
    uid: aea7f0ca-1b6a-555d-8c3d-d8a398164fa6
    creationTimestamp: '2026-10-30T14:00:00Z'
    generation: 3
    labels:
      cluster.x-k8s.io/cluster-name: quay
    ownerReferences:
    - apiVersion: cluster.x-k8s.io/v1beta1
      kind: MachinePool
      name: quay-pool
      uid: 0503a54a-961e-5731-a28c-581e361e18b8
      controller: true
      blockOwnerDeletion: true
  spec:
    version: v1.33.5
    providerIDList:
    - cloud://zone-a/node-0
    - cloud://zone-a/node-1
    - cloud://zone-a/node-2
  status:
    ready: true
    replicas: 3
    nodepoolLifecycleState: UPDATING
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: NodePoolReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
