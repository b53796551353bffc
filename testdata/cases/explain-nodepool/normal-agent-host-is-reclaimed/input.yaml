apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata:
  name: orchard
  namespace: clusters
  uid: 8c1ab458-f005-5460-a135-d9c6ad64f1e1
  creationTimestamp: '2026-10-05T12:00:00Z'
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
    - state: Completed
      version: 4.20.8
      image: registry.example.com/ocp-release:4.20.8-multi
      startedTime: '2026-10-05T12:06:00Z'
      completionTime: '2026-11-04T07:20:00Z'
      verified: false
  conditions:
  - type: Available
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: InfrastructureReady
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: KubeAPIServerAvailable
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: IgnitionEndpointAvailable
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: ValidConfiguration
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: ValidReleaseImage
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: ValidAWSIdentityProvider
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: AWSDefaultSecurityGroupCreated
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: ClusterVersionSucceeding
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: ClusterVersionAvailable
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: EtcdAvailable
    status: 'True'
    reason: QuorumAvailable
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: ReconciliationSucceeded
    status: 'True'
    reason: ReconciliatonSucceeded
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: ValidAWSKMSConfig
    status: Unknown
    reason: StatusUnknown
    message: AWS KMS is not configured
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: Degraded
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: Progressing
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: ClusterVersionProgressing
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  uid: 8a23942a-f202-5658-9621-77c0261f1ffe
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations:
    hypershift.openshift.io/nodePoolCurrentConfig: 1a2b3c4d
    hypershift.openshift.io/nodePoolCurrentConfigVersion: 5e6f7a8b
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
    upgradeType: Replace
    replace:
      strategy: RollingUpdate
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
  platform:
    type: Agent
    agent: {}
status:
  replicas: 2
  version: 4.20.8
  conditions:
  - type: AutoscalingEnabled
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:00:00Z'
    observedGeneration: 1
  - type: UpdateManagementEnabled
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:00:00Z'
    observedGeneration: 1
  - type: ValidReleaseImage
    status: 'True'
    reason: AsExpected
    message: 'Using release image: registry.example.com/ocp-release:4.20.8-multi'
    lastTransitionTime: '2026-10-05T12:00:00Z'
    observedGeneration: 1
  - type: ValidArchPlatform
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: ReconciliationActive
    status: 'True'
    reason: ReconciliationActive
    message: Reconciliation active on resource
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: ValidMachineConfig
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: UpdatingConfig
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:12:00Z'
    observedGeneration: 1
  - type: UpdatingVersion
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:12:00Z'
    observedGeneration: 1
  - type: ValidGeneratedPayload
    status: 'True'
    reason: AsExpected
    message: Payload generated successfully
    lastTransitionTime: '2026-10-05T12:07:00Z'
    observedGeneration: 1
  - type: ReachedIgnitionEndpoint
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:09:00Z'
    observedGeneration: 1
  - type: AllMachinesReady
    status: 'False'
    reason: Deleting
    message: 'Machine pears-k7c2d-z9v4f: Deleting

      '
    lastTransitionTime: '2026-11-04T11:47:00Z'
    observedGeneration: 1
  - type: AllNodesHealthy
    status: 'True'
    reason: AsExpected
    message: All is well
    lastTransitionTime: '2026-10-05T12:12:00Z'
    observedGeneration: 1
  - type: ValidPlatformConfig
    status: 'True'
    reason: AsExpected
    message: All is well
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: ValidTuningConfig
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: UpdatingPlatformMachineTemplate
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:12:00Z'
    observedGeneration: 1
  - type: AutorepairEnabled
    status: 'False'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:06:00Z'
    observedGeneration: 1
  - type: Ready
    status: 'True'
    reason: AsExpected
    lastTransitionTime: '2026-10-05T12:12:00Z'
    observedGeneration: 1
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
kind: MachineDeployment
metadata:
  name: pears
  namespace: clusters-orchard
  uid: 1a8cc6d5-8c27-59ff-ae5d-f6037ac27289
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 2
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
        apiVersion: capi-provider.agent-install.openshift.io/v1beta1
        kind: AgentMachineTemplate
        name: pears-9c8d7e6f
        namespace: clusters-orchard
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
status:
  replicas: 2
  readyReplicas: 2
  availableReplicas: 2
  updatedReplicas: 2
  unavailableReplicas: 0
  phase: Running
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:40:00Z'
  - type: Available
    status: 'True'
    lastTransitionTime: '2026-10-05T12:40:00Z'
  observedGeneration: 2
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-k7c2d
  namespace: clusters-orchard
  uid: 5a0e1f4d-5dd7-5dbb-92ba-7e15c521008e
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 2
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
        apiVersion: capi-provider.agent-install.openshift.io/v1beta1
        kind: AgentMachineTemplate
        name: pears-9c8d7e6f
        namespace: clusters-orchard
