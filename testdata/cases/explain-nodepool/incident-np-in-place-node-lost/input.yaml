apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: orchard
  namespace: clusters
  uid: 8c1ab458-f005-5460-a135-d9c6ad64f1e1
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 2
spec:
  infraID: orchard-x1
  platform:
    type: AWS
    aws:
      region: eu-west-1
  release:
    image: registry.example.com/ocp-release:4.20.8-multi
  pullSecret:
    name: pull
status:
  ignitionEndpoint: ignition.orchard.example.com
  kubeconfig:
    name: orchard-admin-kubeconfig
  platform:
    aws:
      defaultWorkerSecurityGroupID: sg-0a11b22c33d44e55f
  version:
    desired:
      version: 4.20.8
      image: registry.example.com/ocp-release:4.20.8-multi
    history:
    - state: Completed
      version: 4.20.8
      image: registry.example.com/ocp-release:4.20.8-multi
      startedTime: '2026-11-04T07:00:00Z'
      completionTime: '2026-11-04T07:20:00Z'
      verified: false
  conditions:
  - type: Available
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: InfrastructureReady
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: KubeAPIServerAvailable
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: IgnitionEndpointAvailable
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: ValidConfiguration
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: ValidReleaseImage
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: ValidAWSIdentityProvider
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: AWSDefaultSecurityGroupCreated
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: ClusterVersionSucceeding
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: ClusterVersionAvailable
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: EtcdAvailable
    status: 'True'
    reason: QuorumAvailable
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: ReconciliationSucceeded
    status: 'True'
    reason: ReconciliatonSucceeded
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: ValidAWSKMSConfig
    status: Unknown
    reason: StatusUnknown
    message: AWS KMS is not configured
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: Degraded
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: Progressing
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: ClusterVersionProgressing
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  uid: 8a23942a-f202-5658-9621-77c0261f1ffe
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 2
  annotations:
    hypershift.openshift.io/nodePoolCurrentConfig: 1a2b3c4d
    hypershift.openshift.io/nodePoolCurrentConfigVersion: 0f1e2d3c
    hypershift.openshift.io/nodePoolPlatformMachineTemplate: pears-9c8d7e6f
  finalizers:
  - hypershift.openshift.io/finalizer
  ownerReferences:
  - apiVersion: hypershift.openshift.io/v1beta1
    kind: HostedCluster
    name: orchard
    uid: 8c1ab458-f005-5460-a135-d9c6ad64f1e1
spec:
  clusterName: orchard
  arch: amd64
  replicas: 2
  release:
    image: registry.example.com/ocp-release:4.20.8-multi
  management:
    autoRepair: false
    upgradeType: InPlace
    inPlace: {}
  platform:
    type: AWS
    aws:
      instanceType: m5.large
      subnet:
        id: subnet-0123456789abcdef0
