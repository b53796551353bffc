apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: clusters, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec:
  platform: {type: Agent}
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
status:
  conditions:
  - {type: Available, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 2
  annotations: {hypershift.openshift.io/nodePoolCurrentConfig: 0f0e0d0c, hypershift.openshift.io/nodePoolCurrentConfigVersion: 1a2b3c4d}
spec:
  clusterName: orchard
  replicas: 0
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  management: {upgradeType: Replace}
  platform: {type: Agent}
status:
  replicas: 0
  conditions:
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: ValidGeneratedPayload, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: ReachedIgnitionEndpoint, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: AllMachinesReady, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: AllNodesHealthy, status: 'False', reason: NodeConditionsFailed, message: '1 of 1 machines are not healthy

      Machine pears-a-0: NodeConditionsFailed

      ', lastTransitionTime: '2026-11-04T10:08:00Z', observedGeneration: 2}
  - {type: Ready, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: UpdatingConfig, status: 'False', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: UpdatingVersion, status: 'False', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: AutoscalingEnabled, status: 'False', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  version: 4.20.8
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: pears
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
spec:
  clusterName: orchard
  replicas: 0
  template:
    spec:
      clusterName: orchard
      version: 4.20.8
      bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AgentMachineTemplate, name: pears}
status:
  observedGeneration: 1
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 0
  availableReplicas: 0
  unavailableReplicas: 1
  phase: ScalingDown
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: Available, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-a
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, name: pears, controller: true}
spec:
  clusterName: orchard
  replicas: 0
  template:
    spec:
      clusterName: orchard
      version: 4.20.8
      bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AgentMachineTemplate, name: pears}
status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 0, availableReplicas: 0, unavailableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-0
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  deletionTimestamp: '2026-11-04T10:00:00Z'
  finalizers: [machine.cluster.x-k8s.io]
  annotations: {hypershift.openshift.io/nodePool: clusters/pears, pre-terminate.delete.hook.machine.cluster.x-k8s.io/agentmachine: ''}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: 4.20.8
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AgentMachine, name: pears-a-0}
status:
  phase: Deleting
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:03:00Z'}
  - {type: NodeHealthy, status: Unknown, reason: NodeConditionsFailed, message: Node condition Ready is Unknown, lastTransitionTime: '2026-11-04T10:08:00Z'}
  - {type: DrainingSucceeded, status: 'True', lastTransitionTime: '2026-11-04T10:02:00Z'}
  - {type: PreDrainDeleteHookSucceeded, status: 'True', lastTransitionTime: '2026-11-04T10:00:00Z'}
  - {type: PreTerminateDeleteHookSucceeded, status: 'False', reason: WaitingExternalHook, severity: Info, lastTransitionTime: '2026-11-04T10:02:00Z'}
  nodeRef: {kind: Node, name: pears-a-0}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AgentMachine
metadata:
  name: pears-a-0
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, name: pears-a-0, controller: true}
spec: {}
status:
  ready: true
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
