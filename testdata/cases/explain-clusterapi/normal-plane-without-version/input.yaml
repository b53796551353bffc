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
    managedFields:
    - manager: kubectl
      operation: Update
      apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
      time: '2026-10-30T14:00:00Z'
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:version: {}
  spec:
    releaseChannel: regular
  status:
    ready: true
    initialized: true
    version: 1.33.5
    conditions:
    - type: Ready
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
    - type: GKEControlPlaneReady
      status: 'True'
      lastTransitionTime: '2026-10-30T14:00:00Z'