status:
  replicas: 1
  version: 4.19.14
  conditions:
  - type: AutoscalingEnabled
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:00:00Z'
    observedGeneration: 2
  - type: UpdateManagementEnabled
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:00:00Z'
    observedGeneration: 2
  - type: ValidReleaseImage
    status: 'True'
    reason: AsExpected
    message: 'Using release image: registry.example.com/ocp-release:4.20.8-multi'
    lastTransitionTime: '2026-10-05T12:00:00Z'
    observedGeneration: 2
  - type: ValidArchPlatform
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: ReconciliationActive
    status: 'True'
    reason: ReconciliationActive
    message: Reconciliation active on resource
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: ValidMachineConfig
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: UpdatingConfig
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:12:00Z'
    observedGeneration: 2
  - type: UpdatingVersion
    status: 'True'
    reason: AsExpected
    message: 'Nodepool update in progress. Target Config version: 5e6f7a8b. Total Nodes: 2. Upgraded: 0'
    lastTransitionTime: '2026-11-04T10:35:00Z'
    observedGeneration: 2
  - type: ValidGeneratedPayload
    status: 'True'
    reason: AsExpected
    message: Payload generated successfully
    lastTransitionTime: '2026-10-05T12:07:00Z'
    observedGeneration: 2
  - type: ReachedIgnitionEndpoint
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:09:00Z'
    observedGeneration: 2
  - type: AllMachinesReady
    status: 'True'
    reason: AsExpected
    message: All is well
    lastTransitionTime: '2026-10-05T12:08:00Z'
    observedGeneration: 2
  - type: AllNodesHealthy
    status: 'False'
    reason: NodeConditionsFailed
    message: 'Machine pears-x2r6t: NodeConditionsFailed

      '
    lastTransitionTime: '2026-11-04T10:44:00Z'
    observedGeneration: 2
  - type: ValidPlatformConfig
    status: 'True'
    reason: AsExpected
    message: All is well
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: ValidPlatformImage
    status: 'True'
    reason: AsExpected
    message: Bootstrap AMI is "ami-0c0ffee0123456789"
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: AWSSecurityGroupAvailable
    status: 'True'
    reason: AsExpected
    message: NodePool has a default security group
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: ValidTuningConfig
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: UpdatingPlatformMachineTemplate
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:12:00Z'
    observedGeneration: 2
  - type: AutorepairEnabled
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 2
  - type: Ready
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:12:00Z'
    observedGeneration: 2
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata:
  name: orchard-x1
  namespace: clusters-orchard
  uid: ac9ede98-0790-5d41-863f-ccd50bf60704
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
  finalizers:
  - cluster.cluster.x-k8s.io
spec:
  controlPlaneEndpoint:
    host: api.orchard.example.com
    port: 6443
  controlPlaneRef:
    apiVersion: hypershift.openshift.io/v1beta1
    kind: HostedControlPlane
    name: orchard
    namespace: clusters-orchard
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: AWSCluster
    name: orchard-x1
    namespace: clusters-orchard
status:
  infrastructureReady: true
  controlPlaneReady: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  - type: ControlPlaneInitialized
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  - type: ControlPlaneReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:05:00Z'
  phase: Provisioned
  observedGeneration: 1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata:
  name: orchard-x1
  namespace: clusters-orchard
  uid: 2ffcb1fd-0690-5431-acb8-74a92daccccd
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Cluster
    name: orchard-x1
    uid: ac9ede98-0790-5d41-863f-ccd50bf60704
    controller: true
spec:
  controlPlaneEndpoint:
    host: api.orchard.example.com
    port: 6443
status:
  ready: true
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears
  namespace: clusters-orchard
  uid: b0b28bfa-5abe-553b-9536-5e36da999193
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 2
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    hypershift.openshift.io/nodePoolCurrentConfigVersion: 0f1e2d3c
    hypershift.openshift.io/nodePoolTargetConfigVersion: 5e6f7a8b
    hypershift.openshift.io/nodePoolMaxUnavailable: '1'
    hypershift.openshift.io/nodePoolUpgradeInProgressTrue: 'Nodepool update in progress. Target Config version: 5e6f7a8b. Total Nodes: 2. Upgraded: 0'
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Cluster
    name: orchard-x1
    uid: ac9ede98-0790-5d41-863f-ccd50bf60704
spec:
  clusterName: orchard-x1
  replicas: 2
  selector:
    matchLabels:
      orchard-x1-orchard-pears: orchard-x1-orchard-pears
      cluster.x-k8s.io/cluster-name: orchard-x1
  template:
    metadata:
      labels:
        orchard-x1-orchard-pears: orchard-x1-orchard-pears
        cluster.x-k8s.io/cluster-name: orchard-x1
      annotations:
        hypershift.openshift.io/nodePool: clusters/pears
    spec:
      clusterName: orchard-x1
      version: 4.20.8
      bootstrap:
        dataSecretName: user-data-pears-5e6f7a8b
      infrastructureRef:
        apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
        kind: AWSMachineTemplate
        name: pears-9c8d7e6f
        namespace: clusters-orchard
