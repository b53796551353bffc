apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: orchard, namespace: clusters, creationTimestamp: '2026-10-05T12:00:00Z', generation: 1}
spec:
  platform: {type: AWS}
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
  replicas: 2
  release: {image: 'registry.example.com/ocp-release:4.20.8-multi'}
  management: {upgradeType: Replace}
  platform: {type: AWS}
status:
  replicas: 2
  conditions:
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: ValidGeneratedPayload, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: ReachedIgnitionEndpoint, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: AllMachinesReady, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: AllNodesHealthy, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: Ready, status: 'True', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: UpdatingConfig, status: 'False', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  - {type: UpdatingVersion, status: 'True', reason: AsExpected, message: 'Updating version in progress. Target version: 4.20.8', lastTransitionTime: '2026-11-04T07:00:00Z', observedGeneration: 2}
  - {type: AutoscalingEnabled, status: 'False', reason: AsExpected, lastTransitionTime: '2026-10-05T12:00:00Z', observedGeneration: 2}
  version: 4.20.6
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
  replicas: 2
  template:
    spec:
      clusterName: orchard
      version: 4.20.8
      bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears}
status:
  observedGeneration: 1
  replicas: 2
  updatedReplicas: 2
  readyReplicas: 2
  availableReplicas: 2
  unavailableReplicas: 0
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
  - {type: Available, status: 'True', lastTransitionTime: '2026-10-05T12:00:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-b
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T07:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineDeployment, name: pears, controller: true}
spec:
  clusterName: orchard
  replicas: 2
  template:
    spec:
      clusterName: orchard
      version: 4.20.8
      bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
      infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears}
status: {observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2, unavailableReplicas: 0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-b-0
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T07:00:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-b, controller: true}
spec:
  clusterName: orchard
  version: 4.20.8
  bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: pears-b-0}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-11-04T07:03:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-04T07:03:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-11-04T07:03:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-11-04T07:03:00Z'}
  nodeRef: {kind: Node, name: pears-b-0}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-b-1
  namespace: clusters-orchard
  creationTimestamp: '2026-11-04T07:15:00Z'
  generation: 1
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
  ownerReferences:
  - {apiVersion: cluster.x-k8s.io/v1beta1, kind: MachineSet, name: pears-b, controller: true}
spec:
  clusterName: orchard
  version: 4.20.8
  bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachine, name: pears-b-1}
status:
  phase: Running
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-11-04T07:18:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-11-04T07:18:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-11-04T07:18:00Z'}
  - {type: NodeHealthy, status: 'True', lastTransitionTime: '2026-11-04T07:18:00Z'}
  nodeRef: {kind: Node, name: pears-b-1}
