apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: orchard
  namespace: clusters
  uid: 8c1ab458-f005-5460-a135-d9c6ad64f1e1
  creationTimestamp: '2026-11-04T10:50:00Z'
  generation: 1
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
    - state: Partial
      version: 4.20.8
      image: registry.example.com/ocp-release:4.20.8-multi
      startedTime: '2026-11-04T10:56:00Z'
      completionTime: null
      verified: false
  conditions:
  - type: Available
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: InfrastructureReady
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: KubeAPIServerAvailable
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: IgnitionEndpointAvailable
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ValidConfiguration
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ValidReleaseImage
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ValidAWSIdentityProvider
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: AWSDefaultSecurityGroupCreated
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ClusterVersionSucceeding
    status: 'False'
    reason: ClusterOperatorsNotAvailable
    message: Cluster operators console, dns, image-registry, ingress, monitoring, network, storage are not available
    lastTransitionTime: '2026-11-04T11:00:00Z'
    observedGeneration: 1
  - type: ClusterVersionAvailable
    status: 'False'
    reason: FromClusterVersion
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: EtcdAvailable
    status: 'True'
    reason: QuorumAvailable
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ReconciliationSucceeded
    status: 'True'
    reason: ReconciliatonSucceeded
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ValidAWSKMSConfig
    status: Unknown
    reason: StatusUnknown
    message: AWS KMS is not configured
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: Degraded
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: Progressing
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ClusterVersionProgressing
    status: 'True'
    reason: ClusterOperatorsNotAvailable
    message: 'Unable to apply 4.20.8: some cluster operators are not available'
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  uid: 8a23942a-f202-5658-9621-77c0261f1ffe
  creationTimestamp: '2026-11-04T10:50:00Z'
  generation: 1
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
    upgradeType: Replace
    replace:
      strategy: RollingUpdate
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
  platform:
    type: AWS
    aws:
      instanceType: m5.large
      subnet:
        id: subnet-0123456789abcdef0
