apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: clusters, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec:
  platform: {type: AWS}
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
status:
  conditions:
  - {type: Available, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: Degraded, status: 'False', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePoolCurrentConfigVersion: 1a2b3c4d}
spec:
  clusterName: orchard
  replicas: 4
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  management: {upgradeType: Replace}
  platform: {type: AWS}
status:
  replicas: 1
  version: 4.20.8
  conditions:
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ValidGeneratedPayload, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: ReachedIgnitionEndpoint, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: AllMachinesReady, status: 'True', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: AllNodesHealthy, status: 'False', reason: NodeConditionsFailed, message: '3 of 4 machines are not healthy

      Machine pears-a-1: NodeConditionsFailed: Node condition Ready is Unknown.

      ', lastTransitionTime: '2026-11-04T09:00:00Z', observedGeneration: 1}
  - {type: Ready, status: 'False', reason: TooManyUnhealthy, message: 'Remediation is not allowed, the number of not started or unhealthy machines exceeds maxUnhealthy (total: 4, unhealthy: 3, maxUnhealthy:
      2)', lastTransitionTime: '2026-11-04T09:10:00Z', observedGeneration: 1}
  - {type: UpdatingConfig, status: 'False', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: UpdatingVersion, status: 'False', reason: AsExpected, observedGeneration: 1, lastTransitionTime: '2026-10-05T12:00:00Z'}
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
  replicas: 4
  template:
    spec:
      clusterName: orchard
      version: 4.20.8
      bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears}
status:
  observedGeneration: 1
  replicas: 4
  updatedReplicas: 4
  readyReplicas: 1
  availableReplicas: 1
  conditions:
  - {type: Ready, status: 'False', reason: WaitingForAvailableMachines, severity: Warning, message: 'Minimum availability requires 4 replicas, current 1 available', lastTransitionTime: '2026-11-04T09:00:00Z'}
  - {type: Available, status: 'False', reason: WaitingForAvailableMachines, severity: Warning, message: 'Minimum availability requires 4 replicas, current 1 available', lastTransitionTime: '2026-11-04T09:00:00Z'}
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
  replicas: 4
  template:
    spec:
      clusterName: orchard
      version: 4.20.8
      bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears}
status: {observedGeneration: 1, replicas: 4, updatedReplicas: 4, readyReplicas: 1, availableReplicas: 1}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-0
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: pears-a-0}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  nodeRef: {name: pears-a-0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-1
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: pears-a-1}
status:
  phase: Running
  conditions:
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: HealthCheckSucceeded, status: 'False', reason: UnhealthyNode, severity: Warning, message: Condition Ready on node is reporting status Unknown for more than 8m0s, lastTransitionTime: '2026-11-04T09:10:00Z'}
  - {type: NodeHealthy, status: 'False', reason: NodeConditionsFailed, severity: Warning, message: 'Node condition Ready is Unknown. ', lastTransitionTime: '2026-11-04T09:00:00Z'}
  nodeRef: {name: pears-a-1}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-2
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: pears-a-2}
status:
  phase: Running
  conditions:
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: HealthCheckSucceeded, status: 'False', reason: UnhealthyNode, severity: Warning, message: Condition Ready on node is reporting status Unknown for more than 8m0s, lastTransitionTime: '2026-11-04T09:10:00Z'}
  - {type: NodeHealthy, status: 'False', reason: NodeConditionsFailed, severity: Warning, message: 'Node condition Ready is Unknown. ', lastTransitionTime: '2026-11-04T09:00:00Z'}
  nodeRef: {name: pears-a-2}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a-3
  namespace: clusters-orchard
  creationTimestamp: '2026-10-05T12:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-a, controller: true}
spec:
  clusterName: orchard
  version: v1.33.4
  bootstrap: {dataSecretName: user-data-pears-1a2b3c4d}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: pears-a-3}
status:
  phase: Running
  conditions:
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: HealthCheckSucceeded, status: 'False', reason: UnhealthyNode, severity: Warning, message: Condition Ready on node is reporting status Unknown for more than 8m0s, lastTransitionTime: '2026-11-04T09:10:00Z'}
  - {type: NodeHealthy, status: 'False', reason: NodeConditionsFailed, severity: Warning, message: 'Node condition Ready is Unknown. ', lastTransitionTime: '2026-11-04T09:00:00Z'}
  nodeRef: {name: pears-a-3}
