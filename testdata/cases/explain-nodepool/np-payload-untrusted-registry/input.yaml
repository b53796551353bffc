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
  creationTimestamp: '2026-09-20T09:00:00Z'
  annotations: {}
spec:
  clusterName: orchard
  replicas: 2
  release: {image: 'registry.example.com/ocp-release:4.19.10-multi'}
  management: {upgradeType: Replace}
  platform: {type: AWS}
status:
  replicas: 0
  conditions:
  - {type: AutoscalingEnabled, status: 'False', reason: AsExpected, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: ValidReleaseImage, status: 'True', reason: AsExpected, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: ValidMachineConfig, status: 'True', reason: AsExpected, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: UpdatingConfig, status: 'True', reason: AsExpected, message: 'Updating config in progress. Target config: 1a2b3c4d', lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: UpdatingVersion, status: 'True', reason: AsExpected, message: 'Updating version in progress. Target version: 4.19.10', lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: UpdatingPlatformMachineTemplate, status: 'False', reason: AsExpected, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: ValidGeneratedPayload, status: 'False', reason: InvalidConfig, message: 'Failed to generate payload: error getting ignition payload: x509: certificate signed by unknown authority', lastTransitionTime: '2026-09-20T09:01:00Z',
    observedGeneration: 2}
  - {type: ReachedIgnitionEndpoint, status: 'False', reason: ignitionNotReached, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: AllMachinesReady, status: 'True', reason: AsExpected, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: AllNodesHealthy, status: 'False', reason: WaitingForNodeRef, message: '2 of 2 machines are not healthy

      Machine pears-a0: WaitingForNodeRef

      Machine pears-a1: WaitingForNodeRef

      ', lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: AutorepairEnabled, status: 'False', reason: AsExpected, lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
  - {type: Ready, status: 'False', reason: WaitingForAvailableMachines, message: 'Minimum availability requires 2 replicas, current 0 available', lastTransitionTime: '2026-09-20T09:00:00Z', observedGeneration: 2}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: pears
  namespace: clusters-orchard
  generation: 2
  creationTimestamp: '2026-09-20T09:00:00Z'
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
spec:
  clusterName: orchard-x1
  replicas: 2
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
  readyReplicas: 0
  availableReplicas: 0
  updatedReplicas: 2
  conditions: []
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineSet
metadata:
  name: pears-a
  namespace: clusters-orchard
  generation: 2
  creationTimestamp: '2026-09-20T09:00:00Z'
  ownerReferences:
  - {kind: MachineDeployment, name: pears, controller: true}
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
spec:
  clusterName: orchard-x1
  replicas: 2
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
  readyReplicas: 0
  availableReplicas: 0
  conditions: []
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a0
  namespace: clusters-orchard
  generation: 2
  creationTimestamp: '2026-09-20T09:00:00Z'
  ownerReferences:
  - {kind: MachineSet, name: pears-a, controller: true}
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
spec:
  clusterName: orchard-x1
  version: 4.19.10
  bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears-t1}
status:
  phase: Provisioned
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-09-20T09:03:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-09-20T09:03:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-09-20T09:03:00Z'}
  - {type: NodeHealthy, status: 'False', reason: NodeProvisioning, severity: Warning, lastTransitionTime: '2026-09-20T09:02:00Z'}
---
apiVersion: cluster.x-k8s.io/v1beta1
kind: Machine
metadata:
  name: pears-a1
  namespace: clusters-orchard
  generation: 2
  creationTimestamp: '2026-09-20T09:00:00Z'
  ownerReferences:
  - {kind: MachineSet, name: pears-a, controller: true}
  annotations: {hypershift.openshift.io/nodePool: clusters/pears}
spec:
  clusterName: orchard-x1
  version: 4.19.10
  bootstrap: {dataSecretName: user-data-pears-5e6f7a8b}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AWSMachineTemplate, name: pears-t1}
status:
  phase: Provisioned
  conditions:
  - {type: Ready, status: 'True', lastTransitionTime: '2026-09-20T09:03:00Z'}
  - {type: BootstrapReady, status: 'True', lastTransitionTime: '2026-09-20T09:03:00Z'}
  - {type: InfrastructureReady, status: 'True', lastTransitionTime: '2026-09-20T09:03:00Z'}
  - {type: NodeHealthy, status: 'False', reason: NodeProvisioning, severity: Warning, lastTransitionTime: '2026-09-20T09:02:00Z'}