status:
  replicas: 0
  conditions:
  - type: AutoscalingEnabled
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:50:00Z'
    observedGeneration: 1
  - type: UpdateManagementEnabled
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:50:00Z'
    observedGeneration: 1
  - type: ValidReleaseImage
    status: 'True'
    reason: AsExpected
    message: 'Using release image: registry.example.com/ocp-release:4.20.8-multi'
    lastTransitionTime: '2026-11-04T10:50:00Z'
    observedGeneration: 1
  - type: ValidArchPlatform
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ReconciliationActive
    status: 'True'
    reason: ReconciliationActive
    message: Reconciliation active on resource
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ValidMachineConfig
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: UpdatingConfig
    status: 'True'
    reason: AsExpected
    message: 'Updating config in progress. Target config: 1a2b3c4d'
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: UpdatingVersion
    status: 'True'
    reason: AsExpected
    message: 'Updating version in progress. Target version: 4.20.8'
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ValidGeneratedPayload
    status: 'True'
    reason: AsExpected
    message: Payload generated successfully
    lastTransitionTime: '2026-11-04T10:57:00Z'
    observedGeneration: 1
  - type: ReachedIgnitionEndpoint
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:59:00Z'
    observedGeneration: 1
  - type: AllMachinesReady
    status: 'True'
    reason: AsExpected
    message: All is well
    lastTransitionTime: '2026-11-04T10:58:00Z'
    observedGeneration: 1
  - type: AllNodesHealthy
    status: 'False'
    reason: NodeConditionsFailed
    message: 'Machine pears-k7c2d-b5n8q: NodeConditionsFailed

      Machine pears-k7c2d-x2r6t: NodeConditionsFailed

      '
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ValidPlatformConfig
    status: 'True'
    reason: AsExpected
    message: All is well
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ValidPlatformImage
    status: 'True'
    reason: AsExpected
    message: Bootstrap AMI is "ami-0c0ffee0123456789"
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: AWSSecurityGroupAvailable
    status: 'True'
    reason: AsExpected
    message: NodePool has a default security group
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: ValidTuningConfig
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: UpdatingPlatformMachineTemplate
    status: 'True'
    reason: AsExpected
    message: 'platform machine template update in progress. Target template: pears-9c8d7e6f'
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: AutorepairEnabled
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
  - type: Ready
    status: 'False'
    reason: WaitingForAvailableMachines
    message: Minimum availability requires 2 replicas, current 0 available
    lastTransitionTime: '2026-11-04T10:56:00Z'
    observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata:
  name: orchard-x1
  namespace: clusters-orchard
  uid: ac9ede98-0790-5d41-863f-ccd50bf60704
  creationTimestamp: '2026-11-04T10:50:00Z'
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
    lastTransitionTime: '2026-11-04T10:55:00Z'
  - type: ControlPlaneInitialized
    status: 'True'
    lastTransitionTime: '2026-11-04T10:55:00Z'
  - type: ControlPlaneReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:55:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:55:00Z'
  phase: Provisioned
  observedGeneration: 1
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata:
  name: orchard-x1
  namespace: clusters-orchard
  uid: 2ffcb1fd-0690-5431-acb8-74a92daccccd
  creationTimestamp: '2026-11-04T10:50:00Z'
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
kind: MachineDeployment
metadata:
  name: pears
  namespace: clusters-orchard
  uid: 1a8cc6d5-8c27-59ff-ae5d-f6037ac27289
  creationTimestamp: '2026-11-04T10:56:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    machinedeployment.clusters.x-k8s.io/revision: '1'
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
      cluster.x-k8s.io/cluster-name: orchard-x1
      cluster.x-k8s.io/deployment-name: pears
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: orchard-x1
        cluster.x-k8s.io/deployment-name: pears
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
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
status:
  replicas: 2
  readyReplicas: 0
  availableReplicas: 0
  updatedReplicas: 2
  unavailableReplicas: 2
  phase: ScalingUp
  conditions:
  - type: Ready
    status: 'False'
    severity: Warning
    reason: WaitingForAvailableMachines
    message: Minimum availability requires 2 replicas, current 0 available
    lastTransitionTime: '2026-11-04T10:56:00Z'
  - type: Available
    status: 'False'
    severity: Warning
    reason: WaitingForAvailableMachines
    message: Minimum availability requires 2 replicas, current 0 available
    lastTransitionTime: '2026-11-04T10:56:00Z'
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-k7c2d
  namespace: clusters-orchard
  uid: 5a0e1f4d-5dd7-5dbb-92ba-7e15c521008e
  creationTimestamp: '2026-11-04T10:56:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    machinedeployment.clusters.x-k8s.io/revision: '1'
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachineDeployment
    name: pears
    uid: 1a8cc6d5-8c27-59ff-ae5d-f6037ac27289
    controller: true
spec:
  clusterName: orchard-x1
  replicas: 2
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: orchard-x1
      cluster.x-k8s.io/deployment-name: pears
      machine-template-hash: 2871940563-k7c2d
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: orchard-x1
        cluster.x-k8s.io/deployment-name: pears
        machine-template-hash: 2871940563-k7c2d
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
  readyReplicas: 0
  availableReplicas: 0
  fullyLabeledReplicas: 2
  conditions:
  - type: Ready
    status: 'False'
    severity: Warning
    reason: ScalingUp
    message: Scaling up MachineSet to 2 replicas (actual 0)
    lastTransitionTime: '2026-11-04T10:56:00Z'
  - type: Resized
    status: 'False'
    severity: Warning
    reason: ScalingUp
    message: Scaling up MachineSet to 2 replicas (actual 0)
    lastTransitionTime: '2026-11-04T10:56:00Z'
  - type: MachinesCreated
    status: 'True'
    lastTransitionTime: '2026-11-04T10:56:00Z'
  - type: MachinesReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:58:00Z'
  observedGeneration: 1
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-k7c2d-b5n8q
  namespace: clusters-orchard
  uid: 844f0ba6-de73-55cd-9880-79336dd93c93
  creationTimestamp: '2026-11-04T10:56:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachineSet
    name: pears-k7c2d
    uid: 5a0e1f4d-5dd7-5dbb-92ba-7e15c521008e
    controller: true