status:
  replicas: 2
  readyReplicas: 1
  availableReplicas: 1
  fullyLabeledReplicas: 2
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: MachinesCreated
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: MachinesReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  - type: Resized
    status: 'True'
    lastTransitionTime: '2026-10-05T12:12:00Z'
  observedGeneration: 2
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-b5n8q
  namespace: clusters-orchard
  uid: 2645f3a5-3369-58f1-bdf9-c91d65cffdd1
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    orchard-x1-orchard-pears: orchard-x1-orchard-pears
    cluster.x-k8s.io/set-name: pears
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachineSet
    name: pears
    uid: b0b28bfa-5abe-553b-9536-5e36da999193
    controller: true
spec:
  clusterName: orchard-x1
  version: 4.19.14
  bootstrap:
    dataSecretName: user-data-pears-0f1e2d3c
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: AWSMachine
    name: pears-b5n8q
    namespace: clusters-orchard
  providerID: aws:///eu-west-1a/i-0a1b2c3d4e5f60000
status:
  phase: Running
  nodeRef:
    apiVersion: v1
    kind: Node
    name: pears-b5n8q
  bootstrapReady: true
  infrastructureReady: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:06:00Z'
  - type: NodeHealthy
    status: 'True'
    lastTransitionTime: '2026-10-05T12:10:00Z'
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachine
metadata:
  name: pears-b5n8q
  namespace: clusters-orchard
  uid: 451c5e21-dcc5-56e9-b4e7-a78279b3f26d
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    orchard-x1-orchard-pears: orchard-x1-orchard-pears
    cluster.x-k8s.io/set-name: pears
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    cluster.x-k8s.io/cloned-from-name: pears-9c8d7e6f
    cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - awsmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-b5n8q
    uid: 2645f3a5-3369-58f1-bdf9-c91d65cffdd1
    controller: true
spec:
  providerID: aws:///eu-west-1a/i-0a1b2c3d4e5f60000
  instanceType: m5.large
status:
  ready: true
  instanceState: running
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: InstanceReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: SecurityGroupsReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-x2r6t
  namespace: clusters-orchard
  uid: ac7a7409-e19c-561b-841b-a0ba4f8b8791
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    orchard-x1-orchard-pears: orchard-x1-orchard-pears
    cluster.x-k8s.io/set-name: pears
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachineSet
    name: pears
    uid: b0b28bfa-5abe-553b-9536-5e36da999193
    controller: true
spec:
  clusterName: orchard-x1
  version: 4.19.14
  bootstrap:
    dataSecretName: user-data-pears-0f1e2d3c
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: AWSMachine
    name: pears-x2r6t
    namespace: clusters-orchard
  providerID: aws:///eu-west-1a/i-0a1b2c3d4e5f60001
status:
  phase: Running
  nodeRef:
    apiVersion: v1
    kind: Node
    name: pears-x2r6t
  bootstrapReady: true
  infrastructureReady: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:06:00Z'
  - type: NodeHealthy
    status: Unknown
    reason: NodeConditionsFailed
    message: 'Node condition MemoryPressure is Unknown. Node condition DiskPressure is Unknown. Node condition PIDPressure is Unknown. Node condition Ready is Unknown. '
    lastTransitionTime: '2026-11-04T10:44:00Z'
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachine
metadata:
  name: pears-x2r6t
  namespace: clusters-orchard
  uid: 8c301269-804b-521f-8cd4-44d63f85b612
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    orchard-x1-orchard-pears: orchard-x1-orchard-pears
    cluster.x-k8s.io/set-name: pears
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    cluster.x-k8s.io/cloned-from-name: pears-9c8d7e6f
    cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - awsmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-x2r6t
    uid: ac7a7409-e19c-561b-841b-a0ba4f8b8791
    controller: true
spec:
  providerID: aws:///eu-west-1a/i-0a1b2c3d4e5f60001
  instanceType: m5.large
status:
  ready: true
  instanceState: running
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: InstanceReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
  - type: SecurityGroupsReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:08:00Z'
