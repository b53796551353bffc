apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  annotations: {}
  creationTimestamp: '2027-01-08T16:13:09Z'
  generation: 2
  name: shop
  namespace: shop
  uid: d2680e75-dd75-4ce0-9184-33f0df09f284
spec:
  controlPlaneEndpoint:
    host: api.example.test
    port: 6443
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: TerraformCluster
    name: shop
status:
  initialization:
    infrastructureProvisioned: true
  observedGeneration: 2
  phase: Provisioned
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  annotations: {}
  creationTimestamp: '2027-01-08T16:13:09Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: shop
  name: workers
  namespace: shop
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: d2680e75-dd75-4ce0-9184-33f0df09f284
  uid: 43ee348f-9e00-4ded-9ea5-36c1f7632df6
spec:
  clusterName: shop
  providerIDList:
  - lab:///777888cd
  - lab:///c00b0495
  - lab:///e21f4875
  replicas: 3
  template:
    spec:
      bootstrap:
        dataSecretName: workers-bootstrap
      clusterName: shop
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: TerraformMachinePool
        name: workers
      version: v1.34.1
status:
  availableReplicas: 3
  conditions:
  - lastTransitionTime: '2027-01-08T16:13:10Z'
    message: ''
    observedGeneration: 2
    reason: NotPaused
    status: 'False'
    type: Paused
  deprecated:
    v1beta1:
      availableReplicas: 3
      conditions:
      - lastTransitionTime: '2027-01-08T16:13:14Z'
        status: 'True'
        type: Ready
      - lastTransitionTime: '2027-01-08T16:13:11Z'
        status: 'True'
        type: BootstrapReady
      - lastTransitionTime: '2027-01-08T16:13:32Z'
        message: ''
        reason: Ready
        status: 'True'
        type: InfrastructureReady
      - lastTransitionTime: '2027-01-08T16:13:14Z'
        status: 'True'
        type: ReplicasReady
      readyReplicas: 3
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  nodeRefs:
  - apiVersion: v1
    kind: Node
    name: node-777888cd
    uid: d3e0592c-33c9-4c61-9ab4-f0747a148dd2
  - apiVersion: v1
    kind: Node
    name: node-c00b0495
    uid: b7242907-ae37-4d0f-aed9-26b12535c304
  - apiVersion: v1
    kind: Node
    name: node-e21f4875
    uid: 51931d7c-7d9e-4cca-97f0-1522e89b5a5a
  observedGeneration: 2
  phase: Running
  readyReplicas: 3
  replicas: 3
  upToDateReplicas: 3
  versions:
  - replicas: 3
    version: v1.34.1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformCluster
metadata:
  annotations:
    captf.io/endpoint-source: module
  creationTimestamp: '2027-01-08T16:13:09Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: shop
  name: shop
  namespace: shop
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    name: shop
    uid: d2680e75-dd75-4ce0-9184-33f0df09f284
  uid: f0a6a393-8916-4e1b-bde3-75e2a966f15e
spec:
  controlPlaneEndpoint:
    host: api.example.test
    port: 6443
  identityRef:
    kind: Secret
    name: cloud
  source:
    image: registry.example/modules/cluster:v1
status:
  conditions:
  - lastTransitionTime: '2027-01-08T16:13:22Z'
    message: ''
    observedGeneration: 2
    reason: Ready
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T16:13:22Z'
    message: ''
    observedGeneration: 2
    reason: ApplySucceeded
    status: 'True'
    type: ApplyJobSucceeded
  - lastTransitionTime: '2027-01-08T16:13:18Z'
    message: ''
    observedGeneration: 2
    reason: Mirrored
    status: 'True'
    type: CredentialsMirrored
  - lastTransitionTime: '2027-01-08T16:13:13Z'
    message: ''
    observedGeneration: 1
    reason: NotBlocked
    status: 'False'
    type: DeletionBlocked
  - lastTransitionTime: '2027-01-08T16:13:17Z'
    message: ''
    observedGeneration: 2
    reason: DependenciesReady
    status: 'True'
    type: DependenciesReady
  - lastTransitionTime: '2027-01-08T16:13:13Z'
    message: ''
    observedGeneration: 1
    reason: DriftNotChecked
    status: Unknown
    type: DriftDetected
  - lastTransitionTime: '2027-01-08T16:13:13Z'
    message: ''
    observedGeneration: 1
    reason: DriftNotChecked
    status: Unknown
    type: DriftJobSucceeded
  - lastTransitionTime: '2027-01-08T16:13:22Z'
    message: ''
    observedGeneration: 2
    reason: EndpointAvailable
    status: 'True'
    type: EndpointAvailable
  - lastTransitionTime: '2027-01-08T16:13:18Z'
    message: ''
    observedGeneration: 2
    reason: LocalSecret
    status: 'True'
    type: IdentityAllowed
  - lastTransitionTime: '2027-01-08T16:13:22Z'
    message: ''
    observedGeneration: 2
    reason: Healthy
    status: 'True'
    type: InfrastructureHealthy
  - lastTransitionTime: '2027-01-08T16:13:22Z'
    message: ''
    observedGeneration: 2
    reason: InputsApplied
    status: 'True'
    type: InputsApplied
  - lastTransitionTime: '2027-01-08T16:13:22Z'
    message: ''
    observedGeneration: 2
    reason: OutputsValid
    status: 'True'
    type: OutputsValid
  - lastTransitionTime: '2027-01-08T16:13:22Z'
    message: ''
    observedGeneration: 2
    reason: Reconciled
    status: 'False'
    type: Reconciling
  - lastTransitionTime: '2027-01-08T16:13:13Z'
    message: ''
    observedGeneration: 2
    reason: RBACReady
    status: 'True'
    type: RunnerRBACReady
  - lastTransitionTime: '2027-01-08T16:13:22Z'
    message: ''
    observedGeneration: 2
    reason: StateRead
    status: 'True'
    type: StateReadable
  - lastTransitionTime: '2027-01-08T16:13:12Z'
    message: ''
    observedGeneration: 1
    reason: NotPaused
    status: 'False'
    type: Paused
  - lastTransitionTime: '2027-01-08T16:13:13Z'
    message: ''
    observedGeneration: 1
    reason: NotDeleting
    status: 'False'
    type: Deleting
  exports:
    network: net-a
  failureDomains:
  - controlPlane: true
    name: a
  - controlPlane: true
    name: b
  initialization:
    provisioned: true
  observedGeneration: 2
  observedStateSerial: 2
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformMachinePool
metadata:
  annotations: {}
  creationTimestamp: '2027-01-08T16:13:09Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: shop
  name: workers
  namespace: shop
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta2
    blockOwnerDeletion: true
    controller: true
    kind: MachinePool
    name: workers
    uid: 43ee348f-9e00-4ded-9ea5-36c1f7632df6
  uid: 41e382ec-768f-4e43-90a1-3f9fc395d804
