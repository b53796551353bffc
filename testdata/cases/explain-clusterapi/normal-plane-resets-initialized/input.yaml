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
      kind: AzureASOManagedControlPlane
      name: quay-cp
    infrastructureRef:
      apiGroup: infrastructure.cluster.x-k8s.io
      kind: AzureASOManagedCluster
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
    - type: ControlPlaneAvailable
      status: 'False'
      lastTransitionTime: '2026-12-09T13:57:00Z'
      reason: NotAvailable
      message: AzureASOManagedControlPlane status.initialized is false
      observedGeneration: 2
- apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
  kind: AzureASOManagedCluster
  metadata:
    name: quay
    namespace: tenants
    uid: 872bbffe-1cc8-56de-839c-dd37e5ca6725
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
  kind: AzureASOManagedControlPlane
  metadata:
    name: quay-cp
    namespace: tenants
    uid: ed85532b-819f-5c8b-b9a9-1d13b1f30cc0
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
    ready: false
    initialized: false
    version: v1.33.5
    resources:
    - resource:
        group: containerservice.azure.com
        version: v1api20240901
        kind: ManagedCluster
        name: quay
      ready: false