status:
  replicas: 2
  readyReplicas: 2
  availableReplicas: 2
  fullyLabeledReplicas: 2
  conditions:
  - type: Ready
    status: 'True'
    lastTransitionTime: '2026-10-05T12:40:00Z'
  - type: MachinesCreated
    status: 'True'
    lastTransitionTime: '2026-10-05T12:40:00Z'
  - type: MachinesReady
    status: 'True'
    lastTransitionTime: '2026-10-05T12:40:00Z'
  - type: Resized
    status: 'True'
    lastTransitionTime: '2026-10-05T12:40:00Z'
  observedGeneration: 2
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-k7c2d-b5n8q
  namespace: clusters-orchard
  uid: 844f0ba6-de73-55cd-9880-79336dd93c93
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    pre-terminate.delete.hook.machine.cluster.x-k8s.io/agentmachine: ''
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
    apiVersion: capi-provider.agent-install.openshift.io/v1beta1
    kind: AgentMachine
    name: pears-k7c2d-b5n8q
    namespace: clusters-orchard
  providerID: agent://0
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
apiVersion: capi-provider.agent-install.openshift.io/v1beta1
kind: AgentMachine
metadata:
  name: pears-k7c2d-b5n8q
  namespace: clusters-orchard
  uid: a6618478-a3fd-56a7-8178-188fbde79125
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    cluster.x-k8s.io/cloned-from-name: pears-9c8d7e6f
    cluster.x-k8s.io/cloned-from-groupkind: AgentMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - agentmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-k7c2d-b5n8q
    uid: 844f0ba6-de73-55cd-9880-79336dd93c93
    controller: true
spec:
  providerID: agent://0
status:
  ready: true
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-k7c2d-x2r6t
  namespace: clusters-orchard
  uid: 151f7c29-a548-5114-9b77-f9951ddb68d0
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 3
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    pre-terminate.delete.hook.machine.cluster.x-k8s.io/agentmachine: ''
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
    apiVersion: capi-provider.agent-install.openshift.io/v1beta1
    kind: AgentMachine
    name: pears-k7c2d-x2r6t
    namespace: clusters-orchard
  providerID: agent://1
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
apiVersion: capi-provider.agent-install.openshift.io/v1beta1
kind: AgentMachine
metadata:
  name: pears-k7c2d-x2r6t
  namespace: clusters-orchard
  uid: b1c6a55a-55be-5d5b-a6d9-b7164cfce02b
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    cluster.x-k8s.io/cloned-from-name: pears-9c8d7e6f
    cluster.x-k8s.io/cloned-from-groupkind: AgentMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - agentmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-k7c2d-x2r6t
    uid: 151f7c29-a548-5114-9b77-f9951ddb68d0
    controller: true
spec:
  providerID: agent://1
status:
  ready: true
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-k7c2d-z9v4f
  namespace: clusters-orchard
  uid: 4f4dbace-b908-5226-bcd4-ede015321d5e
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 3
  deletionTimestamp: '2026-11-04T11:47:00Z'
  deletionGracePeriodSeconds: 0
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    pre-terminate.delete.hook.machine.cluster.x-k8s.io/agentmachine: ''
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
    apiVersion: capi-provider.agent-install.openshift.io/v1beta1
    kind: AgentMachine
    name: pears-k7c2d-z9v4f
    namespace: clusters-orchard
  providerID: agent://3
status:
  phase: Deleting
  nodeRef:
    apiVersion: v1
    kind: Node
    name: pears-k7c2d-z9v4f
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
  - type: PreTerminateDeleteHookSucceeded
    status: 'False'
    severity: Info
    reason: WaitingExternalHook
    lastTransitionTime: '2026-11-04T11:48:00Z'
  - type: DrainingSucceeded
    status: 'True'
    lastTransitionTime: '2026-11-04T11:48:00Z'
  - type: VolumeDetachSucceeded
    status: 'True'
    lastTransitionTime: '2026-11-04T11:48:00Z'
  - type: PreDrainDeleteHookSucceeded
    status: 'True'
    lastTransitionTime: '2026-11-04T11:48:00Z'
  observedGeneration: 3
---
apiVersion: capi-provider.agent-install.openshift.io/v1beta1
kind: AgentMachine
metadata:
  name: pears-k7c2d-z9v4f
  namespace: clusters-orchard
  uid: b696e923-fe94-53ec-b891-e40eea9e3455
  creationTimestamp: '2026-10-05T12:06:00Z'
  generation: 1
  labels:
    cluster.x-k8s.io/cluster-name: orchard-x1
    cluster.x-k8s.io/deployment-name: pears
    machine-template-hash: 2871940563-k7c2d
    cluster.x-k8s.io/set-name: pears-k7c2d
  annotations:
    hypershift.openshift.io/nodePool: clusters/pears
    cluster.x-k8s.io/cloned-from-name: pears-9c8d7e6f
    cluster.x-k8s.io/cloned-from-groupkind: AgentMachineTemplate.infrastructure.cluster.x-k8s.io
  finalizers:
  - agentmachine.infrastructure.cluster.x-k8s.io
  ownerReferences:
  - apiVersion: cluster.x-k8s.io/v1beta1
    kind: Machine
    name: pears-k7c2d-z9v4f
    uid: 4f4dbace-b908-5226-bcd4-ede015321d5e
    controller: true
spec:
  providerID: agent://3
status:
  ready: true