spec:
  clusterName: orchard-x1
  version: 4.20.8
  bootstrap:
    dataSecretName: user-data-pears-5e6f7a8b
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: AWSMachine
    name: pears-k7c2d-b5n8q
    namespace: clusters-orchard
  providerID: aws:///eu-west-1a/i-0a1b2c3d4e5f60000
status:
  phase: Running
  nodeRef:
    apiVersion: v1
    kind: Node
    name: pears-k7c2d-b5n8q
  bootstrapReady: true
  infrastructureReady: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-11-04T10:58:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:58:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:56:00Z'
  - type: NodeHealthy
    status: 'False'
    severity: Warning
    reason: NodeConditionsFailed
    message: 'Node condition Ready is False. '
    lastTransitionTime: '2026-11-04T11:02:00Z'
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachine
metadata:
  name: pears-k7c2d-b5n8q
  namespace: clusters-orchard
  uid: 03ad5317-10df-5a37-9396-47a49441e092
  creationTimestamp: '2026-11-04T10:56:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    cluster.x-k8s.io/cloned-from-name: pears-9c8d7e6f
    cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - awsmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-k7c2d-b5n8q
    uid: 844f0ba6-de73-55cd-9880-79336dd93c93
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
    lastTransitionTime: '2026-11-04T10:58:00Z'
  - type: InstanceReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:58:00Z'
  - type: SecurityGroupsReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:58:00Z'
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-k7c2d-x2r6t
  namespace: clusters-orchard
  uid: 151f7c29-a548-5114-9b77-f9951ddb68d0
  creationTimestamp: '2026-11-04T10:56:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
  finalizers:
  - machine.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: MachineSet
    name: pears-k7c2d
    uid: 5a0e1f4d-5dd7-5dbb-92ba-7e15c521008e
    controller: true
spec:
  clusterName: orchard-x1
  version: 4.20.8
  bootstrap:
    dataSecretName: user-data-pears-5e6f7a8b
  infrastructureRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: AWSMachine
    name: pears-k7c2d-x2r6t
    namespace: clusters-orchard
  providerID: aws:///eu-west-1a/i-0a1b2c3d4e5f60001
status:
  phase: Running
  nodeRef:
    apiVersion: v1
    kind: Node
    name: pears-k7c2d-x2r6t
  bootstrapReady: true
  infrastructureReady: true
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-11-04T10:58:00Z'
  - type: InfrastructureReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:58:00Z'
  - type: BootstrapReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:56:00Z'
  - type: NodeHealthy
    status: 'False'
    severity: Warning
    reason: NodeConditionsFailed
    message: 'Node condition Ready is False. '
    lastTransitionTime: '2026-11-04T11:02:00Z'
  observedGeneration: 3
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachine
metadata:
  name: pears-k7c2d-x2r6t
  namespace: clusters-orchard
  uid: 7ab15aab-6f7d-5210-aa5a-948c58e0dc8d
  creationTimestamp: '2026-11-04T10:56:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    cluster.x-k8s.io/cloned-from-name: pears-9c8d7e6f
    cluster.x-k8s.io/cloned-from-groupkind: AWSMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - awsmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-k7c2d-x2r6t
    uid: 151f7c29-a548-5114-9b77-f9951ddb68d0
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
    lastTransitionTime: '2026-11-04T10:58:00Z'
  - type: InstanceReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:58:00Z'
  - type: SecurityGroupsReady
    status: 'True'
    lastTransitionTime: '2026-11-04T10:58:00Z'
