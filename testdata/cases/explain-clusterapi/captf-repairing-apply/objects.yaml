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
  generation: 22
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
  - lab:///06d8c5bc
  - lab:///60dc8249
  - lab:///89f97ca1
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
    observedGeneration: 22
    reason: NotPaused
    status: 'False'
    type: Paused
  deprecated:
    v1beta1:
      availableReplicas: 3
      conditions:
      - lastTransitionTime: '2027-01-08T16:24:00Z'
        status: 'True'
        type: Ready
      - lastTransitionTime: '2027-01-08T16:13:11Z'
        status: 'True'
        type: BootstrapReady
      - lastTransitionTime: '2027-01-08T16:24:14Z'
        message: ''
        reason: NotReady
        status: 'False'
        type: InfrastructureReady
      - lastTransitionTime: '2027-01-08T16:24:00Z'
        status: 'True'
        type: ReplicasReady
      readyReplicas: 3
  initialization:
    bootstrapDataSecretCreated: true
    infrastructureProvisioned: true
  nodeRefs:
  - apiVersion: v1
    kind: Node
    name: node-06d8c5bc
    uid: f1c957e9-d107-435c-9e43-cc8a97087958
  - apiVersion: v1
    kind: Node
    name: node-60dc8249
    uid: 68663f46-5ad9-4b15-9157-f36c3b91cff6
  - apiVersion: v1
    kind: Node
    name: node-89f97ca1
    uid: 0b6cd502-338a-4f83-a704-515f19b7c42c
  observedGeneration: 22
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
  generation: 24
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
    observedGeneration: 24
    reason: Ready
    status: 'True'
    type: Ready
  - lastTransitionTime: '2027-01-08T16:22:59Z'
    message: ''
    observedGeneration: 24
    reason: ApplySucceeded
    status: 'True'
    type: ApplyJobSucceeded
  - lastTransitionTime: '2027-01-08T16:13:18Z'
    message: ''
    observedGeneration: 24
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
    observedGeneration: 24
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
    observedGeneration: 24
    reason: EndpointAvailable
    status: 'True'
    type: EndpointAvailable
  - lastTransitionTime: '2027-01-08T16:13:18Z'
    message: ''
    observedGeneration: 24
    reason: LocalSecret
    status: 'True'
    type: IdentityAllowed
  - lastTransitionTime: '2027-01-08T16:13:22Z'
    message: ''
    observedGeneration: 24
    reason: Healthy
    status: 'True'
    type: InfrastructureHealthy
  - lastTransitionTime: '2027-01-08T16:22:59Z'
    message: ''
    observedGeneration: 24
    reason: InputsApplied
    status: 'True'
    type: InputsApplied
  - lastTransitionTime: '2027-01-08T16:13:22Z'
    message: ''
    observedGeneration: 24
    reason: OutputsValid
    status: 'True'
    type: OutputsValid
  - lastTransitionTime: '2027-01-08T16:22:59Z'
    message: ''
    observedGeneration: 24
    reason: Reconciled
    status: 'False'
    type: Reconciling
  - lastTransitionTime: '2027-01-08T16:13:13Z'
    message: ''
    observedGeneration: 24
    reason: RBACReady
    status: 'True'
    type: RunnerRBACReady
  - lastTransitionTime: '2027-01-08T16:13:22Z'
    message: ''
    observedGeneration: 24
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
  observedGeneration: 24
  observedStateSerial: 4
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: TerraformMachinePool
metadata:
  annotations: {}
  creationTimestamp: '2027-01-08T16:13:09Z'
  generation: 43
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
  - lab:///06d8c5bc
  - lab:///60dc8249
  - lab:///89f97ca1
  source:
    image: registry.example/modules/pool:v1
  variables:
    flavor: large
    note: one
    quota: 1
  variablesFrom:
  - configMapRef:
      name: workers-settings
  - secretRef:
      name: workers-private
status:
  conditions:
  - lastTransitionTime: '2027-01-08T16:24:14Z'
    message: ''
    observedGeneration: 43
    reason: NotReady
    status: 'False'
    type: Ready
  - lastTransitionTime: '2027-01-08T16:24:14Z'
    message: the apply failed on a precondition
    observedGeneration: 43
    reason: ApplyFailed
    status: 'False'
    type: ApplyJobSucceeded
  - lastTransitionTime: '2027-01-08T16:13:17Z'
    message: ''
    observedGeneration: 43
    reason: AutoscalingDisabled
    status: 'False'
    type: AutoscalingActive
  - lastTransitionTime: '2027-01-08T16:13:17Z'
    message: ''
    observedGeneration: 43
    reason: Mirrored
    status: 'True'
    type: CredentialsMirrored
  - lastTransitionTime: '2027-01-08T16:22:04Z'
    message: ''
    observedGeneration: 43
    reason: DependenciesReady
    status: 'True'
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
    observedGeneration: 43
    reason: LocalSecret
    status: 'True'
    type: IdentityAllowed
  - lastTransitionTime: '2027-01-08T16:13:32Z'
    message: ''
    observedGeneration: 43
    reason: Healthy
    status: 'True'
    type: InfrastructureHealthy
  - lastTransitionTime: '2027-01-08T16:24:12Z'
    message: a Job is applying the module
    observedGeneration: 43
    reason: ApplyRunning
    status: 'False'
    type: InputsApplied
  - lastTransitionTime: '2027-01-08T16:13:32Z'
    message: ''
    observedGeneration: 43
    reason: OutputsValid
    status: 'True'
    type: OutputsValid
  - lastTransitionTime: '2027-01-08T16:24:14Z'
    message: ''
    observedGeneration: 43
    reason: Reconciled
    status: 'False'
    type: Reconciling
  - lastTransitionTime: '2027-01-08T16:13:17Z'
    message: ''
    observedGeneration: 43
    reason: RBACReady
    status: 'True'
    type: RunnerRBACReady
  - lastTransitionTime: '2027-01-08T16:13:32Z'
    message: ''
    observedGeneration: 43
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
  lastRefresh: '2027-01-08T16:24:05Z'
  observedGeneration: 43
  observedStateSerial: 20
  ready: true
  replicas: 3
