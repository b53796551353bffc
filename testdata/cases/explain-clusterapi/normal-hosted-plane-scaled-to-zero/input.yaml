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
      kind: KamajiControlPlane
      name: quay-cp
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: KubevirtCluster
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
- apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
  kind: KubevirtCluster
  metadata:
    name: quay
    namespace: tenants
    uid: c477b0b3-22c2-5192-a3f1-40ee54b38197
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
- apiVersion: controlplane.cluster.x-k8s.io/v1alpha2
  kind: KamajiControlPlane
  metadata:
    name: quay-cp
    namespace: tenants
    uid: 4f74222c-f72d-5bd3-a695-5ba207b8f81a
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
    replicas: 0
    version: v1.33.5
  status:
    ready: false
    initialization:
      controlPlaneInitialized: true
    externalManagedControlPlane: true
    replicas: 0
    readyReplicas: 0
    availableReplicas: 0
    upToDateReplicas: 0
    version: v1.33.5
    conditions:
    - type: Available
      status: 'False'
      lastTransitionTime: '2026-12-09T09:00:00Z'
      reason: NotAvailable
      message: ''
      observedGeneration: 2
    - type: KamajiControlPlaneIsReady
      status: 'False'
      lastTransitionTime: '2026-12-09T09:00:00Z'
      reason: Failed
      message: TenantControlPlane in Sleeping status, enqueue back
      observedGeneration: 2
