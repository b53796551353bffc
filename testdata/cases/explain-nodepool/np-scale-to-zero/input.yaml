apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: clusters, generation: 2, creationTimestamp: '2026-07-22T10:30:00Z'}
spec:
  release: {image: 'registry.example.com/ocp-release:4.19.10-multi'}
  pullSecret: {name: pull}
  platform: {type: AWS}
status:
  version:
    history:
    - {state: Completed, version: 4.19.10, image: 'registry.example.com/ocp-release:4.19.10-multi'}
---
apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata:
  name: pears
  namespace: clusters
  generation: 2
  creationTimestamp: '2026-07-22T10:30:00Z'
  annotations: {hypershift.openshift.io/nodePoolCurrentConfig: 1a2b3c4d, hypershift.openshift.io/nodePoolCurrentConfigVersion: 5e6f7a8b, hypershift.openshift.io/nodePoolPlatformMachineTemplate: pears-t1}
spec:
  clusterName: orchard
  replicas: 0
  release: {image: 'registry.example.com/ocp-release:4.19.10-multi'}
  management: {upgradeType: Replace}
  platform: {type: AWS}
status:
  replicas: 2
  conditions:
  - {type: AutoscalingEnabled, status: 'False', reason: AsExpected, lastTransitionTime: '2026-07-22T10:30:00Z', observedGeneration: 2}
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, lastTransitionTime: '2026-07-22T10:30:00Z', observedGeneration: 2}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, lastTransitionTime: '2026-07-22T10:30:00Z', observedGeneration: 2}
  - {type: UpdatingConfig, status: 'False', reason: AsExpected, lastTransitionTime: '2026-07-22T10:30:00Z', observedGeneration: 2}
  - {type: UpdatingVersion, status: 'False', reason: AsExpected, lastTransitionTime: '2026-07-22T10:30:00Z', observedGeneration: 2}
  - {type: UpdatingPlatformMachineTemplate, status: 'False', reason: AsExpected, lastTransitionTime: '2026-07-22T10:30:00Z', observedGeneration: 2}
  - {type: ValidGeneratedPayload, status: 'True', reason: AsExpected, lastTransitionTime: '2026-07-22T10:30:00Z', observedGeneration: 2}
  - {type: ReachedIgnitionEndpoint, status: 'True', reason: AsExpected, lastTransitionTime: '2026-07-22T10:30:00Z', observedGeneration: 2}
  - {type: AllMachinesReady, status: 'True', reason: AsExpected, lastTransitionTime: '2026-07-22T10:30:00Z', observedGeneration: 2}
  - {type: AllNodesHealthy, status: 'True', reason: AsExpected, lastTransitionTime: '2026-07-22T10:30:00Z', observedGeneration: 2}
  - {type: AutorepairEnabled, status: 'False', reason: AsExpected, lastTransitionTime: '2026-07-22T10:30:00Z', observedGeneration: 2}
  - {type: Ready, status: 'True', reason: AsExpected, lastTransitionTime: '2026-07-22T10:30:00Z', observedGeneration: 2}
  version: 4.19.10
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: pears
  namespace: clusters-orchard
  generation: 2
  creationTimestamp: '2026-07-22T10:30:00Z'
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
spec:
  clusterName: orchard-x1
  replicas: 0
  selector: {}
  template:
    spec:
      clusterName: orchard-x1
      version: 4.19.10
      bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears-t1}
status:
  observedGeneration: 2
  replicas: 2
  readyReplicas: 2
  availableReplicas: 2
  updatedReplicas: 2
  conditions: []
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-a
  namespace: clusters-orchard
  generation: 2
  creationTimestamp: '2026-07-22T10:30:00Z'
  ownerReferences:
  - {kind: MachineDeployment, name: pears, controller: true}
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
spec:
  clusterName: orchard-x1
  replicas: 0
  selector: {}
  template:
    spec:
      clusterName: orchard-x1
      version: 4.19.10
      bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears-t1}
status:
  observedGeneration: 2
  replicas: 2
  readyReplicas: 2
  availableReplicas: 2
  conditions: []
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a0
  namespace: clusters-orchard
  generation: 2
  creationTimestamp: '2026-07-22T10:30:00Z'
  ownerReferences:
  - {kind: MachineSet, name: pears-a, controller: true}
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  deletionTimestamp: '2026-09-20T07:30:00Z'
spec:
  clusterName: orchard-x1
  version: 4.19.10
  bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears-t1}
status:
  phase: Deleting
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: DrainingSucceeded, status: 'False', reason: Draining, severity: Info, message: Draining the node before deletion, lastTransitionTime: '2026-09-20T07:30:00Z'}
  nodeRef: {name: pears-a0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a1
  namespace: clusters-orchard
  generation: 2
  creationTimestamp: '2026-07-22T10:30:00Z'
  ownerReferences:
  - {kind: MachineSet, name: pears-a, controller: true}
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  deletionTimestamp: '2026-09-20T07:30:00Z'
spec:
  clusterName: orchard-x1
  version: 4.19.10
  bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears-t1}
status:
  phase: Deleting
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-07-22T10:33:00Z'}
  - {type: DrainingSucceeded, status: 'False', reason: Draining, severity: Info, message: Draining the node before deletion, lastTransitionTime: '2026-09-20T07:30:00Z'}
  nodeRef: {name: pears-a1}