spec:
  membershipRefreshIntervalSeconds: 3600
  providerID: lab-group:///workers
  providerIDList:
  - lab:///777888cd
  - lab:///c00b0495
  - lab:///e21f4875
  source:
    image: registry.example/modules/pool:v1
  variables:
    note: one
  variablesFrom:
  - configMapRef:
      name: workers-settings
  - secretRef:
      name: workers-private
status:
  conditions:
  - lastTransitionTime: '2027-01-08T16:13:32Z'
    message: ''
    observedGeneration: 2
    reason: Ready
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T16:13:32Z'
    message: ''
    observedGeneration: 2
    reason: ApplySucceeded
    status: 'True'
    type: ApplyJobSucceeded
  - lastTransitionTime: '2027-01-08T16:13:17Z'
    message: ''
    observedGeneration: 2
    reason: AutoscalingDisabled
    status: 'False'
    type: AutoscalingActive
  - lastTransitionTime: '2027-01-08T16:13:17Z'
    message: ''
    observedGeneration: 2
    reason: Mirrored
    status: 'True'
    type: CredentialsMirrored
  - lastTransitionTime: '2027-01-08T16:13:28Z'
    message: ''
    observedGeneration: 2
    reason: VariablesSourceNotFound
    status: 'False'
    type: DependenciesReady
  - lastTransitionTime: '2027-01-08T16:13:17Z'
    message: ''
    observedGeneration: 1
    reason: DriftNotChecked
    status: Unknown
    type: DriftDetected
  - lastTransitionTime: '2027-01-08T16:13:17Z'
    message: ''
    observedGeneration: 1
    reason: DriftNotChecked
    status: Unknown
    type: DriftJobSucceeded
  - lastTransitionTime: '2027-01-08T16:13:17Z'
    message: ''
    observedGeneration: 2
    reason: LocalSecret
    status: 'True'
    type: IdentityAllowed
  - lastTransitionTime: '2027-01-08T16:13:32Z'
    message: ''
    observedGeneration: 2
    reason: Healthy
    status: 'True'
    type: InfrastructureHealthy
  - lastTransitionTime: '2027-01-08T16:13:32Z'
    message: ''
    observedGeneration: 2
    reason: InputsUnavailable
    status: Unknown
    type: InputsApplied
  - lastTransitionTime: '2027-01-08T16:13:32Z'
    message: ''
    observedGeneration: 2
    reason: OutputsValid
    status: 'True'
    type: OutputsValid
  - lastTransitionTime: '2027-01-08T16:13:32Z'
    message: ''
    observedGeneration: 2
    reason: Reconciled
    status: 'False'
    type: Reconciling
  - lastTransitionTime: '2027-01-08T16:13:17Z'
    message: ''
    observedGeneration: 2
    reason: RBACReady
    status: 'True'
    type: RunnerRBACReady
  - lastTransitionTime: '2027-01-08T16:13:32Z'
    message: ''
    observedGeneration: 2
    reason: StateRead
    status: 'True'
    type: StateReadable
  - lastTransitionTime: '2027-01-08T16:13:16Z'
    message: ''
    observedGeneration: 1
    reason: NotPaused
    status: 'False'
    type: Paused
  - lastTransitionTime: '2027-01-08T16:13:17Z'
    message: ''
    observedGeneration: 1
    reason: NotDeleting
    status: 'False'
    type: Deleting
  initialization:
    provisioned: true
  lastRefresh: '2027-01-08T16:13:31Z'
  observedGeneration: 2
  observedStateSerial: 2
  ready: true
  replicas: 3
